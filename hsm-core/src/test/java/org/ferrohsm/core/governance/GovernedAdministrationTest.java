// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.governance;

import static org.ferrohsm.core.fault.FaultAssertions.assertFault;
import static org.ferrohsm.core.fixture.GovernedToken.refused;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import java.nio.file.Path;
import java.util.UUID;
import org.ferrohsm.core.attribute.Template;
import org.ferrohsm.core.ck.Cku;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fixture.GovernedToken;
import org.ferrohsm.core.fixture.HsmFixture;
import org.ferrohsm.core.profile.Profile;
import org.ferrohsm.core.service.SessionService;
import org.ferrohsm.core.session.Session;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class GovernedAdministrationTest {

    @TempDir
    Path folder;

    private GovernedToken governed;
    private SessionService sessions;

    @BeforeEach
    void open() {
        governed = new GovernedToken(folder);
        sessions = governed.fixture.hsm.sessions();
    }

    @AfterEach
    void close() {
        governed.close();
    }

    @Test
    void a_pin_changes_with_approval_once() {
        Session session = governed.user();
        UUID request = refused(() -> setPin(session, HsmFixture.PIN, "user-5678"));
        assertFault(Fault.PIN_INCORRECT, () -> setPin(session, "user-9999", "user-5678"));
        governed.approve(request, governed.olga);
        setPin(session, HsmFixture.PIN, "user-5678");
        sessions.logout(session);
        sessions.login(session, Cku.CKU_USER, HsmFixture.pin("user-5678"));
        assertNotEquals(request, refused(() -> setPin(session, "user-5678", HsmFixture.PIN)));
    }

    @Test
    void the_so_sets_the_users_pin_with_approval_only() {
        Session officer = governed.officer();
        UUID request = refused(() -> sessions.initPin(officer, HsmFixture.pin("user-5678")));
        assertNotEquals(request, refused(() -> setPin(officer, HsmFixture.SO_PIN, "so-5678")));
        governed.approve(request, governed.olga);
        sessions.initPin(officer, HsmFixture.pin("user-5678"));
        sessions.logout(officer);
        sessions.login(officer, Cku.CKU_USER, HsmFixture.pin("user-5678"));
    }

    @Test
    void a_token_is_initialised_anew_with_approval_of_that_profile_only() {
        Session session = governed.user();
        governed.key(session, "signing", "release");
        sessions.close(session);
        UUID request = refused(() -> initialise(Profile.STRICT));
        governed.approve(request, governed.olga);
        assertNotEquals(request, refused(() -> initialise(Profile.DEFAULT)));
        assertEquals(2, keys());
        initialise(Profile.STRICT);
        Session officer = governed.officer();
        governed.approve(refused(() -> sessions.initPin(officer, HsmFixture.pin(HsmFixture.PIN))), governed.olga);
        sessions.initPin(officer, HsmFixture.pin(HsmFixture.PIN));
        sessions.close(officer);
        assertEquals(0, keys());
    }

    @Test
    void a_policy_that_excepts_them_leaves_pins_and_initialisation_free() {
        Session officer = governed.officer();
        governed.apply(officer, GovernedToken.excepting(GovernedToken.NEXT, "pin", "initialise"), governed.olga);
        sessions.close(officer);
        Session session = governed.user();
        setPin(session, HsmFixture.PIN, "user-5678");
        sessions.close(session);
        initialise(Profile.DEFAULT);
    }

    @Test
    void administration_knows_no_operations_of_keys() {
        assertFault(
                Fault.ARGUMENTS_BAD,
                () -> governed.governance()
                        .check(GovernedToken.excepting(GovernedToken.NEXT, "sign")
                                .getBytes(java.nio.charset.StandardCharsets.UTF_8)),
                "cannot name");
    }

    private void setPin(Session session, String before, String after) {
        sessions.setPin(session, HsmFixture.pin(before), HsmFixture.pin(after));
    }

    private void initialise(Profile profile) {
        governed.fixture
                .hsm
                .slots()
                .initToken(
                        governed.fixture.application,
                        governed.slot,
                        HsmFixture.pin(HsmFixture.SO_PIN),
                        "governed",
                        profile);
    }

    private int keys() {
        Session session = governed.user();
        int found = session.access()
                .find(Template.builder()
                        .put(org.ferrohsm.core.ck.Cka.CKA_LABEL, "signing")
                        .build())
                .length;
        sessions.close(session);
        return found;
    }
}
