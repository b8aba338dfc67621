// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.service;

import static org.ferrohsm.core.fault.FaultAssertions.assertFault;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Path;
import java.util.HexFormat;
import org.ferrohsm.core.attribute.Template;
import org.ferrohsm.core.call.Encapsulated;
import org.ferrohsm.core.call.KeyPairHandles;
import org.ferrohsm.core.call.MechanismCall;
import org.ferrohsm.core.call.Output;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.ck.Ckk;
import org.ferrohsm.core.ck.Ckm;
import org.ferrohsm.core.ck.Ckp;
import org.ferrohsm.core.ck.Cku;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fixture.HsmFixture;
import org.ferrohsm.core.mechanism.parameter.RawParameters;
import org.ferrohsm.core.mechanism.parameter.StringDataParameters;
import org.ferrohsm.core.session.Session;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Calls that programs make because the specification lets them, and what it says they get. */
class StockCallersTest {
    /** A safe prime of 2236 bits. */
    private static final String PRIME = """
            0f52e524f5fa9ddcc6abe604e420898ab4bf27b54a9557a106e73073835ec92311ed4245ac49d3e3f33473c57d003c866374
            e07597841d0b11da04d0fe4fb037df57222e9642e07cd75e4629afb1f481affc9aeffa899e0afb16e38f01a2c8ddb44712f8
            2909136e9da8f95d08003a8ca7ff6ccfe37c3b6bb426ccda89930173a8553e5b77258f27a3f1bf7a731f85960c4514c106b7
            1c75aa10bc8698754470d10f20f4ac4cb388161c7ea327e4ade1a1854f1a220d0542736945c92ff7c248e3ce9d745853e7a7
            8218d93dafab409faa4c780ac3242ddb12a954e54787ac52fee83d0b56ed9c9fff39e5e5bf62324208ae6aed880eb31a4cd3
            08e4c4aa2cccb137a5c1a9647eebf9d3f51528fe2ee27ffed9b938425703
            """;

    private static final byte[] DATA = new byte[32];

    private HsmFixture fixture;
    private KeyService keys;
    private Session session;

    @BeforeEach
    void open(@TempDir Path folder) {
        fixture = new HsmFixture(folder);
        keys = fixture.hsm.keys();
        session = fixture.login(fixture.newToken("callers"));
    }

    @AfterEach
    void close() {
        fixture.close();
    }

    private byte[] value(long key) {
        return fixture.hsm
                .objects()
                .read(session, key, Cka.CKA_VALUE)
                .get(0)
                .require()
                .asBytes();
    }

    private static Template.Builder readable(long keyType) {
        return Template.builder()
                .put(Cka.CKA_KEY_TYPE, keyType)
                .put(Cka.CKA_SENSITIVE, false)
                .put(Cka.CKA_EXTRACTABLE, true);
    }

    /** Section 5.13.2: C_Sign "always terminates the active signing operation" unless it tells a length. */
    @Test
    void a_step_without_the_login_that_the_key_asks_for_ends_the_operation() {
        long key = keys.generatePair(
                        session,
                        MechanismCall.of(Ckm.CKM_EC_KEY_PAIR_GEN),
                        Template.builder()
                                .put(Cka.CKA_EC_PARAMS, HsmFixture.p256())
                                .build(),
                        Template.builder()
                                .put(Cka.CKA_ALWAYS_AUTHENTICATE, true)
                                .build())
                .privateKey();
        CryptoService crypto = fixture.hsm.crypto();
        MechanismCall ecdsa = MechanismCall.of(Ckm.CKM_ECDSA_SHA256);
        crypto.signInit(session, ecdsa, key);
        assertFault(Fault.USER_NOT_LOGGED_IN, () -> crypto.sign(session, DATA, Output.UNLIMITED));
        crypto.signInit(session, ecdsa, key);
        assertFault(Fault.USER_NOT_LOGGED_IN, () -> crypto.signUpdate(session, DATA));
        crypto.signInit(session, ecdsa, key);
        fixture.hsm.sessions().login(session, Cku.CKU_CONTEXT_SPECIFIC, HsmFixture.pin(HsmFixture.PIN));
        assertEquals(64, crypto.sign(session, DATA, Output.UNLIMITED).length());
    }

    /** The mechanism contributes the value, and with it the length. */
    @Test
    void an_encapsulated_aes_key_has_the_length_of_the_secret_where_none_is_named() {
        KeyPairHandles pair = keys.generatePair(
                session,
                MechanismCall.of(Ckm.CKM_ML_KEM_KEY_PAIR_GEN),
                Template.builder()
                        .put(Cka.CKA_PARAMETER_SET, Ckp.CKP_ML_KEM_768)
                        .build(),
                Template.EMPTY);
        MechanismCall kem = MechanismCall.of(Ckm.CKM_ML_KEM);
        Template aes = readable(Ckk.CKK_AES).build();
        Encapsulated made = keys.encapsulate(session, kem, pair.publicKey(), aes, Output.UNLIMITED);
        byte[] ciphertext = made.ciphertext().require();
        assertEquals(32, value(made.key()).length);
        assertArrayEquals(value(made.key()), value(keys.decapsulate(session, kem, pair.privateKey(), aes, ciphertext)));
    }

    @Test
    void two_parties_agree_modulo_a_prime_of_any_length() {
        Template group = Template.builder()
                .put(Cka.CKA_PRIME, HexFormat.of().parseHex(PRIME.replace("\n", "")))
                .put(Cka.CKA_BASE, new byte[] {2})
                .build();
        KeyPairHandles[] pairs = new KeyPairHandles[2];
        for (int i = 0; i < pairs.length; i++) {
            pairs[i] = keys.generatePair(
                    session,
                    MechanismCall.of(Ckm.CKM_DH_PKCS_KEY_PAIR_GEN),
                    group,
                    Template.builder().put(Cka.CKA_DERIVE, true).build());
        }
        assertArrayEquals(
                agreed(pairs[0].privateKey(), pairs[1].publicKey()),
                agreed(pairs[1].privateKey(), pairs[0].publicKey()));
    }

    private byte[] agreed(long mine, long theirs) {
        MechanismCall dh = new MechanismCall(Ckm.CKM_DH_PKCS_DERIVE, new RawParameters(value(theirs)));
        return value(
                keys.derive(session, dh, mine, readable(Ckk.CKK_GENERIC_SECRET).build()));
    }

    /** "If the data is too short to make the requested key then the mechanism returns CKR_DATA_LEN_RANGE." */
    @Test
    void a_key_longer_than_the_data_it_is_made_of_is_a_wrong_length_of_data() {
        long base = fixture.aesKey(session, 32, Template.builder().put(Cka.CKA_DERIVE, true));
        MechanismCall encrypts =
                new MechanismCall(Ckm.CKM_AES_ECB_ENCRYPT_DATA, new StringDataParameters(new byte[16]));
        Template longer = Template.builder()
                .put(Cka.CKA_KEY_TYPE, Ckk.CKK_AES)
                .put(Cka.CKA_VALUE_LEN, 32)
                .build();
        assertFault(Fault.DATA_LEN_RANGE, () -> keys.derive(session, encrypts, base, longer));
    }
}
