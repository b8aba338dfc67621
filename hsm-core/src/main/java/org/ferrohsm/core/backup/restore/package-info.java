// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
/**
 * Reads a backup place for a restore: chooses a backup chain, downloads it, and checks that its files belong together
 * (docs/spec/backup.md). It also finds the other histories in a place, such as those of copies of the store. The
 * package {@code org.ferrohsm.core.backup.history} explains the terms for those.
 */
@NullMarked
package org.ferrohsm.core.backup.restore;

import org.jspecify.annotations.NullMarked;
