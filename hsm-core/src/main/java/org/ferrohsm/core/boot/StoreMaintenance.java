// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.boot;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.ferrohsm.core.backup.BackupContents;
import org.ferrohsm.core.backup.Manifest;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.governance.TokenMigration;
import org.ferrohsm.core.token.Transactions;
import org.ferrohsm.store.StoreCopy;
import org.ferrohsm.store.Stores;
import org.ferrohsm.store.api.Migration;
import org.ferrohsm.store.api.StoreException;
import org.ferrohsm.store.api.StoreReader;
import org.ferrohsm.store.api.TokenStore;

/** Works on a store as a whole, without unsealing it. */
public final class StoreMaintenance {
    private static final Duration OLDEST_BACKUP = Duration.ofHours(1);

    /**
     * What a migration has done.
     *
     * @param from the format before it; 0 means that there was no store
     */
    public record Formats(int from, int to) {}

    /**
     * How to migrate.
     *
     * @param roles database roles that get the rights of a node
     * @param backup of a file that has been read to its end; only the upgrade of a PostgreSQL store needs one
     * @param isDryRun whether only to report what an upgrade would do
     * @param despiteLostQuorum whether to go on although a token could never be administered again
     */
    public record Options(List<String> roles, Optional<Manifest> backup, boolean isDryRun, boolean despiteLostQuorum) {}

    private final HsmConfig config;
    private final Clock clock;

    public StoreMaintenance(HsmConfig config, Clock clock) {
        this.config = config;
        this.clock = clock;
    }

    /** Facts for an operator. */
    public Map<String, Object> status() {
        requireExisting();
        try (TokenStore store = open(config)) {
            Map<String, Object> status = new LinkedHashMap<>();
            status.put("store", store.location());
            status.putAll(store.status());
            return store.read(tx -> {
                status.put("tokens", tx.tokens().size());
                status.put("records", tx.lastAudit().orElse(-1) + 1);
                StoreCopy.movedTo(tx).ifPresent(url -> status.put("movedTo", url));
                StoreCopy.pendingFrom(tx).ifPresent(url -> status.put("unfinishedCopyOf", url));
                return status;
            });
        } catch (StoreException e) {
            throw Transactions.fault(e);
        }
    }

    /** Why no program would open the store, if it is retired or an unfinished copy. */
    public Optional<String> refusal() {
        try (TokenStore store = open(config)) {
            return StoreOpener.refusal(store);
        }
    }

    /** See {@link StoreCopy#copy}. No process may have either store open. */
    public BackupContents copyTo(HsmConfig target, boolean force) {
        try {
            requireExisting();
            Stores.requireUnused(config.store());
            Stores.requireUnused(target.store());
            try (TokenStore from = open(config);
                    TokenStore to = open(target)) {
                StoreCopy.Contents copied = StoreCopy.copy(from, to, force);
                return new BackupContents(copied.tokens(), copied.objects(), copied.records());
            }
        } catch (IllegalArgumentException | StoreException e) {
            throw StoreOpener.fault(e);
        }
    }

    /**
     * Creates the store's tables, or upgrades them. Before it changes anything, it tells the configuration's log what that means for each
     * token. The tokens of a PostgreSQL store are migrated by the first node that opens it.
     */
    public Formats migrate(Options options) {
        StoreOpener.requireOneStore(config);
        if (options.isDryRun()
                && (StoreOpener.lacksTables(config)
                        || config.storeFile().filter(Files::notExists).isPresent())) {
            throw Fault.ARGUMENTS_BAD.because("there is no store yet: leave out --dry-run to create one");
        }
        try {
            Migration done = Stores.migrate(config.store(), options.roles(), tx -> {
                List<TokenMigration.Report> tokens = preview(tx);
                tokens.forEach(token -> token.sentences().forEach(config.failures()::tell));
                if (options.isDryRun()) {
                    return false;
                }
                if (!options.despiteLostQuorum()) {
                    StoreMigration.requireQuorums(tokens);
                }
                if (config.isStoreRemote() && !tx.tokens().isEmpty()) {
                    requireBackup(tx, options.backup());
                }
                return true;
            });
            if (!options.isDryRun()
                    && config.storeFile().isPresent()
                    && done.from() > 0
                    && !new HsmSeals(config).isSealed()) {
                // Opening it migrates the tokens, and finishes a migration that was interrupted.
                RuntimeOpener.openIfFilled(config).ifPresent(runtime -> {
                    try (runtime) {
                        runtime.requireMigrated();
                    }
                });
            }
            return new Formats(done.from(), done.to());
        } catch (IllegalArgumentException | StoreException e) {
            throw StoreOpener.fault(e);
        }
    }

    /** The owner of a database need not have a seal. */
    private List<TokenMigration.Report> preview(StoreReader tx) {
        try {
            return new StoreMigration(config, clock, System::nanoTime).preview(tx, config.unsealer());
        } catch (HsmException e) {
            config.failures()
                    .tell("The tokens cannot be read here (" + e.getMessage()
                            + "). The daemon that first opens the store"
                            + " logs which requests it closes, and which acts need votes from then on.");
            return List.of();
        }
    }

    /** See {@link Stores#createRole}. */
    public boolean createRole(String role, Path passwordFile) {
        try {
            return Stores.createRole(config.store(), role, passwordFile);
        } catch (IllegalArgumentException | StoreException e) {
            throw StoreOpener.fault(e);
        }
    }

    /** Refuses unless the store's own log has the record of this backup, from the last hour. */
    void requireBackup(StoreReader tx, Optional<Manifest> backup) {
        String remedy = ": run `ferrohsm backup create FILE` with the old release, and add --backup FILE";
        Manifest manifest = backup.orElseThrow(
                () -> Fault.ARGUMENTS_BAD.because("an upgrade cannot be undone, so it needs a backup" + remedy));
        boolean recorded = tx.audit(manifest.record().seq(), 1).stream()
                .anyMatch(row -> Arrays.equals(row.record(), manifest.record().encode()));
        if (!recorded) {
            throw Fault.ARGUMENTS_BAD.because("this store's audit log has no record of that backup" + remedy);
        }
        if (manifest.madeAt().plus(OLDEST_BACKUP).isBefore(clock.instant())) {
            throw Fault.ARGUMENTS_BAD.because("the backup is more than an hour old" + remedy);
        }
    }

    void requireExisting() {
        StoreOpener.requireOneStore(config);
        if (config.storeFile().filter(Files::notExists).isPresent()) {
            throw Fault.ARGUMENTS_BAD.because("there is no store at " + config.store() + ": name one with --store");
        }
    }

    private TokenStore open(HsmConfig named) {
        return StoreOpener.openAny(named, clock, System::nanoTime);
    }
}
