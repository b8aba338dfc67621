// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
/** The search that plays the administrator of the database, who has no PIN and no seal. */
@NullMarked
package org.ferrohsm.interop.walk.database;

import org.jspecify.annotations.NullMarked;
