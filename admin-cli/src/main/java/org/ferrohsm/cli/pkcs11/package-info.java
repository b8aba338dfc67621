// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
/** Reads the objects of another HSM through its PKCS#11 library. */
@NullMarked
package org.ferrohsm.cli.pkcs11;

import org.jspecify.annotations.NullMarked;
