// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.audit.log;

import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Predicate;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.store.api.StoreReader;

/**
 * Finds what the log last said about a token, so that callers notice an earlier state that was put back into the store. It
 * reads only the records since the last checkpoint or the last call, and authenticates them by their chain to the head.
 */
public final class AuditTail {
    /** Threads read snapshots of different ages, and a summary cannot be turned back. */
    private static final int KEPT = 8;

    private final AuditLog log;

    /** By the number of records that they cover. Never changed once they are here, so that threads need no lock. */
    private final NavigableMap<Long, LogSummary> known = new ConcurrentSkipListMap<>();

    public AuditTail(AuditLog log) {
        this.log = log;
    }

    /**
     * What the log says about a token in this transaction.
     *
     * @throws HsmException DEVICE_ERROR if damage to the log could hide a change to the token's governance
     */
    public TokenSummary of(StoreReader tx, UUID token) {
        return summary(tx, each -> each.isComplete() || each.of(token).change() > 0)
                .orElseThrow(() -> damaged("the state of token " + token))
                .of(token);
    }

    /**
     * The same for a token that seems to have no governance; empty if the log has never heard of it. Release 1.0.0 saved the summary
     * of a damaged log and went on with such tokens, so what it has forgotten counts as known and without governance.
     */
    public Optional<TokenSummary> find(StoreReader tx, UUID token) {
        LogSummary summary = unbroken(tx).orElseThrow(() -> damaged("whether token " + token + " has a policy"));
        return Optional.of(summary.of(token)).filter(found -> !found.isEmpty() || !summary.isComplete());
    }

    /** The tokens whose governance the log records. It fails as {@link #of} does. */
    public Set<UUID> governed(StoreReader tx) {
        return unbroken(tx)
                .orElseThrow(() -> damaged("which tokens have a policy"))
                .governed();
    }

    /** The tokens that the log records, and that have not been deleted. It fails as {@link #of} does. */
    public Set<UUID> tokens(StoreReader tx) {
        return unbroken(tx).orElseThrow(() -> damaged("which tokens exist")).tokens();
    }

    /** Whether the log has a head, and a chain to it from what is known. */
    public boolean isSound(StoreReader tx) {
        try {
            return summary(tx, LogSummary::isComplete).isPresent();
        } catch (HsmException e) {
            return false;
        }
    }

    /** Says that one of these questions was answered from the committed store at this revision, which has checked the log's head. */
    public void answeredAt(long revision) {
        log.passedAt(revision);
    }

    private Optional<LogSummary> unbroken(StoreReader tx) {
        return summary(tx, each -> !each.isBroken());
    }

    private Optional<LogSummary> summary(StoreReader tx, Predicate<LogSummary> isEnough) {
        AuditHead head = log.head(tx);
        Map.Entry<Long, LogSummary> nearest = known.floorEntry(head.count());
        if (nearest != null && head.count() - nearest.getKey() <= Checkpoints.MAX_RECORDS) {
            LogSummary before = nearest.getValue();
            LogSummary summary = before.endsAt(head) ? before : before.copy();
            // What is cached can come from a transaction that was rolled back.
            if (summary.advanceTo(tx, head) && isEnough.test(summary)) {
                return Optional.of(keep(summary));
            }
            known.remove(nearest.getKey());
        }
        return Optional.of(log.savedSummary(tx))
                .filter(saved -> saved.advanceTo(tx, head) && isEnough.test(saved))
                .map(this::keep);
    }

    private LogSummary keep(LogSummary summary) {
        if (known.put(summary.next(), summary) == null && known.size() > KEPT) {
            known.pollFirstEntry();
        }
        return summary;
    }

    private static HsmException damaged(String what) {
        return Fault.DEVICE_ERROR.because("the audit log is damaged, so " + what
                + " cannot be confirmed: `ferrohsm audit verify` names the record; put it back, or keep all keys with"
                + " `ferrohsm store salvage` (docs/runbooks/damaged-store.md)");
    }
}
