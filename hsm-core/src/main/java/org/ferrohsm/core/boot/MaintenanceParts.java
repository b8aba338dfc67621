// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.boot;

import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.util.Optional;
import java.util.function.LongSupplier;
import org.ferrohsm.audit.log.AuditLog;
import org.ferrohsm.core.access.StoreCredentials;
import org.ferrohsm.core.admin.SealOperations;
import org.ferrohsm.core.anchor.AnchorCopies;
import org.ferrohsm.core.backup.continuous.ContinuousBackups;
import org.ferrohsm.core.config.ConfigKey;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.governance.EndedRequests;
import org.ferrohsm.core.governance.ErasedTokens;
import org.ferrohsm.core.governance.Governance;
import org.ferrohsm.core.governance.Registry;
import org.ferrohsm.core.governance.StorePolicyEnforcer;
import org.ferrohsm.core.maintenance.AuditService;
import org.ferrohsm.core.maintenance.BackupService;
import org.ferrohsm.core.maintenance.SealReview;
import org.ferrohsm.core.maintenance.SealService;
import org.ferrohsm.core.maintenance.StagedBackups;
import org.ferrohsm.core.maintenance.upkeep.Upkeep;
import org.ferrohsm.core.maintenance.upkeep.UpkeepParts;
import org.ferrohsm.core.seal.RootKey;
import org.ferrohsm.core.seal.RootKeys;
import org.ferrohsm.core.seal.provider.SealProviders;
import org.ferrohsm.core.seal.rotation.LayeredStore;
import org.ferrohsm.core.token.UncheckedStore;
import org.ferrohsm.core.webhook.Webhooks;
import org.ferrohsm.store.api.StoreReader;

/** The services that work on the store as a whole: seals, backups, pruning and the daily work. */
record MaintenanceParts(
        SealService seals,
        BackupService backups,
        StagedBackups stagedBackups,
        StorePolicyEnforcer pruning,
        Upkeep upkeep) {
    static MaintenanceParts of(
            HsmConfig config,
            LayeredStore store,
            TokenParts tokens,
            Governance governance,
            AuditParts auditing,
            ContinuousBackups continuous,
            Clock clock,
            LongSupplier nanos,
            SecureRandom random) {
        AuditLog audit = auditing.log();
        ErasedTokens erased = new ErasedTokens(tokens.directory, tokens.stateRoot);
        SealReview review = new SealReview(
                config.seals(),
                secret -> new StoreCredentials(new Registry(governance, tokens.directory), tokens.directory)
                        .includes(secret));
        BackupService backups = new BackupService(
                store,
                () -> keyOfBackup(store, config.seals()),
                tokens.coverage,
                random,
                auditing.checkpoints(),
                StorePolicyEnforcer.toBackup(governance, erased, audit),
                tokens.saving,
                clock);
        StorePolicyEnforcer pruning = StorePolicyEnforcer.toPrune(governance, erased, audit);
        Upkeep upkeep = new Upkeep(new UpkeepParts(
                store,
                audit,
                new AuditService(store, tokens.coverage, config.auditKeyFolder()),
                auditing.checkpoints(),
                auditing.anchoring(),
                () -> new AnchorCopies(
                        config.anchorPlaces(),
                        config.proxies(),
                        config.evidenceFolder().resolve("seen")),
                auditing.pruning(store),
                new EndedRequests(governance),
                config.evidenceFolder(),
                pruning,
                continuous,
                () -> unsentSince(
                        store,
                        new Webhooks(
                                new Registry(governance, tokens.directory),
                                tokens.directory,
                                new UncheckedStore(store),
                                auditing.entries(),
                                auditing.events(),
                                clock,
                                config.isTrial())),
                config.storeFile(),
                !config.isStoreRemote(),
                Duration.ofDays(config.values().number(ConfigKey.AUDIT_ARCHIVE_DAYS)),
                config.values().number(ConfigKey.AUDIT_ARCHIVE_RECORDS),
                clock,
                config.failures()));
        return new MaintenanceParts(
                new SealService(
                        store,
                        review,
                        change -> StorePolicyEnforcer.toSealChange(governance, erased, audit, change),
                        audit,
                        clock,
                        nanos,
                        random),
                backups,
                new StagedBackups(backups, () -> StagingFolder.of(config)),
                pruning,
                upkeep);
    }

    private static Optional<Long> unsentSince(LayeredStore store, Webhooks webhooks) {
        return new UncheckedStore(store)
                .read(StoreReader::tokens).stream()
                        .flatMap(token -> webhooks.list(token.id()).stream())
                        .flatMap(webhook -> webhook.waitingSince().stream())
                        .min(Long::compare);
    }

    private static RootKey keyOfBackup(LayeredStore store, SealProviders seals) {
        RootKeys keys = store.keys();
        if (!store.hasAuthenticRoot()
                && seals.check(keys.entry().slots().get(0)).health() != SealOperations.Health.OK) {
            throw Fault.DEVICE_ERROR.because(
                    "nothing could open a backup of this store, because its stored root key has"
                            + " been changed or damaged: do not stop this process, and follow docs/runbooks/damaged-store.md");
        }
        if (keys.entry().slots().stream().allMatch(seals::isInMemory)) {
            throw Fault.ACTION_PROHIBITED.because("nothing could open a backup of this store, because its seal key is"
                    + " only in memory: add a seal with `ferrohsm seal add`");
        }
        return keys.current();
    }
}
