// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.service;

import static org.ferrohsm.core.fault.FaultAssertions.assertFault;
import static org.ferrohsm.core.fixture.GovernedToken.refused;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.LongStream;
import javax.crypto.Cipher;
import javax.crypto.spec.IvParameterSpec;
import javax.crypto.spec.SecretKeySpec;
import org.ferrohsm.core.admin.NamedChange;
import org.ferrohsm.core.attribute.Template;
import org.ferrohsm.core.boot.HsmRuntime;
import org.ferrohsm.core.call.MechanismCall;
import org.ferrohsm.core.call.OperationKind;
import org.ferrohsm.core.call.Output;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.ck.Ckf;
import org.ferrohsm.core.ck.Ckk;
import org.ferrohsm.core.ck.Ckm;
import org.ferrohsm.core.ck.Cko;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.fixture.GovernedToken;
import org.ferrohsm.core.governance.approval.RequestState;
import org.ferrohsm.core.governance.approval.RequestWording;
import org.ferrohsm.core.mechanism.parameter.RawParameters;
import org.ferrohsm.core.named.Authority;
import org.ferrohsm.core.named.Change;
import org.ferrohsm.core.named.NamedKey;
import org.ferrohsm.core.session.AwaitedCall;
import org.ferrohsm.core.session.Session;
import org.ferrohsm.crypto.object.PolicyTags;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A key under a quorum computes only after its approval, which a failure spends too. */
class AskFirstTest {
    private static final String DECRYPT = "C_Decrypt";
    private static final MechanismCall CBC = new MechanismCall(Ckm.CKM_AES_CBC_PAD, new RawParameters(new byte[16]));
    private static final MechanismCall KWP = MechanismCall.of(Ckm.CKM_AES_KEY_WRAP_KWP);
    private static final MechanismCall HMAC = MechanismCall.of(Ckm.CKM_SHA256_HMAC);
    private static final byte[] PLAINTEXT = {1, 2, 3, 4, 5};

    @TempDir
    Path folder;

    private GovernedToken governed;
    private HsmRuntime hsm;
    private Session user;

    @BeforeEach
    void open() {
        governed = new GovernedToken(folder, Map.of("approval.wait", "3600"));
        hsm = governed.fixture.hsm;
        Session officer = governed.officer();
        governed.apply(
                officer,
                GovernedToken.NEXT.replace("\"sign\", \"destroy\", \"decrypt\"", "\"verify\", \"unwrap\", \"decrypt\""),
                governed.olga);
        hsm.sessions().close(officer);
        user = governed.user();
    }

    @AfterEach
    void close() {
        governed.close();
    }

    @Test
    void wrong_padding_shows_only_after_the_approval_and_spends_it() {
        long key = key(Cka.CKA_DECRYPT);
        byte[] wrong = wrongCiphertext();

        UUID request = approved(() -> decrypt(user, key, wrong, 64));
        assertFault(Fault.ENCRYPTED_DATA_INVALID, () -> decrypt(user, key, wrong, 64));

        assertEquals(RequestState.CONSUMED, governed.request(request).state());
        assertNotEquals(request, refused(() -> decrypt(user, key, wrong, 64)));
    }

    @Test
    void too_little_room_after_the_approval_keeps_the_result() {
        long key = key(Cka.CKA_DECRYPT);
        byte[] ciphertext = encrypt(PLAINTEXT);
        Session waiting = session(0);
        approved(() -> decrypt(waiting, key, ciphertext, 4));

        assertEquals(5, hsm.crypto().complete(waiting, OperationKind.DECRYPT).length());
        assertArrayEquals(
                PLAINTEXT, hsm.crypto().decrypt(waiting, ciphertext, 5).require());
    }

    @Test
    void an_asynchronous_caller_learns_only_the_bound_of_a_length() {
        long key = key(Cka.CKA_DECRYPT);

        assertEquals(
                16,
                decrypt(session(Ckf.CKF_ASYNC_SESSION), key, encrypt(PLAINTEXT), 4)
                        .length());
        assertEquals(
                16,
                decrypt(session(Ckf.CKF_ASYNC_SESSION), key, wrongCiphertext(), 4)
                        .length());
    }

    @Test
    void a_saved_call_hides_its_result_and_its_failure_alike() {
        long key = key(Cka.CKA_DECRYPT);
        UUID good = save(key, encrypt(PLAINTEXT));
        UUID bad = save(key, wrongCiphertext());
        assertEquals(storedLength(good), storedLength(bad));

        assertArrayEquals(PLAINTEXT, join(good).require());
        assertFault(Fault.ENCRYPTED_DATA_INVALID, () -> join(bad));
        assertEquals(RequestState.CONSUMED, governed.request(bad).state());
    }

