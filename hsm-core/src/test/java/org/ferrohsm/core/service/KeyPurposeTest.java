// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.service;

import static org.ferrohsm.core.fault.FaultAssertions.assertFault;
import static org.junit.jupiter.api.Assertions.assertEquals;

import org.ferrohsm.core.attribute.Template;
import org.ferrohsm.core.call.MechanismCall;
import org.ferrohsm.core.call.Output;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.ck.Ckm;
import org.ferrohsm.core.ck.Cko;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fixture.HsmFixture;
import org.ferrohsm.core.profile.Profile;
import org.ferrohsm.core.session.Session;
import org.ferrohsm.crypto.object.KeyPurpose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** What a key is for, all its life and in all its copies (docs/reference/key-rules.md). */
class KeyPurposeTest extends AttackTest {
    private KeyPurpose purpose(long key) {
        return KeyPurpose.of(
                session.access().open(key, Fault.KEY_HANDLE_INVALID).attributes());
    }

    @Test
    void a_new_key_is_for_what_its_template_permits_and_so_is_its_copy_without_that_use() {
        assertEquals(KeyPurpose.WORK, purpose(aes(32, uses(Cka.CKA_SENSITIVE, Cka.CKA_ENCRYPT))));
        long wraps = aes(32, uses(Cka.CKA_SENSITIVE, Cka.CKA_WRAP));
        assertEquals(KeyPurpose.TRANSPORT, purpose(wraps));
        Template gaveUp = Template.builder().put(Cka.CKA_WRAP, false).build();
        assertEquals(KeyPurpose.TRANSPORT, purpose(fixture.hsm.objects().copy(session, wraps, gaveUp)));
    }

    @Test
    void the_token_alone_says_what_a_key_is_for() {
        Template.Builder asked = uses(Cka.CKA_WRAP).put(KeyPurpose.ATTRIBUTE, KeyPurpose.WORK.value());
        assertFault(Fault.ATTRIBUTE_READ_ONLY, () -> aes(32, asked));
        long wraps = aes(32, uses(Cka.CKA_WRAP));
        Template work = Template.builder()
                .put(KeyPurpose.ATTRIBUTE, KeyPurpose.WORK.value())
                .build();
        assertFault(Fault.ATTRIBUTE_READ_ONLY, () -> fixture.hsm.objects().copy(session, wraps, work));
        assertFault(Fault.ATTRIBUTE_READ_ONLY, () -> fixture.hsm.objects().change(session, wraps, work));
    }

    private static Template.Builder everything() {
        return uses(
                Cka.CKA_SENSITIVE,
                Cka.CKA_EXTRACTABLE,
                Cka.CKA_ENCRYPT,
                Cka.CKA_DECRYPT,
                Cka.CKA_SIGN,
                Cka.CKA_VERIFY,
                Cka.CKA_WRAP,
                Cka.CKA_UNWRAP);
    }

    private void encrypt(HsmFixture in, Session by, long key) {
        in.hsm.crypto().encryptInit(by, MechanismCall.of(Ckm.CKM_AES_ECB), key);
        in.hsm.crypto().encrypt(by, new byte[16], Output.UNLIMITED).require();
    }

    private byte[] wrap(HsmFixture in, Session by, long wrapping, long key) {
        return in.hsm
                .keys()
                .wrap(by, MechanismCall.of(Ckm.CKM_AES_KEY_WRAP), wrapping, key, Output.UNLIMITED)
                .require();
    }

    private long copy(long key, boolean stored) {
        Template changes = Template.builder().put(Cka.CKA_TOKEN, stored).build();
        return fixture.hsm.objects().copy(session, key, changes);
    }

    @ParameterizedTest
    @CsvSource({"false,false", "false,true", "true,false", "true,true"})
    void the_first_use_decides_for_a_key_and_all_its_copies(boolean stored, boolean copyStored) {
        long key = aes(32, everything().put(Cka.CKA_TOKEN, stored));
        long copy = copy(key, copyStored);
        long target = aes(32, uses(Cka.CKA_SENSITIVE, Cka.CKA_EXTRACTABLE));
        wrap(fixture, session, copy, target);
        assertFault(Fault.KEY_FUNCTION_NOT_PERMITTED, () -> encrypt(fixture, session, key));
        assertFault(Fault.KEY_FUNCTION_NOT_PERMITTED, () -> encrypt(fixture, session, copy(key, true)));
        assertFault(Fault.KEY_FUNCTION_NOT_PERMITTED, () -> encrypt(fixture, session, copy(copy, false)));
        wrap(fixture, session, key, target);
    }

