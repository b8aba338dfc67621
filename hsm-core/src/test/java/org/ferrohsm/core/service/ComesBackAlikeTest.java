// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.service;

import static org.ferrohsm.core.fault.FaultAssertions.assertFault;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.ferrohsm.core.attribute.AttributeValue;
import org.ferrohsm.core.attribute.Template;
import org.ferrohsm.core.call.MechanismCall;
import org.ferrohsm.core.call.Output;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.ck.Ckk;
import org.ferrohsm.core.ck.Ckm;
import org.ferrohsm.core.ck.Cko;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.crypto.object.KeyPurpose;
import org.junit.jupiter.api.Test;

/** A key that leaves wrapped comes back as what it was, with what binds it, or does not leave. */
class ComesBackAlikeTest extends AttackTest {
    private static final MechanismCall KWP = MechanismCall.of(Ckm.CKM_AES_KEY_WRAP_KWP);

    private byte[] wrap(long wrapping, long key) {
        return fixture.hsm
                .keys()
                .wrap(session, KWP, wrapping, key, Output.UNLIMITED)
                .require();
    }

    private long unwrap(long by, byte[] form, long objectClass, long type, Template.Builder template) {
        Template whole = template.put(Cka.CKA_CLASS, objectClass)
                .put(Cka.CKA_KEY_TYPE, type)
                .build();
        return fixture.hsm.keys().unwrap(session, KWP, by, form, whole);
    }

    private static Template.Builder wrapping() {
        return uses(Cka.CKA_SENSITIVE, Cka.CKA_WRAP, Cka.CKA_UNWRAP);
    }

    private long wrappingKey(Template back) {
        return aes(32, wrapping().put(Cka.CKA_UNWRAP_TEMPLATE, AttributeValue.of(back)));
    }

    private long masterKey(Template.Builder more) {
        return aes(
                32,
                more.put(Cka.CKA_SENSITIVE, true)
                        .put(Cka.CKA_EXTRACTABLE, true)
                        .put(Cka.CKA_DERIVE, true)
                        .put(Cka.CKA_ENCRYPT, false)
                        .put(Cka.CKA_DECRYPT, false)
                        .put(Cka.CKA_SIGN, false)
                        .put(Cka.CKA_VERIFY, false));
    }

    @Test
    void a_private_key_does_not_come_back_as_a_secret_one() {
        long pair = fixture.hsm
                .keys()
                .generatePair(
                        session,
                        MechanismCall.of(Ckm.CKM_RSA_PKCS_KEY_PAIR_GEN),
                        Template.builder().put(Cka.CKA_MODULUS_BITS, 2048L).build(),
                        uses(Cka.CKA_EXTRACTABLE).build())
                .privateKey();
        long by = aes(32, wrapping());
        byte[] form = wrap(by, pair);
        for (long type : new long[] {Ckk.CKK_GENERIC_SECRET, Ckk.CKK_SHA256_HMAC}) {
            assertFault(
                    Fault.WRAPPED_KEY_INVALID, () -> unwrap(by, form, Cko.CKO_SECRET_KEY, type, uses(Cka.CKA_SIGN)));
        }
        long back = unwrap(by, form, Cko.CKO_PRIVATE_KEY, Ckk.CKK_RSA, uses());
        assertTrue(back != 0);
    }

    @Test
    void a_master_key_leaves_only_where_it_comes_back_to_derive() {
        long master = masterKey(uses());
        long plain = aes(32, wrapping());
        assertFault(Fault.KEY_NOT_WRAPPABLE, () -> wrap(plain, master));
        long zone = wrappingKey(uses(Cka.CKA_DERIVE).build());
        byte[] form = wrap(zone, master);
        long back = unwrap(zone, form, Cko.CKO_SECRET_KEY, Ckk.CKK_AES, uses());
        assertEquals(
                KeyPurpose.DERIVATION,
                session.access().open(back, Fault.KEY_HANDLE_INVALID).purpose());
        assertFault(
                Fault.TEMPLATE_INCONSISTENT,
                () -> unwrap(zone, form, Cko.CKO_SECRET_KEY, Ckk.CKK_AES, uses(Cka.CKA_SIGN)));
        long works = aes(32, uses(Cka.CKA_SENSITIVE, Cka.CKA_EXTRACTABLE));
        assertFault(Fault.KEY_NOT_WRAPPABLE, () -> wrap(zone, works));
    }

    @Test
    void a_key_comes_in_to_unwrap_or_to_derive_only_where_the_unwrapping_key_says_so() {
        long plain = aes(32, wrapping());
        byte[] form = wrap(plain, aes(32, uses(Cka.CKA_SENSITIVE, Cka.CKA_EXTRACTABLE)));
        for (long use : new long[] {Cka.CKA_UNWRAP, Cka.CKA_DERIVE}) {
            assertFault(
                    Fault.TEMPLATE_INCONSISTENT, () -> unwrap(plain, form, Cko.CKO_SECRET_KEY, Ckk.CKK_AES, uses(use)));
        }
        unwrap(plain, form, Cko.CKO_SECRET_KEY, Ckk.CKK_AES, uses(Cka.CKA_DECRYPT));
    }

    @Test
    void what_binds_the_keys_below_a_master_key_comes_back_with_it() {
        AttributeValue hidden = AttributeValue.of(uses(Cka.CKA_SENSITIVE).build());
        long master = masterKey(Template.builder().put(Cka.CKA_DERIVE_TEMPLATE, hidden));
        assertFault(
                Fault.KEY_NOT_WRAPPABLE,
                () -> wrap(wrappingKey(uses(Cka.CKA_DERIVE).build()), master));
        Template same =
                uses(Cka.CKA_DERIVE).put(Cka.CKA_DERIVE_TEMPLATE, hidden).build();
        assertEquals(40, wrap(wrappingKey(same), master).length);
    }

    /** Otherwise what arrives for the key to unwrap would arrive for its twin to decrypt. */
    @Test
    void a_private_key_keeps_what_it_says_of_the_keys_that_come_in_by_it() {
        AttributeValue transport = AttributeValue.of(uses(Cka.CKA_UNWRAP).build());
        long receiver = fixture.hsm
                .keys()
                .generatePair(
                        session,
                        MechanismCall.of(Ckm.CKM_RSA_PKCS_KEY_PAIR_GEN),
                        Template.builder().put(Cka.CKA_MODULUS_BITS, 2048L).build(),
                        uses(Cka.CKA_EXTRACTABLE, Cka.CKA_UNWRAP)
                                .put(Cka.CKA_UNWRAP_TEMPLATE, transport)
                                .build())
                .privateKey();
        assertFault(Fault.KEY_NOT_WRAPPABLE, () -> wrap(aes(32, wrapping()), receiver));
    }

    @Test
    void what_comes_in_by_a_private_key_cannot_be_used_without_a_login() {
        long by = aes(32, wrapping());
        byte[] form = wrap(by, aes(32, uses(Cka.CKA_SENSITIVE, Cka.CKA_EXTRACTABLE)));
        Template.Builder open = uses(Cka.CKA_DECRYPT).put(Cka.CKA_PRIVATE, false);
        assertFault(Fault.TEMPLATE_INCONSISTENT, () -> unwrap(by, form, Cko.CKO_SECRET_KEY, Ckk.CKK_AES, open));
    }
}
