// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.boot;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.nio.channels.Channels;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Clock;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.function.LongSupplier;
import org.ferrohsm.audit.log.AuditExport;
import org.ferrohsm.audit.log.AuditLog;
import org.ferrohsm.audit.log.DurableFiles;
import org.ferrohsm.audit.log.VerificationKey;
import org.ferrohsm.audit.record.Actor;
import org.ferrohsm.audit.record.AuditAction;
import org.ferrohsm.audit.record.AuditEvent;
import org.ferrohsm.core.backup.BackupFile;
import org.ferrohsm.core.backup.Manifest;
import org.ferrohsm.core.backup.Progress;
import org.ferrohsm.core.backup.RowSink;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.governance.Requester;
import org.ferrohsm.core.governance.Restoration;
import org.ferrohsm.core.governance.approval.VoteCounter;
import org.ferrohsm.core.governance.ledger.Coverage;
import org.ferrohsm.core.governance.ledger.GovernanceTime;
import org.ferrohsm.core.governance.ledger.Ledger;
import org.ferrohsm.core.seal.RootKey;
import org.ferrohsm.core.seal.SealKeySource;
import org.ferrohsm.core.seal.rotation.LayeredStore;
import org.ferrohsm.core.token.BackupHistory;
import org.ferrohsm.core.token.StateRoot;
import org.ferrohsm.core.token.Transactions;
import org.ferrohsm.crypto.engine.Engines;
import org.ferrohsm.platform.Durable;
import org.ferrohsm.platform.Host;
import org.ferrohsm.platform.PrivateFiles;
import org.ferrohsm.store.api.Scopes;
import org.ferrohsm.store.api.StoreException;
import org.ferrohsm.store.api.StoreWriter;
import org.ferrohsm.store.api.TokenRow;

/**
 * Fills an empty store from a backup, in one transaction. A log that went on after the backup cannot be continued without
 * it, so a new one begins, which names the old; the old one is written to a file, where it can be verified for ever.
 */
public final class HsmRestore {
    private final HsmConfig config;
    private final Actor actor;
    private final Engines engines = new Engines();
    private final SecureRandom random = engines.random();
    private final Clock clock = Machine.clock();
    private final LongSupplier nanos = System::nanoTime;

    /** Into the store that {@code config} names; {@code actor} is what audit records call who does it. */
    public HsmRestore(HsmConfig config, String actor) {
        this.config = config;
        this.actor = Machine.actor(actor);
    }

    /**
     * What has been restored.
     *
     * @param oldLog the file of the log up to the backup
     * @param firstLost the number of the old log's first record that the backup does not have
     * @param newKey the file of the new log's verification key
     */
    public record Restored(Manifest manifest, Path oldLog, long firstLost, Path newKey) {}

    /**
     * Restores a backup.
     *
     * @throws org.ferrohsm.core.fault.HsmException DATA_INVALID if the backup is not as it was written; GENERAL_ERROR if the
     *     seal key is missing or another store's; ARGUMENTS_BAD if the store is not empty
     */
    public Restored restore(Path file, Progress progress) {
        return restore(file, config.unsealer(), progress);
    }

    /** The same, with another way to open the backup. */
    public Restored restore(Path file, SealKeySource seals, Progress progress) {
        Manifest manifest = Manifest.read(file, progress);
        List<Path> written = new ArrayList<>();
        boolean done = false;
        try (BackupFile backup = BackupFile.open(file, seals);
                LayeredStore store = new LayeredStore(config.openStore(), backup.keys(), seals, nanos, random)) {
            Restored restored = store.restore(tx -> restore(tx, store, backup, manifest, written));
            done = true;
            return restored;
        } catch (RuntimeException e) {
            // The new log may exist, and could never be verified without these files.
            done = StoreException.isInDoubt(e);
            throw e instanceof StoreException failure ? Transactions.fault(failure) : e;
        } finally {
            if (!done) {
                written.forEach(HsmRestore::remove);
            }
        }
    }

