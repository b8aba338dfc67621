// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.protection;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.ferrohsm.core.attribute.AttributeSet;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.ck.Cko;
import org.ferrohsm.core.governance.GovernedAction;
import org.ferrohsm.core.governance.policy.GovernedOperation;
import org.ferrohsm.core.governance.policy.KeyFormats;
import org.ferrohsm.core.governance.policy.MatchingRules;
import org.ferrohsm.core.governance.policy.PolicyDocument;
import org.ferrohsm.core.governance.policy.SignedFormat;
import org.ferrohsm.core.named.Chains;
import org.ferrohsm.core.named.NamedKeys;
import org.ferrohsm.core.named.PartLookup;
import org.ferrohsm.core.named.Version;
import org.ferrohsm.core.service.OpenPgpEntry;
import org.ferrohsm.core.session.Session;
import org.ferrohsm.crypto.object.HsmObject;
import org.ferrohsm.crypto.object.KeyState;
import org.ferrohsm.crypto.object.KmipKey;
import org.ferrohsm.crypto.object.SharedKey;

/**
 * All that a verdict takes from one key. Keys with equal traits get one verdict together.
 *
 * @param failures those that follow from the key and the policy alone
 */
record KeyTraits(MatchingRules rules, List<Failure> failures, boolean isHeld, boolean isShared) {
    /** Empty unless a quorum guards the key. One that is in the archive, or was replaced and retired, has no verdict. */
    static Optional<KeyTraits> of(
            NamedKeys named, Session session, PolicyDocument policy, HsmObject key, Predicate<HsmObject> isClean) {
        AttributeSet attributes = key.attributes();
        MatchingRules rules = MatchingRules.of(policy, GovernedAction.facts(key));
        if (rules.underQuorum().isEmpty() || Version.isHidden(key)) {
            return Optional.empty();
        }
        KeyState state = named.states().of(session.access().token(), key).state();
        if (new Version(key, 0).isReplaced() && (state == KeyState.RETIRED || state == KeyState.COMPROMISED)) {
            return Optional.empty();
        }
        Set<GovernedOperation> can = EnumSet.copyOf(PolicyFailures.SECRET_USES);
        can.removeIf(use -> !attributes.flag(use.use().orElseThrow()));
        if (attributes.flag(Cka.CKA_SIGN_RECOVER)) {
            can.add(GovernedOperation.SIGN);
        }
        List<Failure> failures = new ArrayList<>(PolicyFailures.of(rules, can));
        if (state == KeyState.COMPROMISED) {
            failures.add(
                    Condition.ORIGIN.fails("it is marked as compromised", "replace it with `ferrohsm key rotate`"));
        } else if (!PolicyFailures.guardedUses(rules).isEmpty()) {
            origin(attributes).ifPresent(failures::add);
        }
        if (rules.terms(GovernedOperation.SIGN).isPresent()) {
            formats(session, policy, key).ifPresent(failures::add);
        }
        if (!isClean.test(key)) {
            failures.add(
                    Condition.CLEAN.fails("it is not clean: another object may have the same name, CKA_ID or value"));
        }
        return Optional.of(new KeyTraits(rules, failures, KmipKey.isHeld(attributes), SharedKey.is(attributes)));
    }

    private static Optional<Failure> formats(Session session, PolicyDocument policy, HsmObject key) {
        if (key.objectClass() != Cko.CKO_PRIVATE_KEY) {
            return Optional.empty();
        }
        boolean isOpenPgp = OpenPgpEntry.exists(session, key);
        boolean isAuthority = new PartLookup(session.access())
                .certificate(key)
                .flatMap(stored -> Chains.parse(stored.attributes().bytes(Cka.CKA_VALUE)))
                .filter(certificate -> certificate.getBasicConstraints() >= 0)
                .isPresent();
        Set<SignedFormat> kinds = KeyFormats.of(policy, GovernedAction.facts(key), () -> isOpenPgp)
                .kinds(isOpenPgp, isAuthority);
        return kinds.size() < 2
                ? Optional.empty()
                : Optional.of(
                        Condition.FORMAT.fails(
                                "it makes " + SignedFormat.inWords(kinds)
                                        + ", so an approval for one format can be misused to get a signature in another",
                                "name one format in the \"formats\" of its rule for \"sign\", and use another key for each other format"));
    }

    /** A held key leaves by design, and a split key no longer shows where it came from. The report says so. */
    private static Optional<Failure> origin(AttributeSet key) {
        boolean stayed = key.flag(Cka.CKA_NEVER_EXTRACTABLE) && key.flag(Cka.CKA_ALWAYS_SENSITIVE);
        if (KmipKey.isHeld(key) || SharedKey.is(key) || (stayed && key.flag(Cka.CKA_LOCAL))) {
            return Optional.empty();
        }
        String problem = key.flag(Cka.CKA_LOCAL) ? "it has been extractable" : "it was not generated in this token";
        // A rotation would give the new version the same attributes.
        boolean leaves = key.flag(Cka.CKA_EXTRACTABLE) || !key.flag(Cka.CKA_SENSITIVE);
        return Optional.of(Condition.ORIGIN.fails(
                problem + ", so a copy may exist outside the token",
                leaves
                        ? "replace it with `ferrohsm key generate`, without --exportable"
                        : "replace it with `ferrohsm key rotate`"));
    }
}
