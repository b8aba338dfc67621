// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.audit.search;

import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.ferrohsm.audit.record.AuditAction;
import org.ferrohsm.core.admin.AuditEvents.EventFilter;
import org.ferrohsm.core.admin.AuditEvents.Outcome;
import org.ferrohsm.core.admin.AuditEvents.Topic;

/** What {@link Topic#MAIN} selects. It is made of the other terms, so the index does not know it. */
final class MainEvents {
    /** The records about the log and the store that somebody should look at. */
    private static final Set<AuditAction> ALARMING = Set.of(
            AuditAction.LOG_PRUNE,
            AuditAction.LOG_FORK,
            AuditAction.CLOCK_SET,
            AuditAction.ANCHOR_AWAY,
            AuditAction.OBJECT_DAMAGED,
            AuditAction.COSIGNER_FAULT);

    private MainEvents() {}

    static Set<String> terms() {
        return Stream.of(
                        Stream.of(Topic.USES, Topic.CHANGES, Topic.REQUESTS).map(Terms::topic),
                        Stream.of(Terms.outcome(Outcome.FAILED)),
                        ALARMING.stream().map(action -> Terms.action(action.name())))
                .flatMap(terms -> terms)
                .collect(Collectors.toSet());
    }

    /**
     * Whether a record with one of those terms only leads up to another event, or repeats it. An invitation enrols nobody, and an
     * applied change stands for its steps, unless the reader follows one key or one request. A public key or a certificate changes
     * its state with its private key. The first file of a set stands for the others, unless the reader follows its request.
     */
    static boolean isRoutine(Entry main, EventFilter filter) {
        // Whoever asks for an action by its name must get every record of it.
        if (!filter.actions().isEmpty()) {
            return false;
        }
        boolean isLaterFile =
                main.number("set-position") > 1 && filter.request().isEmpty();
        boolean isStep = !main.text("part-of-change").isEmpty()
                && filter.key().isEmpty()
                && filter.request().isEmpty();
        boolean followsKey =
                main.event().is(AuditAction.KEY_STATE) && !main.text("class").isEmpty();
        return main.succeeded()
                && (isStep || isLaterFile || followsKey || main.event().is(AuditAction.INVITATION));
    }
}
