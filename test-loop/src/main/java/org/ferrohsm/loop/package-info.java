// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
/** The programs that {@code scripts/loop} starts to compile an edit, run tests and measure their coverage (ADR 104). */
@NullMarked
package org.ferrohsm.loop;

import org.jspecify.annotations.NullMarked;
