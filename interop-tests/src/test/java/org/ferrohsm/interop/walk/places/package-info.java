// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
/** Restores from a place of continuous backups, also when somebody has changed its files. */
@NullMarked
package org.ferrohsm.interop.walk.places;

import org.jspecify.annotations.NullMarked;
