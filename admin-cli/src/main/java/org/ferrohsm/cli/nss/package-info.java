// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
/** Reads the SQLite databases of NSS. */
@NullMarked
package org.ferrohsm.cli.nss;

import org.jspecify.annotations.NullMarked;
