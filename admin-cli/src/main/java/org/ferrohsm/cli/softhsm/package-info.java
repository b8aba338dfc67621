// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
/** Reads the tokens of SoftHSM2's file backend. It never writes to them. */
@NullMarked
package org.ferrohsm.cli.softhsm;

import org.jspecify.annotations.NullMarked;
