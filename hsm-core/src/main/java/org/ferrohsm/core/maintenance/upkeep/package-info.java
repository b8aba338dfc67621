// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
/** The daily work of {@code ferrohsm maintain}, none of which needs a PIN. */
@NullMarked
package org.ferrohsm.core.maintenance.upkeep;

import org.jspecify.annotations.NullMarked;
