// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.named;

import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Stream;
import org.ferrohsm.audit.record.AuditAction;
import org.ferrohsm.core.admin.NamedKeyOperations.Action;
import org.ferrohsm.core.attribute.AttributeSet;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.fault.Reason;
import org.ferrohsm.core.governance.ActivePolicy;
import org.ferrohsm.core.governance.KeyWording;
import org.ferrohsm.core.governance.policy.FetchRules;
import org.ferrohsm.core.governance.policy.PolicyDocument;
import org.ferrohsm.core.named.Reservations.Reservation;
import org.ferrohsm.core.token.TokenKeys;
import org.ferrohsm.crypto.object.HsmObject;
import org.ferrohsm.crypto.object.KmipKey;

/**
 * Checks a change by name against the protected names (invariant 7). Giving such a name a key needs the
 * administration's approval, and no foreign object can get its labels or CKA_IDs.
 */
final class NameAdmission {
    private NameAdmission() {}

    /**
     * Checks that a key may get the name {@code target}, and marks the change if that needs the administration's
     * approval.
     *
     * @param succeeds whether the key follows the current version, in which case the approval of a rotation covers it
     * @param arriving the key's attributes, or at least those that say which KMIP client it belongs to
     * @return the reservation of the name, or empty if the name is not protected
     */
    static Optional<Reservation> admit(Draft draft, NamedKey target, boolean succeeds, AttributeSet arriving) {
        String name = target.name();
        Optional<Reservation> covering = reservation(draft, reserved -> reserved.covering(name));
        if (covering.filter(reserved -> !reserved.name().equals(name)).isPresent()) {
            if (succeeds) {
                return Optional.empty();
            }
            throw Reason.POLICY_DENIED.because("the policy protects the name "
                    + KeyWording.quoted(covering.get().name()) + ", so no other key can have the label "
                    + KeyWording.quoted(name) + ": choose another");
        }
        if (covering.isPresent() && !succeeds && !mayReuse(draft, covering.get(), arriving)) {
            requireAdministration(
                    draft, "the policy protects the name " + KeyWording.quoted(name) + ", so its next key");
        }
        return covering;
    }

    /**
     * Returns whether a KMIP client can give a protected name a new key without approval, because the name's last key
     * was its own. It cannot if the new key is a held key and a fetch needs approval: the client can choose a held
     * key's value, and so would know the name's key without any approval.
     */
    private static boolean mayReuse(Draft draft, Reservation reserved, AttributeSet arriving) {
        return draft.authority == Authority.KMIP
                && reserved.isReusableFor(arriving)
                && !(KmipKey.isHeld(arriving)
                        && draft.policy
                                .filter(active -> FetchRules.needsConsent(
                                        active.policy(),
                                        draft.requesterOf(reserved.client()),
                                        reserved.name(),
                                        reserved.tags(),
                                        draft.named.clock().instant()))
                                .isPresent());
    }

    /** Looks up a reservation, and makes the commit fail if the answer changes in the meantime. */
    private static Optional<Reservation> reservation(
            Draft draft, Function<Reservations, Optional<Reservation>> question) {
        NameGuard guard = draft.named.guard();
        Optional<Reservation> answer = guard.ask(draft.session.access(), question);
        TokenKeys keys = draft.session.access().keys();
        draft.policy
                .map(ActivePolicy::policy)
                .filter(PolicyDocument::protectsNames)
                .ifPresent(policy -> draft.change.dependOn(tx ->
                        question.apply(guard.reservations(tx, keys, policy)).equals(answer)));
        return answer;
    }

    static Optional<Reservation> reservation(Draft draft, String name) {
        return draft.named.guard().ask(draft.session.access(), reserved -> reserved.of(name));
    }

    /**
     * Returns whether a key's name is only another spelling of a protected name, or the label of a version of one.
     * {@code NAME@0} does not count.
     */
    static boolean isForeign(Draft draft, NamedKey key) {
        return draft.named
                .guard()
                .ask(draft.session.access(), reserved -> reserved.covering(key.name()))
                .filter(reserved ->
                        !reserved.name().equals(key.name()) && !Spellings.isAside(key.name(), reserved.name()))
                .isPresent();
    }

