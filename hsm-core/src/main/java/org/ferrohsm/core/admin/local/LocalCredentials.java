// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.admin.local;

import java.util.List;
import java.util.Set;
import org.ferrohsm.audit.cbor.RowFields;
import org.ferrohsm.core.access.Callers;
import org.ferrohsm.core.admin.ClientOperations.Identity;
import org.ferrohsm.core.admin.ClientOperations.NewCredential;
import org.ferrohsm.core.admin.CredentialOperations;

/** The service's credentials in this process. */
record LocalCredentials(LocalAdministration hsm) implements CredentialOperations {
    @Override
    public NewCredential create(
            long session,
            String client,
            Identity identity,
            List<String> claims,
            long days,
            String account,
            FileForm file) {
        return hsm.services()
                .forms()
                .create(hsm.session(session), client, new Callers(identity, claims), days, account, file);
    }

    @Override
    public Reissued reissue(long session, String account, List<String> clients, String present) {
        return hsm.services()
                .reissue()
                .run(hsm.session(session), account, clients, Set.copyOf(RowFields.words(present)));
    }
}
