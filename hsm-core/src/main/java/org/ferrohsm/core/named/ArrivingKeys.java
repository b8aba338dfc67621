// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.named;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.ferrohsm.audit.record.AuditAction;
import org.ferrohsm.core.admin.NamedKeyOperations.Action;
import org.ferrohsm.core.attribute.AttributeValue;
import org.ferrohsm.core.attribute.Template;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.fault.Reason;
import org.ferrohsm.core.governance.ActivePolicy;
import org.ferrohsm.core.governance.CallBytes;
import org.ferrohsm.core.governance.GovernedAction;
import org.ferrohsm.core.governance.KeyWording;
import org.ferrohsm.core.governance.policy.GovernedOperation;
import org.ferrohsm.core.governance.policy.PolicyDocument;
import org.ferrohsm.core.service.Gate;
import org.ferrohsm.core.service.ObjectApproval;
import org.ferrohsm.core.session.Session;
import org.ferrohsm.crypto.object.HsmObject;
import org.ferrohsm.crypto.object.KmipKey;
import org.ferrohsm.crypto.object.PolicyTags;
import org.ferrohsm.crypto.object.SharedKey;
import org.ferrohsm.crypto.primitive.Binding;

/**
 * Checks whether a key that enters a token, through any interface, has the value of one of the token's protected keys
 * (ADR 108). Such a copy must not escape the rules of its original. The administration
 * must also approve storing it.
 */
final class ArrivingKeys {
    private ArrivingKeys() {}

    /**
     * Checks the keys that a change by name brings in: those that are imported, unwrapped, copied from a session or
     * recovered, and those that leave the key archive or the trash.
     */
    static void admit(Draft draft) {
        PolicyDocument policy = draft.policy
                .map(ActivePolicy::policy)
                .filter(PolicyDocument::protectsNames)
                .orElse(null);
        if (policy == null) {
            return;
        }
        for (HsmObject key : draft.change.arriving()) {
            originals(draft.named.guard(), draft.session, policy, key)
                    .filter(original -> !draft.change.deletes(original))
                    .forEach(original -> {
                        if (draft.recovers) {
                            requireSameRules(draft, policy, key, original);
                        }
                        if (policy.administersChangesOf(GovernedAction.facts(original))) {
                            NameAdmission.requireAdministration(
                                    draft, "the token has this key already, and the policy protects it, so a copy");
                        }
                        draft.remarks.add(KeyWording.quoted(key) + " is a copy of " + KeyWording.version(original)
                                + otherFlags(key, original));
                    });
            // A destroyed key needs approval to return under another name. Its own name is still protected, so that
            // case is checked elsewhere, and a recovery has its own request.
            destroyedOriginal(draft.named.guard(), draft.session, policy, key)
                    .filter(original ->
                            !draft.recovers && !NamedKey.nameOf(original).equals(NamedKey.nameOf(key)))
                    .ifPresent(original -> {
                        NameAdmission.requireAdministration(
                                draft, "this protected key has been destroyed, so its return under another name");
                        draft.remarks.add(KeyWording.quoted(key) + " is " + asDestroyed(original));
                    });
        }
        for (Step step : draft.steps(Action.RECALL, Action.RESTORE)) {
            HsmObject key = step.object().seenAs(draft.change.after(step.object()));
            originals(draft.named.guard(), draft.session, policy, key)
                    .forEach(original -> requireSameRules(draft, policy, key, original));
        }
    }

    private static void requireSameRules(Draft draft, PolicyDocument policy, HsmObject copy, HsmObject original) {
        if (!PolicyTags.of(copy.attributes()).containsAll(PolicyTags.of(original.attributes()))
                || policy.ruleEscapedBy(GovernedAction.facts(copy), GovernedAction.facts(original))
                        .isPresent()) {
            throw draft.refuse(
                    AuditAction.OBJECT_CREATE,
                    copy,
                    Reason.POLICY_DENIED.because(KeyWording.quoted(copy) + " is a copy of "
                            + KeyWording.version(original) + ", and would escape its rules: use that key"));
        }
    }

