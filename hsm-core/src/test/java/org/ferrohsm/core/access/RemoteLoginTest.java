// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.access;

import static org.ferrohsm.core.fault.FaultAssertions.assertFault;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.ferrohsm.core.admin.ClientOperations.NewCredential;
import org.ferrohsm.core.admin.ClientOperations.Right;
import org.ferrohsm.core.attribute.Template;
import org.ferrohsm.core.boot.HsmRuntime;
import org.ferrohsm.core.call.MechanismCall;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.ck.Ckf;
import org.ferrohsm.core.ck.Ckk;
import org.ferrohsm.core.ck.Ckm;
import org.ferrohsm.core.ck.Cko;
import org.ferrohsm.core.ck.Cku;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fixture.GovernedToken;
import org.ferrohsm.core.fixture.HsmFixture;
import org.ferrohsm.core.fixture.RemoteClients;
import org.ferrohsm.core.fixture.SteppedTime;
import org.ferrohsm.core.secret.SecretBytes;
import org.ferrohsm.core.service.Gate;
import org.ferrohsm.core.service.SlotService;
import org.ferrohsm.core.session.Application;
import org.ferrohsm.core.session.Session;
import org.ferrohsm.core.session.SlotWatch;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RemoteLoginTest {
    private final SteppedTime time = new SteppedTime();
    private HsmFixture fixture;
    private HsmRuntime hsm;
    private RemoteClients remote;
    private Session user;
    private long slot;
    private NewCredential credential;

    @TempDir
    Path folder;

    @BeforeEach
    void enrol() {
        fixture = new HsmFixture(folder, Map.of(), time, time::nanos);
        hsm = fixture.hsm;
        fixture.newToken("other");
        slot = fixture.newToken("ours");
        user = fixture.login(slot);
        Session officer =
                hsm.sessions().open(hsm.newApplication("so"), slot, Ckf.CKF_SERIAL_SESSION | Ckf.CKF_RW_SESSION);
        hsm.sessions().login(officer, Cku.CKU_SO, HsmFixture.pin(HsmFixture.SO_PIN));
        remote = new RemoteClients(hsm, officer);
        remote.put("web", "web*", List.of(Right.SIGN));
        credential = remote.credential("web");
    }

    @AfterEach
    void close() {
        fixture.close();
    }

    @Test
    void each_kind_of_bad_credential_has_its_own_fault_and_sentence() {
        String secret = credential.secret();
        assertFault(Fault.PIN_INVALID, () -> remote.authenticate(secret.substring(0, 70)), "incomplete");
        assertFault(Fault.PIN_INVALID, () -> remote.authenticate(secret.replace("r_1_", "r_0_")), "another store");
        assertFault(Fault.PIN_INVALID, () -> remote.authenticate(secret.replace("r_1_", "r_77_")), "another store");
        String token = remote.clients()
                .createCredential(remote.officer(), "web", false, 1, Optional.empty())
                .secret();
        assertFault(Fault.PIN_INVALID, () -> remote.authenticate(token), "is for HTTP");
        remote.putExactly("web", "web*", List.of(Right.SIGN));
        assertFault(Fault.ACTION_PROHIBITED, () -> remote.authenticate(secret), "the right remote");
        assertFault(Fault.ACTION_PROHIBITED, () -> remote.credential("web"), "the right remote");
        time.passes(Duration.ofDays(2));
        assertFault(Fault.PIN_LOCKED, () -> remote.authenticate(secret), "expired at");
        remote.clients()
                .revokeCredential(remote.officer(), "web", credential.info().id());
        assertFault(Fault.PIN_INCORRECT, () -> remote.authenticate(secret), "revoked");
    }

    @Test
    void http_refuses_the_credential_also_under_another_prefix() {
        String secret = credential.secret();
        String renamed = secret.replace("fhsr_", "fhsm_");
        for (String each : List.of(secret, renamed, renamed.substring(0, renamed.length() - 8))) {
            assertFault(
                    Fault.PIN_INCORRECT,
                    () -> hsm.clientServices().logins().as(fixture.application, each, call -> true));
        }
    }

    @Test
    void only_the_user_logs_in_and_with_any_pin() {
        Session session = remote.open(credential.secret());
        SecretBytes pin = HsmFixture.pin(HsmFixture.SO_PIN);
        assertFault(Fault.ACTION_PROHIBITED, () -> hsm.sessions().login(session, Cku.CKU_SO, pin));
        assertFault(Fault.ACTION_PROHIBITED, () -> hsm.sessions().login(session, Cku.CKU_CONTEXT_SPECIFIC, pin));
        assertFault(Fault.ACTION_PROHIBITED, () -> hsm.sessions().login(session, Cku.CKU_USER, "alice", pin));
        assertFault(Fault.ACTION_PROHIBITED, () -> hsm.sessions().setPin(session, pin, pin));
        assertFault(Fault.ACTION_PROHIBITED, () -> hsm.sessions().initPin(session, pin));
        assertFault(Fault.ACTION_PROHIBITED, () -> hsm.slots().initToken(session.application(), slot, pin, "x"));
        hsm.sessions().login(session, Cku.CKU_USER, pin);
        assertFault(Fault.USER_ALREADY_LOGGED_IN, () -> hsm.sessions().login(session, Cku.CKU_USER, pin));
        assertEquals("client:web owner:alice", Gate.requester(session).id().text());
        assertEquals("remote pid 0 as client:web", session.access().actor().verified());
    }

    @Test
    void a_client_sees_one_slot() {
        Application application = remote.open(credential.secret()).application();
        SlotService slots = hsm.slots().seenBy(application.caller());
        SlotWatch watch = slots.watch();
        fixture.newToken("third");
        assertTrue(slots.event(watch).isEmpty());
        assertArrayEquals(new long[] {slot}, slots.listedSlotIds());
        for (long other : new long[] {0, 3, 99}) {
            assertFault(Fault.SLOT_ID_INVALID, () -> slots.tokenInfo(application, other));
            assertFault(Fault.SLOT_ID_INVALID, () -> slots.mechanisms(other));
            assertFault(Fault.SLOT_ID_INVALID, () -> hsm.sessions().open(application, other, Ckf.CKF_SERIAL_SESSION));
        }
    }

    @Test
    void a_key_that_gets_another_label_disappears() {
        long mine = fixture.ecPair(user, "web-1", true).privateKey();
        fixture.ecPair(user, "mail", true);
        fixture.ecPair(user, "", true);
        Session session = remote.login(credential.secret());
        assertEquals(
                2,
                hsm.objects()
                        .search(
                                session,
                                Template.builder()
                                        .put(Cka.CKA_KEY_TYPE, Ckk.CKK_EC)
                                        .build())
                        .length);
        long key = fixture.only(session, Cko.CKO_PRIVATE_KEY, "web-1");
        assertEquals(64, GovernedToken.sign(fixture, session, key, "data").length);
        hsm.objects()
                .change(
                        user,
                        mine,
                        Template.builder().put(Cka.CKA_LABEL, "mail-2").build());
        assertFault(Fault.KEY_HANDLE_INVALID, () -> GovernedToken.sign(fixture, session, key, "data"));
    }

    @Test
    void a_revocation_on_another_node_stops_an_operation_that_has_begun() {
        fixture.ecPair(user, "web", true);
        try (HsmFixture node = new HsmFixture(folder, Map.of(), time, time::nanos)) {
            Session session = new RemoteClients(node.hsm, remote.officer()).login(credential.secret());
            long key = node.only(session, Cko.CKO_PRIVATE_KEY, "web");
            node.hsm.crypto().signInit(session, MechanismCall.of(Ckm.CKM_ECDSA), key);
            remote.clients()
                    .revokeCredential(remote.officer(), "web", credential.info().id());
            assertFault(Fault.USER_NOT_LOGGED_IN, () -> node.hsm.crypto().sign(session, new byte[32], 64), "revoked");
            assertFault(Fault.USER_NOT_LOGGED_IN, () -> node.hsm.objects().search(session, Template.EMPTY));
            assertFault(
                    Fault.PIN_INCORRECT, () -> node.hsm.sessions().login(session, Cku.CKU_USER, HsmFixture.pin("")));
            node.hsm.sessions().close(session);
        }
    }
}
