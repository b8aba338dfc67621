// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.service;

import static org.ferrohsm.core.fault.FaultAssertions.assertFault;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import org.ferrohsm.core.attribute.Template;
import org.ferrohsm.core.call.MechanismCall;
import org.ferrohsm.core.call.Output;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.ck.Ckk;
import org.ferrohsm.core.ck.Ckm;
import org.ferrohsm.core.ck.Cko;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fixture.HsmFixture;
import org.ferrohsm.core.mechanism.parameter.GcmParameters;
import org.ferrohsm.core.mechanism.parameter.MacLengthParameters;
import org.ferrohsm.core.mechanism.parameter.StringDataParameters;
import org.ferrohsm.core.profile.Profile;
import org.ferrohsm.core.session.Session;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Payment systems use MACs of four bytes, and others short tags and keys: the profile compat has them, the others have not. */
class ShortLengthsTest {
    private static final byte[] IV = "twelve bytes".getBytes(StandardCharsets.US_ASCII);
    private static final byte[] DATA = "more than one block of data".getBytes(StandardCharsets.US_ASCII);

    private HsmFixture fixture;
    private CryptoService crypto;
    private Session compat;
    private Session guarded;

    @BeforeEach
    void open(@TempDir Path folder) {
        fixture = new HsmFixture(folder);
        crypto = fixture.hsm.crypto();
        compat = fixture.login(fixture.newToken("compat", Profile.COMPAT));
        guarded = fixture.login(fixture.newToken("default", Profile.DEFAULT));
    }

    @AfterEach
    void close() {
        fixture.close();
    }

    private long aes(Session session) {
        return fixture.aesKey(
                session,
                32,
                Template.builder()
                        .put(Cka.CKA_ENCRYPT, true)
                        .put(Cka.CKA_DECRYPT, true)
                        .put(Cka.CKA_SIGN, true)
                        .put(Cka.CKA_VERIFY, true));
    }

    private static MechanismCall gcm(long mechanism, int tagBits, byte[] aad) {
        return new MechanismCall(mechanism, new GcmParameters(IV, aad, tagBits));
    }

    private byte[] signed(MechanismCall call, long key) {
        crypto.signInit(compat, call, key);
        return crypto.sign(compat, DATA, Output.UNLIMITED).require();
    }

    private byte[] encrypted(int tagBits, long key) {
        crypto.encryptInit(compat, gcm(Ckm.CKM_AES_GCM, tagBits, IV), key);
        assertEquals(
                DATA.length + tagBits / 8,
                crypto.encrypt(compat, DATA, Output.QUERY).length());
        return crypto.encrypt(compat, DATA, Output.UNLIMITED).require();
    }

    @Test
    void a_short_mac_is_the_beginning_of_the_long_one() {
        long key = aes(compat);
        for (long mechanism : new long[] {Ckm.CKM_AES_MAC_GENERAL, Ckm.CKM_AES_CMAC_GENERAL}) {
            MechanismCall four = new MechanismCall(mechanism, new MacLengthParameters(4));
            byte[] mac = signed(four, key);
            assertArrayEquals(
                    Arrays.copyOf(signed(new MechanismCall(mechanism, new MacLengthParameters(8)), key), 4), mac);
            crypto.verifyInit(compat, four, key);
            crypto.verify(compat, DATA, mac);
            assertFault(Fault.MECHANISM_PARAM_INVALID, () -> crypto.signInit(guarded, four, aes(guarded)));
        }
        assertArrayEquals(
                Arrays.copyOf(signed(gcm(Ckm.CKM_AES_GMAC, 128, new byte[0]), key), 4),
                signed(gcm(Ckm.CKM_AES_GMAC, 32, new byte[0]), key));
    }

    @Test
    void a_short_tag_is_the_beginning_of_the_long_one_and_is_checked() {
        long key = aes(compat);
        byte[] whole = encrypted(128, key);
        for (int tagBits : List.of(32, 64, 88)) {
            byte[] sealed = encrypted(tagBits, key);
            assertArrayEquals(Arrays.copyOf(whole, sealed.length), sealed);
            MechanismCall call = gcm(Ckm.CKM_AES_GCM, tagBits, IV);
            crypto.decryptInit(compat, call, key);
            assertArrayEquals(
                    DATA, crypto.decrypt(compat, sealed, Output.UNLIMITED).require());
            for (int changed : new int[] {0, sealed.length - 1}) {
                byte[] other = sealed.clone();
                other[changed] ^= 1;
                crypto.decryptInit(compat, call, key);
                assertFault(Fault.ENCRYPTED_DATA_INVALID, () -> crypto.decrypt(compat, other, Output.UNLIMITED));
            }
            assertFault(Fault.MECHANISM_PARAM_INVALID, () -> crypto.encryptInit(guarded, call, aes(guarded)));
        }
        assertFault(Fault.MECHANISM_PARAM_INVALID, () -> crypto.encryptInit(compat, gcm(Ckm.CKM_AES_GCM, 24, IV), key));
    }

    @Test
    void a_derived_key_can_be_short_where_nothing_is_guarded() {
        assertEquals(6, derived(compat, 6));
        assertFault(Fault.TEMPLATE_INCONSISTENT, () -> derived(guarded, 6));
        assertEquals(12, derived(guarded, 12));
    }

    private int derived(Session session, int bytes) {
        Template.Builder open = Template.builder()
                .put(Cka.CKA_KEY_TYPE, Ckk.CKK_GENERIC_SECRET)
                .put(Cka.CKA_SENSITIVE, false)
                .put(Cka.CKA_EXTRACTABLE, true)
                .put(Cka.CKA_DERIVE, true);
        long base = fixture.hsm
                .objects()
                .create(
                        session,
                        open.put(Cka.CKA_CLASS, Cko.CKO_SECRET_KEY)
                                .put(Cka.CKA_VALUE, new byte[bytes])
                                .build());
        MechanismCall xor = new MechanismCall(Ckm.CKM_XOR_BASE_AND_DATA, new StringDataParameters(new byte[bytes]));
        Template asked = Template.builder()
                .put(Cka.CKA_KEY_TYPE, Ckk.CKK_GENERIC_SECRET)
                .put(Cka.CKA_SENSITIVE, false)
                .put(Cka.CKA_EXTRACTABLE, true)
                .build();
        long key = fixture.hsm.keys().derive(session, xor, base, asked);
        return (int) fixture.hsm
                .objects()
                .read(session, key, Cka.CKA_VALUE_LEN)
                .get(0)
                .require()
                .asLong();
    }
}