    /**
     * Marks a user's change as needing the administration's approval. A change with {@link Authority#CHANGE} has its
     * approval already. Any other is refused, because a permission given in advance does not cover it.
     */
    static void requireAdministration(Draft draft, String what) {
        if (draft.authority != Authority.USER && draft.authority != Authority.CHANGE) {
            throw Reason.POLICY_DENIED.because(what + " needs the approval of the administration"
                    + (draft.authority == Authority.KMIP
                            ? ", which a KMIP client cannot request: choose another Name"
                            : ": use `ferrohsm key generate` or `key import`"));
        }
        draft.needsAdministration = draft.authority == Authority.USER;
    }

    /**
     * Returns the tags that a protected name passes on to its new key, as far as the policy still mentions them. There
     * are none for {@link Authority#CHANGE}, because the file of {@code ferrohsm apply} states the tags of its keys
     * itself.
     */
    static Set<String> tagsOf(Draft draft, Optional<Reservation> reserved) {
        Set<String> tags = new TreeSet<>();
        reserved.filter(each -> draft.authority != Authority.CHANGE).ifPresent(each -> tags.addAll(each.tags()));
        draft.policy.ifPresent(
                activePolicy -> tags.retainAll(activePolicy.policy().tags()));
        return tags;
    }

    /**
     * Refuses new objects that have a protected CKA_ID of another key, and public keys and certificates that get a
     * protected label without their private key.
     */
    static void check(Draft draft) {
        if (draft.policy
                .filter(activePolicy -> activePolicy.policy().protectsNames())
                .isEmpty()) {
            return;
        }
        List<HsmObject> keys = draft.steps(Action.ADD, Action.RENAME, Action.CERTIFY).stream()
                .flatMap(step -> Stream.ofNullable(step.object))
                .filter(HsmObject::holdsSecret)
                .toList();
        Stream<HsmObject> renamed = draft.steps(Action.RENAME).stream()
                .map(step -> step.object().seenAs(draft.change.after(step.object())))
                .filter(NamedKey::isPart);
        Stream.concat(draft.change.inserted().stream(), renamed)
                .filter(object -> object.holdsSecret() || keys.stream().noneMatch(key -> isPartOf(object, key)))
                .forEach(object -> draft.named
                        .guard()
                        .ask(
                                draft.session.access(),
                                reserved -> object.holdsSecret()
                                                && !Version.labelOf(object).isEmpty()
                                        ? reserved.toId(object)
                                        : reserved.toNewLabel(object, draft.change::deletes)
                                                .or(() -> reserved.toNewId(object, draft.change::deletes)))
                        .ifPresent(objection -> {
                            throw draft.refuse(AuditAction.OBJECT_CREATE, object, NameGuard.refusal(objection));
                        }));
        requireOwnCertified(draft);
        requireFreeVersionLabels(draft);
    }

    /**
     * Refuses a rename if one of the key's older versions would get a label, such as {@code NEW@1}, that is itself a
     * protected name.
     */
    private static void requireFreeVersionLabels(Draft draft) {
        for (Step step : draft.steps(Action.RENAME)) {
            String label = Version.labelOf(draft.change.after(step.object()));
            if (!label.equals(step.detail) && reservation(draft, label).isPresent()) {
                throw Reason.POLICY_DENIED.because("the policy protects the name " + KeyWording.quoted(label)
                        + ", which an older version would get: choose another label");
            }
        }
    }

    /**
     * Refuses a certificate for a foreign key under a protected name, such as a key that was stored before the name was
     * protected.
     */
    private static void requireOwnCertified(Draft draft) {
        for (Step step : draft.steps(Action.CERTIFY)) {
            if (step.object().isKey() && !draft.has(Action.ADD, Action.RENAME)) {
                draft.named.guard().requireOwn(draft.session, step.object());
            }
        }
    }

    private static boolean isPartOf(HsmObject part, HsmObject key) {
        return Arrays.equals(
                        part.attributes().bytes(Cka.CKA_ID), key.attributes().bytes(Cka.CKA_ID))
                && !Version.labelOf(part).isEmpty();
    }
}
