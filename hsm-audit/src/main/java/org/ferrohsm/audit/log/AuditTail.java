// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.audit.log;

import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.store.api.StoreReader;

/**
 * Finds what the log last said about a token, so that callers notice an earlier state that was put back into the store. It
 * reads only the records since the last checkpoint or the last call, and authenticates them by their chain to the head.
 */
public final class AuditTail {
    private final AuditLog log;

    /** Never changed once they are here, so that threads need no lock. */
    private final Map<UUID, LogSummary> known = new ConcurrentHashMap<>();

    public AuditTail(AuditLog log) {
        this.log = log;
    }

    /**
     * What the log says about a token in this transaction.
     *
     * @throws HsmException DEVICE_ERROR if damage to the log could hide a change to the token's governance
     */
    public TokenSummary of(StoreReader tx, UUID token) {
        AuditHead head = log.head(tx);
        LogSummary before = known.get(token);
        LogSummary summary =
                before == null || head.count() - before.next() > Checkpoints.MAX_RECORDS ? null : before.copyFor(token);
        // What is cached can come from a later snapshot, or from a transaction that was rolled back.
        if (summary == null || !advance(summary, tx, head, token)) {
            summary = log.savedSummary(tx);
            if (!advance(summary, tx, head, token)) {
                throw Fault.DEVICE_ERROR.because("the audit log is damaged, so the state of token " + token
                        + " cannot be confirmed: run `ferrohsm audit verify`");
            }
        }
        known.put(token, summary.copyFor(token));
        return summary.of(token);
    }

    private static boolean advance(LogSummary summary, StoreReader tx, AuditHead head, UUID token) {
        return summary.advanceTo(tx, head)
                && (summary.isComplete() || summary.of(token).change() > 0);
    }
}
