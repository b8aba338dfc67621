// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
/**
 * Stores each token's governance, such as its policy, clients and requests, and checks the token's rows against the
 * audit log, so that a row which was changed, removed or rolled back in the database is noticed (ADR 79).
 *
 * <p>A token's book ({@link GovernanceState}) is a sealed entry with the digest of each governance row, and the audit
 * log says which version of the book is current. A token's state root is the digest of its objects, which the log
 * records too. A token is covered if it has a policy: its book then also has the digest of its own row and of
 * the other entries on which decisions depend, such as PINs. That digest is the root of a hash tree, the entry
 * tree ({@link EntryTree}).
 */
@NullMarked
package org.ferrohsm.core.governance.ledger;

import org.jspecify.annotations.NullMarked;
