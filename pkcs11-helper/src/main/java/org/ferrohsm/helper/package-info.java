// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
/**
 * The programs that load another vendor's PKCS#11 module, each in a process of its own (ADR 5). Secrets stay in native
 * memory, where they can be wiped. The supported machines have pointers and CK_ULONGs of eight bytes.
 */
@NullMarked
package org.ferrohsm.helper;

import org.jspecify.annotations.NullMarked;
