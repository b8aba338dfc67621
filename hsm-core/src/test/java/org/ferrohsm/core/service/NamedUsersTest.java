// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.service;

import static org.ferrohsm.core.fixture.GovernedToken.refused;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import org.ferrohsm.audit.record.AuditAction;
import org.ferrohsm.audit.record.AuditEvent;
import org.ferrohsm.core.attribute.Template;
import org.ferrohsm.core.boot.HsmAudit;
import org.ferrohsm.core.call.MechanismCall;
import org.ferrohsm.core.call.Output;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.ck.Ckm;
import org.ferrohsm.core.ck.Cku;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.fixture.GovernedToken;
import org.ferrohsm.core.fixture.HsmFixture;
import org.ferrohsm.core.governance.Voter;
import org.ferrohsm.core.governance.approval.Verdict;
import org.ferrohsm.core.session.Session;
import org.ferrohsm.core.token.Holder;
import org.ferrohsm.core.token.Role;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Users and officers with a PIN of their own by name (docs/reference/roles.md). */
class NamedUsersTest {
    private static final Holder DAVE = Holder.named(Role.USER, "dave");
    private static final Holder OLGA = Holder.named(Role.SO, "olga");

    @TempDir
    Path folder;

    private GovernedToken governed;
    private SessionService sessions;

    @BeforeEach
    void open() {
        open(folder, GovernedToken.POLICY);
    }

    private void open(Path home, String policy) {
        HsmFixture fixture = new HsmFixture(home);
        sessions = fixture.hsm.sessions();
        governed = new GovernedToken(fixture, policy, officer -> {
            sessions.addUser(officer, DAVE, HsmFixture.pin("dave-1234"));
            sessions.addUser(officer, OLGA, HsmFixture.pin("olga-1234"));
        });
    }

    @AfterEach
    void close() {
        governed.close();
    }

    private Session login(long type, String name, String pin) {
        Session session = governed.fixture.open(governed.slot);
        try {
            sessions.login(session, type, name, HsmFixture.pin(pin));
            return session;
        } catch (HsmException e) {
            sessions.close(session);
            throw e;
        }
    }

    private void refuses(Fault fault, long type, String name, String pin) {
        assertEquals(
                fault,
                assertThrows(HsmException.class, () -> login(type, name, pin)).fault());
    }

    @Test
    void somebody_with_a_name_logs_in_by_c_login_user_or_with_the_name_before_the_pin() {
        for (String[] way :
                new String[][] {{"dave", "dave-1234"}, {"", "dave:dave-1234"}, {"dave", "dave:dave-1234"}}) {
            Session session = login(Cku.CKU_USER, way[0], way[1]);
            assertEquals(DAVE, session.access().holder());
            sessions.close(session);
        }
        sessions.close(login(Cku.CKU_SO, "", "olga:olga-1234"));
        sessions.close(login(Cku.CKU_USER, "", HsmFixture.PIN));
    }

    @Test
    void a_name_opens_no_other_pin_and_no_other_role() {
        refuses(Fault.PIN_INCORRECT, Cku.CKU_USER, "", "dave-1234");
        refuses(Fault.PIN_INCORRECT, Cku.CKU_USER, "dave", HsmFixture.PIN);
        refuses(Fault.PIN_INCORRECT, Cku.CKU_SO, "dave", "dave-1234");
        refuses(Fault.PIN_INCORRECT, Cku.CKU_USER, "mallory", "dave-1234");
        refuses(Fault.ARGUMENTS_BAD, Cku.CKU_USER, "Dave", "dave-1234");
    }

    @Test
    void who_is_logged_in_changes_their_own_pin_alone() {
        Session session = login(Cku.CKU_USER, "dave", "dave-1234");
        sessions.setPin(session, HsmFixture.pin("dave-1234"), HsmFixture.pin("dave:changed"));
        sessions.close(session);
        sessions.close(login(Cku.CKU_USER, "dave", "changed"));
        sessions.close(login(Cku.CKU_USER, "", HsmFixture.PIN));
        refuses(Fault.PIN_INCORRECT, Cku.CKU_USER, "dave", "dave-1234");
    }

    @Test
    void a_key_that_asks_before_each_use_wants_the_pin_of_who_is_logged_in() {
        Session session = login(Cku.CKU_USER, "dave", "dave-1234");
        long key = governed.fixture
                .hsm
                .keys()
                .generatePair(
                        session,
                        MechanismCall.of(Ckm.CKM_EC_KEY_PAIR_GEN),
                        Template.builder()
                                .put(Cka.CKA_EC_PARAMS, HsmFixture.p256())
                                .build(),
                        Template.builder()
                                .put(Cka.CKA_ALWAYS_AUTHENTICATE, true)
                                .build())
                .privateKey();
        governed.fixture.hsm.crypto().signInit(session, MechanismCall.of(Ckm.CKM_ECDSA_SHA256), key);
        HsmException refusal = assertThrows(
                HsmException.class,
                () -> sessions.login(session, Cku.CKU_CONTEXT_SPECIFIC, HsmFixture.pin(HsmFixture.PIN)));
        assertEquals(Fault.PIN_INCORRECT, refusal.fault());
        sessions.login(session, Cku.CKU_CONTEXT_SPECIFIC, HsmFixture.pin("dave:dave-1234"));
        assertEquals(
                64,
                governed.fixture
                        .hsm
                        .crypto()
                        .sign(session, new byte[16], Output.UNLIMITED)
                        .length());
    }

