// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.maintenance.upkeep;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.DigestInputStream;
import java.security.MessageDigest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import org.ferrohsm.audit.log.Pruning;
import org.ferrohsm.audit.log.Segments;
import org.ferrohsm.audit.log.StoreSource;
import org.ferrohsm.audit.record.AuditRecord;
import org.ferrohsm.audit.record.AuditText;
import org.ferrohsm.audit.verify.VerifyReport;
import org.ferrohsm.core.admin.Maintenance;
import org.ferrohsm.core.backup.ArchiveFile;
import org.ferrohsm.core.backup.place.FolderPlace;
import org.ferrohsm.core.backup.place.Place;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.governance.Requester;
import org.ferrohsm.core.maintenance.ArchiveAttachments;
import org.ferrohsm.core.token.BackupHistory;
import org.ferrohsm.crypto.primitive.HostJce;
import org.ferrohsm.platform.Durable;
import org.ferrohsm.platform.PrivateFiles;
import org.ferrohsm.store.api.StoreWriter;

/** Moves the log's records to an archive in the places of {@code backup.to}. It asks for the same approvals as any other pruning. */
final class Archiving {
    /** With less than this share of its volume free, a log is due unless it is too short to make a difference. */
    private static final int LOW_PERCENT = 10;

    private static final long WORTH_ROOM = 10_000;

    private final UpkeepParts parts;

    Archiving(UpkeepParts parts) {
        this.parts = parts;
    }

    /** Why the log should be archived now; empty if it need not. Its age only counts with {@code byAge}. */
    Optional<String> due(boolean byAge) {
        if (parts.archiveAge().isZero() && parts.archiveRecords() == 0) {
            return Optional.empty();
        }
        long first = parts.log().first();
        long records = parts.log().last().orElse(-1) + 1 - first;
        if (parts.archiveRecords() > 0 && records >= parts.archiveRecords()) {
            return Optional.of("it has " + records + " records");
        }
        if (records >= WORTH_ROOM
                && parts.storeFile().filter(Archiving::isNearlyFull).isPresent()) {
            return Optional.of("the store's volume is nearly full");
        }
        return began().map(millis -> Duration.ofMillis(parts.clock().millis() - millis))
                .filter(age -> byAge && !parts.archiveAge().isZero() && age.compareTo(parts.archiveAge()) >= 0)
                .map(age -> "its oldest record is " + age.toDays() + " days old");
    }

    /** The time of the oldest record in the store. */
    Optional<Long> began() {
        return parts.transactions().read(tx -> tx.audit(Segments.first(tx), 1)).stream()
                .findFirst()
                .flatMap(AuditRecord::of)
                .map(AuditRecord::wallMillis);
    }

    private static boolean isNearlyFull(Path file) {
        try {
            FileStore volume = Files.getFileStore(file);
            return volume.getUsableSpace() < volume.getTotalSpace() / 100 * LOW_PERCENT;
        } catch (IOException e) {
            return false;
        }
    }

    /** Why a person has to do it, and how; empty if maintenance can. No place is contacted. */
    Optional<String> obstacle(Requester requester) {
        String command = "`ferrohsm audit prune" + (parts.backups().isOn() ? "`" : " FILE`");
        if (!parts.mayDelete()) {
            return Optional.of("a node of a cluster does not delete records: run " + command
                    + " with the URL of the database's owner in --store");
        }
        if (!parts.backups().isOn()) {
            return Optional.of("no place is configured for it: set backup.to, or run " + command);
        }
        return parts.approvals().isAllowed(requester)
                ? Optional.empty()
                : Optional.of("the policy asks for votes: run " + command + ", and again once it is approved");
    }

    /** The places that would outlast the store's disk. */
    List<Place> placesElsewhere() {
        return parts.backups().configured().stream()
                .filter(place -> !isBesideStore(place))
                .toList();
    }

    private boolean isBesideStore(Place place) {
        try {
            return place.folder().isPresent()
                    && parts.storeFile().isPresent()
                    && Files.exists(place.folder().get().resolve(FolderPlace.MARKER))
                    && Durable.isSameVolume(
                            place.folder().get(), parts.storeFile().get());
        } catch (IOException e) {
            // Writing to it reports the cause.
            return false;
        }
    }

    /** Deletes the records once the first of {@code places} that works has given them back. {@link ArchiveCopies} serves the others. */
    Maintenance.Archive archive(Requester requester, List<Place> places) {
        parts.approvals().require(requester);
        List<String> failures = new ArrayList<>();
        Pruning.Segment segment = null;
        for (Place place : places) {
            try {
                // Fails if the place is away, before a segment is ended in vain.
                place.list(ArchiveFile.FOLDER);
                segment = segment == null ? parts.pruning().endSegment() : segment;
                return archive(requester, segment, place);
            } catch (IOException e) {
                failures.add(String.valueOf(e.getMessage()));
            }
        }
        throw Fault.DEVICE_ERROR.because(
                "no place has taken the archive, so no record was deleted: " + String.join("; ", failures));
    }