    private UUID save(long key, byte[] ciphertext) {
        Session first = session(Ckf.CKF_ASYNC_SESSION);
        HsmException pending = assertThrows(
                HsmException.class,
                () -> hsm.awaited()
                        .run(
                                first,
                                new AwaitedCalls.AwaitedFunction(
                                        DECRYPT, Ckf.CKF_DECRYPT, OperationKind.DECRYPT, true, () -> false),
                                () -> decrypt(first, key, ciphertext, 16),
                                () -> hsm.crypto().complete(first, OperationKind.DECRYPT),
                                output -> new AwaitedCall.Completed(output, 0)));
        hsm.saved().save(first, DECRYPT);
        return Objects.requireNonNull(pending.request());
    }

    private int storedLength(UUID request) {
        return hsm.store()
                .read(tx -> tx.entry(governed.token, "governance/result/" + request))
                .orElseThrow()
                .length;
    }

    private Output join(UUID request) {
        Session other = session(Ckf.CKF_ASYNC_SESSION);
        assertEquals(
                16,
                hsm.saved()
                        .join(other, DECRYPT, request.getMostSignificantBits(), 15)
                        .length());
        hsm.saved().join(other, DECRYPT, request.getMostSignificantBits(), 16);
        approve(request);
        return hsm.awaited().complete(other, DECRYPT, 16).output();
    }

