// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.audit.log;

import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.ferrohsm.audit.record.AuditAction;
import org.ferrohsm.audit.record.AuditEvent;

/** Which records begin something, and so need {@link AuditLog.Admission}. */
final class NewWork {
    /** What is recorded even where nothing new may be begun. */
    private static final Set<String> NOT_NEW = Stream.of(
                    AuditAction.LOGIN,
                    AuditAction.LOGOUT,
                    AuditAction.KEY_USE_CLOSE,
                    AuditAction.CHECKPOINT_KEY,
                    AuditAction.TALLY,
                    AuditAction.ENTRY_STATE,
                    AuditAction.LOG_FORK,
                    AuditAction.ANCHOR_BACK)
            .map(AuditAction::name)
            .collect(Collectors.toUnmodifiableSet());

    private NewWork() {}

    static boolean includes(AuditEvent event) {
        return event.result().equals(AuditEvent.OK) && !NOT_NEW.contains(event.operation());
    }
}
