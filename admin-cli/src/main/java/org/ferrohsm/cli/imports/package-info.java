// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
/** The sources of {@code import}. */
@NullMarked
package org.ferrohsm.cli.imports;

import org.jspecify.annotations.NullMarked;
