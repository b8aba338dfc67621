// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.admin.local;

import java.util.List;
import org.ferrohsm.core.admin.RecoveryOperations;
import org.ferrohsm.core.secret.SecretBytes;

/** The recovery of keys in this process. */
record LocalRecovery(LocalAdministration hsm) implements RecoveryOperations {
    @Override
    public void begin(long session) {
        hsm.services().recovery().begin(hsm.session(session));
    }

    @Override
    public void addFile(long session, String source, byte[] part, boolean isLast, SecretBytes secrets) {
        hsm.services().recovery().addFile(hsm.session(session), source, part, isLast, secrets);
    }

    @Override
    public void addRows(
            long session,
            String source,
            byte[] root,
            List<StoredObject> objects,
            List<StoredEntry> entries,
            SecretBytes secrets) {
        hsm.services().recovery().addRows(hsm.session(session), source, root, objects, entries, secrets);
    }

    @Override
    public Missing missing(long session, long from, boolean asImport) {
        return hsm.services().recovery().missing(hsm.session(session), from, asImport);
    }

    @Override
    public Recovered recover(long session, Choice choice) {
        return hsm.services().recovery().recover(hsm.session(session), choice);
    }
}
