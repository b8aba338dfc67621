// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
/** Shamir's secret sharing with shares as words (SLIP-0039): one group, a secret of 256 bits, no passphrase. */
@NullMarked
package org.ferrohsm.core.seal.slip39;

import org.jspecify.annotations.NullMarked;
