// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.maintenance;

import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Clock;
import java.util.List;
import java.util.UUID;
import java.util.function.Supplier;
import org.ferrohsm.audit.log.AuditSource;
import org.ferrohsm.audit.log.Checkpoints;
import org.ferrohsm.audit.log.DurableFiles;
import org.ferrohsm.audit.log.StoreSource;
import org.ferrohsm.audit.tlog.NoteKey;
import org.ferrohsm.audit.verify.ProofService;
import org.ferrohsm.core.backup.BackupContents;
import org.ferrohsm.core.backup.BackupFile;
import org.ferrohsm.core.backup.Manifest;
import org.ferrohsm.core.backup.Progress;
import org.ferrohsm.core.backup.RowSink;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.governance.Requester;
import org.ferrohsm.core.governance.StorePolicyEnforcer;
import org.ferrohsm.core.governance.ledger.Coverage;
import org.ferrohsm.core.seal.RootKey;
import org.ferrohsm.core.seal.RootKeys;
import org.ferrohsm.core.seal.SealKeySource;
import org.ferrohsm.core.service.Gate;
import org.ferrohsm.core.session.Application;
import org.ferrohsm.core.token.BackupHistory;
import org.ferrohsm.core.token.KeySaving;
import org.ferrohsm.core.token.UncheckedStore;
import org.ferrohsm.platform.Durable;
import org.ferrohsm.platform.PrivateFiles;
import org.ferrohsm.store.api.AuditRow;
import org.ferrohsm.store.api.ObjectRow;
import org.ferrohsm.store.api.StoreReader;
import org.ferrohsm.store.api.TokenRow;
import org.ferrohsm.store.api.TokenStore;
import org.jspecify.annotations.Nullable;

/** Writes all tokens with their log to a file, and says of such a file whether it can be relied on. */
public final class BackupService {
    private final TokenStore store;

    /** The current root key in this thread's transaction. */
    private final Supplier<RootKey> root;

    private final Coverage coverage;
    private final SecureRandom random;
    private final Checkpoints checkpoints;
    private final StorePolicyEnforcer enforcer;
    private final KeySaving saving;
    private final Clock clock;

    public BackupService(
            TokenStore store,
            Supplier<RootKey> root,
            Coverage coverage,
            SecureRandom random,
            Checkpoints checkpoints,
            StorePolicyEnforcer enforcer,
            KeySaving saving,
            Clock clock) {
        this.store = store;
        this.root = root;
        this.coverage = coverage;
        this.random = random;
        this.checkpoints = checkpoints;
        this.enforcer = enforcer;
        this.saving = saving;
        this.clock = clock;
    }

    /** What knows the keys that are in no backup. */
    public KeySaving saving() {
        return saving;
    }

    /**
     * Writes a backup of what the store holds at this moment, while programs go on. The file is there when it is whole.
     *
     * @return what the log says of it
     * @throws HsmException FUNCTION_REJECTED until the policies that name backups have approved it;
     *     DEVICE_ERROR if an object is not as it was written; ARGUMENTS_BAD if the file cannot be made
     */
    public Manifest create(Application application, Path file, Progress progress) {

        Path target = file.toAbsolutePath();
        if (Files.exists(target)) {
            throw Fault.ARGUMENTS_BAD.because(file + " already exists: choose a new file");
        }

        Path part = Durable.part(target);
        try {
            write(application, part, progress);
            Files.move(part, target);
            Durable.sync(target);
        } catch (IOException | UncheckedIOException e) {
            throw DurableFiles.failure(
                    file,
                    Fault.ARGUMENTS_BAD.because(
                            "cannot write the backup " + file + " (" + e.getMessage()
                                    + "): choose a new file in a writable folder with enough free space",
                            e));
        } finally {
            DurableFiles.discard(part);
        }
        return Manifest.read(target, (done, total) -> {});
    }

    private void write(Application application, Path part, Progress progress) throws IOException {
        try (FileChannel channel = PrivateFiles.create(part)) {
            write(Gate.requester(application), channel, progress);
            channel.force(true);
        }
    }

