// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.admin.local;

import java.util.List;
import java.util.Optional;
import org.ferrohsm.core.admin.ChangeOperations;
import org.ferrohsm.core.profile.Profile;
import org.ferrohsm.core.secret.SecretBytes;

/** Files applied in this process. */
record LocalChanges(LocalAdministration hsm) implements ChangeOperations {
    @Override
    public boolean createToken(String label, Optional<String> profile, SecretBytes soPin, SecretBytes userPin) {
        return hsm.runtime()
                .slots()
                .createIfMissing(hsm.application(), label, profile.map(Profile::named), soPin, userPin);
    }

    @Override
    public boolean removeEmptyToken(long session) {
        return hsm.runtime().tokenDeletion().deleteIfEmpty(hsm.session(session));
    }

    @Override
    public Outcome apply(long session, Declaration declaration, Options options) {
        return hsm.services().apply().apply(hsm.session(session), declaration, options);
    }

    @Override
    public TaskOutcome perform(long session, Task task, Options options) {
        return hsm.services().apply().perform(hsm.session(session), task, options);
    }

    @Override
    public Contents contents(long session) {
        return hsm.services().apply().contents(hsm.session(session));
    }

    @Override
    public List<ServiceFile> files(long session) {
        return hsm.services().apply().files(hsm.session(session));
    }
}
