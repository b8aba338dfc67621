// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.backup.continuous;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.ferrohsm.audit.log.AuditHead;
import org.ferrohsm.audit.record.AuditAction;
import org.ferrohsm.audit.record.AuditEvent;
import org.ferrohsm.audit.record.AuditRecord;
import org.ferrohsm.core.backup.BackupFile;
import org.ferrohsm.core.backup.ChainEnd;
import org.ferrohsm.core.backup.ChainFile;
import org.ferrohsm.core.backup.Lineage;
import org.ferrohsm.core.backup.Manifest;
import org.ferrohsm.core.backup.Progress;
import org.ferrohsm.core.backup.place.Place;
import org.ferrohsm.core.backup.place.PlaceException;
import org.ferrohsm.core.backup.restore.Baseline;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.seal.RootEntry;
import org.ferrohsm.crypto.primitive.HostJce;
import org.ferrohsm.platform.PrivateFiles;
import org.ferrohsm.store.api.AuditRow;
import org.ferrohsm.store.api.ReserveUse;
import org.ferrohsm.store.api.StoreReader;
import org.jspecify.annotations.Nullable;

/**
 * Begins new backup chains in one backup place, by writing a full backup and uploading it.
 *
 * <p>The backup goes to a local temporary file first, so that a slow place does not keep a database snapshot open. If
 * the upload fails, the next attempts reuse that file for up to an hour, so that a full place does not cause a new
 * backup and a new audit record each time.
 */
final class FullBackups implements AutoCloseable {
    private static final Duration OFFERED = Duration.ofHours(1);
    private static final int PAGE = 1000;

    private final SenderParts parts;
    private final Place place;
    private final PlaceRows rows;
    private final ChainCheck check;
    private volatile @Nullable Staged staged;

    private record Staged(FileChannel file, Chain chain, byte[] lineage) {}

    private record Snapshot(BackupFile.Written written, AuditHead head, Journal journal, RootEntry root, long millis) {}

    FullBackups(SenderParts parts, Place place, PlaceRows rows, ChainCheck check) {
        this.parts = parts;
        this.place = place;
        this.rows = rows;
        this.check = check;
    }

    /**
     * Uploads a full backup with its lineage file, and makes it the start of the place's current backup chain.
     *
     * @param progress may cancel the backup by throwing
     */
    void send(PlaceState state, String why, Progress progress) throws IOException {
        if (!state.isSetUp && !parts.store().read(tx -> UsedPlaces.mayInclude(tx, place.name()))) {
            place.setUp();
        }
        // This fails early if the place is unreachable, before the whole store is read.
        place.probe();
        if (mayBeLocked() && hasShares(progress)) {
            check.requireUnlocked();
        }
        parts.store().useReserve(ReserveUse.BACKUP);
        rows.update((tx, now) -> UsedPlaces.add(tx, place.name()));
        SealReceipts.exchange(parts, place);
        Staged backup = staged;
        if (backup == null || !isUsable(backup.chain, state.chain)) {
            close();
            backup = stage(why, progress);
            staged = backup;
        }
        rows.beginning(backup.chain);
        place.add(backup.chain.prefix() + Lineage.FILE, backup.lineage);
        place.add(backup.chain.file(0).name(), keptOpen(Channels.newInputStream(backup.file.position(0))));
        rows.begun(backup.chain);
        close();
    }

    private boolean mayBeLocked() {
        try {
            return place.isLocked();
        } catch (PlaceException e) {
            // Only a co-signer needs the permission to ask for object lock. If the store has key shares, the caller
            // asks again and fails then.
            return true;
        }
    }

    private boolean isUsable(Chain offered, @Nullable Chain current) {
        long age = parts.clock().millis() - offered.start().millis();
        return Math.abs(age) < OFFERED.toMillis()
                && parts.store().read(offered.end()::isIn)
                && (current == null
                        || current.start().millis() < offered.start().millis());
    }

