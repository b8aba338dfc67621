// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.audit.log;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Collectors;
import org.ferrohsm.audit.cbor.RecordFields;
import org.ferrohsm.audit.record.AuditAction;
import org.ferrohsm.audit.record.AuditEvent;
import org.ferrohsm.audit.record.AuditRecord;
import org.ferrohsm.audit.tlog.TreeHash;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.store.api.AuditRow;
import org.ferrohsm.store.api.StoreReader;
import org.ferrohsm.store.api.StoreWriter;
import org.ferrohsm.store.entry.EntryKind;
import org.ferrohsm.store.entry.StoreEntry;

/**
 * What the log says about each token, up to some record. It is saved with checkpoints, so that nobody has to read the whole
 * log. Putting back an older summary gains nothing: it counts only once the chain has been followed from it to the head.
 */
final class LogSummary {
    private static final StoreEntry<byte[]> ENTRY = EntryKind.LOG_SUMMARY.inStore();
    private static final byte VERSION = 1;
    private static final int HEADER = 2 + Long.BYTES + TreeHash.LENGTH;
    private static final int ROW = 4 * Long.BYTES + 1 + TreeHash.LENGTH;
    private static final int PAGE = 512;

    private Map<UUID, TokenSummary> tokens = new TreeMap<>();
    /** Most records change no token's summary, so a copy shares the map until one does. */
    private boolean isShared;

    private final long loadedAt;
    private long next;
    private byte[] last;

    /** False after a break in the chain: the head does not vouch for the records before it. */
    private boolean complete;

    /** Whether the break was met while reading. Such a summary is not saved, so that putting the record back mends all. */
    private boolean broken;

    private LogSummary(long next, byte[] last, boolean complete) {
        this.loadedAt = next;
        this.next = next;
        this.last = last;
        this.complete = complete;
    }

    /** The saved summary or, if there is no usable one, a summary that starts at the log's first record. */
    static LogSummary load(StoreReader tx, LogSealer sealer) {
        try {
            return ENTRY.get(tx, sealer)
                    .map(ByteBuffer::wrap)
                    .filter(rows -> rows.get() == VERSION)
                    .map(LogSummary::decode)
                    .filter(saved -> !Segments.isArchived(tx, saved.next))
                    .orElseGet(() -> empty(tx));
        } catch (HsmException e) {
            // The log has everything that a damaged summary had.
            return empty(tx);
        }
    }

    private static LogSummary empty(StoreReader tx) {
        long first = Segments.first(tx);
        return new LogSummary(first, new byte[TreeHash.LENGTH], first == 0);
    }

    private static LogSummary decode(ByteBuffer rows) {
        byte[] last = new byte[TreeHash.LENGTH];
        rows.get(last);
        LogSummary summary = new LogSummary(rows.getLong(), last, rows.get() == 1);
        while (rows.hasRemaining()) {
            UUID token = new UUID(rows.getLong(), rows.getLong());
            byte[] stateRoot = new byte[rows.get()];
            rows.get(stateRoot);
            summary.tokens.put(token, new TokenSummary(stateRoot, rows.getLong(), rows.getLong()));
        }
        return summary;
    }

    /** Saves it once there are as many new records as tokens, which keeps the cost per record constant. */
    void saveIfDue(StoreWriter tx, LogSealer sealer) {
        if (broken || next - loadedAt < tokens.size()) {
            return;
        }
        ByteBuffer rows = ByteBuffer.allocate(HEADER + tokens.size() * ROW);
        rows.put(VERSION).put(last).putLong(next).put((byte) (complete ? 1 : 0));
        tokens.forEach((token, summary) -> rows.put(RecordFields.bytes(token))
                .put((byte) summary.stateRoot().length)
                .put(summary.stateRoot())
                .putLong(summary.change())
                .putLong(summary.changeSeq()));
        ENTRY.put(tx, sealer, Arrays.copyOf(rows.array(), rows.position()));
    }

    /** A summary that can go on from this one, which must not change any more. */
    LogSummary copy() {
        LogSummary copy = new LogSummary(next, last, complete);
        copy.broken = broken;
        copy.tokens = tokens;
        copy.isShared = true;
        return copy;
    }

    Set<UUID> tokens() {
        return Set.copyOf(tokens.keySet());
    }

    Set<UUID> governed() {
        return tokens.keySet().stream().filter(token -> of(token).change() > 0).collect(Collectors.toSet());
    }

    boolean isBroken() {
        return broken;
    }

    /** Whether it covers the log up to this head, and no more. */
    boolean endsAt(AuditHead head) {
        return next == head.count() && Arrays.equals(last, head.last());
    }

    TokenSummary of(UUID token) {
        return tokens.getOrDefault(token, TokenSummary.NONE);
    }

    /** The number of the first record that it does not cover. */
    long next() {
        return next;
    }

    boolean isComplete() {
        return complete;
    }

    /** A TOKEN_STATE record for each token. */
    List<AuditEvent> events() {
        return tokens.entrySet().stream()
                .map(entry -> entry.getValue().event(entry.getKey()))
                .toList();
    }

    /** Reads the remaining records; returns whether they end at {@code head}. */
    boolean advanceTo(StoreReader tx, AuditHead head) {
        while (next < head.count()) {
            List<AuditRow> page = tx.audit(next, (int) Math.min(PAGE, head.count() - next));
            if (page.isEmpty()) {
                return false;
            }
            page.forEach(this::add);
        }
        return endsAt(head);
    }

    private void add(AuditRow row) {
        AuditRecord record = AuditRecord.of(row).orElse(null);
        boolean startsSegment = record != null && record.event().is(AuditAction.LOG_SEGMENT);
        if (startsSegment || record == null || !Arrays.equals(record.previous(), last)) {
            ownTokens().clear();
            complete = startsSegment;
            broken = !startsSegment;
        }
        next = row.seq() + 1;
        last = TreeHash.leaf(row.record());
        if (record != null && record.event().token() != null) {
            UUID token = record.event().token();
            TokenSummary before = of(token);
            TokenSummary after = before.after(record);
            if (after.isSameAs(before)) {
                return;
            }
            if (after.isEmpty()) {
                ownTokens().remove(token);
            } else {
                ownTokens().put(token, after);
            }
        }
    }

    private Map<UUID, TokenSummary> ownTokens() {
        if (isShared) {
            tokens = new TreeMap<>(tokens);
            isShared = false;
        }
        return tokens;
    }
}
