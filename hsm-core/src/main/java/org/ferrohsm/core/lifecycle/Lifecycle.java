// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.lifecycle;

import java.util.Locale;
import java.util.Optional;
import org.ferrohsm.audit.log.AuditLog;
import org.ferrohsm.core.governance.ActivePolicy;
import org.ferrohsm.core.named.NamedKeys;
import org.ferrohsm.core.session.Session;
import org.ferrohsm.core.token.RowCheck;

/** Gives access to the changes of named keys, and to the jobs that change many. */
public record Lifecycle(NamedKeys named, AuditLog audit, RowCheck rows) {
    public Jobs jobs(Session session) {
        NamedKeys.requireUser(session);
        return new Jobs(this, session);
    }

    Optional<ActivePolicy> policy(Session session) {
        return Optional.ofNullable(
                named.governance().activePolicy(session.access().token()));
    }

    static String name(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT);
    }
}