    @Test
    void one_approval_checks_one_mac() {
        long key = hsm.keys()
                .generate(
                        user,
                        MechanismCall.of(Ckm.CKM_GENERIC_SECRET_KEY_GEN),
                        tagged(Cka.CKA_SIGN, Cka.CKA_VERIFY)
                                .put(Cka.CKA_VALUE_LEN, 32)
                                .build());
        Runnable guess = () -> {
            hsm.crypto().verifyInit(user, HMAC, key);
            hsm.crypto().verify(user, PLAINTEXT, new byte[32]);
        };

        approved(guess);
        assertFault(Fault.SIGNATURE_INVALID, guess::run);
        refused(guess);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void a_wrapped_key_that_is_not_genuine_spends_the_approval(boolean isStored) {
        long key = key(Cka.CKA_WRAP, Cka.CKA_UNWRAP);
        Template template = Template.builder()
                .put(Cka.CKA_CLASS, Cko.CKO_SECRET_KEY)
                .put(Cka.CKA_KEY_TYPE, Ckk.CKK_AES)
                .put(Cka.CKA_TOKEN, isStored)
                .build();
        Runnable unwrap = () -> hsm.keys().unwrap(user, KWP, key, new byte[40], template);

        UUID request = approved(unwrap);
        assertFault(Fault.WRAPPED_KEY_INVALID, unwrap::run);

        assertEquals(RequestState.CONSUMED, governed.request(request).state());
    }

    @Test
    void only_an_approved_use_fixes_the_purpose_of_a_key() {
        long key = governed.fixture.aesKey(user, 32, tagged(Cka.CKA_DECRYPT, Cka.CKA_WRAP, Cka.CKA_UNWRAP));
        long other = governed.fixture.aesKey(user, 32, Template.builder().put(Cka.CKA_EXTRACTABLE, true));
        Template template = Template.builder()
                .put(Cka.CKA_CLASS, Cko.CKO_SECRET_KEY)
                .put(Cka.CKA_KEY_TYPE, Ckk.CKK_AES)
                .build();
        Runnable unwrap = () -> hsm.keys().unwrap(user, KWP, key, new byte[40], template);
        Runnable decrypt = () -> decrypt(user, key, new byte[15], 64);
        refused(unwrap);
        assertFault(
                Fault.FUNCTION_REJECTED,
                () -> hsm.keys().wrap(user, KWP, key, other, Output.UNLIMITED),
                "could never allow `decrypt`");

        approved(decrypt);
        assertFault(Fault.ENCRYPTED_DATA_LEN_RANGE, decrypt::run);

        assertFault(Fault.KEY_FUNCTION_NOT_PERMITTED, unwrap::run);
    }

    @Test
    void a_label_that_cannot_be_stored_is_refused_before_anybody_is_asked() {
        long key = key(Cka.CKA_WRAP, Cka.CKA_UNWRAP);

        assertFault(
                Fault.FUNCTION_REJECTED,
                () -> hsm.keys().unwrap(user, KWP, key, new byte[40], stored("records")),
                "protects the name");
        assertEquals(List.of(), governed.governance().requests(governed.token));
    }

    @Test
    void approvers_of_an_unwrapping_by_name_read_what_it_adds() {
        long key = key(Cka.CKA_WRAP, Cka.CKA_UNWRAP);
        Change change = Change.unwrap(
                stored("new"),
                (template, effects) -> hsm.keys().newUnwrapped(user, KWP, key, new byte[40], template, effects),
                secret -> Optional.empty());

        UUID request = refused(
                () -> hsm.lifecycle().named().apply(user, Authority.USER, NamedKey.read(user.access(), "new"), change));

        assertEquals(
                "Unwrap once with the key \"records\", and add the key \"new\"",
                RequestWording.headline(governed.request(request).request()));
    }

    @Test
    void an_unwrapped_copy_of_a_protected_key_needs_the_administration_too_and_each_approval_once() {
        long key = governed.fixture.aesKey(user, 32, tagged(Cka.CKA_WRAP, Cka.CKA_UNWRAP));
        long original = governed.fixture.aesKey(
                user,
                32,
                stored("original").toBuilder().put(Cka.CKA_EXTRACTABLE, true).put(Cka.CKA_SENSITIVE, true));
        byte[] wrapped =
                hsm.keys().wrap(user, KWP, key, original, Output.UNLIMITED).require();
        Runnable tag = () -> hsm.lifecycle()
                .named()
                .apply(user, NamedChange.retag(NamedChange.Target.named("original"), "release"), "");
        governed.approve(refused(tag), governed.olga);
        tag.run();
        Runnable unwrap = () -> hsm.keys().unwrap(user, KWP, key, wrapped, stored("copy"));

        UUID ofUse = approved(unwrap);
        governed.approve(refused(unwrap), governed.olga);
        unwrap.run();

        assertEquals(RequestState.CONSUMED, governed.request(ofUse).state());
    }

    private static Template stored(String label) {
        return Template.builder()
                .put(Cka.CKA_CLASS, Cko.CKO_SECRET_KEY)
                .put(Cka.CKA_KEY_TYPE, Ckk.CKK_AES)
                .put(Cka.CKA_TOKEN, true)
                .put(Cka.CKA_LABEL, label)
                .build();
    }

    private long key(long... uses) {
        return hsm.objects()
                .create(
                        user,
                        tagged(uses)
                                .put(Cka.CKA_CLASS, Cko.CKO_SECRET_KEY)
                                .put(Cka.CKA_KEY_TYPE, Ckk.CKK_AES)
                                .put(Cka.CKA_VALUE, new byte[32])
                                .build());
    }

    private static Template.Builder tagged(long... uses) {
        Template.Builder template = Template.builder()
                .put(Cka.CKA_TOKEN, true)
                .put(Cka.CKA_SENSITIVE, true)
                .put(Cka.CKA_LABEL, "records")
                .put(PolicyTags.ATTRIBUTE, "release");
        LongStream.of(uses).forEach(use -> template.put(use, true));
        return template;
    }

    private Session session(long flags) {
        Session session = hsm.sessions()
                .open(user.application(), governed.slot, Ckf.CKF_SERIAL_SESSION | Ckf.CKF_RW_SESSION | flags);
        hsm.awaited().prepare(session);
        return session;
    }

    private static byte[] encrypt(byte[] plaintext) {
        try {
            Cipher cipher = Cipher.getInstance("AES/CBC/PKCS5Padding");
            cipher.init(Cipher.ENCRYPT_MODE, new SecretKeySpec(new byte[32], "AES"), new IvParameterSpec(new byte[16]));
            return cipher.doFinal(plaintext);
        } catch (GeneralSecurityException e) {
            throw new AssertionError(e);
        }
    }

    /** Its plaintext ends in a zero, which no padding does. */
    private static byte[] wrongCiphertext() {
        return Arrays.copyOf(encrypt(new byte[16]), 16);
    }

    private Output decrypt(Session session, long key, byte[] ciphertext, int room) {
        hsm.crypto().decryptInit(session, CBC, key);
        return hsm.crypto().decrypt(session, ciphertext, room);
    }

    private UUID approved(Runnable call) {
        UUID request = refused(call);
        approve(request);
        return request;
    }

    private void approve(UUID request) {
        governed.approve(request, governed.alice);
        governed.approve(request, governed.bob);
    }
}
