// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.named;

import java.util.List;
import java.util.Optional;
import org.ferrohsm.core.admin.NamedKeyOperations.Action;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.service.OpenPgpEnding;
import org.ferrohsm.core.service.OpenPgpRows;
import org.ferrohsm.crypto.object.HsmObject;

/**
 * Adds a remark to a change for each unrevoked OpenPGP key that the change puts out of use (invariant 4). A job is
 * refused instead, because nobody would read the remark in time.
 */
final class PublishedKeys {
    private static final List<Action> SPARING_COPIES = List.of(Action.ARCHIVE, Action.TRASH, Action.DESTROY);

    private PublishedKeys() {}

    static void showOrRefuse(Draft draft) {
        draft.steps.stream()
                .filter(step -> step.object != null)
                .forEach(step -> showOrRefuse(draft, step.object(), step.action));
    }

    static void showOrRefuse(Draft draft, HsmObject key, Action action) {
        Optional<String> ending = OpenPgpEnding.of(new OpenPgpRows(draft.session, draft.named.random()), key, action);
        if (ending.isEmpty()) {
            return;
        }
        // Refuse a job even if the key has a copy, because the job may remove the copy in the same transaction.
        if (draft.authority == Authority.JOB) {
            throw Fault.ACTION_PROHIBITED.because("a job does not end a published key (" + ending.get()
                    + "): "
                    + (Version.isHidden(key) ? "bring it back and revoke it" : "revoke it first")
                    + ", or make this change with `ferrohsm key`");
        }
        if (SPARING_COPIES.contains(action) && hasStayingCopy(draft, key, action)) {
            return;
        }
        draft.remarks.add(ending.get());
        if (action == Action.RETIRE && draft.has(Action.ADD)) {
            draft.remarks.add("the new version has no OpenPGP certificate, so it makes no OpenPGP signatures"
                    + " until it gets one");
        }
    }

    /**
     * Returns whether a copy of the key stays usable after the change. Copies share one OpenPGP certificate, so a
     * remaining copy can do all that the key did.
     */
    private static boolean hasStayingCopy(Draft draft, HsmObject key, Action action) {
        return draft.named.copiesOf(draft.session, key).stream()
                .anyMatch(copy -> !Version.isHidden(copy)
                        && draft.steps(action).stream()
                                .noneMatch(step -> step.object().id().equals(copy.id())));
    }
}