    /** Writes a backup to an empty file. */
    void write(Requester requester, FileChannel channel, Progress progress) throws IOException {
        enforcer.require(requester);
        OutputStream out = Channels.newOutputStream(channel);
        record Snapshot(long lastRecord, BackupFile.Written written) {}
        Snapshot snapshot = new UncheckedStore(store)
                .read(tx -> new Snapshot(tx.lastAudit().orElse(0), snapshot(tx, out, progress)));
        BackupFile.Written written = snapshot.written;
        long seq = enforcer.record(
                requester,
                event -> Manifest.event(event, written),
                tx -> BackupHistory.add(tx, written.id(), clock.millis()));
        String checkpoint = checkpoints.make().format();
        String proof;
        try (AuditSource log = new StoreSource(store, null)) {
            proof = ProofService.prove(log, seq, checkpoint).format();
        }
        ByteBuffer manifest = StandardCharsets.UTF_8.encode(proof);
        while (manifest.hasRemaining()) {
            channel.write(manifest);
        }
        saving.backedUp(snapshot.lastRecord);
    }

    /** Checks the rows of a transaction against the log, and writes a backup of them without its manifest. It asks for no approval. */
    public BackupFile.Written snapshot(StoreReader tx, OutputStream out, Progress progress) {
        coverage.requireTokens(tx);
        for (TokenRow token : tx.tokens()) {
            coverage.requireRestorable(tx, token.id());
        }
        try (AuditSource log = new StoreSource(store, null)) {
            return BackupFile.write(tx, log, root.get(), random, out, progress);
        }
    }

    /**
     * What was found of a backup, every byte of which is as it was written.
     *
     * @param unsigned why its signature is not known to be right, null if it is
     * @param unopened why it was not opened, null if all that it holds can be restored
     */
    public record Checked(
            Manifest manifest,
            @Nullable String unsigned,
            @Nullable String unopened) {}

    /** Is shown each entry of a backup that opens. */
    @FunctionalInterface
    public interface Entries {
        void add(RootKey first, UUID scope, String name, Supplier<byte[]> value);
    }

    /**
     * Looks at a backup as far as the keys that are there allow.
     *
     * @param keys the log's public keys, empty if they are not there
     * @param seal null to leave it closed
     * @throws HsmException DATA_INVALID if it is not as it was written or another has signed it
     */
    public static Checked check(Path file, List<NoteKey> keys, @Nullable SealKeySource seal, Progress progress) {
        return check(file, keys, seal, progress, (first, scope, name, value) -> {});
    }

    /** The same for a caller that wants to see the entries. */
    public static Checked check(
            Path file, List<NoteKey> keys, @Nullable SealKeySource seal, Progress progress, Entries entries) {
        Manifest manifest = Manifest.read(file, progress);
        String unsigned = manifest.unsigned(file.toString(), keys);
        return new Checked(
                manifest, unsigned, seal == null ? "no seal was tried" : open(file, manifest, seal, entries));
    }

    private static @Nullable String open(Path file, Manifest manifest, SealKeySource seal, Entries entries) {
        try (BackupFile backup = BackupFile.open(file, seal);
                RootKeys keys = backup.keys()) {
            Counter counter = new Counter(keys.first(), entries);
            backup.rows(counter);
            for (AuditRow row = backup.log().next();
                    row != null;
                    row = backup.log().next()) {
                counter.records++;
            }
            if (!counter.contents().equals(manifest.contents())) {
                throw Fault.DATA_INVALID.because("the backup " + file + " does not match its manifest");
            }
            return null;
        } catch (HsmException e) {
            if (e.fault() != Fault.GENERAL_ERROR) {
                throw e;
            }
            return String.valueOf(e.getMessage());
        }
    }

    /** Counts what a backup holds. */
    private static final class Counter implements RowSink {
        private final RootKey first;
        private final Entries entries;
        private long tokens;
        private long objects;
        private long records;

        Counter(RootKey first, Entries entries) {
            this.first = first;
            this.entries = entries;
        }

        @Override
        public void entry(UUID scope, String name, byte[] value) {
            entries.add(first, scope, name, () -> value);
        }

        @Override
        public void token(TokenRow row) {
            tokens++;
        }

        @Override
        public void object(ObjectRow row) {
            objects++;
        }

        BackupContents contents() {
            return new BackupContents(tokens, objects, records);
        }
    }
}
