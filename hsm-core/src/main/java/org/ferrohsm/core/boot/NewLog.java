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
import java.util.function.Supplier;
import org.ferrohsm.audit.log.AuditExport;
import org.ferrohsm.audit.log.AuditLog;
import org.ferrohsm.audit.log.DurableFiles;
import org.ferrohsm.audit.log.VerificationKey;
import org.ferrohsm.audit.record.Actor;
import org.ferrohsm.audit.record.AuditAction;
import org.ferrohsm.audit.record.AuditEvent;
import org.ferrohsm.core.access.ServiceAccounts;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.governance.Requester;
import org.ferrohsm.core.governance.Restoration;
import org.ferrohsm.core.governance.TokenMigration;
import org.ferrohsm.core.governance.approval.VoteCounter;
import org.ferrohsm.core.governance.ledger.Coverage;
import org.ferrohsm.core.governance.ledger.GovernanceTime;
import org.ferrohsm.core.governance.ledger.Ledger;
import org.ferrohsm.core.seal.RootKey;
import org.ferrohsm.core.seal.RootKeys;
import org.ferrohsm.core.seal.SealKeySource;
import org.ferrohsm.core.seal.rotation.LayeredStore;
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
 * Fills an empty store with the rows of another, in one transaction. The other's log may have gone on, or be damaged, so a new one
 * begins, which names the old. The old one is written to a file, where it can be verified for ever.
 */
final class NewLog {
    /** Where the rows come from. */
    interface Source {
        /** Writes the rows, and returns the log that recorded them. */
        LastStates copy(StoreWriter tx);

        /** Is called when the old log has been read, and before the new one records the tokens. */
        default void examine(StoreWriter tx, Coverage coverage) {}

        /** Adds what names the source to a record. */
        AuditEvent.Builder name(AuditEvent.Builder event);

        /** For those who review it. */
        RestoreFacts facts();

        byte[] digest();

        /** How the command names the empty store, for the end of a sentence. */
        String optionForStore();
    }

    /** The files of the old log and of the new log's verification key, and the number of old records. */
    record Begun(Path oldLog, long oldRecords, Path newKey, ServiceAccounts accounts) {}

    private final Engines engines = new Engines();
    private final SecureRandom random = engines.random();
    private final LongSupplier nanos;
    private final HsmConfig config;
    private final Actor actor;
    private final boolean isTrial;
    private final Clock clock;
    private final List<Path> written = new ArrayList<>();

    /** What will change for the tokens of release 1. A daemon may be the first to open them, and would only log that. */
    private List<TokenMigration.Report> migrations = List.of();

    /** For one use, in the store that {@code config} names. */
    NewLog(HsmConfig config, String actor) {
        this(config, actor, false, config.surroundings().clock(), config.surroundings()::nanos);
    }

    /** The same for what may be a {@link TrialCopy}. */
    NewLog(HsmConfig config, String actor, boolean isTrial, Clock clock, LongSupplier nanos) {
        this.clock = clock;
        this.nanos = nanos;
        this.isTrial = isTrial;
        this.config = config;
        this.actor = Machine.actor(actor);
    }

    /** Closes the keys that it gets. */
    Begun begin(Supplier<RootKeys> keys, SealKeySource seals, Source source) {
        boolean done = false;
        try (LayeredStore store = new LayeredStore(StoreOpener.openToFill(config), keys.get(), seals, nanos, random)) {
            Begun begun = store.restore(tx -> begin(tx, store, source));
            done = true;
            migrations.forEach(token -> token.sentences().forEach(config.failures()::tell));
            return begun;
        } catch (RuntimeException e) {
            // The new log may exist, and could never be verified without these files.
            done = StoreException.isInDoubt(e);
            throw e instanceof StoreException failure ? Transactions.fault(failure) : e;
        } finally {
            if (!done) {
                written.forEach(NewLog::remove);
            }
        }
    }

    private Begun begin(StoreWriter tx, LayeredStore store, Source source) {
        if (!tx.entryNames(Scopes.STORE).isEmpty()) {
            throw Fault.ARGUMENTS_BAD.because("the store " + store.location()
                    + " is in use, and restoring would destroy what it holds: move it away, or name another"
                    + source.optionForStore());
        }
        LastStates states = source.copy(tx);
        Path oldLog = keep(states);
        RootKey root = store.innerKey();
        try (AuditLog audit = AuditLog.begin(tx, store, config.auditSettings(root, clock, nanos, random), written)) {
            record(tx, root, audit, source, states);
            if (isTrial) {
                TrialCopy.mark(tx, root, random);
            }
            return new Begun(
                    oldLog,
                    states.count(),
                    config.auditKeyFolder().resolve(VerificationKey.fileName(audit.id())),
                    accounts(tx, root));
        }
    }

    private ServiceAccounts accounts(StoreWriter tx, RootKey root) {
        ServiceAccounts accounts = new ServiceAccounts(clock.millis());
        for (TokenRow token : tx.tokens()) {
            tx.entryNames(token.id())
                    .forEach(name -> accounts.add(
                            root,
                            token.id(),
                            name,
                            () -> tx.entry(token.id(), name).orElseThrow()));
        }
        return accounts;
    }

    /** Writes the old log to a file. An interrupted restore may have left the same file, and a drill another. */
    private Path keep(LastStates log) {
        Path folder = config.evidenceFolder();
        String name = "audit-" + log.claimedLog();
        Path file = folder.resolve(name + ".export");
        Path part = Durable.part(file);
        try {
            Files.createDirectories(folder);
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
                            "cannot write the old audit log to " + file + " (" + e
                                    + "): set audit.anchor.folder to another folder",
                            e));
        } finally {
            DurableFiles.discard(part);
        }
    }

    private void record(StoreWriter tx, RootKey root, AuditLog audit, Source source, LastStates states) {
        Ledger ledger = new Ledger(root, audit, new GovernanceTime(clock, nanos, Host.boot()), random);
        VoteCounter votes = new VoteCounter(engines);
        Restoration restoration = new Restoration(ledger, audit, votes, random);
        StateRoot stateRoot = new StateRoot(root, random);
        Coverage coverage = new Coverage(ledger, root, random);
        Requester requester = new Requester(actor, config.purpose(), null);
        source.examine(tx, coverage);
        coverage.rows().requireAnyUsable(tx);
        for (TokenRow token : tx.tokens()) {
            AuditEvent.Builder event = event(source).stateRoot(stateRoot.current(tx, token.id()));
            states.of(token.id())
                    .ifPresent(state ->
                            event.detail("state-in-old-log", HexFormat.of().formatHex(state)));
            restoration.adopt(
                    tx,
                    token.id(),
                    requester,
                    event,
                    source.digest(),
                    ended -> source.facts().review(token.id(), actor.account(), ended));
            coverage.restored(tx, token.id());
        }
        migrations = StoreMigration.preview(tx, new TokenMigration(ledger, audit, votes, root, random));
        audit.append(
                tx,
                event(source)
                        .detail("old-log", String.valueOf(states.claimedLog()))
                        .detail("old-records", states.count())
                        .detail("old-head", HexFormat.of().formatHex(states.last()))
                        .build());
    }

    private AuditEvent.Builder event(Source source) {
        AuditEvent.Builder event = AuditEvent.of(AuditAction.RESTORE).actor(actor);
        return source.name(isTrial ? event.detail("trial", 1) : event);
    }

    private static void remove(Path file) {
        try {
            Files.deleteIfExists(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
