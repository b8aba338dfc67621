// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
/** Tokens in this process: the core's services, called directly. */
@NullMarked
package org.ferrohsm.embedded;

import org.jspecify.annotations.NullMarked;