    /**
     * Returns the approval that a PKCS#11 call needs because it stores copies of protected keys, or empty if it needs
     * none.
     */
    static Optional<ObjectApproval> approval(
            NameGuard guard, Session session, AuditAction action, List<HsmObject> objects) {
        PolicyDocument policy = guard.policy(session.access().token())
                .filter(PolicyDocument::protectsNames)
                .orElse(null);
        if (policy == null) {
            return Optional.empty();
        }
        List<String> clauses = new ArrayList<>();
        Binding copies = Binding.of("ferrohsm stored copies");
        for (HsmObject copy : objects) {
            Optional<HsmObject> stored = originals(guard, session, policy, copy)
                    .filter(original -> policy.administersChangesOf(GovernedAction.facts(original)))
                    .findFirst();
            stored.or(() -> destroyedOriginal(guard, session, policy, copy)).ifPresent(original -> {
                clauses.add(
                        "a copy of " + (stored.isPresent() ? KeyWording.version(original) : asDestroyed(original) + ",")
                                + " as " + KeyWording.quoted(copy) + otherFlags(copy, original));
                // Leave CKA_UNIQUE_ID out of the approved data, because the copy gets another id in each attempt.
                Template.Builder attributes = Template.builder();
                copy.attributes().without(Cka.CKA_UNIQUE_ID).asMap().forEach(attributes::put);
                copies.with(CallBytes.key(original)).with(CallBytes.template(attributes.build()));
            });
        }
        return clauses.isEmpty()
                ? Optional.empty()
                : Optional.of(new ObjectApproval(
                        guard.governance(),
                        GovernedAction.onToken(
                                session.access().token(),
                                Gate.requester(session),
                                action,
                                GovernedOperation.ATTRIBUTES,
                                "store " + String.join(", and ", clauses)),
                        CallBytes.digest(copies.bytes())));
    }

    private static Optional<HsmObject> destroyedOriginal(
            NameGuard guard, Session session, PolicyDocument policy, HsmObject key) {
        OutdatedCopies copies = new OutdatedCopies(guard.records(), guard.index());
        return isCompared(key)
                ? copies.destroyedOriginal(session.access(), policy, key)
                        .filter(original -> policy.administersChangesOf(GovernedAction.facts(original))
                                && copies.storedCopies(session.access(), key).isEmpty())
                : Optional.empty();
    }

    private static String asDestroyed(HsmObject original) {
        return KeyWording.version(original) + ", which has been DESTROYED";
    }

    /** Describes, for approvers, the boolean attributes in which a copy differs from its original. */
    private static String otherFlags(HsmObject copy, HsmObject original) {
        List<AttributeValue> flags = List.of(AttributeValue.of(true), AttributeValue.of(false));
        List<String> changes = original.attributes().asMap().entrySet().stream()
                .filter(each -> flags.contains(each.getValue())
                        && !each.getValue().equals(copy.attributes().get(each.getKey())))
                .map(each -> Cka.name(each.getKey()) + " " + !each.getValue().asBoolean())
                .toList();
        return changes.isEmpty() ? "" : ", with " + String.join(", ", changes);
    }

    /**
     * Returns whether a key's value is compared with those of the protected keys.
     *
     * <p>Keys of KMIP clients are not compared: a held key may be a password, and a refusal would confirm a guess at
     * it. Shared keys are not compared either: a shared key has the public key of the key that was split, and the
     * administration has approved the split.
     */
    private static boolean isCompared(HsmObject key) {
        return key.holdsSecret() && !KmipKey.is(key.attributes()) && !SharedKey.is(key.attributes());
    }

    /**
     * Returns the other stored keys that have this key's value and that the policy protects. Keys of KMIP clients are
     * left out.
     */
    static Stream<HsmObject> originals(NameGuard guard, Session session, PolicyDocument policy, HsmObject key) {
        if (!isCompared(key)) {
            return Stream.empty();
        }
        return new OutdatedCopies(guard.records(), guard.index())
                .storedCopies(session.access(), key).stream()
                        .filter(other ->
                                !KmipKey.is(other.attributes()) && policy.protects(GovernedAction.facts(other)));
    }
}
