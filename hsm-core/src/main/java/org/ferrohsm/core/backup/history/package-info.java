// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
/**
 * Detects that a running store has another history, and decides which operations must wait because of it (ADR 109).
 *
 * <p>A store has another history if its audit log has forked: after a rollback to a snapshot, after a failover that
 * lost commits, or because a copy is in use. The classes here use these terms:
 *
 * <p>A branch is the part of another history after the fork, whose records are known. A trace is a state of the audit
 * log that once existed and that the store lacks, known only by its hash. A hold is the set of operations that the
 * store refuses meanwhile.
 *
 * <p>To settle a history is to record a decision on it in the audit log. That happens automatically if the history only
 * used keys. Otherwise an operator runs {@code store resume}, which merges ("takes") its changes or sets them aside.
 */
@NullMarked
package org.ferrohsm.core.backup.history;

import org.jspecify.annotations.NullMarked;
