// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.governance.policy;

import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import org.ferrohsm.core.ck.Ckm;

/**
 * The signature formats that a policy allows one key to sign.
 *
 * @param rules the rules that cover signing with the key and have {@code formats}
 */
public record KeyFormats(Set<SignedFormat> allowed, List<PolicyRule> rules) {
    /** The formats of a key without a restriction. */
    public static final KeyFormats ANY = new KeyFormats(Set.of(SignedFormat.values()), List.of());

    /** The formats of a protected key that has an OpenPGP certificate, if no rule lists formats. */
    public static final KeyFormats OPENPGP = new KeyFormats(Set.of(SignedFormat.OPENPGP), List.of());

    /**
     * Determines the formats that a policy allows a key. {@code hasOpenPgpCertificate} is called only if the answer
     * depends on it.
     */
    public static KeyFormats of(PolicyDocument policy, KeyFacts key, BooleanSupplier hasOpenPgpCertificate) {
        List<PolicyRule> rules = policy.rules().stream()
                .filter(rule -> !rule.formats().isEmpty() && rule.covers(GovernedOperation.SIGN, key))
                .toList();
        if (rules.isEmpty()) {
            return policy.protects(key) && hasOpenPgpCertificate.getAsBoolean() ? OPENPGP : ANY;
        }
        Set<SignedFormat> allowed = EnumSet.allOf(SignedFormat.class);
        rules.forEach(rule -> allowed.retainAll(rule.formats()));
        return new KeyFormats(allowed, rules);
    }

    /**
     * Whether signing an ML-DSA external mu would evade the restriction. The token cannot see whether a mu was computed
     * from a certificate. So a key that may not sign X.509 takes one only if approvers check each signature, or a rule
     * lists the mechanism by name.
     */
    public boolean isEvadedByMu(PolicyDocument policy, KeyFacts key) {
        return !allowed.contains(SignedFormat.X509)
                && policy.rules().stream()
                        .filter(rule -> rule.covers(GovernedOperation.SIGN, key))
                        .noneMatch(rule -> rule.mechanisms().contains(Ckm.name(Ckm.CKM_ML_DSA_EXTERNAL_MU))
                                || (rule.approval() != null && rule.approval().activationUses() == null));
    }

    public boolean isLimited() {
        return allowed.size() < SignedFormat.values().length;
    }

    /** Whether the key may sign at least one of these formats. */
    public boolean allowsOneOf(Set<SignedFormat> formats) {
        return !Collections.disjoint(allowed, formats);
    }

    /**
     * Returns the kinds of signature that verifiers could be given from this key. If there are several, the approval of
     * one kind can yield another. A format that no rule names counts only if the key has a certificate for it.
     */
    public Set<SignedFormat> kinds(boolean hasOpenPgpCertificate, boolean isAuthority) {
        Set<SignedFormat> kinds = EnumSet.noneOf(SignedFormat.class);
        if (!rules.isEmpty() || isLimited()) {
            kinds.addAll(allowed);
        }
        if (allowed.contains(SignedFormat.BARE)) {
            kinds.add(SignedFormat.BARE);
            if (hasOpenPgpCertificate) {
                kinds.add(SignedFormat.OPENPGP);
            }
            if (isAuthority) {
                kinds.add(SignedFormat.X509);
            }
        }
        return kinds;
    }

    /** Describes the restriction and its cause, for use inside a sentence. */
    public String inWords() {
        String limit = allowed.isEmpty() ? "can sign no format" : "makes only " + SignedFormat.inWords(allowed);
        return rules.isEmpty()
                ? "the key " + limit
                        + ", because it is protected and has an OpenPGP certificate, or has OpenPGP subkeys"
                : "the key " + limit + ", by the \"formats\" of "
                        + rules.stream().map(PolicyRule::named).collect(Collectors.joining(" and "));
    }
}
