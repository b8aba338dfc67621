// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.service;

import static org.ferrohsm.core.fault.FaultAssertions.assertFault;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.ferrohsm.core.admin.Administration;
import org.ferrohsm.core.admin.CallTerms;
import org.ferrohsm.core.admin.ClientOperations.Client;
import org.ferrohsm.core.admin.ClientOperations.Right;
import org.ferrohsm.core.admin.Derivation;
import org.ferrohsm.core.admin.KeyAction;
import org.ferrohsm.core.admin.KeyOrder;
import org.ferrohsm.core.admin.KeyRequest;
import org.ferrohsm.core.admin.local.LocalAdministration;
import org.ferrohsm.core.attribute.AttributeValue;
import org.ferrohsm.core.attribute.Template;
import org.ferrohsm.core.boot.HsmRuntime;
import org.ferrohsm.core.call.KeyPairHandles;
import org.ferrohsm.core.call.MechanismCall;
import org.ferrohsm.core.call.OperationKind;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.ck.Ckk;
import org.ferrohsm.core.ck.Ckm;
import org.ferrohsm.core.ck.Cko;
import org.ferrohsm.core.ck.Ckp;
import org.ferrohsm.core.ck.Cks;
import org.ferrohsm.core.ck.Cku;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.fixture.HsmFixture;
import org.ferrohsm.core.mechanism.parameter.EddsaParameters;
import org.ferrohsm.core.mechanism.parameter.GcmParameters;
import org.ferrohsm.core.mechanism.parameter.NoParameters;
import org.ferrohsm.core.profile.Profile;
import org.ferrohsm.core.session.Session;
import org.ferrohsm.crypto.mechanism.family.ModuleScope;
import org.ferrohsm.crypto.object.HsmObject;
import org.ferrohsm.crypto.object.SharedKey;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The service indicator with the real bc-fips, which the build copies to {@code target}. */
@Tag("slow")
@Tag("one-jdk")
class IndicatorTest {
    private static final Path JAR = Path.of("target/bc-fips.jar").toAbsolutePath();
    private static final Template VALIDATIONS =
            Template.builder().put(Cka.CKA_CLASS, Cko.CKO_VALIDATION).build();
    private static final Template ML_DSA =
            Template.builder().put(Cka.CKA_PARAMETER_SET, Ckp.CKP_ML_DSA_44).build();
    private static final Template BRAINPOOL = Template.builder()
            .put(Cka.CKA_EC_PARAMS, HexFormat.of().parseHex("06092b2403030208010107"))
            .build();
    private static final MechanismCall ECDSA = MechanismCall.of(Ckm.CKM_ECDSA);
    private static final int ROOM = 10_000;

    private static HsmFixture fixture;
    private static HsmRuntime hsm;
    private static Session session;
    private static Session strict;

    @BeforeAll
    static void open(@TempDir Path folder) {
        fixture = withJar(folder, JAR);
        hsm = fixture.hsm;
        session = fixture.login(fixture.newToken("default"));
        strict = fixture.login(fixture.newToken("strict", Profile.STRICT));
    }

    @AfterAll
    static void close() {
        fixture.close();
    }

    private static HsmFixture withJar(Path folder, Path jar) {
        return new HsmFixture(folder, Map.of("engine", "bc-fips", "engine.jar", jar.toString()));
    }

    private static long flag() {
        return hsm.sessions().validationFlags(session, Cks.CKS_LAST_VALIDATION_OK);
    }

    private static KeyPairHandles pair(Session in, long mechanism, Template template) {
        return hsm.keys().generatePair(in, MechanismCall.of(mechanism), template, Template.EMPTY);
    }

    private static byte[] sign(MechanismCall call, long key, int bytes) {
        hsm.crypto().signInit(session, call, key);
        return Objects.requireNonNull(
                hsm.crypto().sign(session, new byte[bytes], ROOM).bytes());
    }

    @Test
    void the_flag_is_1_after_ecdsa_and_0_after_ml_dsa() {
        long ec = fixture.ecPair(session, "ec", true).privateKey();
        assertEquals(1, flag());
        long lattice = pair(session, Ckm.CKM_ML_DSA_KEY_PAIR_GEN, ML_DSA).privateKey();
        assertEquals(0, flag());
        sign(ECDSA, ec, 32);
        assertEquals(1, flag());
        sign(MechanismCall.of(Ckm.CKM_ML_DSA), lattice, 32);
        assertEquals(0, flag());
    }

