// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
/** The verdict on keys under a quorum. */
@NullMarked
package org.ferrohsm.interop.walk.protection;

import org.jspecify.annotations.NullMarked;