    private Restored restore(
            StoreWriter tx, LayeredStore store, BackupFile backup, Manifest manifest, List<Path> written) {
        if (!tx.entryNames(Scopes.STORE).isEmpty()) {
            throw Fault.ARGUMENTS_BAD.because(
                    "the store " + store.location()
                            + " is in use, and restoring would destroy what it holds: move it away, or name another with --store");
        }
        backup.rows(RowSink.into(tx));
        LastStates states = new LastStates(backup.log());
        Path oldLog = keep(states, written);
        RootKey root = store.innerKey();
        try (AuditLog audit = AuditLog.begin(tx, store, config.auditSettings(root, clock, nanos, random), written)) {
            record(tx, root, audit, manifest, states);
            return new Restored(
                    manifest,
                    oldLog,
                    states.count(),
                    config.auditKeyFolder().resolve(VerificationKey.fileName(audit.id())));
        }
    }

    /** Writes the log up to the backup to a file. An interrupted restore may have left the same file, and a drill another. */
    private Path keep(LastStates log, List<Path> written) {
        Path folder = config.evidenceFolder();
        String name = "audit-" + log.claimedLog();
        Path file = folder.resolve(name + ".export");
        Path part = folder.resolve(file.getFileName() + ".part");
        try {
            Files.createDirectories(folder);
            Files.deleteIfExists(part);
            try (Writer out = Channels.newWriter(PrivateFiles.create(part), UTF_8)) {
                AuditExport.write(log, out);
            }
            for (int number = 2; Files.exists(file) && Files.mismatch(part, file) >= 0; number++) {
                file = folder.resolve(name + "." + number + ".export");
            }
            if (Files.notExists(file)) {
                Durable.sync(part);
                written.add(Files.move(part, file));
            }
            Durable.sync(file);
            return file;
        } catch (IOException | UncheckedIOException e) {
            throw DurableFiles.failure(
                    file,
                    Fault.ARGUMENTS_BAD.because(
                            "cannot write the backup's audit log to " + file + " (" + e
                                    + "): set audit.anchor.folder to another folder",
                            e));
        } finally {
            DurableFiles.discard(part);
        }
    }

    private void record(StoreWriter tx, RootKey root, AuditLog audit, Manifest manifest, LastStates states) {
        BackupHistory.add(tx, manifest.id(), manifest.madeAt().toEpochMilli());
        Ledger ledger = new Ledger(root, audit, new GovernanceTime(clock, nanos, Host.boot()), random);
        Restoration restoration = new Restoration(ledger, audit, new VoteCounter(engines), random);
        StateRoot stateRoot = new StateRoot(root, random);
        Coverage coverage = new Coverage(ledger, root, random);
        byte[] digest = manifest.record().event().requestHash();
        if (digest == null) {
            throw new IllegalStateException("the manifest has no digest");
        }
        Requester requester = new Requester(actor, config.purpose(), null);
        for (TokenRow token : tx.tokens()) {
            AuditEvent.Builder event = event(manifest, digest).stateRoot(stateRoot.current(tx, token.id()));
            states.of(token.id())
                    .ifPresent(state ->
                            event.detail("state-in-old-log", HexFormat.of().formatHex(state)));
            restoration.adopt(
                    tx, token.id(), requester, event, digest, "backup " + manifest.id() + " of " + manifest.madeAt());
            coverage.restored(tx, token.id());
        }
        audit.append(
                tx,
                event(manifest, digest)
                        .detail("old-log", String.valueOf(states.claimedLog()))
                        .detail("old-records", states.count())
                        .detail("old-head", HexFormat.of().formatHex(states.last()))
                        .build());
    }

    private AuditEvent.Builder event(Manifest manifest, byte[] digest) {
        return AuditEvent.of(AuditAction.RESTORE)
                .actor(actor)
                .requestHash(digest)
                .detail("backup", manifest.id().toString());
    }

    private static void remove(Path file) {
        try {
            Files.deleteIfExists(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
