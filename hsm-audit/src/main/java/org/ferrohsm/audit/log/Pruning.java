// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.audit.log;

import java.io.BufferedWriter;
import java.io.IOException;
import java.io.OutputStream;
import java.io.OutputStreamWriter;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.ferrohsm.audit.record.Actor;
import org.ferrohsm.audit.record.AuditAction;
import org.ferrohsm.audit.record.AuditEvent;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.store.api.StoreException;
import org.ferrohsm.store.api.StoreReader;
import org.ferrohsm.store.api.StoreWriter;
import org.ferrohsm.store.api.TokenStore;

/**
 * Moves old records out of the store in two steps, so that none is lost if something fails: {@link #archive} copies them, and
 * {@link #prune} deletes them once the caller has stored the copy and read it back.
 */
public final class Pruning {
    /** Records deleted per transaction, so that other writers never wait long. */
    private static final int BATCH = 4096;

    private final TokenStore store;
    private final AuditLog log;
    private final Checkpoints checkpoints;
    private final Anchoring anchoring;

    /**
     * An archive as its keeper has read it back.
     *
     * @param name what the log calls it; never opened
     * @param first the number of its first record
     * @param end the number after that of its last record
     * @param lastLeaf the leaf hash of its last record
     */
    public record Archive(String name, long first, long end, byte[] lastLeaf) {}

    /** The records before {@code end}, with their checkpoint and the head that the log had there. */
    public record Segment(long end, String checkpoint, byte[] head) {
        /** Writes them as an export, and closes {@code log}. */
        public void write(AuditSource log, OutputStream out) throws IOException {
            try (log) {
                Writer text = new BufferedWriter(new OutputStreamWriter(out, StandardCharsets.US_ASCII));
                AuditExport.write(log, this, text);
                text.flush();
            }
        }
    }

    public Pruning(TokenStore store, AuditLog log, Checkpoints checkpoints, Anchoring anchoring) {
        this.store = store;
        this.log = log;
        this.checkpoints = checkpoints;
        this.anchoring = anchoring;
    }

    /**
     * Starts a new segment, and writes all records before it to {@code out} as an export.
     *
     * @throws HsmException FUNCTION_FAILED if an anchor does not take their checkpoint
     */
    public void archive(OutputStream out) throws IOException {
        Segment segment = endSegment();
        segment.write(new StoreSource(store, null), out);
    }

    /** The first half of {@link #archive}, for a caller that reads the records itself. */
    public Segment endSegment() {
        Checkpoints.SegmentEnd end = checkpoints.endSegment();
        anchoring.requireAnchored(end.head().count());
        return new Segment(
                end.head().count(), end.checkpoint().format(), end.head().encode());
    }

    /**
     * Deletes the records that {@link #archive} wrote, and records who did it.
     *
     * @throws HsmException ARGUMENTS_BAD if the archive does not have exactly the records before a segment of this log
     */
    public void prune(Actor actor, Archive archive) {
        prune(
                archive,
                (about, change) -> store.write(tx -> {
                    change.accept(tx);
                    return log.append(
                            tx,
                            about.apply(AuditEvent.of(AuditAction.LOG_PRUNE).actor(actor))
                                    .build());
                }));
    }

    /** Makes a change in one transaction with its LOG_PRUNE record, to which {@code about} adds the details. */
    public interface Recorder {
        void record(UnaryOperator<AuditEvent.Builder> about, Consumer<StoreWriter> change);
    }

    /** The same for a caller that also has approvals to spend in that transaction. Returns what {@link #closeAnchors} does. */
    public List<String> prune(Archive archive, Recorder recorder) {
        delete(archive, recorder);
        return closeAnchors();
    }

    /** Closes each anchor at the end of the archived records, and returns a warning for each that stays as it was. */
    public List<String> closeAnchors() {
        return anchoring.closeArchived();
    }

    /** Prunes, but leaves the anchors as they are. */
    public void delete(Archive archive, Recorder recorder) {
        anchoring.requireAnchored(archive.end);
        try {
            recorder.record(
                    event -> event.detail("archive", archive.name)
                            .detail("from", archive.first)
                            .detail(Segments.BEFORE, archive.end),
                    tx -> {
                        requireMatch(tx, archive);
                        Segments.setFirst(tx, archive.end);
                    });
            long dropped = 0;
            while (dropped < archive.end) {
                dropped = store.write(tx -> dropBatch(tx, archive.end));
            }
        } catch (StoreException e) {
            throw AuditFaults.of(e);
        }
        checkpoints.make();
        anchoring.deliver();
    }

    private static void requireMatch(StoreReader tx, Archive archive) {
        boolean matches = archive.first == Segments.first(tx)
                && archive.end > archive.first
                && Segments.record(tx, archive.end)
                        .filter(record -> Arrays.equals(record.previous(), archive.lastLeaf))
                        .flatMap(Segments::treeBefore)
                        .isPresent();
        if (!matches) {
            throw Fault.ARGUMENTS_BAD.because(
                    archive.name
                            + " does not match the start of the audit log, so nothing was deleted: run `ferrohsm audit prune` again with a new file");
        }
    }

    /** Starts at the oldest row, which an interrupted run may have left. */
    private static long dropBatch(StoreWriter tx, long end) {
        long oldest = tx.audit(0, 1).get(0).seq();
        long before = Math.min(end, oldest + BATCH);
        StoredTree.drop(tx, oldest, before);
        LogEntries.dropIndex(tx, oldest, before);
        tx.dropAudit(before);
        return before;
    }
}
