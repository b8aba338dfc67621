// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.boot;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Queue;
import java.util.UUID;
import org.ferrohsm.audit.log.AuditSource;
import org.ferrohsm.core.admin.AuditOperations;
import org.ferrohsm.core.maintenance.LogAccess;
import org.ferrohsm.store.api.AuditRow;
import org.jspecify.annotations.Nullable;

/** An audit log that is read through administrative operations, so that a daemon's client can verify it itself. */
public record PagedLog(AuditOperations audit) implements LogAccess {
    @Override
    public long first() {
        return audit.summary().first();
    }

    @Override
    public OptionalLong last() {
        return audit.summary().last().map(OptionalLong::of).orElseGet(OptionalLong::empty);
    }

    @Override
    public Optional<Path> keyFile() {
        return audit.summary().keyFile().map(Path::of).filter(Files::isReadable);
    }

    @Override
    public AuditSource open(long seq, boolean withStates) {
        return new Source(seq, withStates);
    }

    private final class Source implements AuditSource {
        private final AuditOperations.Summary summary = audit.summary();
        private final Queue<AuditOperations.Row> rows = new ArrayDeque<>();
        private final boolean withStates;
        private Optional<AuditOperations.Tail> tail = Optional.empty();
        private long next;

        Source(long seq, boolean withStates) {
            this.next = Math.max(seq, summary.first());
            this.withStates = withStates;
        }

        @Override
        public @Nullable UUID claimedLog() {
            return summary.log().orElse(null);
        }

        @Override
        public @Nullable String checkpoint() {
            return summary.checkpoint().orElse(null);
        }

        @Override
        public @Nullable AuditRow next() {
            if (rows.isEmpty() && tail.isEmpty()) {
                AuditOperations.Page page = audit.read(next, withStates);
                rows.addAll(page.rows());
                tail = page.tail();
            }
            AuditOperations.Row row = rows.poll();
            if (row == null) {
                return null;
            }
            next = row.seq() + 1;
            return new AuditRow(row.seq(), row.record(), row.mac());
        }

        @Override
        public End end() {
            AuditOperations.Tail last = tail.orElseThrow();
            Map<UUID, byte[]> roots = new HashMap<>();
            last.states().forEach(state -> roots.put(state.token(), state.root()));
            return new End(last.head().orElse(null), withStates ? roots : null);
        }

        @Override
        public void close() {
            rows.clear();
        }
    }
}
