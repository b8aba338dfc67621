// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.service;

import static org.ferrohsm.core.fault.FaultAssertions.assertFault;
import static org.junit.jupiter.api.Assertions.assertEquals;

import org.ferrohsm.core.attribute.Template;
import org.ferrohsm.core.call.KeyPairHandles;
import org.ferrohsm.core.call.MechanismCall;
import org.ferrohsm.core.call.Output;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.ck.Ckk;
import org.ferrohsm.core.ck.Ckm;
import org.ferrohsm.core.ck.Cko;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.profile.Profile;
import org.junit.jupiter.api.Test;

/** What the SO says of keys that others use. */
class OfficerServiceTest extends AttackTest {
    private static final MechanismCall KEY_WRAP = MechanismCall.of(Ckm.CKM_AES_KEY_WRAP);

    private long wrapping() {
        return aes(32, uses(Cka.CKA_TOKEN, Cka.CKA_SENSITIVE, Cka.CKA_WRAP, Cka.CKA_UNWRAP));
    }

    private byte[] wrap(long by, long key) {
        return fixture.hsm
                .keys()
                .wrap(session, KEY_WRAP, by, key, Output.UNLIMITED)
                .require();
    }

    private long unwrap(long by, byte[] form, Template.Builder template) {
        Template whole = template.put(Cka.CKA_CLASS, Cko.CKO_SECRET_KEY)
                .put(Cka.CKA_KEY_TYPE, Ckk.CKK_AES)
                .build();
        return fixture.hsm.keys().unwrap(session, KEY_WRAP, by, form, whole);
    }

    private void impose(long key, Template template) {
        String id = uniqueId(key);
        asOfficer(there -> fixture.hsm.officer().impose(there, id, Cka.CKA_UNWRAP_TEMPLATE, template));
    }

    @Test
    void a_strict_token_wraps_by_a_private_key_that_the_officer_trusts() {
        use(Profile.STRICT);
        long by = wrapping();
        long target = aes(32, uses(Cka.CKA_SENSITIVE, Cka.CKA_EXTRACTABLE));
        assertFault(Fault.KEY_NOT_WRAPPABLE, () -> wrap(by, target));
        trust(by);
        assertEquals(40, wrap(by, target).length);
    }

    @Test
    void the_officer_sees_private_keys_here_alone_and_the_user_nothing_of_it() {
        long by = wrapping();
        Template named = Template.builder().put(Cka.CKA_UNIQUE_ID, uniqueId(by)).build();
        asOfficer(there -> {
            assertEquals(1, fixture.hsm.officer().find(there, named).size());
            assertEquals(0, fixture.hsm.objects().search(there, named).length);
        });
        assertFault(Fault.USER_NOT_LOGGED_IN, () -> fixture.hsm.officer().find(session, named));
    }

    @Test
    void a_key_that_also_decrypts_is_not_trusted_nor_a_pair_whose_private_half_does() {
        long both = aes(32, uses(Cka.CKA_TOKEN, Cka.CKA_WRAP, Cka.CKA_DECRYPT));
        assertFault(Fault.ATTRIBUTE_READ_ONLY, () -> trust(both));
        KeyPairHandles pair = fixture.hsm
                .keys()
                .generatePair(
                        session,
                        MechanismCall.of(Ckm.CKM_RSA_PKCS_KEY_PAIR_GEN),
                        uses(Cka.CKA_TOKEN, Cka.CKA_WRAP)
                                .put(Cka.CKA_MODULUS_BITS, 2048L)
                                .build(),
                        uses(Cka.CKA_TOKEN, Cka.CKA_UNWRAP, Cka.CKA_DECRYPT).build());
        assertFault(Fault.ACTION_PROHIBITED, () -> trust(pair.publicKey()));
    }

    @Test
    void a_template_holds_for_all_copies_those_in_the_memory_of_programs_too() {
        long by = wrapping();
        long stored = fixture.hsm.objects().copy(session, by, Template.EMPTY);
        long inMemory = fixture.hsm
                .objects()
                .copy(session, by, Template.builder().put(Cka.CKA_TOKEN, false).build());
        byte[] form = wrap(by, aes(32, uses(Cka.CKA_SENSITIVE, Cka.CKA_EXTRACTABLE)));
        assertFault(Fault.TEMPLATE_INCONSISTENT, () -> unwrap(stored, form, uses(Cka.CKA_DERIVE)));
        impose(by, uses(Cka.CKA_DERIVE).build());
        for (long copy : new long[] {by, stored, inMemory}) {
            unwrap(copy, form, uses(Cka.CKA_DERIVE));
            assertFault(Fault.TEMPLATE_INCONSISTENT, () -> unwrap(copy, form, uses(Cka.CKA_DECRYPT)));
        }
        assertFault(
                Fault.ATTRIBUTE_READ_ONLY, () -> impose(by, uses(Cka.CKA_UNWRAP).build()));
    }
}
