// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
/** Hashes, key derivation and envelopes that protect stored data, whichever engines the mechanisms use. */
@NullMarked
package org.ferrohsm.crypto.primitive;

import org.jspecify.annotations.NullMarked;
