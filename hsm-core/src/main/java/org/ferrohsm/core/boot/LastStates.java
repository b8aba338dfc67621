// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.boot;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.ferrohsm.audit.cbor.CborException;
import org.ferrohsm.audit.log.AuditSource;
import org.ferrohsm.audit.log.TokenSummary;
import org.ferrohsm.audit.record.AuditEvent;
import org.ferrohsm.audit.record.AuditRecord;
import org.ferrohsm.audit.tlog.TreeHash;
import org.ferrohsm.store.api.AuditRow;
import org.jspecify.annotations.Nullable;

/** A log that is passed on, of which is kept how it ended and what it said last of each token's state. */
final class LastStates implements AuditSource {
    private final AuditSource log;
    private final Map<UUID, byte[]> states = new HashMap<>();
    private final Map<UUID, Long> changes = new HashMap<>();
    private final Map<UUID, TokenSummary> summaries = new HashMap<>();
    private byte[] last = new byte[TreeHash.LENGTH];
    private long count;
    private long read;

    LastStates(AuditSource log) {
        this.log = log;
    }

    Optional<byte[]> of(UUID token) {
        return Optional.ofNullable(states.get(token));
    }

    /** The number of the last change to a token's governance that a readable record has; 0 if none has. */
    long lastChange(UUID token) {
        return changes.getOrDefault(token, 0L);
    }

    /** What an undamaged log says of each token that has not been deleted. */
    Map<UUID, TokenSummary> summaries() {
        return Map.copyOf(summaries);
    }

    /** The records that have been read, which are fewer than {@link #count} if the log has been pruned. */
    long read() {
        return read;
    }

    long count() {
        return count;
    }

    /** The leaf hash of the last record. */
    byte[] last() {
        return last;
    }

    @Override
    public @Nullable UUID claimedLog() {
        return log.claimedLog();
    }

    @Override
    public @Nullable String checkpoint() {
        return log.checkpoint();
    }

    @Override
    public @Nullable AuditRow next() {
        AuditRow row = log.next();
        if (row != null) {
            read++;
            count = row.seq() + 1;
            last = TreeHash.leaf(row.record());
            try {
                AuditRecord record = AuditRecord.parse(row.record());
                AuditEvent event = record.event();
                if (event.token() != null && event.stateRoot() != null) {
                    states.put(event.token(), event.stateRoot());
                }
                if (event.token() != null) {
                    long change = event.number(TokenSummary.CHANGE)
                            .orElse(event.number(TokenSummary.LAST_CHANGE).orElse(0));
                    changes.merge(event.token(), change, Math::max);
                    summaries.compute(event.token(), (token, before) -> {
                        TokenSummary after = (before == null ? TokenSummary.NONE : before).after(record);
                        return after.isEmpty() ? null : after;
                    });
                }
            } catch (CborException e) {
                // Kept as it is: whoever verifies the old log is told of it.
                return row;
            }
        }
        return row;
    }

    @Override
    public End end() {
        return log.end();
    }

    @Override
    public void close() {
        log.close();
    }
}
