// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.service;

import static org.ferrohsm.core.fault.FaultAssertions.assertFault;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.zip.GZIPInputStream;
import org.ferrohsm.core.attribute.Template;
import org.ferrohsm.core.call.MechanismCall;
import org.ferrohsm.core.call.Output;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.ck.Ckk;
import org.ferrohsm.core.ck.Ckm;
import org.ferrohsm.core.ck.Cko;
import org.ferrohsm.core.ck.Cku;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fixture.HsmFixture;
import org.ferrohsm.core.mechanism.parameter.GcmParameters;
import org.ferrohsm.core.mechanism.parameter.OaepParameters;
import org.ferrohsm.core.mechanism.parameter.RawParameters;
import org.ferrohsm.core.mechanism.parameter.RsaAesWrapParameters;
import org.ferrohsm.core.service.KeyConcern.Kind;
import org.ferrohsm.core.session.Session;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Keys that were made before keys had a purpose, in a store that the release without purposes wrote. Data objects beside them hold
 * what was encrypted and wrapped then.
 */
class KeysFromBeforeTest {
    private static final String TEXT = "sealed by the release";
    private static final MechanismCall KEY_WRAP = MechanismCall.of(Ckm.CKM_AES_KEY_WRAP);
    private static final MechanismCall CBC = new MechanismCall(Ckm.CKM_AES_CBC_PAD, new RawParameters(new byte[16]));
    private static final MechanismCall GCM =
            new MechanismCall(Ckm.CKM_AES_GCM, new GcmParameters(new byte[12], new byte[0], 128));

    @TempDir
    Path folder;

    private HsmFixture fixture;
    private Session session;

    @BeforeEach
    void open() throws IOException {
        try (InputStream store = new GZIPInputStream(resource("store.db.gz"));
                InputStream key = resource("seal.key")) {
            Files.copy(store, folder.resolve("store.db"));
            Path home = Files.createDirectories(folder.resolve(".config/ferrohsm"));
            Files.copy(key, home.resolve("seal.key"));
            Files.setPosixFilePermissions(home.resolve("seal.key"), PosixFilePermissions.fromString("rw-------"));
        }
        fixture = new HsmFixture(folder);
        session = fixture.login(0);
    }

    private static InputStream resource(String name) {
        return Objects.requireNonNull(KeysFromBeforeTest.class.getResourceAsStream("keys-1/" + name), name);
    }

    @AfterEach
    void close() {
        fixture.close();
    }

    private long secret(String label) {
        return fixture.only(session, Cko.CKO_SECRET_KEY, label);
    }

    private long pair() {
        return fixture.only(session, Cko.CKO_PRIVATE_KEY, "receives");
    }

    private byte[] data(String label) {
        return fixture.hsm
                .objects()
                .read(session, fixture.only(session, Cko.CKO_DATA, label), Cka.CKA_VALUE)
                .get(0)
                .require()
                .asBytes();
    }

    private String decrypt(MechanismCall call, long key, String text) {
        fixture.hsm.crypto().decryptInit(session, call, key);
        byte[] plain = fixture.hsm
                .crypto()
                .decrypt(session, data(text), Output.UNLIMITED)
                .require();
        return new String(plain, StandardCharsets.UTF_8);
    }

    private byte[] sign(long key, long mechanism) {
        fixture.hsm.crypto().signInit(session, MechanismCall.of(mechanism), key);
        return fixture.hsm
                .crypto()
                .sign(session, new byte[32], Output.UNLIMITED)
                .require();
    }

    private long derive(long key, boolean sensitive) {
        Template template = Template.builder()
                .put(Cka.CKA_CLASS, Cko.CKO_SECRET_KEY)
                .put(Cka.CKA_KEY_TYPE, Ckk.CKK_GENERIC_SECRET)
                .put(Cka.CKA_VALUE_LEN, 32)
                .put(Cka.CKA_SENSITIVE, sensitive)
                .build();
        return fixture.hsm.keys().derive(session, MechanismCall.of(Ckm.CKM_SHA256_KEY_DERIVATION), key, template);
    }

