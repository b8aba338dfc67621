// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
/** The kinds of entry that a store can have, and how features read and write them. */
@NullMarked
package org.ferrohsm.store.entry;

import org.jspecify.annotations.NullMarked;
