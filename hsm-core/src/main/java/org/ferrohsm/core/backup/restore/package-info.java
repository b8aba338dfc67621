// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
/** Reads a place for a restore: chooses a chain, fetches it, and checks that its files belong together (docs/spec/backup.md). */
@NullMarked
package org.ferrohsm.core.backup.restore;

import org.jspecify.annotations.NullMarked;
