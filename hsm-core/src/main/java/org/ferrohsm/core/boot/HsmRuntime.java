// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.boot;

import java.time.Clock;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.ferrohsm.audit.log.Anchoring;
import org.ferrohsm.audit.log.AuditLog;
import org.ferrohsm.audit.log.Checkpoints;
import org.ferrohsm.audit.log.LogEntries;
import org.ferrohsm.audit.log.Pruning;
import org.ferrohsm.audit.search.EventLog;
import org.ferrohsm.core.admin.StoreOperations;
import org.ferrohsm.core.backup.continuous.ContinuousBackups;
import org.ferrohsm.core.backup.history.HistoryWatch;
import org.ferrohsm.core.governance.StorePolicyEnforcer;
import org.ferrohsm.core.lifecycle.Lifecycle;
import org.ferrohsm.core.maintenance.BackupService;
import org.ferrohsm.core.maintenance.SealService;
import org.ferrohsm.core.maintenance.StagedBackups;
import org.ferrohsm.core.maintenance.StoredLog;
import org.ferrohsm.core.maintenance.resume.ResumeService;
import org.ferrohsm.core.maintenance.upkeep.Upkeep;
import org.ferrohsm.core.profile.Profile;
import org.ferrohsm.core.profile.ProfileRules;
import org.ferrohsm.core.protection.Protection;
import org.ferrohsm.core.quota.Quota;
import org.ferrohsm.core.seal.rotation.LayeredStore;
import org.ferrohsm.core.service.AwaitedCalls;
import org.ferrohsm.core.service.CryptoService;
import org.ferrohsm.core.service.GovernanceService;
import org.ferrohsm.core.service.HealthService;
import org.ferrohsm.core.service.KeyService;
import org.ferrohsm.core.service.MessageService;
import org.ferrohsm.core.service.MessageSigningService;
import org.ferrohsm.core.service.ObjectService;
import org.ferrohsm.core.service.OfficerService;
import org.ferrohsm.core.service.OperationStateService;
import org.ferrohsm.core.service.Revisions;
import org.ferrohsm.core.service.SavedCalls;
import org.ferrohsm.core.service.SessionService;
import org.ferrohsm.core.service.SlotService;
import org.ferrohsm.core.service.TokenDeletion;
import org.ferrohsm.core.session.Application;
import org.ferrohsm.core.session.Caller;
import org.ferrohsm.core.session.SlotWatch;
import org.ferrohsm.core.signing.FileSigner;
import org.ferrohsm.core.token.StateRoot;
import org.ferrohsm.core.token.TokenStates;
import org.ferrohsm.core.token.Transactions;
import org.ferrohsm.core.token.UncheckedStore;
import org.ferrohsm.crypto.engine.Engines;
import org.ferrohsm.crypto.mechanism.family.SelfTests;
import org.ferrohsm.store.WriteCheck;
import org.ferrohsm.store.api.TokenStore;

/** Everything of one store: what an interface opens, and closes when it is done. */
public final class HsmRuntime implements AutoCloseable {
    private final HsmConfig config;
    private final Clock clock;
    private final LayeredStore store;
    private final EngineParts computing;
    private final ServiceParts parts;
    private final AuditWorker worker;
    private final LazyClientServices clientServices;
    private final ProtectionParts protection;
    private final Set<Application> applications = ConcurrentHashMap.newKeySet();

    HsmRuntime(
            HsmConfig config,
            EngineParts computing,
            LayeredStore store,
            Clock clock,
            LongSupplier nanos,
            Function<Profile, ProfileRules> policies) {
        this.config = config;
        this.clock = clock;
        this.store = store;
        this.computing = computing;
        parts = new ServiceParts(config, computing, store, clock, nanos, policies);
        new StoreMigration(config, clock, nanos).finish(parts, store());
        clientServices = new LazyClientServices(() -> parts.clientServices(this));
        protection = new ProtectionParts(this, parts.lifecycle.named(), clock);
        worker = parts.auditing.worker(parts.histories, config.failures());
        config.surroundings().scheduler().ifPresentOrElse(this::schedule, this::startThreads);
    }