    private long unwrap(long by, String form, long use) {
        Template template = AttackTest.uses(use)
                .put(Cka.CKA_CLASS, Cko.CKO_SECRET_KEY)
                .put(Cka.CKA_KEY_TYPE, Ckk.CKK_AES)
                .build();
        boolean pair = fixture.hsm
                        .objects()
                        .read(session, by, Cka.CKA_CLASS)
                        .get(0)
                        .require()
                        .asLong()
                == Cko.CKO_PRIVATE_KEY;
        return fixture.hsm.keys().unwrap(session, pair ? AttackTest.oaepCall() : KEY_WRAP, by, data(form), template);
    }

    /** As `ferrohsm key template` does it. */
    private void impose(long key, Template template) {
        String id = fixture.hsm
                .objects()
                .read(session, key, Cka.CKA_UNIQUE_ID)
                .get(0)
                .require()
                .asText();
        fixture.hsm.sessions().logout(session);
        fixture.hsm.sessions().login(session, Cku.CKU_SO, HsmFixture.pin(HsmFixture.SO_PIN));
        fixture.hsm.officer().impose(session, id, Cka.CKA_UNWRAP_TEMPLATE, template);
        fixture.hsm.sessions().logout(session);
        fixture.hsm.sessions().login(session, Cku.CKU_USER, HsmFixture.pin(HsmFixture.PIN));
    }

    @Test
    void a_key_that_worked_works_and_comes_back_from_its_wrapped_form_to_work() {
        assertEquals(TEXT, decrypt(CBC, secret("works"), "works, text"));
        assertEquals(TEXT, decrypt(CBC, unwrap(secret("wraps"), "works, wrapped", Cka.CKA_DECRYPT), "works, text"));
        assertEquals(16, sign(secret("works"), Ckm.CKM_AES_CMAC).length);
    }

    @Test
    void the_copy_of_a_wrapping_key_that_signs_goes_on_signing_and_is_not_wrapped() {
        long signs = secret("signs");
        assertEquals(16, sign(signs, Ckm.CKM_AES_CMAC).length);
        fixture.hsm
                .objects()
                .change(
                        session,
                        signs,
                        Template.builder().put(Cka.CKA_ID, new byte[] {1}).build());
        assertEquals(16, sign(signs, Ckm.CKM_AES_CMAC).length);
        // It would show what the cipher makes of a block, which opens what GCM has wrapped.
        assertFault(Fault.KEY_FUNCTION_NOT_PERMITTED, () -> sign(signs, Ckm.CKM_AES_MAC), "create another key");
        assertFault(
                Fault.KEY_NOT_WRAPPABLE,
                () -> fixture.hsm.keys().wrap(session, KEY_WRAP, secret("wraps"), signs, Output.UNLIMITED),
                "create another key");
    }

    @Test
    void a_key_that_encrypted_and_derives_still_opens_what_it_has_encrypted() {
        long both = secret("encrypts and derives");
        derive(both, true);
        assertEquals(TEXT, decrypt(CBC, both, "both, cbc"));
        assertEquals(TEXT, decrypt(GCM, both, "both, gcm"));
        assertFault(
                Fault.KEY_FUNCTION_NOT_PERMITTED,
                () -> fixture.hsm.crypto().encryptInit(session, CBC, both),
                "create another key");
    }

    @Test
    void a_key_that_signed_and_keeps_inside_what_it_derives_now_derives_alone() {
        long both = secret("signs and derives");
        derive(both, true);
        assertFault(Fault.TEMPLATE_INCONSISTENT, () -> derive(both, false));
        assertFault(Fault.KEY_FUNCTION_NOT_PERMITTED, () -> sign(both, Ckm.CKM_SHA256_HMAC), "create another key");
    }

    @Test
    void a_wrapped_master_key_comes_back_once_the_officer_has_said_so() {
        long master = secret("master");
        byte[] before = checkValue(derive(master, false));
        assertFault(
                Fault.TEMPLATE_INCONSISTENT,
                () -> unwrap(secret("wraps"), "master, wrapped", Cka.CKA_DERIVE),
                "ferrohsm key template");
        impose(secret("wraps"), AttackTest.uses(Cka.CKA_DERIVE).build());
        long back = unwrap(secret("wraps"), "master, wrapped", Cka.CKA_DERIVE);
        assertArrayEquals(before, checkValue(derive(back, false)));
    }