    @Test
    void a_shared_pin_cannot_begin_like_somebodys_own() {
        Session session = login(Cku.CKU_USER, "", HsmFixture.PIN);
        HsmException refusal = assertThrows(
                HsmException.class,
                () -> sessions.setPin(session, HsmFixture.pin(HsmFixture.PIN), HsmFixture.pin("dave:secret")));
        assertEquals(Fault.PIN_INVALID, refusal.fault());
    }

    @Test
    void without_a_policy_the_officer_sets_a_forgotten_pin_anew_and_takes_one_away(@TempDir Path other) {
        governed.close();
        open(other, "");
        Session officer = login(Cku.CKU_SO, "olga", "olga-1234");
        sessions.initPin(officer, HsmFixture.pin("dave:anew"));
        assertEquals(Set.of(OLGA, DAVE), sessions.users(officer).keySet());
        sessions.close(officer);
        sessions.close(login(Cku.CKU_USER, "dave", "anew"));

        Session again = governed.officer();
        sessions.removeUser(again, DAVE);
        assertEquals(
                Fault.ARGUMENTS_BAD,
                assertThrows(HsmException.class, () -> sessions.removeUser(again, DAVE))
                        .fault());
        assertEquals(
                Fault.ARGUMENTS_BAD,
                assertThrows(HsmException.class, () -> sessions.addUser(again, OLGA, HsmFixture.pin("another")))
                        .fault());
        sessions.close(again);
        refuses(Fault.PIN_INCORRECT, Cku.CKU_USER, "dave", "anew");
    }

    @Test
    void a_user_gives_nobody_a_pin() {
        Session session = login(Cku.CKU_USER, "dave", "dave-1234");
        HsmException refusal = assertThrows(
                HsmException.class,
                () -> sessions.addUser(session, Holder.named(Role.USER, "eve"), HsmFixture.pin("eve-1234")));
        assertEquals(Fault.USER_NOT_LOGGED_IN, refusal.fault());
    }

    @Test
    void records_say_by_name_who_used_a_key() {
        Session session = login(Cku.CKU_USER, "dave", "dave-1234");
        governed.sign(session, governed.key(session, "free", ""), "data");
        sessions.close(session);
        List<String> users = new ArrayList<>();
        try (HsmAudit audit = HsmAudit.open(governed.fixture.hsm.config())) {
            audit.service().from(0).forEachRemaining(entry -> {
                AuditEvent event = Objects.requireNonNull(entry.record()).event();
                if (event.is(AuditAction.KEY_USE_OPEN) || event.is(AuditAction.KEY_GENERATE)) {
                    users.add(String.valueOf(event.actor()));
                }
            });
        }
        assertTrue(
                !users.isEmpty() && users.stream().allMatch(actor -> actor.endsWith(" as dave \"test\"")),
                users.toString());
    }

    @Test
    void a_request_names_its_caller_and_stays_readable_however_long_the_keys_label_is() {
        Session session = login(Cku.CKU_USER, "dave", "dave-1234");
        long key = governed.key(session, "x".repeat(40_000), "release");
        UUID request = refused(() -> governed.sign(session, key, "data"));
        assertEquals(
                governed.fixture.application.caller().actor().as("dave"),
                governed.request(request).request().caller());
        sessions.close(session);
    }

    @Test
    void who_asks_by_name_does_not_approve_whatever_the_account() {
        Voter dave = new Voter("dave-key", "dave", Set.of("release"), Set.of());
        Session officer = governed.officer();
        UUID enrolment = refused(() -> governed.governance().enroll(officer, dave.approver()));
        governed.vote(enrolment, governed.olga, Verdict.APPROVE);
        governed.governance().enroll(officer, dave.approver());
        sessions.close(officer);

        Session session = login(Cku.CKU_USER, "dave", "dave-1234");
        long key = governed.key(session, "signing", "release");
        UUID request = refused(() -> governed.sign(session, key, "data"));
        HsmException refusal = assertThrows(HsmException.class, () -> governed.vote(request, dave, Verdict.APPROVE));
        assertTrue(String.valueOf(refusal.getMessage()).contains("cannot approve their own"), refusal.getMessage());
        governed.vote(request, governed.alice, Verdict.APPROVE);
        governed.vote(request, governed.bob, Verdict.APPROVE);
        governed.sign(session, key, "data");
    }

    @Test
    void a_new_initialisation_leaves_no_pin_by_name() {
        governed.administered(() -> governed.fixture
                .hsm
                .slots()
                .initToken(governed.fixture.application, governed.slot, HsmFixture.pin(HsmFixture.SO_PIN), "anew"));
        refuses(Fault.PIN_INCORRECT, Cku.CKU_USER, "dave", "dave-1234");
        refuses(Fault.PIN_INCORRECT, Cku.CKU_SO, "olga", "olga-1234");
    }
}
