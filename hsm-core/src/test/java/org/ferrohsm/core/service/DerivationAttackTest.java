// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.service;

import static org.ferrohsm.core.fault.FaultAssertions.assertFault;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import org.ferrohsm.core.attribute.AttributeValue;
import org.ferrohsm.core.attribute.Template;
import org.ferrohsm.core.call.MechanismCall;
import org.ferrohsm.core.ck.Ck;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.ck.Ckf;
import org.ferrohsm.core.ck.Ckk;
import org.ferrohsm.core.ck.Ckm;
import org.ferrohsm.core.ck.Cko;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.mechanism.parameter.ExtractParameters;
import org.ferrohsm.core.mechanism.parameter.HkdfParameters;
import org.ferrohsm.core.mechanism.parameter.IkeExpansionParameters;
import org.ferrohsm.core.mechanism.parameter.IkePrfParameters;
import org.ferrohsm.core.mechanism.parameter.KbkdfParameters;
import org.ferrohsm.core.mechanism.parameter.OtherKeyParameters;
import org.ferrohsm.core.mechanism.parameter.PrfField;
import org.ferrohsm.core.mechanism.parameter.StringDataParameters;
import org.ferrohsm.core.mechanism.parameter.TlsDerivationParameters;
import org.ferrohsm.core.profile.Profile;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Derivations that would show a key, or one that another key's CKA_DERIVE_TEMPLATE keeps inside. */
class DerivationAttackTest extends AttackTest {
    private static final byte[] NONE = new byte[0];
    private static final Template OPEN = Template.builder()
            .put(Cka.CKA_VALUE_LEN, 32)
            .put(Cka.CKA_SENSITIVE, false)
            .put(Cka.CKA_EXTRACTABLE, true)
            .build();

    private long secret(int length, Template more) {
        Template.Builder template = uses(Cka.CKA_DERIVE, Cka.CKA_SENSITIVE)
                .put(Cka.CKA_SIGN, false)
                .put(Cka.CKA_VERIFY, false)
                .put(Cka.CKA_ENCRYPT, false)
                .put(Cka.CKA_DECRYPT, false)
                .put(Cka.CKA_VALUE_LEN, length);
        more.types().forEach(type -> template.put(type, Objects.requireNonNull(more.get(type))));
        return fixture.hsm.keys().generate(session, MechanismCall.of(Ckm.CKM_GENERIC_SECRET_KEY_GEN), template.build());
    }

    private long known(int length) {
        return fixture.hsm
                .objects()
                .create(
                        session,
                        Template.builder()
                                .put(Cka.CKA_CLASS, Cko.CKO_SECRET_KEY)
                                .put(Cka.CKA_SENSITIVE, false)
                                .put(Cka.CKA_EXTRACTABLE, true)
                                .put(Cka.CKA_KEY_TYPE, Ckk.CKK_GENERIC_SECRET)
                                .put(Cka.CKA_VALUE, new byte[length])
                                .put(Cka.CKA_DERIVE, true)
                                .build());
    }

    private long derive(MechanismCall call, long base, Template template) {
        return fixture.hsm.keys().derive(session, call, base, template);
    }

    private static MechanismCall joined(long other) {
        return new MechanismCall(Ckm.CKM_CONCATENATE_BASE_AND_KEY, new OtherKeyParameters(other, null));
    }

    private static MechanismCall hkdf(boolean extract, boolean expand, long salt) {
        long type = salt == 0 ? Ckf.CKF_HKDF_SALT_NULL : Ckf.CKF_HKDF_SALT_KEY;
        return new MechanismCall(
                Ckm.CKM_HKDF_DERIVE,
                new HkdfParameters(
                        extract, expand, Ckm.CKM_SHA256, type, NONE, salt, null, expand ? new byte[1] : NONE));
    }

    private static Template type(long keyType) {
        return Template.builder().put(Cka.CKA_KEY_TYPE, keyType).build();
    }

    private boolean flag(long key, long type) {
        return fixture.hsm.objects().read(session, key, type).get(0).require().asBoolean();
    }

    @ParameterizedTest
    @EnumSource(
            value = Profile.class,
            names = {"DEFAULT", "STRICT"})
    void t18_a_key_type_of_fixed_length_cuts_nothing_off_two_keys(Profile profile) {
        use(profile);
        long target = secret(16, Template.EMPTY);
        assertFault(Fault.TEMPLATE_INCONSISTENT, () -> derive(joined(target), known(31), type(Ckk.CKK_CHACHA20)));
        assertFault(Fault.TEMPLATE_INCONSISTENT, () -> derive(joined(known(16)), target, type(Ckk.CKK_AES)));
        Template cut = Template.builder().put(Cka.CKA_VALUE_LEN, 17).build();
        assertFault(Fault.TEMPLATE_INCONSISTENT, () -> derive(joined(known(16)), target, cut));
    }

