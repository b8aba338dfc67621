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

    /** The format before and after a migration; 0 means that there was no store. */
    public record Formats(int from, int to) {}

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

    /** The connected nodes of release 1.1.0 or earlier. It creates no store, and finds none in one that cannot be reached. */
    public List<String> olderNodes() {
        try {
            if (!config.isStoreRemote() || !Stores.hasTables(config.store())) {
                return List.of();
            }
            try (TokenStore store = open(config)) {
                return store.olderNodes();
            }
        } catch (IllegalArgumentException | StoreException | HsmException e) {
            return List.of();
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
     * Creates the store's tables, or upgrades them.
     *
     * @param roles database roles that get the rights of a node
     * @param backup of a file that has been read to its end; only an upgrade needs one
     */
    public Formats migrate(List<String> roles, Optional<Manifest> backup) {
        StoreOpener.requireOneStore(config);
        try {
            Migration done = Stores.migrate(config.store(), roles, tx -> requireBackup(tx, backup));
            return new Formats(done.from(), done.to());
        } catch (IllegalArgumentException | StoreException e) {
            throw StoreOpener.fault(e);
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
