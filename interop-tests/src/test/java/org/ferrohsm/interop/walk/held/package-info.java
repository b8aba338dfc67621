// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
/** The keys of KMIP clients, with the command, PKCS#11 and policies beside them. */
@NullMarked
package org.ferrohsm.interop.walk.held;

import org.jspecify.annotations.NullMarked;
