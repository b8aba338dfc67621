// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.apply;

import java.security.SecureRandom;
import org.ferrohsm.core.access.AccessTimes;
import org.ferrohsm.core.admin.TokenOperations.TimeReport;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.governance.TimeReset;
import org.ferrohsm.core.issuer.IssuerTimes;
import org.ferrohsm.core.named.HiddenTimes;
import org.ferrohsm.core.named.NamedKeys;
import org.ferrohsm.core.revocation.ListTimes;
import org.ferrohsm.core.service.Gate;
import org.ferrohsm.core.service.SessionService;
import org.ferrohsm.core.session.Session;
import org.ferrohsm.core.token.Role;
import org.ferrohsm.core.webhook.WebhookRow;

/** Sets a token's time back for its SO, together with every kind of row that holds a time (ADR 99). */
public record TimeResetService(TimeReset reset, NamedKeys named, SessionService sessions, SecureRandom random) {
    public TimeReport run(Session officer, boolean isDryRun) {
        if (officer.access().role() != Role.SO) {
            throw Fault.USER_NOT_LOGGED_IN.because("only the SO can set the token's time back: log in as SO");
        }
        try (UserView user = new UserView(officer, sessions, named.gate(), random)) {
            return NamedKeys.retrying(() -> {
                try (HiddenTimes hidden = new HiddenTimes(named, user.session())) {
                    return reset.run(officer.access().keys(), Gate.requester(officer), isDryRun, plan -> {
                        AccessTimes.correct(plan);
                        IssuerTimes.correct(plan);
                        WebhookRow.correct(plan);
                        ListTimes.correct(plan);
                        hidden.correct(plan);
                    });
                }
            });
        }
    }
}
