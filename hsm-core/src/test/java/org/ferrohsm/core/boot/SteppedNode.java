// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.boot;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.ferrohsm.audit.log.Anchoring;
import org.ferrohsm.audit.record.AuditAction;
import org.ferrohsm.audit.record.AuditEvent;
import org.ferrohsm.audit.tlog.SignedNote;
import org.ferrohsm.core.attribute.Template;
import org.ferrohsm.core.backup.continuous.ContinuousBackups;
import org.ferrohsm.core.call.MechanismCall;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.ck.Ckf;
import org.ferrohsm.core.ck.Ckm;
import org.ferrohsm.core.ck.Cku;
import org.ferrohsm.core.fixture.HsmFixture;
import org.ferrohsm.core.fixture.RecordingFailureLog;
import org.ferrohsm.core.fixture.SteppedTime;
import org.ferrohsm.core.profile.ProfileRules;
import org.ferrohsm.core.quota.Quota;
import org.ferrohsm.core.seal.rotation.LayeredStore;
import org.ferrohsm.core.session.Application;
import org.ferrohsm.core.session.Caller;
import org.ferrohsm.core.session.Session;
import org.ferrohsm.store.api.ObjectRow;
import org.ferrohsm.store.api.Scopes;

/** The services of a store as a runtime wires them, but without its background threads, and with a time that only the test moves. */
public final class SteppedNode implements AutoCloseable {
    /** What its {@link RecordingFailureLog} was told. */
    public final List<String> logged = new ArrayList<>();

    private final LayeredStore store;
    private final ServiceParts parts;
    private final Application application;

    public SteppedNode(Path folder, Map<String, String> settings, SteppedTime time) {
        this(folder, settings, time, Surroundings.REAL);
    }

    public SteppedNode(Path folder, Map<String, String> settings, SteppedTime time, Surroundings surroundings) {
        Map<String, String> environment =
                Map.of("HOME", folder.toString(), "FERROHSM_STORE", "sqlite:" + folder.resolve("store.db"));
        HsmConfig config = TestTokens.withCheapPins(HsmConfig.load(environment, settings))
                .withSurroundings(surroundings)
                .withFailureLog(new RecordingFailureLog(logged));
        EngineParts computing = EngineParts.of(config, new FailedSelfTests(config, time));
        store = StoreOpener.unseal(config, StoreOpener.open(config, time, time::nanos), config.unsealer(), time::nanos);
        parts = new ServiceParts(config, computing, store, time, time::nanos, ProfileRules::of);
        application = new Application(
                new Caller("test", 1, "test", Caller.Privilege.OWNER),
                Quota.NONE,
                "",
                computing.engines().random());
    }

    public ContinuousBackups backups() {
        return parts.continuous;
    }

    public Anchoring anchoring() {
        return parts.auditing.anchoring();
    }

    /** Adds a key to the first token, which an {@link HsmFixture} has made. */
    public void addKey() {
        Session session = parts.sessions.open(
                application, parts.slots.slotIds(true)[0], Ckf.CKF_SERIAL_SESSION | Ckf.CKF_RW_SESSION);
        parts.sessions.login(session, Cku.CKU_USER, TestTokens.pin(HsmFixture.PIN));
        parts.keys.generate(
                session,
                MechanismCall.of(Ckm.CKM_AES_KEY_GEN),
                Template.builder()
                        .put(Cka.CKA_TOKEN, true)
                        .put(Cka.CKA_VALUE_LEN, 32)
                        .build());
        parts.sessions.close(session);
    }

    /** Deletes the first token's keys with a note for the backups, but without the record that a restore expects. */
    public void deleteKeysWithoutRecord() {
        store.write(tx -> {
            List<ObjectRow> rows = new ArrayList<>();
            tx.forEachObject(tx.tokens().get(0).id(), rows::add);
            rows.forEach(row -> tx.deleteObject(row.token(), row.id()));
            return true;
        });
    }

    /** Adds a record that changes no key and no right. */
    public void addRecord() {
        parts.auditing.log().append(AuditEvent.of(AuditAction.LOGIN).build());
    }

    /** Adds the record of a signature. */
    public void addUse() {
        parts.auditing.log().append(AuditEvent.of(AuditAction.SIGN).build());
    }

    /** Does one second's work for the log and its anchors. */
    public void stepAudit() {
        parts.auditing.worker(parts.histories, new RecordingFailureLog(logged)).step();
    }

    /** Overwrites an entry of the store, and returns what it had. */
    public byte[] replaceEntry(String name, byte[] value) {
        return store.write(tx -> {
            byte[] before = tx.entry(Scopes.STORE, name).orElseThrow();
            tx.putEntry(Scopes.STORE, name, value);
            return before;
        });
    }

    /** Adds a record, and makes a checkpoint of it. */
    public SignedNote addCheckpoint() {
        addRecord();
        return parts.auditing.checkpoints().make();
    }

    @Override
    public void close() {
        application.close();
        anchoring().close();
        backups().close();
        parts.auditing.log().close();
        store.close();
    }
}