    private byte[] checkValue(long key) {
        return fixture.hsm
                .objects()
                .read(session, key, Cka.CKA_CHECK_VALUE)
                .get(0)
                .require()
                .asBytes();
    }

    @Test
    void a_transport_key_that_came_in_goes_on_and_the_next_takes_a_template() {
        unwrap(secret("zone"), "below zone, wrapped", Cka.CKA_DECRYPT);
        assertFault(
                Fault.TEMPLATE_INCONSISTENT,
                () -> unwrap(pair(), "zone, wrapped", Cka.CKA_UNWRAP),
                "ferrohsm key template");
        impose(pair(), AttackTest.uses(Cka.CKA_UNWRAP).build());
        unwrap(unwrap(pair(), "zone, wrapped", Cka.CKA_UNWRAP), "below zone, wrapped", Cka.CKA_DECRYPT);
    }

    @Test
    void a_public_key_that_was_trusted_still_wraps_for_its_private_half() {
        long target = fixture.aesKey(session, 32, AttackTest.uses(Cka.CKA_SENSITIVE, Cka.CKA_EXTRACTABLE));
        long open = fixture.only(session, Cko.CKO_PUBLIC_KEY, "receives");
        MechanismCall rsaAes =
                new MechanismCall(Ckm.CKM_RSA_AES_KEY_WRAP, new RsaAesWrapParameters(256, (OaepParameters)
                        AttackTest.oaepCall().parameters()));
        byte[] form = fixture.hsm
                .keys()
                .wrap(session, rsaAes, open, target, Output.UNLIMITED)
                .require();
        Template works = AttackTest.uses(Cka.CKA_DECRYPT)
                .put(Cka.CKA_CLASS, Cko.CKO_SECRET_KEY)
                .put(Cka.CKA_KEY_TYPE, Ckk.CKK_AES)
                .build();
        fixture.hsm.keys().unwrap(session, rsaAes, pair(), form, works);
        assertFault(
                Fault.MECHANISM_INVALID,
                () -> unwrap(pair(), "zone, wrapped", Cka.CKA_DECRYPT),
                "use another key pair");
    }

    @Test
    void a_trusted_key_that_everybody_sees_unwraps_only_after_a_login() {
        session = fixture.open(1);
        long trusted = secret("trusted");
        assertFault(Fault.KEY_FUNCTION_NOT_PERMITTED, () -> unwrap(trusted, "by trusted", Cka.CKA_DECRYPT), "log in");
        fixture.hsm.sessions().login(session, Cku.CKU_USER, HsmFixture.pin(HsmFixture.PIN));
        unwrap(trusted, "by trusted", Cka.CKA_DECRYPT);
    }

    @Test
    void the_review_names_each_key_that_does_not_do_all_that_it_did() {
        Template renamed = Template.builder().put(Cka.CKA_ID, new byte[] {1}).build();
        fixture.hsm.objects().change(session, secret("encrypts and derives"), renamed);
        Map<String, Kind> expected = Map.of(
                "encrypts and derives", Kind.TWO_PURPOSES,
                "signs and derives", Kind.DERIVES_ALONE,
                "signs", Kind.MACS_ALONE,
                "zone", Kind.KNOWN_FORM,
                "wraps", Kind.LETS_IN_WORK,
                "open copy", Kind.NEEDS_NO_LOGIN,
                "shown", Kind.READ_BY_PRIVATE_HALF);
        Map<String, Kind> found = new HashMap<>();
        fixture.hsm
                .health()
                .keys(session)
                .forEach(concern -> found.put(
                        new String(concern.key().bytes(Cka.CKA_LABEL), StandardCharsets.UTF_8), concern.kind()));
        assertEquals(expected, found);
    }

    @Test
    void the_review_has_nothing_to_say_of_new_keys() {
        long slot = fixture.newToken("new");
        Session there = fixture.login(slot);
        fixture.wrappingKey(there);
        fixture.aesKey(there, 32, AttackTest.uses(Cka.CKA_TOKEN, Cka.CKA_SENSITIVE, Cka.CKA_DERIVE));
        fixture.aesKey(there, 32, AttackTest.uses(Cka.CKA_TOKEN, Cka.CKA_WRAP, Cka.CKA_UNWRAP));
        fixture.ecPair(there, "pair", true);
        assertEquals(List.of(), fixture.hsm.health().keys(there));
    }
}
