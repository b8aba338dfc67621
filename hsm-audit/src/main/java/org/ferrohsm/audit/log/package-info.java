// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
/** Writes the log: the hash chain with its ratcheted MAC, usage leases, checkpoints, anchoring and pruning. */
@NullMarked
package org.ferrohsm.audit.log;

import org.jspecify.annotations.NullMarked;