    @ParameterizedTest
    @EnumSource(
            value = Profile.class,
            names = {"DEFAULT", "STRICT"})
    void two_whole_keys_are_joined_to_derive_and_do_nothing_else(Profile profile) {
        use(profile);
        long target = secret(16, Template.EMPTY);
        long both = derive(joined(target), known(31), Template.EMPTY);
        assertEquals(
                47,
                fixture.hsm
                        .objects()
                        .read(session, both, Cka.CKA_VALUE_LEN)
                        .get(0)
                        .require()
                        .asLong());
        assertTrue(flag(both, Cka.CKA_SENSITIVE));
        assertTrue(flag(both, Cka.CKA_DERIVE));
        assertFalse(flag(both, Cka.CKA_SIGN));
        assertFault(
                Fault.TEMPLATE_INCONSISTENT,
                () -> derive(joined(target), known(31), uses(Cka.CKA_SIGN).build()));
    }

    @ParameterizedTest
    @EnumSource(
            value = Profile.class,
            names = {"DEFAULT", "STRICT"})
    void t18_nothing_is_cut_from_a_key_that_cannot_be_read_nor_mixed_into_it(Profile profile) {
        use(profile);
        long target = secret(32, Template.EMPTY);
        StringDataParameters data = new StringDataParameters(new byte[32]);
        Template part = Template.builder().put(Cka.CKA_VALUE_LEN, 16).build();
        for (MechanismCall call : List.of(
                new MechanismCall(Ckm.CKM_EXTRACT_KEY_FROM_KEY, new ExtractParameters(8)),
                new MechanismCall(Ckm.CKM_XOR_BASE_AND_DATA, data),
                new MechanismCall(Ckm.CKM_CONCATENATE_BASE_AND_DATA, data),
                new MechanismCall(Ckm.CKM_CONCATENATE_DATA_AND_BASE, data))) {
            assertFault(Fault.MECHANISM_INVALID, () -> derive(call, target, part));
        }
    }

    @Test
    void t18_ike_takes_no_beginning_of_a_key_that_cannot_be_read() {
        MechanismCall call = new MechanismCall(
                Ckm.CKM_IKE1_EXTENDED_DERIVE,
                new IkeExpansionParameters(Ckm.CKM_SHA512_HMAC, false, 0, NONE, List.of()));
        long target = secret(64, Template.EMPTY);
        Template beginning = Template.builder().put(Cka.CKA_VALUE_LEN, 37).build();
        assertFault(Fault.MECHANISM_INVALID, () -> derive(call, target, beginning));
        derive(call, target, Template.builder().put(Cka.CKA_VALUE_LEN, 65).build());
        derive(call, known(64), beginning);
    }

    @Test
    void t18_a_key_is_no_data_for_a_mac_whose_key_somebody_knows() {
        MechanismCall ike = new MechanismCall(
                Ckm.CKM_IKE_PRF_DERIVE,
                new IkePrfParameters(Ckm.CKM_AES_CMAC, true, false, new byte[16], NONE, 0, List.of()));
        long target = secret(16, Template.EMPTY);
        Template open = Template.builder()
                .put(Cka.CKA_SENSITIVE, false)
                .put(Cka.CKA_EXTRACTABLE, true)
                .build();
        assertFault(Fault.MECHANISM_INVALID, () -> derive(ike, target, open));
        PrfField key = new PrfField(Ck.CK_SP800_108_KEY_HANDLE, NONE, false, 0, 0, target, null);
        assertFault(Fault.MECHANISM_INVALID, () -> derive(kbkdf(Ckm.CKM_AES_CMAC, List.of(), key), known(16), open));
    }

    private static MechanismCall kbkdf(long prf, List<Template> additional, PrfField field) {
        PrfField counter = new PrfField(Ck.CK_SP800_108_ITERATION_VARIABLE, NONE, false, 8, 0, 0, null);
        return new MechanismCall(
                Ckm.CKM_SP800_108_COUNTER_KDF, new KbkdfParameters(prf, List.of(counter, field), NONE, additional));
    }

    private long keptInside(boolean derives) {
        Template.Builder below = uses(Cka.CKA_SENSITIVE).put(Cka.CKA_EXTRACTABLE, false);
        if (derives) {
            below.put(Cka.CKA_DERIVE, true);
        }
        return secret(
                32,
                Template.builder()
                        .put(Cka.CKA_DERIVE_TEMPLATE, AttributeValue.of(below.build()))
                        .build());
    }

