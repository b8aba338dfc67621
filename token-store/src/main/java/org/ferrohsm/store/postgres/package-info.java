// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
/** The store in PostgreSQL: one lock, group commit, and a revision that waiting calls ask for together. */
@NullMarked
package org.ferrohsm.store.postgres;

import org.jspecify.annotations.NullMarked;
