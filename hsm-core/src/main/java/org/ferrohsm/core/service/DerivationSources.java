// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.service;

import java.util.ArrayList;
import java.util.List;
import org.ferrohsm.audit.log.Lease;
import org.ferrohsm.audit.record.AuditAction;
import org.ferrohsm.core.attribute.AttributeSet;
import org.ferrohsm.core.attribute.AttributeValue;
import org.ferrohsm.core.attribute.Template;
import org.ferrohsm.core.call.MechanismCall;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.governance.CallBytes;
import org.ferrohsm.core.mechanism.parameter.KeyedParameters;
import org.ferrohsm.core.mechanism.parameter.MechanismParameters;
import org.ferrohsm.core.profile.ProfileRules;
import org.ferrohsm.core.profile.Rule;
import org.ferrohsm.core.session.Session;
import org.ferrohsm.crypto.mechanism.Flow;
import org.ferrohsm.crypto.mechanism.KeySetDeriver.Wish;
import org.ferrohsm.crypto.mechanism.Mechanism;
import org.ferrohsm.crypto.object.HsmObject;
import org.ferrohsm.crypto.object.ObjectDraft;
import org.ferrohsm.crypto.object.PolicyTags;

/** The base key of a derivation, and the further keys that its parameters name. */
final class DerivationSources {
    private final List<HsmObject> keys;
    private final MechanismParameters parameters;

    private DerivationSources(List<HsmObject> keys, MechanismParameters parameters) {
        this.keys = keys;
        this.parameters = parameters;
    }

    /** KEY_HANDLE_INVALID if a key that the parameters name is not there. */
    static DerivationSources open(Session session, Gate gate, MechanismCall call, HsmObject base) {
        gate.rights().requireUse(session, AuditAction.KEY_DERIVE, base, call, Cka.CKA_DERIVE);
        if (!(call.parameters() instanceof KeyedParameters keyed)) {
            return new DerivationSources(List.of(base), call.parameters());
        }
        List<HsmObject> others = new ArrayList<>();
        for (long handle : keyed.keyHandles()) {
            others.add(session.access().openSource(handle, Fault.KEY_HANDLE_INVALID));
        }
        List<HsmObject> keys = new ArrayList<>(List.of(base));
        keys.addAll(others);
        return new DerivationSources(keys, keyed.withKeys(others));
    }

    /** The call's parameters with their keys in them. */
    MechanismParameters parameters() {
        return parameters;
    }

    /** The caller's template with what the sources impose on it. */
    Template bound(ProfileRules rules, Template asked) {
        return rules.bound(keys, asked);
    }

    /** Like {@link #bound(ProfileRules, Template)}, for each key that the call makes: the parameters may have templates of their own. */
    List<Wish> bound(ProfileRules rules, Mechanism mechanism, List<Wish> wishes) {
        List<Wish> bound = new ArrayList<>();
        for (Wish wish : wishes) {
            boolean first = bound.isEmpty() && mechanism.setDeriver() == null;
            Template template =
                    first || !rules.has(Rule.SOURCES_BIND) ? wish.template() : rules.bound(keys, wish.template());
            AttributeValue type = template.get(Cka.CKA_KEY_TYPE);
            long keyType = type == null ? wish.keyType() : type.asLong();
            Flow flow = mechanism.flow(new Wish(template, keyType), parameters);
            bound.add(new Wish(rules.joined(flow, keys, template), keyType));
        }
        return bound;
    }

    /** The draft of a derived key as the rules have it, with the policy tags of its sources. */
    ObjectDraft decided(
            Session session, Gate gate, Mechanism mechanism, MechanismCall call, Wish wish, ObjectDraft asked) {
        Flow flow = mechanism.flow(wish, parameters);
        gate.rights().requireFlow(session, keys.get(0), call.type(), flow);
        ProfileRules rules = session.access().rules();
        ObjectDraft draft = protect(PolicyTags.inherited(asked, keys), flow);
        return new ObjectDraft(rules.derive(call, flow, keys, wish.template(), draft.attributes()), draft.secrets());
    }

    /**
     * Admits the further keys, which must allow derivation as the base key must. An approval is for this derivation alone:
     * for its base key, parameters and template.
     */
    List<Lease> admitOthers(Session session, Gate gate, MechanismCall whole, Template template) {
        List<Lease> leases = new ArrayList<>();
        for (HsmObject other : keys.subList(1, keys.size())) {
            Lease lease = gate.admit(session, AuditAction.KEY_DERIVE, other, whole, Cka.CKA_DERIVE);
            lease.bind(CallBytes.key(keys.get(0)));
            lease.bind(CallBytes.template(template));
            leases.add(lease);
        }
        return leases;
    }

    /** Whether this flag, CKA_ALWAYS_SENSITIVE or CKA_NEVER_EXTRACTABLE, is set on all of them. */
    boolean all(long flag) {
        return keys.stream().allMatch(key -> key.attributes().flag(flag));
    }

    /** Where the mechanism would show its sources, the derived key is as protected as they are. */
    private ObjectDraft protect(ObjectDraft draft, Flow flow) {
        if (flow == Flow.ONE_WAY) {
            return draft;
        }
        AttributeSet.Builder attributes = draft.attributes().toBuilder();
        if (keys.stream().anyMatch(key -> key.attributes().flag(Cka.CKA_SENSITIVE))) {
            attributes.put(Cka.CKA_SENSITIVE, true);
        }
        if (!all(Cka.CKA_EXTRACTABLE)) {
            attributes.put(Cka.CKA_EXTRACTABLE, false);
        }
        return new ObjectDraft(attributes.build(), draft.secrets());
    }
}
