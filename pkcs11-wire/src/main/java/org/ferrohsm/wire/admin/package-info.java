// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
/** The encoding of administrative operations in C_Administer (docs/spec/admin.md). */
@NullMarked
package org.ferrohsm.wire.admin;

import org.jspecify.annotations.NullMarked;
