// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.backup.restore;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.ferrohsm.core.backup.BackupFile;
import org.ferrohsm.core.backup.BackupSource;
import org.ferrohsm.core.backup.Increment;
import org.ferrohsm.core.backup.Manifest;
import org.ferrohsm.core.backup.Progress;
import org.ferrohsm.core.backup.RowSink;
import org.ferrohsm.core.backup.place.PlaceException;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.seal.RootKey;
import org.ferrohsm.core.seal.RootKeys;
import org.ferrohsm.core.seal.SealKeySource;
import org.ferrohsm.crypto.primitive.HostJce;
import org.ferrohsm.store.api.AuditRow;
import org.jspecify.annotations.Nullable;

/**
 * Downloads one backup chain to a local folder, and checks that each file follows the one before. The local copy
 * ensures that the files cannot change between the check and the restore.
 */
final class ChainFetcher {
    private final ListedChain chain;
    private final Path folder;
    private final Progress progress;
    private final long total;
    private long done;
    private @Nullable Manifest manifest;
    private byte[] previous = new byte[0];

    ChainFetcher(ListedChain chain, Path scratch, Progress progress) {
        this.chain = chain;
        this.folder = scratch.resolve(chain.first().chain());
        this.progress = progress;
        this.total = chain.sizes().values().stream().mapToLong(Long::longValue).sum();
    }

    /**
     * Deletes the downloaded files, unless their folder is {@code needed}. After a deletion, do not use this fetcher.
     */
    void discardUnless(Path needed) {
        if (!folder.equals(needed)) {
            ScratchFolder.delete(folder);
        }
    }

    /**
     * Returns the manifest of the full backup. The first call downloads the file, and runs the checks that need no key.
     */
    Manifest manifest() throws IOException, DamagedChainException {
        if (manifest == null) {
            byte[] digest = download(source().file());
            Manifest read;
            try {
                read = Manifest.read(source(), (at, of) -> {});
            } catch (HsmException e) {
                throw new DamagedChainException(String.valueOf(e.getMessage()), e);
            }
            if (!read.record().log().equals(chain.first().log())) {
                throw new DamagedChainException(
                        "the backup " + chain.describe(0) + " belongs to another log, "
                                + read.record().log(),
                        null);
            }
            manifest = read;
            previous = digest;
        }
        return manifest;
    }

    private byte[] download(Path file) throws IOException, DamagedChainException {
        MessageDigest digest = HostJce.sha256();
        byte[] buffer = new byte[1 << 16];
        try (InputStream in = chain.place().read(chain.first().name());
                OutputStream out = create(file)) {
            for (int count = in.read(buffer); count >= 0; count = in.read(buffer)) {
                digest.update(buffer, 0, count);
                write(out, buffer, count);
            }
            return digest.digest();
        } catch (IOException e) {
            throw ListedChain.isMissing(e)
                    ? new DamagedChainException("the full backup " + chain.describe(0) + " is missing", e)
                    : new DamagedChainException(Fault.DEVICE_ERROR, chain.noteUnreadable(0, e), e);
        }
    }

    /**
     * Downloads the chain up to the last file that {@code until} admits, and stops before the first damaged increment.
     * Call it only once.
     *
     * @return the copy; empty if {@code until} admits none of the files
     */
    Optional<ChainCopy> fetch(Until until, SealKeySource seals) throws IOException, DamagedChainException {
        Manifest full = manifest();
        try (BackupFile backup = openBackup(seals);
                RootKeys keys = backup.keys()) {
            ChainCopy copy = ChainCopy.of(chain.name(), folder, full, lastRecord(backup, full));
            return extend(copy, until, keys.current());
        }
    }

    /** Downloads and opens only the full backup. */
    BackupFile backup(SealKeySource seals) throws IOException, DamagedChainException {
        manifest();
        return openBackup(seals);
    }

    private BackupFile openBackup(SealKeySource seals) throws DamagedChainException {
        try {
            return BackupFile.open(source(), seals);
        } catch (HsmException e) {
            if (e.fault() != Fault.DEVICE_ERROR) {
                throw e;
            }
            throw new DamagedChainException(
                    e.fault(), "the root key of " + chain.describe(0) + " has been changed or damaged", e);
        }
    }

    /**
     * Returns the number of the chain's last audit record, according to the unauthenticated header of one of its last
     * two increments, or else to its manifest. Returns -1 if none of those can be read.
     */
    long lastClaimed() throws IOException {
        for (long number = chain.lastNumber(); number >= chain.lastNumber() - 1; number--) {
            Optional<Increment.Header> header = chain.header(number);
            if (header.isPresent()) {
                return header.get().endRecord() - 1;
            }
        }
        try {
            return manifest().record().seq() - 1;
        } catch (DamagedChainException e) {
            return -1;
        }
    }