    private Maintenance.Archive archive(Requester requester, Pruning.Segment segment, Place place) throws IOException {
        ArchiveFile file = new ArchiveFile(parts.audit().id(), parts.log().first(), segment.end());
        MessageDigest sent = HostJce.sha256();
        try (ArchiveStream in = new ArchiveStream(segment, new StoreSource(parts.store(), null), parts.failures())) {
            try {
                place.add(file.name(), new DigestInputStream(in, sent));
            } catch (IOException e) {
                // The place reports a failure to read the log as one of its own, with the wrong advice.
                in.requireIntact();
                throw e;
            }
        }
        try {
            KeptArchive kept = KeptArchive.of(file.name(), place.read(file.name()));
            if (!kept.sha256().equals(HexFormat.of().formatHex(sent.digest()))) {
                throw new IOException(file.nameIn(place) + " is not as it was written");
            }
            VerifyReport report = PlacedArchives.verify(place, List.of(file), List.of());
            List<String> warnings = damage(report);
            warnings.addAll(parts.pruning()
                    .prune(
                            report.asArchive(AuditText.bounded(file.nameIn(place))),
                            (about, change) -> parts.approvals()
                                    .record(requester, about, change.andThen(tx -> remember(tx, kept)))));
            List<String> notMoved = moveAttachments(file, place);
            warnings.addAll(notMoved);
            parts.store().reclaimSpace();
            if (notMoved.isEmpty()) {
                parts.failures().succeeded(ArchiveStream.WORK);
            }
            return new Maintenance.Archive(file.nameIn(place), file.first(), file.end(), warnings);
        } catch (IOException | HsmException e) {
            discardUnused(file, place);
            throw e;
        }
    }

    /** They are deleted once the place has given them back. Returns what has failed, which does not undo the prune. */
    private List<String> moveAttachments(ArchiveFile file, Place place) {
        String name = file.name() + ArchiveAttachments.SUFFIX;
        try {
            ArchiveAttachments attachments =
                    ArchiveAttachments.of(parts.endedRequests(), parts.anchorFolder(), file.end());
            if (attachments.isEmpty()) {
                return List.of();
            }
            Path zip = PrivateFiles.createTempFile("ferrohsm-archive");
            try {
                try (OutputStream out = new BufferedOutputStream(Files.newOutputStream(zip))) {
                    attachments.write(out);
                }
                put(zip, name, place);
                attachments.remove();
                return List.of();
            } finally {
                Files.deleteIfExists(zip);
            }
        } catch (IOException | HsmException e) {
            return List.of("ended requests and receipts stay until the next archive: "
                    + parts.failures().failed(ArchiveStream.WORK, e));
        }
    }

    private void put(Path zip, String name, Place place) throws IOException {
        KeptArchive kept = KeptArchive.of(name, Files.newInputStream(zip));
        try (InputStream in = Files.newInputStream(zip)) {
            place.add(name, in);
        }
        if (!kept.isIntactIn(place)) {
            throw new IOException(place.name() + "/" + name + " is not as it was written");
        }
        parts.transactions().write(tx -> {
            KeptArchive.change(parts.backups().entries(), tx, all -> all.add(kept));
            return true;
        });
    }

    /** Records that contradict each other are still evidence, but a broken chain cannot be archived. */
    private static List<String> damage(VerifyReport report) {
        List<String> warnings = new ArrayList<>();
        for (VerifyReport.Defect defect : report.findings()) {
            String problem = "record " + defect.seq() + " is damaged (" + defect.detail() + ")";
            if (defect.damage().breaksChain()) {
                throw Fault.DEVICE_ERROR.because(problem + ", so nothing was deleted: run `ferrohsm audit verify`");
            }
            warnings.add(problem);
        }
        return warnings;
    }

    private void remember(StoreWriter tx, KeptArchive kept) {
        KeptArchive.change(parts.backups().entries(), tx, all -> all.add(kept));
        BackupHistory.pack(tx);
    }

    /** Only while the store certainly has all its records. */
    private void discardUnused(ArchiveFile file, Place place) {
        try {
            if (parts.log().first() == file.first()) {
                place.delete(file.name());
            }
        } catch (IOException | HsmException e) {
            // Readers pass over it once there is a longer one.
            parts.failures().failed(ArchiveStream.WORK, e);
        }
    }
}