    /**
     * Whether this store is a co-signer that may have key shares. Without a PIN, shares look like other keys, so this
     * searches the journal and the audit log for dealings and co-signatures.
     */
    private boolean hasShares(Progress progress) {
        if (parts.store()
                .read(tx -> Journal.load(parts.entries(), tx).filter(journal -> journal.dealt > 0))
                .isPresent()) {
            return true;
        }
        List<AuditRow> page = parts.store().read(tx -> tx.audit(0, PAGE));
        while (!page.isEmpty()) {
            if (page.stream()
                    .flatMap(row -> AuditRecord.of(row).stream())
                    .map(AuditRecord::event)
                    .filter(event -> event.result().equals(AuditEvent.OK))
                    .anyMatch(event -> ChangeNotes.isDealing(event) || event.is(AuditAction.COSIGN))) {
                return true;
            }
            long next = page.get(page.size() - 1).seq() + 1;
            progress.at(next, next);
            page = parts.store().read(tx -> tx.audit(next, PAGE));
        }
        return false;
    }

    private Staged stage(String why, Progress progress) throws IOException {
        Path folder = parts.staging().get();
        FileChannel unused = null;
        try {
            FileChannel file = FileChannel.open(
                    PrivateFiles.createTempFile(
                            Files.isDirectory(folder) ? folder : Files.createDirectories(folder), "backup"),
                    StandardOpenOption.READ,
                    StandardOpenOption.WRITE,
                    StandardOpenOption.DELETE_ON_CLOSE);
            unused = file;
            // The baseline is read before the snapshot, so that the backup contains everything that its lineage file
            // names.
            Baseline before = parts.histories().get().baseline();
            Chain chain = write(file, why, progress);
            ChainEnd first = chain.asEnd();
            Lineage lineage = new Lineage(
                    first.chain(),
                    parts.node(),
                    chain.start().millis(),
                    first.point(),
                    chain.start().root().bytes(),
                    before.origin(),
                    List.copyOf(before.known().values()));
            Staged backup =
                    new Staged(file, chain, lineage.seal(parts.keys().get().first()));
            unused = null;
            return backup;
        } catch (IOException | UncheckedIOException e) {
            throw Fault.DEVICE_MEMORY.because(
                    "cannot write a temporary copy of the backup in " + folder + " (" + e.getMessage()
                            + "): make room there",
                    e);
        } finally {
            if (unused != null) {
                unused.close();
            }
        }
    }

    private Chain write(FileChannel file, String why, Progress progress) throws IOException {
        MessageDigest digest = HostJce.sha256();
        OutputStream out = new DigestOutputStream(Channels.newOutputStream(file), digest);
        Snapshot snapshot = parts.store().read(tx -> snapshot(tx, out, progress));
        long seq = parts.audit()
                .append(Manifest.event(AuditEvent.of(AuditAction.BACKUP), snapshot.written)
                        .detail("place", place.name())
                        .detail("reason", why)
                        .build());
        out.write(parts.checkpoints().prove(seq).format().getBytes(UTF_8));
        AuditHead head = snapshot.head;
        return new Chain(
                new Chain.Start(
                        ChainFile.first(head.log(), Instant.ofEpochMilli(snapshot.millis), snapshot.written.id()),
                        snapshot.written.id(),
                        snapshot.millis,
                        file.size(),
                        snapshot.journal.id,
                        snapshot.journal.last,
                        Digest.of(snapshot.root.bytes()),
                        snapshot.root.slots().stream()
                                .map(seal -> Digest.of(seal.wrappedKey(), seal.wrappedRoot()))
                                .toList()),
                new Chain.End(
                        0,
                        Digest.wrap(digest.digest()),
                        file.size(),
                        snapshot.millis,
                        head.count(),
                        Digest.wrap(head.last()),
                        snapshot.journal.last));
    }

    private Snapshot snapshot(StoreReader tx, OutputStream out, Progress progress) {
        // Asking for the log's id authenticates the head of the audit log.
        parts.audit().id();
        long millis = parts.clock().millis();
        Journal journal = Journal.load(parts.entries(), tx)
                .orElseThrow(() -> Fault.DEVICE_ERROR.because("the store's notes of changed rows have been removed"));
        return new Snapshot(
                parts.snapshots().write(tx, out, progress),
                AuditHead.claimedBy(tx),
                journal,
                parts.keys().get().entry(),
                millis);
    }

    private static InputStream keptOpen(InputStream in) {
        return new FilterInputStream(in) {
            @Override
            public void close() {
                // The file stays open, because a failed upload is retried with it.
            }
        };
    }

    /** Discards the temporary file of the backup, if there is one. */
    @Override
    public void close() throws IOException {
        Staged backup = staged;
        staged = null;
        if (backup != null) {
            backup.file.close();
        }
    }
}