    /**
     * Passes the chain's authenticated audit records from number {@code first} on to {@code records}, and possibly some
     * earlier ones. An increment that does not open is reported to {@code unread} and skipped, since each one can be
     * decrypted on its own.
     */
    void records(long first, SealKeySource seals, Consumer<AuditRow> records, Consumer<String> unread)
            throws IOException, DamagedChainException {
        Manifest full = manifest();
        try (BackupFile backup = openBackup(seals);
                RootKeys keys = backup.keys()) {
            if (full.record().seq() > first) {
                backup.rows(RowSink.NONE);
                Stream.generate(backup.log()::next).takeWhile(Objects::nonNull).forEach(records);
            }
            long start = Math.max(1, chain.lastBeginningBy(first));
            for (long number : chain.sizes().tailMap(start).keySet()) {
                try {
                    Increment.open(read(number), chain.describe(number), keys.current())
                            .records()
                            .forEach(records);
                } catch (DamagedChainException | HsmException e) {
                    unread.accept(String.valueOf(e.getMessage()));
                }
            }
        }
    }

    private LastRecord lastRecord(BackupFile backup, Manifest full) throws DamagedChainException {
        AuditRow last = null;
        try {
            backup.rows(RowSink.NONE);
            for (AuditRow row = backup.log().next();
                    row != null;
                    row = backup.log().next()) {
                last = row;
            }
        } catch (HsmException e) {
            throw new DamagedChainException(chain.describe(0) + " cannot be read: " + e.getMessage(), e);
        }
        return last == null ? new LastRecord(-1, full.madeAt()) : LastRecord.of(last, full.madeAt());
    }

    /**
     * Downloads and checks the increments, and returns the longest copy that {@code until} admits. The search continues
     * past a file that is dated after the limit, because the clock may have been ahead for a while.
     */
    private Optional<ChainCopy> extend(ChainCopy full, Until until, RootKey root) throws IOException {
        ChainCopy copy = full;
        Optional<ChainCopy> admitted = Optional.of(full).filter(first -> until.admits(first.last()));
        while (copy.increments() < chain.lastNumber() && copy.last().number() < until.record()) {
            long number = copy.increments() + 1;
            byte[] file;
            Increment next;
            try {
                file = read(number);
                next = open(file, copy, root);
            } catch (DamagedChainException e) {
                return admitted.map(
                        end -> end.increments() == number - 1 ? end.endingBefore(String.valueOf(e.getMessage())) : end);
            }
            Instant written = Instant.ofEpochMilli(next.header().millis());
            List<AuditRow> records = next.records();
            LastRecord last = records.isEmpty() ? copy.last() : LastRecord.of(records.get(records.size() - 1), written);
            try (OutputStream out = create(ChainCopy.file(folder, number))) {
                write(out, file, file.length);
            }
            previous = HostJce.sha256().digest(file);
            copy = copy.with(next, last);
            if (until.admits(last) && !(records.isEmpty() && written.isAfter(until.time()))) {
                admitted = Optional.of(copy);
            }
        }
        return admitted;
    }

    private byte[] read(long number) throws IOException, DamagedChainException {
        try {
            return chain.increment(number);
        } catch (HsmException e) {
            throw new DamagedChainException(String.valueOf(e.getMessage()), e);
        } catch (PlaceException e) {
            throw missing(e, "the increment " + chain.describe(number) + " is missing, but later ones are there");
        }
    }

    private Increment open(byte[] file, ChainCopy before, RootKey root) throws DamagedChainException {
        long number = before.increments() + 1;
        Increment next;
        try {
            next = Increment.open(file, chain.describe(number), root);
        } catch (HsmException e) {
            throw new DamagedChainException(String.valueOf(e.getMessage()), e);
        }
        Increment.Header header = next.header();
        String wrong;
        if (!header.log().equals(chain.first().log())) {
            wrong = "belongs to another log, " + header.log();
        } else if (!header.backup().equals(before.manifest().id())) {
            wrong = "belongs to another full backup than " + chain.describe(0);
        } else if (header.number() != number) {
            wrong = "is really increment " + header.number() + ": files have been swapped or copied";
        } else if (!Arrays.equals(header.previous(), previous)) {
            wrong = "does not follow the file before it: one of the two has been replaced";
        } else if (header.firstRecord() != before.last().number() + 1) {
            wrong = "begins with record " + header.firstRecord() + ", but the file before it ends with record "
                    + before.last().number();
        } else {
            return next;
        }
        throw new DamagedChainException("the increment " + chain.describe(number) + " " + wrong, null);
    }

    /**
     * Converts a missing file into damage of the chain, and rethrows any other failure. An unreachable backup place
     * says nothing about the state of its files.
     */
    private static DamagedChainException missing(PlaceException failure, String message) throws PlaceException {
        if (failure.kind() != PlaceException.Kind.NO_SUCH_FILE) {
            throw failure;
        }
        return new DamagedChainException(message, failure);
    }

    private OutputStream create(Path file) {
        try {
            Files.createDirectories(folder);
            return Files.newOutputStream(file);
        } catch (IOException e) {
            throw ScratchFolder.cannotWrite(folder, e);
        }
    }

    private void write(OutputStream out, byte[] bytes, int count) {
        try {
            out.write(bytes, 0, count);
        } catch (IOException e) {
            throw ScratchFolder.cannotWrite(folder, e);
        }
        done += count;
        progress.at(Math.min(done, total), total);
    }

    /** Returns the local copy of the full backup, which messages call by the name of the file in the backup place. */
    private BackupSource source() {
        return new BackupSource(ChainCopy.file(folder, 0), chain.describe(0), false);
    }
}
