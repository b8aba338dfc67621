// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.profile;

import java.util.List;
import java.util.Set;
import org.ferrohsm.core.attribute.AttributeSet;
import org.ferrohsm.core.attribute.AttributeValue;
import org.ferrohsm.core.attribute.Template;
import org.ferrohsm.core.call.MechanismCall;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.ck.Ckk;
import org.ferrohsm.core.ck.Ckm;
import org.ferrohsm.core.ck.Cko;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.mechanism.parameter.TlsKeyParameters;
import org.ferrohsm.crypto.mechanism.Flow;
import org.ferrohsm.crypto.object.HsmObject;
import org.ferrohsm.crypto.object.KeyRole;

/** What may be made of the values of keys. What keys say of those below them is for {@link SourceRules}. */
final class DerivationRules {
    /** 112 bits, the least that NIST SP 800-131A takes for a key, of a secret that two parties agree on. */
    private static final long LEAST_AGREED = 14;

    private static final List<Long> OTHER_USES =
            List.of(Cka.CKA_ENCRYPT, Cka.CKA_DECRYPT, Cka.CKA_SIGN, Cka.CKA_VERIFY, Cka.CKA_WRAP, Cka.CKA_UNWRAP);

    private DerivationRules() {}

    /** The template of a key that holds others whole: it derives unless the caller says otherwise, and is then refused. */
    static Template joined(ProfileRules rules, Flow flow, List<HsmObject> sources, Template asked) {
        boolean whole = rules.has(Rule.ONE_WAY_ALONE) && flow == Flow.JOINS;
        return whole && !areOpen(sources) ? derivesAlone(asked) : asked;
    }

    /** The uses that a template is silent about are off, but for derivation. */
    static Template derivesAlone(Template asked) {
        Template.Builder template = asked.toBuilder();
        OTHER_USES.stream().filter(use -> !asked.contains(use)).forEach(use -> template.put(use, false));
        return asked.contains(Cka.CKA_DERIVE)
                ? template.build()
                : template.put(Cka.CKA_DERIVE, true).build();
    }

    /**
     * Refuses a derivation that would show its sources.
     *
     * @param template what the key was resolved from
     */
    static void derive(
            ProfileRules rules,
            MechanismCall call,
            Flow flow,
            List<HsmObject> sources,
            Template template,
            AttributeSet derived) {
        HsmObject base = sources.get(0);
        if (rules.has(Rule.ONE_WAY_ALONE) && flow != Flow.ONE_WAY && !areOpen(sources)) {
            requireWhole(call, flow, sources, template, derived);
        }
        if (!rules.has(Rule.NO_TRUNCATION)) {
            return;
        }
        AttributeValue length = template.get(Cka.CKA_VALUE_LEN);
        boolean agreed = base.objectClass() == Cko.CKO_PRIVATE_KEY;
        if (length != null && agreed && Long.compareUnsigned(length.asLong(), LEAST_AGREED) < 0) {
            throw Fault.TEMPLATE_INCONSISTENT.because("the derived key would be short enough to guess");
        }
        // The specification warns of it: for other lengths of the keys, their bytes come back as an IV.
        boolean ivs = call.parameters() instanceof TlsKeyParameters keys && keys.ivBits() != 0;
        if (ivs && call.type() != Ckm.CKM_TLS12_KEY_SAFE_DERIVE && !isOpen(base)) {
            throw Fault.MECHANISM_PARAM_INVALID.because(
                    "IVs cannot be derived from an unreadable key, because they could reveal key bytes: use"
                            + " CKM_TLS12_KEY_SAFE_DERIVE");
        }
    }

    /** The one exception: two whole keys one after the other, as a generic secret that only derives. */
    private static void requireWhole(
            MechanismCall call, Flow flow, List<HsmObject> sources, Template template, AttributeSet derived) {
        if (flow == Flow.CUTS || sources.size() != 2) {
            throw Fault.MECHANISM_INVALID.because(Ckm.name(call.type())
                    + " would reveal an unreadable key: use a one-way function, such as CKM_HKDF_DERIVE");
        }
        long whole = 0;
        for (HsmObject source : sources) {
            whole += source.valueLength().orElse(0);
        }
        AttributeValue length = template.get(Cka.CKA_VALUE_LEN);
        boolean cut = length != null && length.asLong() != whole;
        if (cut
                || derived.number(Cka.CKA_KEY_TYPE, -1) != Ckk.CKK_GENERIC_SECRET
                || !KeyRole.of(derived).equals(Set.of(KeyRole.DERIVATION))) {
            throw Fault.TEMPLATE_INCONSISTENT.because(
                    "an unreadable key can only be concatenated in full, into a CKK_GENERIC_SECRET whose"
                            + " only use is CKA_DERIVE: derive the key you need from that");
        }
    }

    private static boolean areOpen(List<HsmObject> sources) {
        return sources.stream().allMatch(DerivationRules::isOpen);
    }

    /** Whether the value can be read anyway. */
    private static boolean isOpen(HsmObject key) {
        return !key.attributes().flag(Cka.CKA_SENSITIVE) && key.attributes().flag(Cka.CKA_EXTRACTABLE);
    }
}
