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
 * The formats that a policy lets one key sign.
 *
 * @param rules those for signing with the key that have {@code formats}
 */
public record KeyFormats(Set<SignedFormat> allowed, List<PolicyRule> rules) {
    /** Those of a key that nothing limits. */
    public static final KeyFormats ANY = new KeyFormats(Set.of(SignedFormat.values()), List.of());

    /** Those of a key that its OpenPGP certificate limits. */
    public static final KeyFormats OPENPGP = new KeyFormats(Set.of(SignedFormat.OPENPGP), List.of());

    /** {@code hasOpenPgpCertificate} is asked only if the answer depends on it. */
    public static KeyFormats of(PolicyDocument policy, KeyFacts key, BooleanSupplier hasOpenPgpCertificate) {
        if (!policy.administersEverything()) {
            return ANY;
        }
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
     * Whether an external mu would get round the limit. The token cannot see that one is of a certificate, so approvers must check each,
     * unless a rule accepts the mechanism by name.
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

    /** Whether the key may sign what counts as each of these. */
    public boolean allowsOneOf(Set<SignedFormat> formats) {
        return !Collections.disjoint(allowed, formats);
    }

    /**
     * The kinds of signature that verifiers could be given from this key. If there are several, an approval of one can yield another.
     * A format that no rule names counts only if the key has a certificate for it.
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

    /** The limit and its cause, as a part of a sentence. */
    public String inWords() {
        String limit = allowed.isEmpty() ? "can sign no format" : "makes only " + SignedFormat.inWords(allowed);
        return rules.isEmpty()
                ? "the key " + limit
                        + ", because it is protected and has an OpenPGP certificate, or has OpenPGP subkeys"
                : "the key " + limit + ", by the \"formats\" of "
                        + rules.stream().map(PolicyRule::named).collect(Collectors.joining(" and "));
    }
}
