// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.service;

import static org.ferrohsm.core.fault.FaultAssertions.assertFault;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Path;
import org.ferrohsm.core.call.MechanismCall;
import org.ferrohsm.core.call.Output;
import org.ferrohsm.core.ck.Ckm;
import org.ferrohsm.core.ck.Cko;
import org.ferrohsm.core.ck.Cks;
import org.ferrohsm.core.ck.Cku;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fixture.HsmFixture;
import org.ferrohsm.core.session.Session;
import org.ferrohsm.core.token.Holder;
import org.ferrohsm.core.token.Role;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What the security officer takes away in one process ends in the others before they do anything more. */
class TakenLoginTest {
    private static final Holder DAVE = Holder.named(Role.USER, "dave");

    @TempDir
    Path folder;

    private HsmFixture here;
    private HsmFixture elsewhere;
    private long slot;
    private Session officer;

    @BeforeEach
    void two_processes_share_a_token_that_dave_uses() {
        here = new HsmFixture(folder);
        slot = here.newToken("shared");
        elsewhere = new HsmFixture(folder);
        officer = here.open(slot);
        here.hsm.sessions().login(officer, Cku.CKU_SO, HsmFixture.pin(HsmFixture.SO_PIN));
        here.hsm.sessions().addUser(officer, DAVE, HsmFixture.pin("dave-1234"));
    }

    @AfterEach
    void close() {
        elsewhere.close();
        here.close();
    }

    private Session login(String name, String pin) {
        Session session = elsewhere.open(slot);
        elsewhere.hsm.sessions().login(session, Cku.CKU_USER, name, HsmFixture.pin(pin));
        return session;
    }

    private void begin(Session session, long key) {
        elsewhere.hsm.crypto().signInit(session, MechanismCall.of(Ckm.CKM_ECDSA), key);
    }

    private void end(Session session) {
        elsewhere.hsm.crypto().sign(session, new byte[32], Output.UNLIMITED);
    }

    private void assertEnded(Session session, long key) {
        assertFault(Fault.OPERATION_NOT_INITIALIZED, () -> end(session));
        assertEquals(
                Cks.CKS_RW_PUBLIC_SESSION,
                elsewhere.hsm.sessions().info(session).state());
        assertFault(Fault.KEY_HANDLE_INVALID, () -> begin(session, key));
        assertFault(Fault.USER_NOT_LOGGED_IN, () -> elsewhere.ecPair(session, "new", true));
    }

    @Test
    void a_removed_users_login_ends_with_what_it_has_begun_even_if_there_is_one_of_that_name_again() {
        Session session = login("dave", "dave-1234");
        long key = elsewhere.ecPair(session, "key", true).privateKey();
        begin(session, key);
        here.hsm.sessions().removeUser(officer, DAVE);
        here.hsm.sessions().addUser(officer, DAVE, HsmFixture.pin("dave-1234"));
        assertEnded(session, key);
        elsewhere.hsm.sessions().login(session, Cku.CKU_USER, "dave", HsmFixture.pin("dave-1234"));
        begin(session, elsewhere.only(session, Cko.CKO_PRIVATE_KEY, "key"));
        end(session);
    }

    @Test
    void a_pin_that_the_officer_sets_anew_ends_the_logins_with_the_one_before_and_no_others() {
        Session session = login("", HsmFixture.PIN);
        long key = elsewhere.ecPair(session, "key", true).privateKey();
        begin(session, key);
        here.hsm.sessions().initPin(officer, HsmFixture.pin("dave:another"));
        end(session);
        begin(session, key);
        here.hsm.sessions().initPin(officer, HsmFixture.pin("another"));
        assertEnded(session, key);
    }

    @Test
    void who_changes_their_own_pin_ends_no_login() {
        Session session = login("", HsmFixture.PIN);
        long key = elsewhere.ecPair(session, "key", true).privateKey();
        begin(session, key);
        here.hsm.sessions().close(officer);
        Session same = here.login(slot);
        here.hsm.sessions().setPin(same, HsmFixture.pin(HsmFixture.PIN), HsmFixture.pin("changed"));
        end(session);
        begin(session, key);
        end(session);
    }
}
