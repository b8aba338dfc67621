// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
/**
 * Enforces a token's policy, so that no single person can use its protected keys. This package stores the policy, the
 * approvers and the requests, and spends approvals.
 *
 * <p>The comments here use these terms. The <em>administration quorum</em> is the quorum in the policy's
 * {@code administration}. An <em>activation</em> is an approval for several uses of a key with any data. The
 * <em>governance book</em> ({@link org.ferrohsm.core.governance.ledger.GovernanceState}) lists the digest of each of a
 * token's governance rows, so that a row cannot be altered, removed or rolled back unnoticed. A <em>hint</em> is a few
 * bytes that the book stores with a row's digest, by which the row can be found without reading it.
 */
@NullMarked
package org.ferrohsm.core.governance;

import org.jspecify.annotations.NullMarked;
