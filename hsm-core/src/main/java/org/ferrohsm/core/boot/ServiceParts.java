// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.boot;

import java.io.OutputStream;
import java.security.SecureRandom;
import java.time.Clock;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.ferrohsm.audit.log.AuditLog;
import org.ferrohsm.audit.log.UsageLeases;
import org.ferrohsm.core.access.ClientReview;
import org.ferrohsm.core.apply.PolicyAdmission;
import org.ferrohsm.core.backup.BackupFile;
import org.ferrohsm.core.backup.Progress;
import org.ferrohsm.core.backup.continuous.ContinuousBackups;
import org.ferrohsm.core.backup.history.HistoryWatch;
import org.ferrohsm.core.config.ConfigKey;
import org.ferrohsm.core.governance.Governance;
import org.ferrohsm.core.governance.Modules;
import org.ferrohsm.core.governance.Registry;
import org.ferrohsm.core.governance.TokenMigration;
import org.ferrohsm.core.governance.TokenRemoval;
import org.ferrohsm.core.governance.approval.VoteCounter;
import org.ferrohsm.core.governance.ledger.Coverage;
import org.ferrohsm.core.governance.ledger.GovernanceTime;
import org.ferrohsm.core.governance.ledger.Ledger;
import org.ferrohsm.core.governance.module.Sandbox;
import org.ferrohsm.core.keyring.StoredKmipNames;
import org.ferrohsm.core.lifecycle.Lifecycle;
import org.ferrohsm.core.maintenance.resume.ResumeParts;
import org.ferrohsm.core.maintenance.resume.ResumeService;
import org.ferrohsm.core.named.NameGuard;
import org.ferrohsm.core.named.NamedKeys;
import org.ferrohsm.core.named.OutdatedCopies;
import org.ferrohsm.core.named.Successors;
import org.ferrohsm.core.named.ValueIndex;
import org.ferrohsm.core.profile.Profile;
import org.ferrohsm.core.profile.ProfileRules;
import org.ferrohsm.core.seal.RootKey;
import org.ferrohsm.core.seal.rotation.LayeredStore;
import org.ferrohsm.core.service.AwaitedCalls;
import org.ferrohsm.core.service.BatchSigning;
import org.ferrohsm.core.service.CryptoService;
import org.ferrohsm.core.service.Gate;
import org.ferrohsm.core.service.GovernanceService;
import org.ferrohsm.core.service.HealthService;
import org.ferrohsm.core.service.Indicator;
import org.ferrohsm.core.service.KeyService;
import org.ferrohsm.core.service.MessageService;
import org.ferrohsm.core.service.MessageSigningService;
import org.ferrohsm.core.service.Nonces;
import org.ferrohsm.core.service.ObjectKeeper;
import org.ferrohsm.core.service.ObjectService;
import org.ferrohsm.core.service.OfficerService;
import org.ferrohsm.core.service.OperationStateService;
import org.ferrohsm.core.service.PinApprovals;
import org.ferrohsm.core.service.SavedCalls;
import org.ferrohsm.core.service.SessionService;
import org.ferrohsm.core.service.SharedSigning;
import org.ferrohsm.core.service.SlotService;
import org.ferrohsm.core.service.TokenDeletion;
import org.ferrohsm.core.session.UsedIvs;
import org.ferrohsm.core.signing.FileSigner;
import org.ferrohsm.core.signing.OpenPgpCertificates;
import org.ferrohsm.core.threshold.Links;
import org.ferrohsm.core.token.KeyBindings;
import org.ferrohsm.core.token.KeyRecords;
import org.ferrohsm.core.token.KeyStates;
import org.ferrohsm.core.token.ObjectRows;
import org.ferrohsm.core.token.ObjectSealer;
import org.ferrohsm.core.token.PinGuard;
import org.ferrohsm.core.token.RowCheck;
import org.ferrohsm.core.token.Slots;
import org.ferrohsm.core.token.StateRoot;
import org.ferrohsm.core.token.TokenDescription;
import org.ferrohsm.core.token.Transactions;
import org.ferrohsm.core.token.UncheckedStore;
import org.ferrohsm.crypto.engine.Engines;
import org.ferrohsm.crypto.mechanism.MechanismTable;
import org.ferrohsm.crypto.object.ObjectResolver;
import org.ferrohsm.platform.Host;
import org.ferrohsm.store.api.StoreReader;

/** The services of one store, wired by hand. */
final class ServiceParts {
    final AuditParts auditing;
    final ContinuousBackups continuous;
    final HistoryWatch histories;
    final ResumeService resuming;
    final Gate gate;
    final StateRoot stateRoot;
    final Coverage coverage;
    final TokenMigration migration;
    final Transactions transactions;
    final SlotService slots;
    final TokenDeletion deletion;
    final SessionService sessions;
    final ObjectService objects;
    final OfficerService officer;
    final KeyService keys;
    final Lifecycle lifecycle;
    final CryptoService crypto;
    final FileSigner files;
    final OperationStateService states;
    final MessageService messages;
    final MessageSigningService messageSigning;
    final HealthService health;
    final MaintenanceParts maintenance;
    final GovernanceService governance;
    final Modules modules;
    final AwaitedCalls awaited;
    final SavedCalls saved;
    final CosignerParts cosigners;

    private final RootKey root;
    private final LayeredStore layered;
    private final Governance governed;
    private final Slots directory;
    private final UsageLeases leases;
    private final GovernanceTime time;
    private final PinGuard pins;

