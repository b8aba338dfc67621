// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.store.api;

/** A store's format before and after a migration. Format 0 is a database without a store. */
public record Migration(int from, int to) {}
