// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.named;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.ferrohsm.audit.record.AuditAction;
import org.ferrohsm.core.admin.NamedKeyOperations.Action;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.governance.CallBytes;
import org.ferrohsm.core.governance.GovernedAction;
import org.ferrohsm.core.governance.policy.Decision;
import org.ferrohsm.core.governance.policy.GovernedOperation;
import org.ferrohsm.core.service.LockedParts;
import org.ferrohsm.crypto.object.HsmObject;
import org.ferrohsm.crypto.object.PolicyTags;
import org.ferrohsm.crypto.object.VersionId;
import org.ferrohsm.crypto.primitive.Binding;

/**
 * Decides which approval a change needs. The decision depends on the change's effects, not on the interface that asks
 * for it (invariant 6).
 */
final class Approvals {
    private Approvals() {}

    /**
     * Returns the action that the policy must allow before the change is committed, or empty if the policy need not be
     * asked.
     */
    static Optional<GovernedAction> needed(Draft draft, String effects) {
        boolean certifies = !draft.certificates.isEmpty();
        String text = certifies ? effects + ": " + draft.certificates.text() : effects;
        // A destruction whose audit action is OBJECT_CHANGE needs the administration's approval in addition to the
        // rules for "destroy".
        AuditAction action = draft.needsAdministration
                        || certifies
                        || draft.disposed.stream()
                                .anyMatch(object -> destructionOf(draft, object) == AuditAction.OBJECT_CHANGE)
                ? AuditAction.OBJECT_CHANGE
                : draft.has(Action.TRASH) ? AuditAction.KEY_STATE : AuditAction.OBJECT_DESTROY;
        Optional<GovernedAction> destruction = governed(draft, action, GovernedOperation.DESTROY, draft.disposed, text);
        Optional<GovernedAction> administration = administration(draft, text);
        // A request covers only one operation, and neither of these two approvals can substitute for the other.
        if (destruction.isPresent() && administration.isPresent()) {
            throw Fault.FUNCTION_REJECTED.because(
                    "this change both destroys something and needs the policy's administration: make it in two steps");
        }
        if (!certifies) {
            return destruction.or(() -> administration).or(() -> arrival(draft, text));
        }
        // The policy may exempt rotations from the administration. A rotation must then not count as the approval of
        // the certificate change.
        return destruction
                .or(() -> administration.filter(each -> each.operation().isAdministration()))
                .or(() -> arrival(draft, text))
                .or(() -> Optional.of(draft.action(
                        AuditAction.OBJECT_CHANGE,
                        GovernedOperation.CERTIFICATE,
                        draft.certificates.storedKey(draft.change.inserted()),
                        text)));
    }

    /**
     * Returns the action for a change that is marked as needing the administration, such as giving a protected name a
     * new key. The action names no key, because a new key has another id in each attempt.
     */
    private static Optional<GovernedAction> arrival(Draft draft, String text) {
        return draft.needsAdministration
                ? Optional.of(draft.action(AuditAction.KEY_STATE, GovernedOperation.STATE, null, text))
                : Optional.empty();
    }

    private static Optional<GovernedAction> administration(Draft draft, String text) {
        List<HsmObject> edited = objects(
                draft.authority == Authority.CLIENT
                        ? draft.steps(Action.RETAG, Action.RENAME)
                        : draft.steps(Action.RETAG));
        if (!edited.isEmpty()) {
            return governed(draft, AuditAction.OBJECT_CHANGE, GovernedOperation.RETAG, edited, text);
        }
        // SUSPEND is not in this list. It is the emergency stop and can be undone, so it never waits for approvers.
        List<HsmObject> moved = objects(draft.steps(
                Action.RESUME,
                Action.RETIRE,
                Action.COMPROMISE,
                Action.ARCHIVE,
                Action.RECALL,
                Action.RESTORE,
                Action.DISABLE,
                Action.ENABLE,
                Action.SCHEDULE));
        draft.replaced.ifPresent(key -> moved.add(0, key));
        return switch (draft.authority) {
            case USER -> governed(draft, AuditAction.KEY_STATE, GovernedOperation.STATE, moved, text);
            case CLIENT ->
                governed(
                                draft,
                                AuditAction.KEY_STATE,
                                draft.isMove ? GovernedOperation.STATE : GovernedOperation.ROTATE,
                                moved,
                                text)
                        .filter(governedAction -> draft.policy.isPresent());
            case CHANGE, JOB, TOKEN, KMIP -> Optional.empty();
        };
    }

