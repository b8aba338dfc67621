// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.governance.ledger;

import java.nio.file.Path;
import org.ferrohsm.core.fixture.GovernedToken;
import org.ferrohsm.core.fixture.HsmFixture;
import org.ferrohsm.core.session.Session;

/** A process that makes, uses and destroys limited keys in the store of {@link FirstGovernance}, counts aloud, and never ends. */
final class TakingOverChild {
    private TakingOverChild() {}

    /** Argument: the folder. */
    public static void main(String[] arguments) {
        HsmFixture fixture = FirstGovernance.open(Path.of(arguments[0]));
        Session session = fixture.login(0);
        for (int done = 0; ; done++) {
            tell(done);
            long key = GovernedToken.key(fixture, session, "k" + done, "slow");
            GovernedToken.sign(fixture, session, key, "text");
            fixture.hsm.objects().destroy(session, key);
        }
    }

    /** One write for each line, so that a line is whole or is not there. */
    @SuppressWarnings("SystemOut")
    private static void tell(int done) {
        System.out.print(done + "\n");
        System.out.flush();
    }
}
