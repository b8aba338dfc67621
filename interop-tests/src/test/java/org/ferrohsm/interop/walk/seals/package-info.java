// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
/** A random walk over seals, backups and copies, which checks that the newest backup always restores elsewhere. */
@NullMarked
package org.ferrohsm.interop.walk.seals;

import org.jspecify.annotations.NullMarked;