    private void startThreads() {
        parts.continuous.start();
        worker.start();
    }

    private void schedule(Surroundings.Scheduler scheduler) {
        parts.continuous.startWithoutThreads(scheduler::await).forEach(scheduler::send);
        scheduler.repeat(worker::step);
    }

    /**
     * Opens the store that a configuration names, making it and its seal key on first use.
     *
     * @throws org.ferrohsm.core.fault.HsmException with a sentence that says what was wrong and what to do
     */
    public static HsmRuntime open(HsmConfig config) {
        return open(config, config.surroundings().clock(), config.surroundings()::nanos);
    }

    /** The same, with another clock. */
    public static HsmRuntime open(HsmConfig config, Clock clock) {
        return open(config, clock, System::nanoTime);
    }

    /**
     * The same, with another count of the time that passes.
     *
     * @param nanos in place of {@link System#nanoTime}: one count for all processes of a boot
     */
    public static HsmRuntime open(HsmConfig config, Clock clock, LongSupplier nanos) {
        return RuntimeOpener.open(config, config.unsealer(), clock, nanos);
    }

    /** A new application under this process's account; {@code name} is what audit records call it. */
    public Application newApplication(String name) {
        return newApplication(name, Machine.account(), config.purpose());
    }

    /** The same, under another account and with a purpose of its own. */
    public Application newApplication(String name, String account, String purpose) {
        return newApplication(
                new Caller(account, ProcessHandle.current().pid(), name, Caller.Privilege.OWNER), purpose);
    }

    /** The same, for another process. */
    public Application newApplication(Caller caller, String purpose) {
        return newApplication(caller, Quota.NONE, purpose);
    }

    /** A new application for a client of the daemon. */
    public Application newApplication(Caller caller, Quota quota, String purpose) {
        return adopt(new Application(caller, quota, purpose, engines().random()));
    }

    /** Takes an application, to end it with this runtime. */
    public Application adopt(Application application) {
        applications.add(application);
        return application;
    }

    /** Those that have begun and not ended. */
    public List<Application> applications() {
        return List.copyOf(applications);
    }

    /** Whether any application has a session. */
    public boolean hasSessions() {
        return applications.stream().anyMatch(Application::hasSessions);
    }

    /** Ends an application with all its sessions. */
    public void closeApplication(Application application) {
        if (applications.remove(application)) {
            stagedBackups().discard(application);
            parts.gate.sessionsClosed(application.close());
            clientServices.endLogins();
        }
    }

    /** Throws DEVICE_ERROR if a token could not be migrated when the store was opened. */
    public void requireMigrated() {
        StoreMigration.requireFinished(parts, store());
    }

    public HsmConfig config() {
        return config;
    }

    public Clock clock() {
        return clock;
    }

    public Engines engines() {
        return computing.engines();
    }

    SelfTests selfTests() {
        return computing.selfTests();
    }

    /** Runs all self-tests, also in the error state. */
    public StoreOperations.SelfTestReport selfTest() {
        return computing.report();
    }

    /** The store without the checks that the services make. */
    public UncheckedStore store() {
        return new UncheckedStore(store);
    }

    /** Tells whether the store accepts writes. */
    public WriteCheck writeCheck() {
        return store.writeCheck();
    }

    /** The audit log as the store has it. It compares no token with the log. */
    public StoredLog storedLog() {
        return new StoredLog(store, null, config.auditKeyFolder());
    }

    public Revisions revisions() {
        return new Revisions(store);
    }

    /** See {@link TokenStore#beginCall}. */
    public void beginCall() {
        store.beginCall();
    }

    public void endCall() {
        store.endCall();
    }

    public AuditLog auditLog() {
        return parts.auditing.log();
    }

    public EventLog events() {
        return parts.auditing.events();
    }

    LogEntries logEntries() {
        return parts.auditing.entries();
    }

