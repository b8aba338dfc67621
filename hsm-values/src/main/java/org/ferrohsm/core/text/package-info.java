// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
/** Text files as people hand them over: one set of rules for all of them. */
@NullMarked
package org.ferrohsm.core.text;

import org.jspecify.annotations.NullMarked;