    @Test
    void ecdsa_does_not_count_with_sha1_or_on_a_curve_that_the_module_lacks() {
        long ec = fixture.ecPair(session, "ec", false).privateKey();
        sign(ECDSA, ec, 20);
        assertEquals(0, flag());
        sign(MechanismCall.of(Ckm.CKM_ECDSA_SHA1), ec, 100);
        assertEquals(0, flag());
        sign(MechanismCall.of(Ckm.CKM_ECDSA_SHA384), ec, 3);
        assertEquals(1, flag());
        sign(ECDSA, pair(session, Ckm.CKM_EC_KEY_PAIR_GEN, BRAINPOOL).privateKey(), 32);
        assertEquals(0, flag());
    }

    @Test
    void an_operation_that_has_failed_or_has_not_ended_does_not_count() {
        KeyPairHandles ec = fixture.ecPair(session, "ec", false);
        byte[] signature = sign(ECDSA, ec.privateKey(), 32);
        hsm.crypto().verifyInit(session, ECDSA, ec.publicKey());
        assertEquals(0, flag());
        sign(ECDSA, ec.privateKey(), 32);
        signature[9] ^= 1;
        assertFault(Fault.SIGNATURE_INVALID, () -> hsm.crypto().verify(session, new byte[32], signature));
        assertEquals(0, flag());
    }

    @Test
    void gcm_counts_when_it_decrypts_and_never_when_it_encrypts() {
        long key = fixture.aesKey(session, 32, Template.builder());
        assertEquals(1, flag());
        MechanismCall gcm = new MechanismCall(
                Ckm.CKM_AES_GCM, new GcmParameters(hsm.crypto().random(session, 12), new byte[0], 128));
        hsm.crypto().encryptInit(session, gcm, key);
        byte[] sealed = Objects.requireNonNull(
                hsm.crypto().encrypt(session, new byte[5], ROOM).bytes());
        assertEquals(0, flag());
        hsm.crypto().decryptInit(session, gcm, key);
        assertArrayEquals(
                new byte[5], hsm.crypto().decrypt(session, sealed, ROOM).bytes());
        assertEquals(1, flag());
    }

    @Test
    void messages_wrapping_digests_and_random_bytes_count() {
        long ec = fixture.ecPair(session, "ec", false).privateKey();
        hsm.messageSigning().signInit(session, ECDSA, ec);
        hsm.messageSigning().sign(session, NoParameters.INSTANCE, new byte[32], ROOM);
        assertEquals(1, flag());
        hsm.messageSigning().finish(session, OperationKind.MESSAGE_SIGN);

        long wrapping = fixture.wrappingKey(session);
        long key = fixture.aesKey(session, 16, Template.builder().put(Cka.CKA_EXTRACTABLE, true));
        MechanismCall kwp = MechanismCall.of(Ckm.CKM_AES_KEY_WRAP_KWP);
        byte[] wrapped = Objects.requireNonNull(
                hsm.keys().wrap(session, kwp, wrapping, key, ROOM).bytes());
        assertEquals(1, flag());
        hsm.keys()
                .unwrap(
                        session,
                        kwp,
                        wrapping,
                        wrapped,
                        Template.builder().put(Cka.CKA_KEY_TYPE, Ckk.CKK_AES).build());
        assertEquals(1, flag());

        for (long digest : new long[] {Ckm.CKM_SHA256, Ckm.CKM_SHA_1}) {
            hsm.crypto().digestInit(session, MechanismCall.of(digest));
            hsm.crypto().digest(session, new byte[1], ROOM);
            assertEquals(digest == Ckm.CKM_SHA256 ? 1 : 0, flag());
        }
        byte[] random = hsm.crypto().random(session, 100_000);
        assertFalse(Arrays.equals(new byte[32], Arrays.copyOfRange(random, 99_968, 100_000)));
        assertEquals(1, flag());
    }

    @Test
    void a_shared_key_never_counts() {
        HsmObject key =
                session.access().open(fixture.ecPair(session, "ec", false).privateKey(), Fault.KEY_HANDLE_INVALID);
        Indicator indicator = new Indicator(hsm.engines().module());
        assertTrue(indicator.counts(ECDSA, key, Cka.CKA_SIGN));
        assertFalse(indicator.counts(
                ECDSA,
                key.seenAs(key.attributes().toBuilder()
                        .put(SharedKey.EPOCH, new byte[1])
                        .build()),
                Cka.CKA_SIGN));
    }