    @Test
    void a_session_key_that_has_encrypted_is_copied_as_one_that_works() {
        long key = aes(32, everything());
        encrypt(fixture, session, key);
        assertEquals(KeyPurpose.WORK, purpose(copy(key, true)));
        long target = aes(32, uses(Cka.CKA_EXTRACTABLE));
        assertFault(Fault.KEY_FUNCTION_NOT_PERMITTED, () -> wrap(fixture, session, copy(key, true), target));
    }

    @Test
    void another_process_and_a_changed_key_know_the_first_use() {
        long key = aes(32, everything().put(Cka.CKA_TOKEN, true).put(Cka.CKA_LABEL, "shared"));
        try (HsmFixture other = new HsmFixture(folder)) {
            Session there = other.login(session.slot());
            long same = other.only(there, Cko.CKO_SECRET_KEY, "shared");
            encrypt(other, there, same);
            long target = aes(32, uses(Cka.CKA_EXTRACTABLE));
            assertFault(Fault.KEY_FUNCTION_NOT_PERMITTED, () -> wrap(fixture, session, key, target));
            fixture.hsm
                    .objects()
                    .change(
                            session,
                            key,
                            Template.builder().put(Cka.CKA_LABEL, "renamed").build());
            assertFault(Fault.KEY_FUNCTION_NOT_PERMITTED, () -> wrap(fixture, session, key, target));
            encrypt(fixture, session, key);
        }
    }

    @Test
    void a_key_that_is_wrapped_before_its_first_use_works_from_then_on() {
        long key = aes(32, everything());
        long target = aes(32, uses(Cka.CKA_EXTRACTABLE));
        wrap(fixture, session, aes(32, uses(Cka.CKA_WRAP)), key);
        assertFault(Fault.KEY_FUNCTION_NOT_PERMITTED, () -> wrap(fixture, session, key, target));
        encrypt(fixture, session, key);
    }

    @Test
    void the_copy_of_a_wrapping_key_is_not_wrapped_and_does_not_sign() {
        long wraps = aes(32, uses(Cka.CKA_WRAP, Cka.CKA_UNWRAP, Cka.CKA_EXTRACTABLE));
        Template gaveUp = Template.builder()
                .put(Cka.CKA_WRAP, false)
                .put(Cka.CKA_UNWRAP, false)
                .build();
        long copy = fixture.hsm.objects().copy(session, wraps, gaveUp);
        long outer = aes(32, uses(Cka.CKA_WRAP));
        assertFault(Fault.KEY_NOT_WRAPPABLE, () -> wrap(fixture, session, outer, copy));
        fixture.hsm.objects().change(session, wraps, gaveUp);
        assertFault(Fault.KEY_NOT_WRAPPABLE, () -> wrap(fixture, session, outer, wraps));
        Template signs = uses(Cka.CKA_SIGN).build();
        assertFault(Fault.ATTRIBUTE_READ_ONLY, () -> fixture.hsm.objects().copy(session, wraps, signs));
    }

    @Test
    void a_key_that_is_not_said_to_be_sensitive_has_all_the_uses_that_are_asked_for() {
        long key = aes(32, uses(Cka.CKA_ENCRYPT, Cka.CKA_DERIVE, Cka.CKA_WRAP, Cka.CKA_UNWRAP));
        long open = aes(32, uses(Cka.CKA_EXTRACTABLE));
        long hidden = aes(32, uses(Cka.CKA_EXTRACTABLE, Cka.CKA_SENSITIVE));
        encrypt(fixture, session, key);
        wrap(fixture, session, key, open);
        assertFault(Fault.KEY_NOT_WRAPPABLE, () -> wrap(fixture, session, key, hidden));
    }

    @ParameterizedTest
    @EnumSource(
            value = Profile.class,
            names = {"DEFAULT", "STRICT"})
    void no_copy_of_a_private_key_can_be_used_without_a_login(Profile profile) {
        use(profile);
        Template open = Template.builder().put(Cka.CKA_PRIVATE, false).build();
        long pair = fixture.ecPair(session, "signs", false).privateKey();
        long secret = aes(32, uses(Cka.CKA_ENCRYPT));
        assertFault(Fault.ATTRIBUTE_READ_ONLY, () -> fixture.hsm.objects().copy(session, pair, open));
        assertFault(Fault.ATTRIBUTE_READ_ONLY, () -> fixture.hsm.objects().copy(session, secret, open));
    }
}
