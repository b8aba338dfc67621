// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.service;

import static org.ferrohsm.core.fault.FaultAssertions.assertFault;
import static org.ferrohsm.core.fixture.GovernedToken.refused;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.ferrohsm.core.ck.Ckf;
import org.ferrohsm.core.ck.Cku;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fixture.GovernedToken;
import org.ferrohsm.core.fixture.HsmFixture;
import org.ferrohsm.core.session.Session;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A user replaces the SO PIN with the administration's votes, under a policy of version 1 that leaves other PINs free. */
class OfficerResetTest {
    private static final String NEXT = "so-5678";

    @TempDir
    Path folder;

    private GovernedToken governed;
    private SessionService sessions;
    private Session user;

    @BeforeEach
    void open() {
        governed = new GovernedToken(folder, Map.of("pin.tries", "2"));
        sessions = governed.fixture.hsm.sessions();
        user = governed.user();
    }

    @AfterEach
    void close() {
        governed.close();
    }

    private void reset(String pin) {
        sessions.resetOfficerPin(user, HsmFixture.pin(pin));
    }

    private Session officer(String pin) {
        Session session = sessions.open(
                governed.fixture.hsm.newApplication("officer"),
                governed.slot,
                Ckf.CKF_SERIAL_SESSION | Ckf.CKF_RW_SESSION);
        sessions.login(session, Cku.CKU_SO, HsmFixture.pin(pin));
        return session;
    }

    @Test
    void a_locked_pin_is_replaced_with_votes_and_its_logins_end() {
        Session before = officer(HsmFixture.SO_PIN);
        for (int i = 0; i < 2; i++) {
            assertFault(Fault.PIN_INCORRECT, () -> officer("forgotten"), "wrong");
        }
        assertFault(Fault.PIN_LOCKED, () -> officer(HsmFixture.SO_PIN), "reset-so-pin");

        UUID request = refused(() -> reset(NEXT));
        assertFault(Fault.FUNCTION_REJECTED, () -> governed.approve(request, governed.alice), "does not count");
        governed.approve(request, governed.olga);
        reset(NEXT);

        Session after = officer(NEXT);
        governed.administered(() -> sessions.initPin(after, HsmFixture.pin(HsmFixture.PIN)));
        assertFault(Fault.PIN_INCORRECT, () -> officer(HsmFixture.SO_PIN), "wrong");
        assertFault(Fault.USER_NOT_LOGGED_IN, () -> sessions.initPin(before, HsmFixture.pin("user-5678")), "SO");
    }

    @Test
    void an_approval_fits_one_new_pin_once() {
        UUID request = refused(() -> reset(NEXT));
        governed.approve(request, governed.olga);

        assertNotEquals(request, refused(() -> reset("of-another-user")));
        reset(NEXT);
        assertNotEquals(request, refused(() -> reset(NEXT)));
    }

    @Test
    void an_approval_is_void_once_the_officer_has_changed_the_pin() {
        governed.approve(refused(() -> reset(NEXT)), governed.olga);
        Session officer = officer(HsmFixture.SO_PIN);
        governed.administered(
                () -> sessions.setPin(officer, HsmFixture.pin(HsmFixture.SO_PIN), HsmFixture.pin("remembered")));

        refused(() -> reset(NEXT));
    }

    @Test
    void nobody_is_asked_without_a_login_a_policy_or_a_pin_that_is_possible() {
        assertFault(Fault.PIN_LEN_RANGE, () -> reset("123"), "bytes");
        sessions.logout(user);
        assertFault(Fault.USER_NOT_LOGGED_IN, () -> reset(NEXT), "log in as a user");
        assertEquals(List.of(), governed.governance().requests(governed.token));

        user = governed.fixture.login(governed.fixture.newToken("free"));
        assertFault(Fault.ACTION_PROHIBITED, () -> reset(NEXT), "no policy");
    }
}
