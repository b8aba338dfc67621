// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.service;

import static org.ferrohsm.core.fault.FaultAssertions.assertFault;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.ferrohsm.core.attribute.Template;
import org.ferrohsm.core.call.KeyPairHandles;
import org.ferrohsm.core.call.MechanismCall;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.ck.Ckm;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fixture.HsmFixture;
import org.ferrohsm.core.fixture.SteppedTime;
import org.ferrohsm.core.session.Session;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** CKA_START_DATE and CKA_END_DATE, in every time zone. */
class KeyDatesTest {
    @TempDir
    Path folder;

    private SteppedTime time;
    private HsmFixture fixture;
    private Session session;

    @BeforeEach
    void open() {
        time = new SteppedTime();
        fixture = new HsmFixture(folder, Map.of(), time, time::nanos);
        session = fixture.login(fixture.newToken("t"));
    }

    @AfterEach
    void close() {
        fixture.close();
    }

    private KeyPairHandles pair(long mechanism, Template.Builder open, Template.Builder secret) {
        return fixture.hsm.keys().generatePair(session, MechanismCall.of(mechanism), open.build(), secret.build());
    }

    private KeyPairHandles ec(Template.Builder secret) {
        return pair(Ckm.CKM_EC_KEY_PAIR_GEN, Template.builder().put(Cka.CKA_EC_PARAMS, HsmFixture.p256()), secret);
    }

    private void signs(long key) {
        fixture.hsm.crypto().signInit(session, MechanismCall.of(Ckm.CKM_ECDSA_SHA256), key);
        fixture.hsm.crypto().sign(session, new byte[32], 200);
    }

    /** The time is 15 January 2027, 08:00 in UTC: the 15th everywhere from 8 hours behind it to 14 ahead. */
    @ParameterizedTest
    @CsvSource({"20270115,0", "20270116,2", "20270117,26", "00000000,0", "'',0"})
    void a_key_works_from_the_moment_when_its_first_day_begins_anywhere(String start, int hours) {
        long key = ec(Template.builder().put(Cka.CKA_START_DATE, start)).privateKey();
        if (hours > 0) {
            time.passes(Duration.ofHours(hours).minusMinutes(1));
            assertFault(Fault.KEY_FUNCTION_NOT_PERMITTED, () -> signs(key), "CKA_START_DATE");
            time.passes(Duration.ofMinutes(1));
        }
        assertDoesNotThrow(() -> signs(key));
    }

    @Test
    void a_key_works_until_its_last_day_has_ended_everywhere() {
        long key = ec(Template.builder().put(Cka.CKA_END_DATE, "20270115")).privateKey();
        time.passes(Duration.ofHours(28).minusMinutes(1));
        assertDoesNotThrow(() -> signs(key));
        time.passes(Duration.ofMinutes(1));
        assertFault(Fault.KEY_FUNCTION_NOT_PERMITTED, () -> signs(key), "CKA_END_DATE");
    }

    @ParameterizedTest
    @ValueSource(strings = {"20270631", "20270229", "20271301", "2027-6-1", "        "})
    void a_day_that_does_not_exist_is_refused_when_it_is_set(String date) {
        assertFault(Fault.ATTRIBUTE_VALUE_INVALID, () -> ec(Template.builder().put(Cka.CKA_START_DATE, date)), "DATE");
    }
}
