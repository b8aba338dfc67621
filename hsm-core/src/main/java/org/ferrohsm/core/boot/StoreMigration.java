// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.boot;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;
import org.ferrohsm.audit.failure.FailureLog;
import org.ferrohsm.audit.failure.UnexpectedFailure;
import org.ferrohsm.audit.log.AuditLog;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.governance.TokenMigration;
import org.ferrohsm.core.governance.approval.VoteCounter;
import org.ferrohsm.core.governance.ledger.GovernanceTime;
import org.ferrohsm.core.governance.ledger.Ledger;
import org.ferrohsm.core.seal.RootKey;
import org.ferrohsm.core.seal.SealKeySource;
import org.ferrohsm.core.seal.rotation.LayeredStore;
import org.ferrohsm.core.token.UncheckedStore;
import org.ferrohsm.crypto.engine.Engines;
import org.ferrohsm.platform.Host;
import org.ferrohsm.store.Stores;
import org.ferrohsm.store.api.ReaderStore;
import org.ferrohsm.store.api.StoreException;
import org.ferrohsm.store.api.StoreReader;
import org.ferrohsm.store.api.TokenRow;

/**
 * Migrates a store to format 2, in two steps (docs/spec/store.md, "Migration"). The first raises the store's number, which keeps release
 * 1 out. The second migrates each token in a transaction of its own. Whoever opens a store takes that step, so it also finishes an
 * interrupted migration, and covers the tokens that come from a backup.
 */
record StoreMigration(HsmConfig config, Clock clock, LongSupplier nanos) {

    /** Takes the first step for a SQLite store that is being opened. */
    void begin(SealKeySource seals) {
        try {
            Stores.migrate(config.store(), List.of(), tx -> {
                requireQuorums(preview(tx, seals));
                return true;
            });
        } catch (StoreException e) {
            throw StoreOpener.fault(e);
        }
    }

    /** Says what the second step will do. */
    List<TokenMigration.Report> preview(StoreReader raw, SealKeySource seals) {
        if (raw.tokens().isEmpty()) {
            return List.of();
        }
        Engines engines = new Engines();
        SecureRandom random = engines.random();
        try (LayeredStore store = StoreOpener.unseal(config, new ReaderStore(raw, config.store()), seals, nanos);
                AuditLog audit = AuditLog.open(store, config.auditSettings(store.innerKey(), clock, nanos, random))) {
            RootKey root = store.innerKey();
            Ledger ledger = new Ledger(root, audit, new GovernanceTime(clock, nanos, Host.boot()), random);
            TokenMigration migration = new TokenMigration(ledger, audit, new VoteCounter(engines), root, random);
            return new UncheckedStore(store).read(tx -> preview(tx, migration));
        }
    }

    /** Says what the second step will do, in a store that is unsealed. */
    static List<TokenMigration.Report> preview(StoreReader tx, TokenMigration migration) {
        List<TokenMigration.Report> reports = new ArrayList<>();
        for (TokenRow row : due(migration, tx.tokens())) {
            try {
                reports.add(migration.preview(tx, row));
            } catch (HsmException e) {
                reports.add(new TokenMigration.Report(List.of(unmigrated(row, e)), false));
            }
        }
        return reports;
    }

    /** Refuses to migrate a store in which a token could never be administered again. */
    static void requireQuorums(List<TokenMigration.Report> reports) {
        reports.stream()
                .filter(TokenMigration.Report::hasLostQuorum)
                .findFirst()
                .ifPresent(lost -> {
                    throw Fault.ARGUMENTS_BAD.because(
                            "the store is not migrated to FerroHSM 2. " + String.join(" ", lost.sentences())
                                    + " Erase that token with FerroHSM 1, or run `ferrohsm store migrate --despite-lost-quorum`");
                });
    }

    /** Takes the second step in an open store. A token that fails stays as it is, and does not stop the others. */
    void finish(ServiceParts parts, UncheckedStore store) {
        FailureLog log = config.failures();
        boolean isComplete = true;
        for (TokenRow row : unfinished(parts, store)) {
            try {
                parts.transactions
                        .write(tx -> parts.migration.migrate(tx, row.id(), Machine.actor("migration")))
                        .forEach(log::tell);
            } catch (HsmException e) {
                log.tell(unmigrated(row, e));
                isComplete = false;
            }
        }
        Path copy = store.raw().copyBeforeMigration().orElse(null);
        if (copy != null) {
            Optional<String> obstacle =
                    isComplete ? discardIfSound(copy, parts, store) : Optional.of("a token is not migrated");
            log.tell(obstacle.map(
                            why -> "The store from before the migration stays in " + copy + ", because " + why + ".")
                    .orElse("The store has been migrated to FerroHSM 2."));
        }
    }

    /** Throws DEVICE_ERROR if the second step has left a token as it was. */
    static void requireFinished(ServiceParts parts, UncheckedStore store) {
        List<Integer> slots =
                unfinished(parts, store).stream().map(TokenRow::slot).toList();
        if (!slots.isEmpty()) {
            throw Fault.DEVICE_ERROR.because("the tokens in the slots " + slots + " are not migrated to FerroHSM 2:"
                    + " `ferrohsm store migrate` tries again, and names the cause");
        }
    }

    private static List<TokenRow> unfinished(ServiceParts parts, UncheckedStore store) {
        return store.raw().isReadOnly() ? List.of() : due(parts.migration, store.read(StoreReader::tokens));
    }

    /** A damaged row is left out, because every use of its token reports that. */
    private static List<TokenRow> due(TokenMigration migration, List<TokenRow> tokens) {
        List<TokenRow> due = new ArrayList<>();
        for (TokenRow row : tokens) {
            try {
                if (migration.isDue(row)) {
                    due.add(row);
                }
            } catch (HsmException damaged) {
                // Nothing can be migrated in it.
            }
        }
        return due;
    }

    /** Verifies the store, and deletes the copy. Returns why it has not. */
    private static Optional<String> discardIfSound(Path copy, ServiceParts parts, UncheckedStore store) {
        try {
            store.read(tx -> {
                parts.auditing.log().requireAppendable(tx);
                parts.coverage.requireTokens(tx);
                tx.tokens().forEach(row -> parts.coverage.requireRestorable(tx, row.id()));
                return true;
            });
            Files.deleteIfExists(copy);
            return Optional.empty();
        } catch (HsmException | IOException e) {
            return Optional.of(UnexpectedFailure.describe(e));
        }
    }

    private static String unmigrated(TokenRow row, HsmException cause) {
        return "The token in slot " + row.slot() + " cannot be migrated yet: " + cause.getMessage() + ".";
    }
}