    ServiceParts(
            HsmConfig config,
            EngineParts computing,
            LayeredStore store,
            Clock clock,
            LongSupplier nanos,
            Function<Profile, ProfileRules> policies) {
        Engines engines = computing.engines();
        store.requireGenuineRotation();
        root = store.innerKey();
        layered = store;
        SecureRandom random = engines.random();
        BackupParts backups = new BackupParts(config, store, random);
        auditing = AuditParts.open(config, store, config.auditSettings(root, clock, nanos, random), engines);
        continuous = backups.continuous(auditing, this::snapshot, clock, nanos);
        histories = backups.watch();
        auditing.compare(histories);
        AuditLog audit = auditing.log();
        leases = auditing.leases();
        time = new GovernanceTime(clock, nanos, Host.boot());
        Ledger ledger = new Ledger(root, audit, time, random);
        UncheckedStore unchecked = new UncheckedStore(store);
        TokenParts tokens =
                new TokenParts(config, store, root, audit, ledger, new ContinuousPlaces(continuous), clock, random);
        transactions = tokens.transactions;

        coverage = tokens.coverage;
        directory = tokens.directory;
        KeyStates keyStates = tokens.keyStates;
        stateRoot = tokens.stateRoot;
        MechanismTable mechanisms = computing.mechanisms();
        ObjectResolver resolver = new ObjectResolver();
        VoteCounter voteCounter = new VoteCounter(engines);
        Supplier<Sandbox> newSandbox = () -> {
            config.values().requireOrdinaryStore(Modules.NAME);
            return new Sandbox();
        };
        governed = new Governance(
                transactions,
                directory,
                ledger,
                audit,
                voteCounter,
                newSandbox,
                token -> review().logins(token),
                random,
                clock);
        migration = new TokenMigration(ledger, audit, voteCounter, root, random);

        modules = governed.modules();
        awaited =
                new AwaitedCalls(governed, System::nanoTime, config.approvalWait(), config.value(ConfigKey.SERVE_URL));
        ValueIndex values = new ValueIndex(random);
        KeyRecords records = new KeyRecords(root, random);
        gate = new Gate(
                audit,
                leases,
                mechanisms,
                computing.selfTests(),
                new Indicator(engines.module()),
                governed,
                keyStates,
                new OutdatedCopies(records, values),
                random,
                clock);
        Links links = CosignerParts.links(config, random);
        SharedSigning signing = new SharedSigning(gate, audit, links, engines);
        saved = new SavedCalls(governed, mechanisms, gate, signing, random);
        NameGuard guard = new NameGuard(gate, governed, records, new ObjectRows(random), values);
        ObjectKeeper keeper = new ObjectKeeper(gate, guard, mechanisms, engines, keyStates, clock);
        slots = new SlotService(
                directory,
                tokens.admin,
                gate,
                guard,
                mechanisms,
                engines.module() != null,
                config.tokenProfile(),
                config.showsFreeSlot(),
                clock);
        deletion = new TokenDeletion(directory, tokens.admin, new TokenRemoval(governed), config.isDropIn());
        pins = tokens.admin.pins();
        sessions = new SessionService(
                directory,
                tokens.admin,
                new PinApprovals(governed, tokens.admin, (token, person) -> review().ownership(token, person)),
                gate,
                (application, token) -> tokens.access(
                        application,
                        token,
                        profile -> policies.apply(profile)
                                .with(config.gcmIv().forProgram(application.settings()))
                                .withSoftHsmDefaults(config.hasSoftHsmDefaults()),
                        mechanisms,
                        engines));
        governance = new GovernanceService(
                governed,
                mechanisms,
                gate,
                new PolicyAdmission(sessions, guard, random),
                Optional.of(ConfigKey.DAEMON_OFFICERS_FIRST_POLICY)
                        .filter(config.values()::isSet)
                        .map(config.values()::flag));
        objects = new ObjectService(resolver, mechanisms, keeper, random);
        officer = new OfficerService(resolver, keeper, values::candidates);
        Nonces nonces = new Nonces(new UsedIvs(transactions, root), random);
        keys = new KeyService(resolver, mechanisms, keeper, gate, nonces);
        Successors successors = new Successors(keys, resolver, mechanisms);
        lifecycle = new Lifecycle(
                new NamedKeys(
                        gate,
                        governed,
                        keyStates,
                        objects,
                        keys,
                        successors,
                        values,
                        guard,
                        new StoredKmipNames(random),
                        clock,
                        random),
                audit,
                new RowCheck(unchecked, new ObjectSealer(random), stateRoot));
        cosigners = CosignerParts.of(lifecycle.named(), resolver, directory, links, audit, engines, nanos);
        crypto = new CryptoService(engines, gate, nonces, signing);
        BatchSigning batches = new BatchSigning(gate, signing, governed);
        files = new FileSigner(batches, new OpenPgpCertificates(batches, lifecycle.named()), clock);
        states = new OperationStateService(random);
        messages = new MessageService(gate, nonces);
        messageSigning = new MessageSigningService(gate, signing);
        health = new HealthService(unchecked, directory, coverage, random);
        resuming = new ResumeService(new ResumeParts(
                transactions,
                histories,
                auditing.anchoring(),
                auditing.checkpoints(),
                governed,
                coverage,
                stateRoot,
                directory,
                keyStates,
                new KeyBindings(root, random),
                row -> TokenDescription.open(row, root),
                clock));
        maintenance = MaintenanceParts.of(config, store, tokens, governed, auditing, continuous, clock, nanos, random);
    }

    private BackupFile.Written snapshot(StoreReader tx, OutputStream out, Progress progress) {
        return maintenance.backups().snapshot(tx, out, progress);
    }

    private ClientReview review() {
        return new ClientReview(new Registry(governed, directory), pins);
    }

    ClientServices clientServices(HsmRuntime runtime) {
        return ClientServices.of(runtime, layered, root, governed, directory, pins, gate, leases, time);
    }
}
