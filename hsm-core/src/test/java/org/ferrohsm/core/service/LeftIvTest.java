// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.service;

import static org.ferrohsm.core.fault.FaultAssertions.assertFault;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.ferrohsm.core.attribute.Template;
import org.ferrohsm.core.call.MechanismCall;
import org.ferrohsm.core.call.MessageOutcome;
import org.ferrohsm.core.call.Output;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.ck.Ckf;
import org.ferrohsm.core.ck.Ckk;
import org.ferrohsm.core.ck.Ckm;
import org.ferrohsm.core.ck.Cko;
import org.ferrohsm.core.ck.Cku;
import org.ferrohsm.core.config.CallerSettings;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.fixture.HsmFixture;
import org.ferrohsm.core.mechanism.parameter.GcmParameters;
import org.ferrohsm.core.profile.Profile;
import org.ferrohsm.core.quota.Quota;
import org.ferrohsm.core.session.Application;
import org.ferrohsm.core.session.Session;
import org.ferrohsm.core.token.HandleSource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Programs for other HSMs leave the IV of AES-GCM to the token: by 12 zeros, or by none. */
class LeftIvTest {
    private static final byte[] AAD = {4, 5};
    private static final byte[] DATA = "a message".getBytes(StandardCharsets.US_ASCII);
    private static final MechanismCall ZEROS = gcm(new byte[12]);

    @TempDir
    Path folder;

    @SuppressWarnings("NullAway.Init")
    private HsmFixture fixture;

    @SuppressWarnings("NullAway.Init")
    private CryptoService crypto;

    @SuppressWarnings("NullAway.Init")
    private Session session;

    private long key;

    private void open(String gcmIv, Profile profile) {
        fixture = new HsmFixture(folder, Map.of("gcm.iv", gcmIv));
        crypto = fixture.hsm.crypto();
        session = fixture.login(fixture.newToken("left", profile));
        key = fixture.aesKey(
                session, 32, Template.builder().put(Cka.CKA_ENCRYPT, true).put(Cka.CKA_DECRYPT, true));
    }

    @AfterEach
    void close() {
        fixture.close();
    }

    private static MechanismCall gcm(byte[] iv) {
        return new MechanismCall(Ckm.CKM_AES_GCM, new GcmParameters(iv, AAD, 128));
    }

    private byte[] decrypted(byte[] iv, byte[] sealed) {
        crypto.decryptInit(session, gcm(iv), key);
        return crypto.decrypt(session, sealed, Output.UNLIMITED).require();
    }

    @ParameterizedTest
    @EnumSource
    void written_gives_each_message_an_iv_of_its_own(Profile profile) {
        open("written", profile);
        byte[] first = crypto.encryptInitLeaving(session, ZEROS, key, true);
        byte[] sealed = crypto.encrypt(session, DATA, Output.UNLIMITED).require();
        assertEquals(DATA.length + 16, sealed.length);
        assertArrayEquals(DATA, decrypted(first, sealed));
        assertTrue(!Arrays.equals(first, crypto.encryptInitLeaving(session, ZEROS, key, true)));
    }

