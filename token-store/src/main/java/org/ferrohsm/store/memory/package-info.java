// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
/** The stores that have all rows in memory: one that ends with its process, and one with a token file. */
@NullMarked
package org.ferrohsm.store.memory;

import org.jspecify.annotations.NullMarked;