    @Test
    void a_strict_token_offers_only_what_the_module_does_and_says_why() {
        long[] offered = hsm.slots().mechanisms(strict.slot());
        assertTrue(Arrays.stream(offered).allMatch(ModuleScope::has));
        assertTrue(Arrays.stream(offered).anyMatch(type -> type == Ckm.CKM_ECDSA));
        HsmException refusal =
                assertThrows(HsmException.class, () -> pair(strict, Ckm.CKM_ML_DSA_KEY_PAIR_GEN, ML_DSA));
        assertEquals(Fault.MECHANISM_INVALID, refusal.fault());
        assertTrue(
                String.valueOf(refusal.getMessage()).contains("approved mode, which excludes CKM_ML_DSA_KEY_PAIR_GEN"),
                refusal.getMessage());

        Template ed25519 = Template.builder()
                .put(Cka.CKA_EC_PARAMS, HexFormat.of().parseHex("06032b6570"))
                .build();
        long key = pair(strict, Ckm.CKM_EC_EDWARDS_KEY_PAIR_GEN, ed25519).privateKey();
        MechanismCall prehashed = new MechanismCall(Ckm.CKM_EDDSA, new EddsaParameters(true, new byte[0]));
        assertFault(Fault.MECHANISM_INVALID, () -> hsm.crypto().signInit(strict, prehashed, key));
    }

    @Test
    void a_strict_token_refuses_keys_that_are_derived_outside_the_module(@TempDir Path folder) {
        String credential;
        try (HsmFixture before = new HsmFixture(folder)) {
            Session officer = before.open(before.newToken("strict", Profile.STRICT));
            before.hsm.sessions().login(officer, Cku.CKU_SO, HsmFixture.pin(HsmFixture.SO_PIN));
            Administration admin = new LocalAdministration(before.hsm, before.application).operations();
            List<Right> rights = List.of(Right.CREATE, Right.ENCRYPT);
            admin.clients()
                    .put(
                            officer.handle(),
                            new Client("app", List.of("olga"), rights, List.of("*"), List.of(), List.of()),
                            false);
            credential =
                    admin.clients().createCredential(officer.handle(), "app", 1).secret();
            admin.service().createKeyWith(credential, derived("old"));
        }
        try (HsmFixture after = withJar(folder, JAR)) {
            Administration admin = new LocalAdministration(after.hsm, after.application).operations();
            KeyRequest use = KeyRequest.of("old", new KeyAction.Encrypt(new byte[1], new byte[0], false));
            assertFault(
                    Fault.MECHANISM_INVALID,
                    () -> admin.clientKeys().perform(credential, use, CallTerms.of("", false)));
            assertFault(Fault.MECHANISM_INVALID, () -> admin.service().createKeyWith(credential, derived("new")));
        }
    }

    private static KeyOrder derived(String label) {
        return new KeyOrder(label, "aes:256", Derivation.CONTEXT, 0, Optional.empty(), Optional.empty(), false);
    }

    @Test
    void the_validation_object_names_the_module_and_its_certificate() {
        long[] found = hsm.objects().search(session, VALIDATIONS);
        assertEquals(1, found.length);
        assertEquals(
                "bc-fips 2.1.1", read(found[0], Cka.CKA_VALIDATION_MODULE_ID).asText());
        assertEquals(
                "4943",
                read(found[0], Cka.CKA_VALIDATION_CERTIFICATE_IDENTIFIER).asText());
        assertEquals(1, read(found[0], Cka.CKA_VALIDATION_FLAG).asLong());
        assertFault(Fault.ACTION_PROHIBITED, () -> hsm.objects().destroy(session, found[0]));
    }

    private static AttributeValue read(long object, long type) {
        return hsm.objects().read(session, object, type).get(0).require();
    }

    @Test
    void any_other_jar_of_the_module_works_and_claims_nothing(@TempDir Path folder) throws IOException {
        Path other = Files.write(Files.copy(JAR, folder.resolve("other.jar")), new byte[1], StandardOpenOption.APPEND);
        try (HsmFixture unvalidated = withJar(folder, other)) {
            Session its = unvalidated.login(unvalidated.newToken("other"));
            unvalidated.ecPair(its, "ec", false);
            assertEquals(0, unvalidated.hsm.sessions().validationFlags(its, Cks.CKS_LAST_VALIDATION_OK));
            assertEquals(0, unvalidated.hsm.objects().search(its, VALIDATIONS).length);
        }
    }

    @Test
    void a_setting_that_cannot_work_is_refused_with_its_cause(@TempDir Path folder) throws IOException {
        Path text = Files.writeString(folder.resolve("text.jar"), "not a jar");
        Map.of(
                        "needs engine.jar", Map.of("engine", "bc-fips"),
                        "has no effect", Map.of("engine.jar", JAR.toString()),
                        "does not exist", Map.of("engine", "bc-fips", "engine.jar", folder + "/none.jar"),
                        "cannot be read as a jar", Map.of("engine", "bc-fips", "engine.jar", text.toString()))
                .forEach((cause, settings) -> {
                    HsmException refusal = assertThrows(HsmException.class, () -> new HsmFixture(folder, settings));
                    assertTrue(String.valueOf(refusal.getMessage()).contains(cause), refusal.getMessage());
                });
    }
}