    private void openAsProgram(String ofOperator, String ofProgram) {
        fixture = new HsmFixture(folder, Map.of("gcm.iv", ofOperator));
        crypto = fixture.hsm.crypto();
        SecureRandom random = new SecureRandom();
        Application program = fixture.hsm.adopt(new Application(
                fixture.application.caller(),
                Quota.NONE,
                "",
                CallerSettings.ofLines(List.of("gcm.iv=" + ofProgram, "token.profile=compat")),
                random,
                new HandleSource(random)));
        session = fixture.hsm
                .sessions()
                .open(program, fixture.newToken("left"), Ckf.CKF_SERIAL_SESSION | Ckf.CKF_RW_SESSION);
        fixture.hsm.sessions().login(session, Cku.CKU_USER, HsmFixture.pin(HsmFixture.PIN));
        key = fixture.aesKey(session, 32, Template.builder().put(Cka.CKA_ENCRYPT, true));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "given", "appended"})
    void a_program_can_ask_for_a_written_iv_whatever_the_operator_has_set(String ofOperator) {
        openAsProgram(ofOperator, "written");
        assertEquals(12, crypto.encryptInitLeaving(session, ZEROS, key, true).length);
    }

    @Test
    void a_program_cannot_have_its_zeros_used_where_the_operator_has_them_replaced() {
        openAsProgram("written", "given");
        assertFault(
                Fault.MECHANISM_PARAM_INVALID,
                () -> crypto.encryptInitLeaving(session, ZEROS, key, true),
                "cannot override");
    }

    @Test
    void written_needs_a_place_and_leaves_other_ivs_as_they_are() {
        open("written", Profile.DEFAULT);
        assertFault(
                Fault.MECHANISM_PARAM_INVALID, () -> crypto.encryptInitLeaving(session, gcm(new byte[0]), key, true));
        assertEquals(0, crypto.encryptInitLeaving(session, gcm(DATA), key, true).length);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 12})
    void appended_puts_the_iv_behind_the_ciphertext(int length) {
        open("appended", Profile.DEFAULT);
        int made = length == 0 ? 16 : length;
        crypto.encryptInitLeaving(session, gcm(new byte[length]), key, true);
        assertEquals(
                DATA.length + 16 + made,
                crypto.encrypt(session, DATA, Output.QUERY).length());
        byte[] all = crypto.encrypt(session, DATA, Output.UNLIMITED).require();
        byte[] iv = Arrays.copyOfRange(all, all.length - made, all.length);
        assertArrayEquals(DATA, decrypted(iv, Arrays.copyOf(all, all.length - made)));
    }

    @ParameterizedTest
    @EnumSource(names = {"DEFAULT", "STRICT"})
    void without_a_setting_zeros_are_refused_with_its_name(Profile profile) {
        open("", profile);
        assertTrue(refusal(new byte[12], true).contains("gcm.iv = written"));
        assertTrue(refusal(new byte[0], true).contains("gcm.iv = appended"));
    }

    /** A client of p11-kit has nothing in its protocol that would bring it back. */
    @Test
    void written_refuses_clients_that_cannot_show_the_iv() {
        open("written", Profile.DEFAULT);
        assertTrue(refusal(new byte[12], false).contains("gcm.iv = appended"));
    }

    private String refusal(byte[] iv, boolean place) {
        HsmException refusal =
                assertThrows(HsmException.class, () -> crypto.encryptInitLeaving(session, gcm(iv), key, place));
        assertEquals(Fault.MECHANISM_PARAM_INVALID, refusal.fault());
        return String.valueOf(refusal.getMessage());
    }

    @Test
    void given_takes_zeros_once() {
        open("given", Profile.DEFAULT);
        crypto.encryptInitLeaving(session, ZEROS, key, true);
        byte[] sealed = crypto.encrypt(session, DATA, Output.UNLIMITED).require();
        assertArrayEquals(DATA, decrypted(new byte[12], sealed));
        assertFault(Fault.MECHANISM_PARAM_INVALID, () -> crypto.encryptInitLeaving(session, ZEROS, key, true));
    }

    /** Java's Cipher is given the IV that its program means. */
    @ParameterizedTest
    @ValueSource(strings = {"", "written", "appended"})
    void who_cannot_leave_the_iv_to_the_token_means_zeros(String setting) {
        open(setting, Profile.DEFAULT);
        crypto.encryptInit(session, ZEROS, key);
        byte[] sealed = crypto.encrypt(session, DATA, Output.UNLIMITED).require();
        assertArrayEquals(DATA, decrypted(new byte[12], sealed));
        assertFault(Fault.MECHANISM_PARAM_INVALID, () -> crypto.encryptInit(session, ZEROS, key));
    }

    @ParameterizedTest
    @ValueSource(strings = {"written", "appended"})
    void a_key_is_wrapped_with_an_iv_of_the_tokens(String setting) {
        open(setting, Profile.DEFAULT);
        long wrapping = fixture.wrappingKey(session);
        long secret = fixture.aesKey(
                session, 16, Template.builder().put(Cka.CKA_EXTRACTABLE, true).put(Cka.CKA_ENCRYPT, true));
        KeyService keys = fixture.hsm.keys();
        boolean appended = setting.equals("appended");
        int length = keys.wrapLeaving(session, ZEROS, wrapping, secret, Output.QUERY, true)
                .output()
                .length();
        assertEquals(16 + 16 + (appended ? 12 : 0), length);
        assertEquals(
                length,
                keys.wrapLeaving(session, ZEROS, wrapping, secret, length - 1, true)
                        .output()
                        .length());
        MessageOutcome outcome = keys.wrapLeaving(session, ZEROS, wrapping, secret, length, true);
        byte[] wrapped = outcome.output().require();
        byte[] iv = appended ? Arrays.copyOfRange(wrapped, 32, 44) : outcome.nonce();
        assertNotNull(iv);
        Template template = Template.builder()
                .put(Cka.CKA_CLASS, Cko.CKO_SECRET_KEY)
                .put(Cka.CKA_KEY_TYPE, Ckk.CKK_AES)
                .put(Cka.CKA_ENCRYPT, true)
                .build();
        long again = keys.unwrap(session, gcm(iv), wrapping, Arrays.copyOf(wrapped, 32), template);
        assertEquals(
                fixture.hsm.objects().read(session, secret, Cka.CKA_CHECK_VALUE),
                fixture.hsm.objects().read(session, again, Cka.CKA_CHECK_VALUE));
    }
}
