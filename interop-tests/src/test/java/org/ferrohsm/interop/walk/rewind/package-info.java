// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
/** The database's administrator puts back every table while two nodes keep running. */
@NullMarked
package org.ferrohsm.interop.walk.rewind;

import org.jspecify.annotations.NullMarked;
