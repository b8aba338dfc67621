// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.admin.local;

import java.util.Optional;
import org.ferrohsm.core.access.ClientCall;
import org.ferrohsm.core.access.SignIns;
import org.ferrohsm.core.access.Viewer;
import org.ferrohsm.core.admin.ClientOperations.Right;
import org.ferrohsm.core.admin.ProtectionOperations;
import org.ferrohsm.core.apply.UserView;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.named.NamedKeys;
import org.ferrohsm.core.protection.Audience;
import org.ferrohsm.core.session.Session;
import org.ferrohsm.core.text.Glob;
import org.ferrohsm.core.token.Role;
import org.ferrohsm.crypto.engine.RunningCall;

/** The verdicts on protected keys in this process. */
record LocalProtection(LocalAdministration hsm) implements ProtectionOperations {
    @Override
    public Report verdicts(long handle, boolean allKeys) {
        Session session = hsm.session(handle);
        Role role = session.access().role();
        boolean isOfficer = hsm.application().caller().isOfficer();
        Audience audience = new Audience(isOfficer, isOfficer || role != null, label -> isOfficer || role != null);
        if (allKeys) {
            RunningCall.slow();
        }
        if (role != Role.SO) {
            return report(session, role == Role.USER ? Optional.of(session) : Optional.empty(), allKeys, audience);
        }
        NamedKeys named = hsm.runtime().lifecycle().named();
        try (UserView user = new UserView(session, hsm.runtime().sessions(), named.gate(), named.random())) {
            return report(session, Optional.of(user.session()), allKeys, audience);
        }
    }

    private Report report(Session session, Optional<Session> user, boolean allKeys, Audience audience) {
        return hsm.runtime()
                .protection()
                .report(session.slot(), session.access().token(), user, allKeys, audience);
    }

    @Override
    public Report monitor(String credential) {
        return hsm.asViewer(credential, viewer -> {
            viewer.require(Right.MONITOR);
            return viewer instanceof ClientCall ? report(viewer) : withKeys(viewer, SignIns.addedTo(credential));
        });
    }

    /** A sign-in opens no key, so the service adds a credential of its own. */
    private Report withKeys(Viewer person, String added) {
        try {
            return hsm.services().logins().asMonitor(hsm.application(), person, added, this::report);
        } catch (HsmException e) {
            if (e.fault() != Fault.ACTION_PROHIBITED) {
                throw e;
            }
            // The service lacks that credential, so the verdict says that the keys were not checked.
            return report(person);
        }
    }

    private Report report(Viewer viewer) {
        return hsm.runtime()
                .protection()
                .report(
                        viewer.slot(),
                        viewer.token(),
                        viewer instanceof ClientCall call ? Optional.of(call.session()) : Optional.empty(),
                        false,
                        new Audience(
                                false,
                                viewer.has(Right.REVIEW),
                                label -> Glob.matchesAny(viewer.client().keys(), label)));
    }
}
