// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
/** The one list of findings: what is wrong with a store and its tokens, and what ends when. */
@NullMarked
package org.ferrohsm.core.findings;

import org.jspecify.annotations.NullMarked;