    /** Returns the steps' objects, the newest version first and copies last. */
    private static List<HsmObject> objects(List<Step> steps) {
        return steps.stream()
                .sorted(Comparator.comparingLong(step -> step.key == null ? 1 : -step.number))
                .map(Step::object)
                .distinct()
                .collect(Collectors.toCollection(ArrayList::new));
    }

    private static Optional<GovernedAction> governed(
            Draft draft, AuditAction action, GovernedOperation operation, List<HsmObject> keys, String text) {
        boolean tagged = keys.stream().anyMatch(key -> PolicyTags.has(key.attributes()));
        return keys.isEmpty() || (draft.policy.isEmpty() && !tagged)
                ? Optional.empty()
                : Optional.of(draft.action(action, operation, keys.get(0), text).alsoTo(keys.subList(1, keys.size())));
    }

    /**
     * Returns the digest that an approval is bound to. It covers the change's effects, and the affected objects as they
     * were when the approval was requested.
     */
    static byte[] digest(Draft draft) {
        Binding all = Binding.of("ferrohsm key effects").with(draft.terms.bytes());
        for (Step step : draft.steps) {
            all.with(utf8(step.action.name()))
                    .with(utf8(step.name()))
                    .with(step.number)
                    .with(utf8(step.detail));
            if (step.action != Action.ADD && step.action != Action.CERTIFY) {
                HsmObject object = step.object();
                all.with(object.id())
                        .with(VersionId.revision(object))
                        .with(draft.change.status(object).since())
                        .with(draft.change.after(object).bytes(PolicyTags.ATTRIBUTE));
            }
        }
        return CallBytes.digest(all.bytes());
    }

    private static byte[] utf8(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    /** Returns whether the policy lets an object be destroyed with no approval and no limit to count against. */
    static boolean isFreeToDestroy(Draft draft, HsmObject object) {
        return draft.policy.isEmpty()
                ? !PolicyTags.has(object.attributes())
                : toDestroy(draft, object) instanceof Decision.Allow allow
                        && allow.limits().isEmpty();
    }

    /**
     * Returns whether a public key or certificate is destroyed together with its private key.
     *
     * <p>A part that no approval could destroy stays. A part whose destruction a rule of its own restricts also stays,
     * unless destroying the key is restricted too. In that case the part is added to {@code draft.disposed}, so that
     * one request covers both.
     */
    static boolean letsFollow(Draft draft, HsmObject key, HsmObject part) {
        if (isProtected(draft, part)) {
            return false;
        }
        if (!hasOwnRule(draft, part) || isFreeToDestroy(draft, part)) {
            return true;
        }
        return !isFreeToDestroy(draft, key) && draft.disposed.add(part);
    }

    /** Returns whether a public key or certificate cannot be destroyed, even with an approval. */
    static boolean isProtected(Draft draft, HsmObject part) {
        if (!part.attributes().flag(Cka.CKA_DESTROYABLE) || Parts.isTrustedCertificate(part)) {
            return true;
        }
        return draft.policy
                .map(activePolicy -> (PolicyTags.has(part.attributes())
                                && activePolicy
                                        .policy()
                                        .lifecycleOf(part.attributes())
                                        .hold()
                                        .isPresent())
                        || (hasOwnRule(draft, part) && toDestroy(draft, part) instanceof Decision.Deny))
                .orElse(PolicyTags.has(part.attributes()));
    }

    /**
     * Returns whether a rule for {@code destroy} selects this public key or certificate itself. The policy's default
     * does not count: a rule for a key's tag is meant for the whole key, although the key's parts have no tags.
     */
    static boolean hasOwnRule(Draft draft, HsmObject part) {
        return draft.policy
                .filter(activePolicy ->
                        activePolicy.policy().covers(GovernedOperation.DESTROY, GovernedAction.facts(part)))
                .isPresent();
    }

    private static Decision toDestroy(Draft draft, HsmObject object) {
        return draft.named
                .governance()
                .decide(
                        draft.policy.orElseThrow(),
                        draft.action(destructionOf(draft, object), GovernedOperation.DESTROY, object, null));
    }

    private static AuditAction destructionOf(Draft draft, HsmObject object) {
        return LockedParts.destructionOf(draft.session, draft.policy.orElse(null), object);
    }
}