    public Anchoring anchoring() {
        return parts.auditing.anchoring();
    }

    public Pruning pruning() {
        return parts.auditing.pruning(store);
    }

    public Checkpoints checkpoints() {
        return parts.auditing.checkpoints();
    }

    public StateRoot stateRoot() {
        return parts.stateRoot;
    }

    /** What a verifier compares with the log. */
    public TokenStates tokenStates() {
        return parts.coverage;
    }

    Transactions transactions() {
        return parts.transactions;
    }

    public SlotService slots() {
        engines().errorState().requireNone();
        return parts.slots;
    }

    public TokenDeletion tokenDeletion() {
        engines().errorState().requireNone();
        return parts.deletion;
    }

    /** Works after a failed self-test too, so that a program can connect and be told why its calls fail. */
    public SlotWatch watchSlots(Caller caller) {
        return parts.slots.seenBy(caller).watch();
    }

    public SessionService sessions() {
        return parts.sessions;
    }

    public ObjectService objects() {
        return parts.objects;
    }

    /** What the SO says of keys that others use. */
    public OfficerService officer() {
        return parts.officer;
    }

    public KeyService keys() {
        return parts.keys;
    }

    public Lifecycle lifecycle() {
        return parts.lifecycle;
    }

    public CryptoService crypto() {
        return parts.crypto;
    }

    public FileSigner files() {
        return parts.files;
    }

    public OperationStateService states() {
        return parts.states;
    }

    public MessageService messages() {
        return parts.messages;
    }

    public MessageSigningService messageSigning() {
        return parts.messageSigning;
    }

    public AwaitedCalls awaited() {
        return parts.awaited;
    }

    public SavedCalls saved() {
        return parts.saved;
    }

    public GovernanceService governance() {
        return parts.governance;
    }

    public ClientServices clientServices() {
        return clientServices.get();
    }

    public CosignerParts cosigners() {
        return parts.cosigners;
    }

    public Protection protection() {
        return protection.protection();
    }

    /** Says that this process is the machine's daemon, and where to find whom it admits at any time. */
    public void servedBy(Supplier<DaemonSettings> settings) {
        protection.servedBy(settings);
        parts.continuous.servedByDaemon();
        store.keepReserve();
    }

    /** The accounts of the HTTP services that are connected. */
    public Set<String> serviceAccounts() {
        return protection.serviceAccounts();
    }

    public HealthService health() {
        return parts.health;
    }

    public SealService seals() {
        return parts.maintenance.seals();
    }

    public BackupService backups() {
        return parts.maintenance.backups();
    }

    public ContinuousBackups continuousBackups() {
        return parts.continuous;
    }

    public HistoryWatch histories() {
        return parts.histories;
    }

    public ResumeService resuming() {
        return parts.resuming;
    }

    public StorePolicyEnforcer pruningApprovals() {
        return parts.maintenance.pruning();
    }

    public Upkeep upkeep() {
        return parts.maintenance.upkeep();
    }

    public StagedBackups stagedBackups() {
        return parts.maintenance.stagedBackups();
    }

    /**
     * Writes what {@link #close} would, but leaves the tokens usable, for a process that is ending while it may still use keys.
     * From now on each use is recorded before it returns, so the process can stop at any moment.
     */
    public void prepareForExit() {
        try {
            parts.auditing.stopCounting();
        } finally {
            worker.close();
            parts.continuous.flush();
            // As closing does, this moves SQLite's write-ahead log into the store's own file.
            store.discardOldRows();
        }
    }

    /** Ends all applications, closes the open leases with their exact counts, and the store. Idempotent. */
    @Override
    public void close() {
        for (Application application : Set.copyOf(applications)) {
            applications.remove(application);
            application.close();
        }
        try {
            clientServices.endLogins();
            parts.auditing.recordCounts();
        } finally {
            parts.modules.close();
            parts.cosigners.close();
            worker.close();
            parts.continuous.close();
            parts.auditing.log().close();
            seals().close();
            store.close();
        }
    }
}
