// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
/** The operator against a quorum: PINs, credentials, identities, certificates and copies. */
@NullMarked
package org.ferrohsm.interop.walk.operator;

import org.jspecify.annotations.NullMarked;
