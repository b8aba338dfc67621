// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.profile;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.ferrohsm.core.attribute.AttributeSet;
import org.ferrohsm.core.attribute.AttributeValue;
import org.ferrohsm.core.attribute.Template;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.ck.Cko;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.mechanism.parameter.HkdfParameters;
import org.ferrohsm.core.mechanism.parameter.IkePrfParameters;
import org.ferrohsm.core.mechanism.parameter.MechanismParameters;
import org.ferrohsm.core.mechanism.parameter.TlsDerivationParameters;
import org.ferrohsm.crypto.mechanism.Flow;
import org.ferrohsm.crypto.object.HsmObject;
import org.ferrohsm.crypto.object.ImposedTemplates;
import org.ferrohsm.crypto.object.KeyPurpose;

/**
 * What keys say of those that are derived from them, by CKA_DERIVE_TEMPLATE. It holds for each key of a derivation, whichever
 * of several sources says it, and for whatever way the same value can be had in.
 */
final class SourceRules {
    /** What a template says of who can have a value. */
    private static final List<Long> PROTECTION =
            List.of(Cka.CKA_SENSITIVE, Cka.CKA_EXTRACTABLE, Cka.CKA_PRIVATE, Cka.CKA_WRAP_WITH_TRUSTED);

    /** HMAC hashes a longer key first, so that the hash would do as the key of the next generation. */
    private static final int LONGEST_MASTER = 64;

    /** What the MACs of a handshake have in place of an exporter's label (RFC 5246 section 7.4.9). */
    private static final Set<String> HANDSHAKE = Set.of("client finished", "server finished");

    private SourceRules() {}

    /** A caller's template with what the sources impose on it. */
    static Template bound(ProfileRules rules, List<HsmObject> sources, Template asked) {
        if (!rules.has(Rule.SOURCES_BIND)) {
            return ImposedTemplates.with(sources.get(0), Cka.CKA_DERIVE_TEMPLATE, asked);
        }
        Template bound = asked;
        for (HsmObject source : sources) {
            bound = ImposedTemplates.with(source, Cka.CKA_DERIVE_TEMPLATE, bound);
        }
        boolean derives = templates(sources).stream().anyMatch(SourceRules::ofMasters);
        return derives ? DerivationRules.derivesAlone(bound) : bound;
    }

    /**
     * The attributes of a derived key with what goes on to those below it. A key that works and one that derives or unwraps must
     * never have the same value: whoever signs with the one computes what the other keeps inside.
     */
    static AttributeSet inherited(
            ProfileRules rules,
            Flow flow,
            MechanismParameters parameters,
            List<HsmObject> sources,
            AttributeSet derived) {
        List<Template> templates = rules.has(Rule.SOURCES_BIND) ? templates(sources) : List.of();
        Template protection = protection(templates);
        if (protection.types().isEmpty() || derived.number(Cka.CKA_CLASS, -1) != Cko.CKO_SECRET_KEY) {
            return derived;
        }
        for (Template template : templates) {
            if (KeyPurpose.ofNew(derived) != ReturnRules.comesBackTo(template)) {
                throw Fault.TEMPLATE_INCONSISTENT.because(
                        "the key's CKA_DERIVE_TEMPLATE fixes the purpose of derived keys: they derive if it has"
                                + " CKA_DERIVE, unwrap if it has CKA_UNWRAP, and otherwise encrypt or sign");
            }
        }
        for (HsmObject source : sources) {
            if (!protection(templates(List.of(source))).types().isEmpty()) {
                requireOneStep(flow, parameters, source, source == sources.get(0));
            }
        }
        if (templates.stream().noneMatch(SourceRules::ofMasters)) {
            return derived;
        }
        AttributeValue own = derived.get(Cka.CKA_DERIVE_TEMPLATE);
        Template next = own != null && own.isTemplate() ? own.asTemplate() : Template.EMPTY;
        return derived.toBuilder()
                .put(Cka.CKA_DERIVE_TEMPLATE, AttributeValue.of(ImposedTemplates.both(protection, next)))
                .build();
    }

    /**
     * What a derivation computes on its way must not be had as a key that works: whoever signs with it computes the rest. HKDF is
     * HMAC under what HMAC has made of the key as data, so that a key gives its keys in one of these ways and not in the other.
     */
    private static void requireOneStep(Flow flow, MechanismParameters parameters, HsmObject source, boolean isBase) {
        boolean master = templates(List.of(source)).stream().anyMatch(SourceRules::ofMasters);
        HkdfParameters hkdf = parameters instanceof HkdfParameters given ? given : null;
        boolean twoSteps = hkdf != null && hkdf.extract() && hkdf.expand();
        boolean asData = isBase
                ? (hkdf != null && !hkdf.expand()) || (parameters instanceof IkePrfParameters ike && ike.dataAsKey())
                : hkdf == null;
        if (twoSteps && (master || !isBase)) {
            throw oneStep("extract first, then expand the result");
        }
        if (asData && !master) {
            throw oneStep("extract and expand in one call, or only expand");
        }
        if (parameters instanceof TlsDerivationParameters tls && HANDSHAKE.contains(text(tls.label()))) {
            throw oneStep("use another label, since this one belongs to a handshake MAC");
        }
        if (flow != Flow.ONE_WAY) {
            throw oneStep("do not concatenate it with another key");
        }
        if (source.valueLength().orElse(0) > LONGEST_MASTER) {
            throw oneStep("use a key of at most " + LONGEST_MASTER + " bytes");
        }
    }

    private static String text(byte[] label) {
        return new String(label, StandardCharsets.US_ASCII);
    }

    private static HsmException oneStep(String what) {
        return Fault.TEMPLATE_INCONSISTENT.because(
                "this call could reveal derived keys that the key's CKA_DERIVE_TEMPLATE protects: " + what);
    }

    private static Template protection(List<Template> templates) {
        Template.Builder protection = Template.builder();
        for (Template template : templates) {
            for (long type : PROTECTION) {
                AttributeValue value = template.get(type);
                if (value != null) {
                    protection.put(type, value);
                }
            }
        }
        return protection.build();
    }

    private static List<Template> templates(List<HsmObject> sources) {
        List<Template> templates = new ArrayList<>();
        for (HsmObject source : sources) {
            AttributeValue imposed = source.attributes().get(Cka.CKA_DERIVE_TEMPLATE);
            if (imposed != null && imposed.isTemplate()) {
                templates.add(imposed.asTemplate());
            }
        }
        return templates;
    }

    /** Whether what is derived by this template derives again. */
    private static boolean ofMasters(Template template) {
        AttributeValue derives = template.get(Cka.CKA_DERIVE);
        return derives != null && derives.asBoolean();
    }
}
