// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
/** One seeded world with the real core, its moves, and the five checks: see docs/testing.md. */
@NullMarked
package org.ferrohsm.interop.simulator;

import org.jspecify.annotations.NullMarked;
