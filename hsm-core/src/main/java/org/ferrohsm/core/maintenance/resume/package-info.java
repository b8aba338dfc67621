// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
/** The work of {@code ferrohsm store resume}: takes the changes of a store's other history, or sets them aside (ADR 109). */
@NullMarked
package org.ferrohsm.core.maintenance.resume;

import org.jspecify.annotations.NullMarked;
