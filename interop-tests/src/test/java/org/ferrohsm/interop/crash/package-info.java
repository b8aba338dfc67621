// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
/** Interrupts operations with kill -9 or a full disk, and checks what they leave behind. */
@NullMarked
package org.ferrohsm.interop.crash;

import org.jspecify.annotations.NullMarked;
