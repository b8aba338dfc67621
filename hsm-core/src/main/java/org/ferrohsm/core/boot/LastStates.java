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
    private byte[] last = new byte[TreeHash.LENGTH];
    private long count;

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
            count = row.seq() + 1;
            last = TreeHash.leaf(row.record());
            try {
                AuditEvent event = AuditRecord.parse(row.record()).event();
                if (event.token() != null && event.stateRoot() != null) {
                    states.put(event.token(), event.stateRoot());
                }
                if (event.token() != null) {
                    long change = event.number(TokenSummary.CHANGE)
                            .orElse(event.number(TokenSummary.LAST_CHANGE).orElse(0));
                    changes.merge(event.token(), change, Math::max);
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
