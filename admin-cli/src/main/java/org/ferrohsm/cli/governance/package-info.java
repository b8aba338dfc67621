// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
/** The verbs of {@code policy}, {@code approver} and {@code approval}. */
@NullMarked
package org.ferrohsm.cli.governance;

import org.jspecify.annotations.NullMarked;
