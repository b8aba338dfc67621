// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.service;

import static org.ferrohsm.core.fault.FaultAssertions.assertFault;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.ferrohsm.core.attribute.AttributeValue;
import org.ferrohsm.core.attribute.Template;
import org.ferrohsm.core.call.AttributeReading;
import org.ferrohsm.core.call.KeyPairHandles;
import org.ferrohsm.core.call.MechanismCall;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.ck.Ckm;
import org.ferrohsm.core.config.CallerSettings;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fixture.HsmFixture;
import org.ferrohsm.core.session.Session;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What clients ask for in forms of their own. */
class ClientFormsTest {
    /** The group of 2048 bits of RFC 3526. */
    private static final byte[] PRIME = HexFormat.of()
            .parseHex("ffffffffffffffffc90fdaa22168c234c4c6628b80dc1cd129024e088a67cc74020bbea63b139b22514a08798e3404dd"
                    + "ef9519b3cd3a431b302b0a6df25f14374fe1356d6d51c245e485b576625e7ec6f44c42e9a637ed6b0bff5cb6f406b7ed"
                    + "ee386bfb5a899fa5ae9f24117c4b1fe649286651ece45b3dc2007cb8a163bf0598da48361c55d39a69163fa8fd24cf5f"
                    + "83655d23dca3ad961c62f356208552bb9ed529077096966d670c354e4abc9804f1746c08ca18217c32905e462e36ce3b"
                    + "e39e772c180e86039b2783a2ec07a28fb5c55df06f4c52c9de2bcbf6955817183995497cea956ae515d2261898fa0510"
                    + "15728e5a8aacaa68ffffffffffffffff");

    @TempDir
    Path folder;

    private HsmFixture fixture;
    private Session session;

    @BeforeEach
    void open() {
        fixture = new HsmFixture(folder, Map.of());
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

    private AttributeReading read(long key, long type) {
        return fixture.hsm.objects().read(session, key, type).get(0);
    }

    private AttributeValue value(long key, long type) {
        return Objects.requireNonNull(read(key, type).value());
    }

    @Test
    void a_private_key_has_the_point_of_its_public_half() {
        for (String curve : new String[] {"06082a8648ce3d030107", "06052b81040022", "06052b81040023"}) {
            KeyPairHandles keys = pair(
                    Ckm.CKM_EC_KEY_PAIR_GEN,
                    Template.builder().put(Cka.CKA_EC_PARAMS, HexFormat.of().parseHex(curve)),
                    Template.builder());
            AttributeValue open = value(keys.publicKey(), Cka.CKA_EC_POINT);
            AttributeValue secret = value(keys.privateKey(), Cka.CKA_EC_POINT);
            assertArrayEquals(open.asBytes(), secret.asBytes(), curve);
        }
    }

    @Test
    void a_key_without_a_restriction_has_no_list_of_allowed_mechanisms() {
        long free = ec(Template.builder()).privateKey();
        assertEquals(
                AttributeReading.State.ABSENT,
                read(free, Cka.CKA_ALLOWED_MECHANISMS).state());
        AttributeValue list = AttributeValue.ofMechanisms(Ckm.CKM_ECDSA_SHA256);
        long bound =
                ec(Template.builder().put(Cka.CKA_ALLOWED_MECHANISMS, list)).privateKey();
        assertEquals(list, value(bound, Cka.CKA_ALLOWED_MECHANISMS));
    }

    @Test
    void diffie_hellman_values_have_the_length_that_is_asked_for() {
        Template.Builder group = Template.builder().put(Cka.CKA_PRIME, PRIME).put(Cka.CKA_BASE, new byte[] {2});
        long key = pair(Ckm.CKM_DH_PKCS_KEY_PAIR_GEN, group, Template.builder().put(Cka.CKA_VALUE_BITS, 256L))
                .privateKey();
        assertEquals(256, value(key, Cka.CKA_VALUE_BITS).asLong());
        assertFault(
                Fault.ATTRIBUTE_VALUE_INVALID,
                () -> pair(
                        Ckm.CKM_DH_PKCS_KEY_PAIR_GEN, group, Template.builder().put(Cka.CKA_VALUE_BITS, 128L)),
                "CKA_VALUE_BITS");
    }

    @Test
    void a_curve_is_known_by_its_former_identifier_too() {
        assertKnown(Ckm.CKM_EC_EDWARDS_KEY_PAIR_GEN, "06092b06010401da470f01", "302a300506032b6570032100");
        assertKnown(Ckm.CKM_EC_MONTGOMERY_KEY_PAIR_GEN, "060a2b060104019755010501", "302a300506032b656e032100");
    }

    private void assertKnown(long mechanism, String former, String startOfInfo) {
        KeyPairHandles keys = pair(
                mechanism,
                Template.builder().put(Cka.CKA_EC_PARAMS, HexFormat.of().parseHex(former)),
                Template.builder());
        byte[] info = value(keys.publicKey(), Cka.CKA_PUBLIC_KEY_INFO).asBytes();
        assertEquals(startOfInfo, HexFormat.of().formatHex(info, 0, 12));
    }

    @Test
    void the_free_slot_is_hidden_on_request_once_there_is_a_token() {
        assertEquals(2, fixture.hsm.slots().listedSlotIds().length);
        assertEquals(1, fixture.hsm.slots().listedSlotIds(CallerSettings.ofLines(List.of("slots.free=false"))).length);
        fixture.close();
        fixture = new HsmFixture(folder, Map.of("slots.free", "false"));
        assertEquals(1, fixture.hsm.slots().listedSlotIds().length);
        try (HsmFixture other = new HsmFixture(folder.resolve("new"), Map.of("slots.free", "false"))) {
            assertEquals(1, other.hsm.slots().listedSlotIds().length);
        }
    }
}
