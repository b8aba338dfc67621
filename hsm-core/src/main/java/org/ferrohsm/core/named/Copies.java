// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.named;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.ferrohsm.audit.record.AuditAction;
import org.ferrohsm.core.admin.NamedKeyOperations.Action;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.governance.ActivePolicy;
import org.ferrohsm.core.governance.GovernedAction;
import org.ferrohsm.core.governance.KeyWording;
import org.ferrohsm.core.token.KeyStates;
import org.ferrohsm.crypto.object.HsmObject;

/**
 * Keeps a change from harming keys that it neither names nor lists among its effects (invariant 4). A state belongs to
 * a key's value, so a change of state also affects the copies that have that value under other names.
 */
final class Copies {
    private static final int MOST_NAMED = 4;

    private Copies() {}

    /**
     * Adds the copies that share a new state to the change's effects. If there are copies and the change is not a
     * user's, it is refused instead: a permission given in advance does not cover them, because nobody would see the
     * added effects.
     */
    static void showOrRefuse(Draft draft) {
        List<Step> steps = draft.steps.stream()
                .filter(step -> step.valueState().isPresent() && KeyStates.sharesState(step.object()))
                .toList();
        List<List<HsmObject>> values = draft.named
                .index()
                .withValuesOf(
                        draft.session.access(), steps.stream().map(Step::object).toList());
        Set<UUID> done = steps.stream().map(step -> step.object().id()).collect(Collectors.toCollection(HashSet::new));
        for (int i = 0; i < steps.size(); i++) {
            Step step = steps.get(i);
            List<HsmObject> copies = values.get(i).stream()
                    .filter(copy -> KeyStates.sharesState(copy) && !Version.isHidden(copy) && done.add(copy.id()))
                    .toList();
            if (!copies.isEmpty() && draft.authority != Authority.USER) {
                throw draft.refuse(AuditAction.KEY_STATE, step.object(), refusal(copies));
            }
            for (HsmObject copy : copies) {
                draft.change.move(copy, step.valueState().orElseThrow(), draft.time);
                draft.steps.add(Step.of(step.action, null, copy, ""));
            }
        }
    }

    /**
     * Adds a remark for approvers if a protected key that is destroyed or moved to the trash has a copy that stays
     * under another label. It does so only for a user's change, because a client must not learn the labels of other
     * keys.
     */
    static void showStaying(Draft draft) {
        draft.policy
                .map(ActivePolicy::policy)
                .filter(policy -> draft.authority == Authority.USER)
                .ifPresent(policy -> {
                    for (Step step : draft.steps(Action.DESTROY, Action.TRASH)) {
                        List<HsmObject> staying = policy.protects(GovernedAction.facts(step.object()))
                                ? ArrivingKeys.originals(draft.named.guard(), draft.session, policy, step.object())
                                        .filter(copy -> !draft.change.deletes(copy)
                                                && draft.session
                                                        .access()
                                                        .confinement()
                                                        .sees(copy))
                                        .toList()
                                : List.of();
                        if (!staying.isEmpty()) {
                            draft.remarks.add(KeyWording.stayingCopies(staying));
                        }
                    }
                });
    }

    private static HsmException refusal(List<HsmObject> copies) {
        return Fault.ACTION_PROHIBITED.because("changing the key's state would also change that of its "
                + (copies.size() == 1 ? "copy " : "copies ")
                + copies.stream().limit(MOST_NAMED).map(KeyWording::quoted).collect(Collectors.joining(", "))
                + (copies.size() > MOST_NAMED ? " and " + (copies.size() - MOST_NAMED) + " more" : "")
                + ": destroy those, or make the change with the command `ferrohsm key`");
    }
}
