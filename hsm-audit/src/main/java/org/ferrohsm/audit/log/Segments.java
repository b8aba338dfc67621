// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.audit.log;

import java.util.Base64;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.ferrohsm.audit.record.AuditAction;
import org.ferrohsm.audit.record.AuditEvent;
import org.ferrohsm.audit.record.AuditRecord;
import org.ferrohsm.audit.record.AuditText;
import org.ferrohsm.audit.tlog.Frontier;
import org.ferrohsm.store.api.AuditRow;
import org.ferrohsm.store.api.StoreReader;
import org.ferrohsm.store.api.StoreWriter;
import org.ferrohsm.store.entry.EntryCodec;
import org.ferrohsm.store.entry.EntryKind;
import org.ferrohsm.store.entry.StoreEntry;

/** Where a pruned log starts: at a LOG_SEGMENT record, which has the Merkle frontier of all records before it. */
public final class Segments {
    /** The detail of LOG_PRUNE with the number of the first record that stays. */
    public static final String BEFORE = "before";

    /** Needs no protection: a verifier accepts only a start that a LOG_PRUNE record names. */
    private static final StoreEntry<Long> FIRST =
            EntryKind.FIRST_RECORD.inStore().as(EntryCodec.NUMBER);

    private static final String TREE = "tree-";

    private Segments() {}

    /**
     * The number of the first record that has not been archived. Rows before it are about to be deleted. The entry can be damaged,
     * so it counts only if a segment starts there.
     */
    public static long first(StoreReader tx) {
        return FIRST.get(tx)
                .filter(claimed -> claimed > 0)
                .flatMap(claimed -> startFrom(tx, claimed))
                .or(() -> startFrom(tx, 0))
                .orElse(0L);
    }

    /** Whether a record has been archived. For a later one, it reads no record. */
    static boolean isArchived(StoreReader tx, long seq) {
        return seq < FIRST.get(tx).orElse(0L) && seq < first(tx);
    }

    /** The number of the first row from {@code seq} on, if that starts a segment. */
    private static Optional<Long> startFrom(StoreReader tx, long seq) {
        return tx.audit(seq, 1).stream()
                .filter(row -> row.seq() > 0
                        && AuditRecord.of(row).flatMap(Segments::treeBefore).isPresent())
                .map(AuditRow::seq)
                .findFirst();
    }

    static void setFirst(StoreWriter tx, long first) {
        FIRST.put(tx, first);
    }

    /** The record that starts a segment after the records of {@code tree}. */
    static AuditEvent start(Frontier tree, CheckpointKeys keys) {
        AuditEvent.Builder event = keys.event(AuditAction.LOG_SEGMENT);
        String text = Base64.getEncoder().encodeToString(tree.encoded());
        for (int at = 0; at < text.length(); at += AuditText.MAX_LENGTH) {
            event.detail(
                    TREE + at / AuditText.MAX_LENGTH,
                    text.substring(at, Math.min(text.length(), at + AuditText.MAX_LENGTH)));
        }
        return event.build();
    }

    /** The tree of the records before {@code record}; empty if that does not start a segment. */
    public static Optional<Frontier> treeBefore(AuditRecord record) {
        if (!record.event().is(AuditAction.LOG_SEGMENT)) {
            return Optional.empty();
        }
        String text = Stream.iterate(0, part -> part + 1)
                .map(part -> record.event().text(TREE + part))
                .takeWhile(Optional::isPresent)
                .map(Optional::orElseThrow)
                .collect(Collectors.joining());
        try {
            return Optional.of(new Frontier(record.seq(), Base64.getDecoder().decode(text)));
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    /** The tree of the archived records. */
    static Frontier archivedTree(StoreReader tx) {
        return record(tx, first(tx)).flatMap(Segments::treeBefore).orElseGet(Frontier::new);
    }

    static Optional<AuditRecord> record(StoreReader tx, long seq) {
        return tx.audit(seq, 1).stream().findFirst().flatMap(AuditRecord::of).filter(record -> record.seq() == seq);
    }
}
