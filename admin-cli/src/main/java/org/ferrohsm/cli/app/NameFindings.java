// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.app;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.ferrohsm.cli.command.Hsm;
import org.ferrohsm.cli.command.KeyChanges;
import org.ferrohsm.cli.doctor.Findings;
import org.ferrohsm.cli.input.Token;
import org.ferrohsm.client.Session;
import org.ferrohsm.core.admin.FindingOperations.Finding;
import org.ferrohsm.core.admin.NamedKeyOperations.NamedKey;
import org.ferrohsm.core.admin.NamedKeyOperations.Page;

/** What the doctor says of keys whose names clash. */
final class NameFindings {
    private static final String REPAIR = "`ferrohsm key repair ";

    private NameFindings() {}

    /** Needs the user's login. Each clash says what mends it. */
    static List<Finding> clashes(Hsm hsm, Session session, Token token) {
        String check = "slot:" + token.slot() + " names";
        // The token words the advice, and does not know that there are others to choose from.
        String repair = REPAIR + (hsm.tokens().size() > 1 ? "--token slot:" + token.slot() + " " : "");
        Set<Finding> findings = new LinkedHashSet<>();
        boolean governed = hsm.admin().governance().policy(session.handle()).isPresent();
        for (Optional<Long> from = Optional.of(0L); from.isPresent(); ) {
            Page page = hsm.admin().named().list(session.handle(), from.get());
            for (NamedKey key : page.keys()) {
                (governed ? KeyChanges.clashes(hsm, session, key) : key.clashes())
                        .forEach(clash -> findings.add(Findings.warning(check, clash.replace(REPAIR, repair), "")));
            }
            from = page.next();
        }
        return findings.isEmpty() ? List.of(Findings.ok(check, "each name means one key")) : List.copyOf(findings);
    }
}