    @ParameterizedTest
    @EnumSource(
            value = Profile.class,
            names = {"DEFAULT", "STRICT"})
    void a_derive_template_binds_every_key_whichever_source_it_is_of(Profile profile) {
        use(profile);
        long master = keptInside(false);
        Template closed = Template.builder().put(Cka.CKA_VALUE_LEN, 32).build();
        PrfField text = new PrfField(Ck.CK_SP800_108_BYTE_ARRAY, new byte[1], false, 0, 0, 0, null);
        assertFault(
                Fault.TEMPLATE_INCONSISTENT,
                () -> derive(kbkdf(Ckm.CKM_SHA256_HMAC, List.of(OPEN), text), master, closed));
        derive(kbkdf(Ckm.CKM_SHA256_HMAC, List.of(closed), text), master, closed);
        assertFault(Fault.TEMPLATE_INCONSISTENT, () -> derive(hkdf(true, false, master), known(2), OPEN));
        MechanismCall data =
                new MechanismCall(Ckm.CKM_HKDF_DATA, hkdf(true, true, master).parameters());
        assertFault(Fault.TEMPLATE_INCONSISTENT, () -> derive(data, known(2), closed));
    }

    @Test
    void a_derive_template_holds_in_two_steps_as_in_one() {
        Template derives = uses(Cka.CKA_DERIVE).put(Cka.CKA_VALUE_LEN, 32).build();
        assertFault(Fault.TEMPLATE_INCONSISTENT, () -> derive(hkdf(true, false, 0), keptInside(false), derives));
        long extracted = derive(hkdf(true, false, 0), keptInside(true), derives);
        assertFalse(flag(extracted, Cka.CKA_SIGN));
        assertFault(Fault.TEMPLATE_INCONSISTENT, () -> derive(hkdf(false, true, 0), extracted, OPEN));
        derive(
                hkdf(false, true, 0),
                extracted,
                Template.builder().put(Cka.CKA_VALUE_LEN, 32).build());
    }

    @Test
    void no_key_below_a_master_key_is_both_one_that_derives_and_one_that_works() {
        Template derives = uses(Cka.CKA_DERIVE).put(Cka.CKA_VALUE_LEN, 32).build();
        // Extracted, then expanded, the same key would work.
        assertFault(Fault.TEMPLATE_INCONSISTENT, () -> derive(hkdf(true, true, 0), keptInside(true), derives));
        // HMAC fills its key with zeros, so that these would do as the key itself, one generation later.
        assertFault(Fault.TEMPLATE_INCONSISTENT, () -> derive(joined(known(1)), keptInside(true), Template.EMPTY));
    }

    @Test
    void what_hkdf_makes_on_its_way_is_no_key_that_signs() {
        Template signs = uses(Cka.CKA_SIGN).put(Cka.CKA_VALUE_LEN, 32).build();
        long master = keptInside(false);
        derive(hkdf(true, true, 0), master, signs);
        assertFault(Fault.TEMPLATE_INCONSISTENT, () -> derive(hkdf(true, false, 0), master, signs));
        assertFault(Fault.TEMPLATE_INCONSISTENT, () -> derive(hkdf(true, true, master), known(2), signs));
    }

    @Test
    void an_exporter_gives_no_key_that_a_mac_of_the_handshake_shows() {
        long master = keptInside(false);
        Template signs = uses(Cka.CKA_SIGN).put(Cka.CKA_VALUE_LEN, 32).build();
        derive(exporter("EXPORTER-keys"), master, signs);
        assertFault(Fault.TEMPLATE_INCONSISTENT, () -> derive(exporter("client finished"), master, signs));
    }

    private static MechanismCall exporter(String label) {
        byte[] text = label.getBytes(StandardCharsets.US_ASCII);
        return new MechanismCall(
                Ckm.CKM_TLS12_KDF, new TlsDerivationParameters(Ckm.CKM_SHA256, text, new byte[32], new byte[32], NONE));
    }

    @Test
    void a_key_is_derived_to_unwrap_only_where_the_template_says_so() {
        Template unwraps = uses(Cka.CKA_UNWRAP)
                .put(Cka.CKA_KEY_TYPE, Ckk.CKK_AES)
                .put(Cka.CKA_VALUE_LEN, 32)
                .build();
        assertFault(Fault.TEMPLATE_INCONSISTENT, () -> derive(hkdf(false, true, 0), keptInside(false), unwraps));
        derive(hkdf(false, true, 0), secret(32, Template.EMPTY), unwraps);
    }
}
