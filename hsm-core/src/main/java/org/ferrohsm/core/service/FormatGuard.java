// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.service;

import java.util.Collections;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiPredicate;
import java.util.function.Supplier;
import org.ferrohsm.audit.record.AuditAction;
import org.ferrohsm.core.call.MechanismCall;
import org.ferrohsm.core.ck.Ckm;
import org.ferrohsm.core.ck.Cko;
import org.ferrohsm.core.fault.Reason;
import org.ferrohsm.core.governance.ActivePolicy;
import org.ferrohsm.core.governance.GovernedAction;
import org.ferrohsm.core.governance.content.SignedInput;
import org.ferrohsm.core.governance.module.Message;
import org.ferrohsm.core.governance.policy.Decision;
import org.ferrohsm.core.governance.policy.GovernedOperation;
import org.ferrohsm.core.governance.policy.KeyFacts;
import org.ferrohsm.core.governance.policy.KeyFormats;
import org.ferrohsm.core.governance.policy.PolicyDocument;
import org.ferrohsm.core.governance.policy.SignedFormat;
import org.ferrohsm.core.session.Session;
import org.ferrohsm.crypto.object.HsmObject;
import org.ferrohsm.crypto.object.SharedKey;
import org.jspecify.annotations.Nullable;

/** Keeps each key to the formats that its policy lets it sign (ADR 83). */
final class FormatGuard {
    private static final Set<SignedFormat> BARE = Set.of(SignedFormat.BARE);

    /** The keys that had no OpenPGP certificate at one revision of the store, so that a free signature need not read it. */
    private record Uncertified(long revision, Set<UUID> keys) {}

    private final Gate gate;
    private volatile Uncertified uncertified = new Uncertified(-1, ConcurrentHashMap.newKeySet());

    FormatGuard(Gate gate) {
        this.gate = gate;
    }

    /**
     * Refuses a use that can only give a signature in another format.
     *
     * @param framed the format in which the token builds the input; null if the caller brings it
     * @return what must take in the input, for {@link #requireStill}; null if no policy is in force, or the use is no signature
     */
    @Nullable
    SignedInput admit(
            Session session,
            PolicyEnforcer.Use use,
            @Nullable ActivePolicy activePolicy,
            @Nullable SignedFormat framed) {
        if (activePolicy == null) {
            return null;
        }
        SignedInput input = use.action() == AuditAction.SIGN ? new SignedInput(use.key(), use.call(), framed) : null;
        require(session, use, activePolicy, () -> input == null ? BARE : input.possibleFormats());
        return input;
    }

    /** Like {@link #admit}, before the result leaves, when the input is known and the key may have got a certificate. */
    void requireStill(Session session, PolicyEnforcer.Use use, @Nullable SignedInput input) {
        require(session, use, () -> input == null ? BARE : input.formats());
    }

    /** Refuses a use that is, or gives, a signature of something that has none of these formats. */
    void require(Session session, PolicyEnforcer.Use use, Supplier<Set<SignedFormat>> formats) {
        ActivePolicy activePolicy = gate.enforcer().activePolicy(session);
        if (activePolicy != null) {
            require(session, use, activePolicy, formats);
        }
    }

    private void require(
            Session session, PolicyEnforcer.Use use, ActivePolicy activePolicy, Supplier<Set<SignedFormat>> formats) {
        KeyFormats limit = of(session, activePolicy, use.key());
        if (!limit.isLimited() || !gate.enforcer().givesSignature(session, use)) {
            return;
        }
        Optional<String> refusal =
                refusal(activePolicy, use.key(), limit, use.call().type(), formats.get());
        if (refusal.isPresent()) {
            throw gate.refuse(
                    session,
                    use.action(),
                    use.key(),
                    use.call().type(),
                    Reason.POLICY_DENIED.because("the policy does not allow it: " + refusal.get()));
        }
    }

    private static Optional<String> refusal(
            ActivePolicy activePolicy,
            HsmObject key,
            KeyFormats limit,
            @Nullable Long mechanism,
            Set<SignedFormat> formats) {
        if (!limit.allowsOneOf(formats)) {
            return Optional.of(limit.inWords() + ". For " + SignedFormat.inWords(Set.of(Collections.min(formats)))
                    + ", use another key");
        }
        return Objects.equals(mechanism, Ckm.CKM_ML_DSA_EXTERNAL_MU)
                        && limit.isEvadedByMu(activePolicy.policy(), GovernedAction.facts(key))
                ? Optional.of(
                        limit.inWords()
                                + ", and an external mu could be that of a certificate. Send the data itself, or have"
                                + " a rule ask for approval of each signature, or list CKM_ML_DSA_EXTERNAL_MU in its \"mechanisms\"")
                : Optional.empty();
    }

    /** A decision with what the formats add to it. Without a whole message, a signature could have any format. */
    Decision explain(
            Session session,
            ActivePolicy activePolicy,
            GovernedAction action,
            @Nullable Message message,
            Decision decision) {
        HsmObject key = action.key();
        boolean signs = action.operation() == GovernedOperation.SIGN;
        if (key == null
                || decision instanceof Decision.Deny
                || !(signs || action.given().operations().contains(GovernedOperation.SIGN))) {
            return decision;
        }
        KeyFormats limit = of(session, activePolicy, key);
        Set<SignedFormat> formats = signs ? KeyFormats.ANY.allowed() : BARE;
        Long mechanism = action.mechanism();
        if (signs && mechanism != null && message != null && message.length() == message.start().length) {
            SignedInput input = new SignedInput(key, MechanismCall.of(mechanism), null);
            input.add(message.start());
            formats = input.formats();
        }
        Optional<String> refusal = refusal(activePolicy, key, limit, mechanism, formats);
        if (refusal.isPresent()) {
            return new Decision.Deny(refusal.get());
        }
        return limit.isLimited() ? decision.noting(limit.inWords()) : decision;
    }

    private KeyFormats of(Session session, ActivePolicy activePolicy, HsmObject key) {
        PolicyDocument policy = activePolicy.policy();
        KeyFacts facts = GovernedAction.facts(key);
        if (policy.protects(facts)) {
            return KeyFormats.of(policy, facts, () -> isCertified(session, key, OpenPgpEntry::exists));
        }
        // One bare signature of a primary key can bind a subkey that needs no votes.
        return policy.protectsNames() && isCertified(session, key, OpenPgpEntry::hasSubkeys)
                ? KeyFormats.OPENPGP
                : KeyFormats.of(policy, facts, () -> false);
    }

    /** Which question a key gets depends on the policy and on the key, and a change of either is a new revision. */
    private boolean isCertified(Session session, HsmObject key, BiPredicate<Session, HsmObject> question) {
        if (key.objectClass() != Cko.CKO_PRIVATE_KEY || SharedKey.isShare(key)) {
            return false;
        }
        long revision = session.access().store().revision();
        Uncertified known = uncertified;
        if (known.revision != revision) {
            known = new Uncertified(revision, ConcurrentHashMap.newKeySet());
            uncertified = known;
        }
        if (known.keys.contains(key.id())) {
            return false;
        }
        boolean exists = question.test(session, key);
        if (!exists && key.onToken()) {
            known.keys.add(key.id());
        }
        return exists;
    }
}
