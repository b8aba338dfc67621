// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.admin.local;

import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.ferrohsm.core.access.ClientCall;
import org.ferrohsm.core.admin.ClientOperations;
import org.ferrohsm.core.admin.Maintenance;
import org.ferrohsm.core.admin.OtherHistory;
import org.ferrohsm.core.admin.StoreOperations;
import org.ferrohsm.core.boot.HsmConfig;
import org.ferrohsm.core.config.ConfigKey;
import org.ferrohsm.core.config.IneffectiveSetting;
import org.ferrohsm.core.findings.UnsavedViews;
import org.ferrohsm.core.maintenance.StagedBackups;
import org.ferrohsm.core.service.Gate;
import org.ferrohsm.core.session.Session;
import org.ferrohsm.crypto.engine.RunningCall;

/** The store that this process has open. */
record LocalStore(LocalAdministration hsm) implements StoreOperations {
    @Override
    public Location location() {
        return location(hsm.evenIfStopped().config());
    }

    static Location location(HsmConfig config) {
        return new Location(
                config.storeFile()
                        .map(file -> "sqlite:" + file.toAbsolutePath())
                        .orElseGet(config::store),
                config.uses(ConfigKey.SEAL_KEY_FILE) ? config.sealKeyFile().toString() : "");
    }

    @Override
    public List<String> differingSettings(List<String> lines) {
        return IneffectiveSetting.differing(hsm.runtime().config().values(), lines);
    }

    @Override
    public Installation installation() {
        return LocalInstallation.of(hsm.asOfficer("read the installation's settings"));
    }

    @Override
    public List<TokenCheck> check() {
        return hsm.asOfficer("check the store").health().tokens().stream()
                .map(token -> new TokenCheck(
                        token.slot(), token.label(), token.objects(), Optional.ofNullable(token.problem())))
                .toList();
    }

    @Override
    public SelfTestReport selfTest() {
        hsm.application().caller().requireOfficer("run the self-tests");
        RunningCall.slow();
        return hsm.evenIfStopped().selfTest();
    }

    @Override
    public Optional<String> remnants() {
        return hsm.evenIfStopped().store().raw().remnants();
    }

    @Override
    public Optional<String> flush() {
        return hsm.asOfficer("flush the store").store().flush();
    }

    @Override
    public Unsaved monitorUnsaved(String credential) {
        return hsm.asViewer(credential, caller -> {
            caller.require(ClientOperations.Right.MONITOR);
            return UnsavedViews.of(hsm.runtime());
        });
    }

    @Override
    public Optional<String> saveChanges() {
        return hsm.runtime().backups().saving().warning();
    }

    @Override
    public Maintenance maintain() {
        hsm.application().caller().requireOwner("maintain the store");
        return hsm.runtime().upkeep().run(Gate.requester(hsm.application()));
    }

    @Override
    public Maintenance.Archive archiveLog() {
        hsm.application().caller().requireOwner("prune the audit log");
        return hsm.runtime().upkeep().archive(Gate.requester(hsm.application()));
    }

    @Override
    public Optional<OtherHistory> otherHistory() {
        hsm.application().caller().requireOwner("compare the store with its history");
        return hsm.runtime().resuming().describe();
    }

    @Override
    public boolean resume(String history, OtherHistory.Choice choice, List<Long> sessions) {
        hsm.application().caller().requireOwner("resume the store");
        hsm.runtime()
                .resuming()
                .resume(
                        Gate.requester(hsm.application()),
                        history,
                        choice,
                        sessions.stream().map(hsm::session).map(Session::access).toList());
        return !hsm.runtime().auditLog().hold().isNone();
    }

    @Override
    public long createBackup() {
        return hsm.asOfficer("create a backup").stagedBackups().create(hsm.application());
    }

    @Override
    public byte[] readBackup() {
        return hsm.asOfficer("read a backup").stagedBackups().read(hsm.application());
    }

    @Override
    public StagedBackup stageBackup(String credential) {
        return hsm.asClient(
                credential,
                caller -> hsm.runtime().stagedBackups().create(reader(caller), Gate.requester(caller.session())));
    }

    @Override
    public byte[] readStagedBackup(String credential, UUID id) {
        return hsm.asClient(credential, caller -> hsm.runtime().stagedBackups().read(reader(caller), id));
    }

    @Override
    public void discardStagedBackup(UUID id) {
        hsm.runtime().stagedBackups().discard(hsm.application(), id);
    }

    /** A download can outlast the client's login, so the backup belongs to the service's application. */
    private StagedBackups.Reader reader(ClientCall caller) {
        caller.require(ClientOperations.Right.BACKUP);
        return new StagedBackups.Reader(
                hsm.application(), caller.token() + " " + caller.client().name());
    }
}
