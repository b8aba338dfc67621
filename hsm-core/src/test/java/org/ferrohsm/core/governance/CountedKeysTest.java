// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.governance;

import static org.ferrohsm.core.fault.FaultAssertions.assertFault;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Map;
import org.ferrohsm.core.attribute.Template;
import org.ferrohsm.core.call.MechanismCall;
import org.ferrohsm.core.call.Output;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.ck.Ckk;
import org.ferrohsm.core.ck.Ckm;
import org.ferrohsm.core.ck.Cko;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fixture.GovernedToken;
import org.ferrohsm.core.session.Session;
import org.ferrohsm.crypto.object.PolicyTags;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a rule limits is the use of a key's value, whichever object has it, and of as many keys as there are. */
class CountedKeysTest {
    private static final String POLICY =
            GovernedToken.POLICY.replace("\"version\": 1", "\"version\": 2").replace("\"rules\": [", """
                    "rules": [
                     {"name": "moves", "keys": {"tags": ["moves"]}, "operations": ["export"]},
                     {"name": "twice", "keys": {"tags": ["moves"]}, "operations": ["sign"], "total": 2},""");

    @TempDir
    Path folder;

    private GovernedToken governed;
    private Session session;

    @BeforeEach
    void open() {
        governed = new GovernedToken(folder, Map.of("store", "memory:"));
        Session officer = governed.officer();
        governed.apply(officer, POLICY, governed.olga);
        governed.fixture.hsm.sessions().close(officer);
        session = governed.user();
    }

    @AfterEach
    void close() {
        governed.close();
    }

    private long copy(long key, boolean onToken) {
        return governed.fixture
                .hsm
                .objects()
                .copy(
                        session,
                        key,
                        Template.builder().put(Cka.CKA_TOKEN, onToken).build());
    }

    private void assertSpent(long key) {
        assertFault(Fault.FUNCTION_REJECTED, () -> governed.sign(session, key, "more"), "allows 2 uses");
    }

    @Test
    void copies_share_one_count_which_outlives_them() {
        long original = governed.key(session, "limited", "slow");
        long stored = copy(original, true);
        governed.sign(session, original, "one");
        long ofSession = copy(stored, false);
        governed.fixture.hsm.objects().destroy(session, original);
        governed.sign(session, ofSession, "two");
        assertSpent(stored);
        governed.fixture.hsm.objects().destroy(session, stored);
        assertSpent(ofSession);
        assertSpent(copy(ofSession, true));
        governed.sign(session, governed.key(session, "another", "slow"), "one");
    }

    private long mac(String tags, boolean extractable) {
        return governed.fixture
                .hsm
                .keys()
                .generate(
                        session,
                        MechanismCall.of(Ckm.CKM_GENERIC_SECRET_KEY_GEN),
                        Template.builder()
                                .put(Cka.CKA_VALUE_LEN, 32L)
                                .put(Cka.CKA_TOKEN, true)
                                .put(Cka.CKA_SIGN, true)
                                .put(Cka.CKA_EXTRACTABLE, extractable)
                                .put(PolicyTags.ATTRIBUTE, tags)
                                .build());
    }

    private void sign(long key) {
        governed.fixture.hsm.crypto().signInit(session, MechanismCall.of(Ckm.CKM_SHA256_HMAC), key);
        governed.fixture.hsm.crypto().sign(session, "data".getBytes(StandardCharsets.UTF_8), Output.UNLIMITED);
    }

    @Test
    void a_key_that_leaves_is_destroyed_and_comes_back_has_been_used_as_often() {
        long key = mac("moves", true);
        sign(key);
        var keys = governed.fixture.hsm.keys();
        MechanismCall wrap = MechanismCall.of(Ckm.CKM_AES_KEY_WRAP_KWP);
        long wrapping = governed.fixture.wrappingKey(session);
        byte[] wrapped =
                keys.wrap(session, wrap, wrapping, key, Output.UNLIMITED).require();
        governed.fixture.hsm.objects().destroy(session, key);
        long again = keys.unwrap(
                session,
                wrap,
                wrapping,
                wrapped,
                Template.builder()
                        .put(Cka.CKA_CLASS, Cko.CKO_SECRET_KEY)
                        .put(Cka.CKA_KEY_TYPE, Ckk.CKK_GENERIC_SECRET)
                        .put(Cka.CKA_SIGN, true)
                        .put(PolicyTags.ATTRIBUTE, "moves")
                        .build());
        sign(again);
        assertFault(Fault.FUNCTION_REJECTED, () -> sign(again), "allows 2 uses");
    }

    @Test
    void more_keys_are_counted_than_requests_may_be_open_and_the_policy_can_still_change() {
        for (int i = 0; i < 310; i++) {
            sign(mac("slow", false));
        }
        governed.fixture.hsm.sessions().close(session);
        governed.apply(governed.officer(), POLICY.replace("\"version\": 2", "\"version\": 3"), governed.olga);
        assertEquals(0, governed.governance().requests(governed.token).size());
    }
}
