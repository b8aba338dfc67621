// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.admin.local;

import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.ferrohsm.core.admin.ClientOperations.Right;
import org.ferrohsm.core.admin.CosignerOperations;
import org.ferrohsm.core.boot.CosignerParts;
import org.ferrohsm.core.named.NamedKeys;
import org.ferrohsm.core.threshold.Group;

/** Shared keys in this process. */
record LocalCosigners(LocalAdministration hsm) implements CosignerOperations {
    @Override
    public byte[] card(long session, String name) {
        return parts().joins().card(hsm.session(session), name).encode();
    }

    @Override
    public byte[] group(long session, GroupOrder order) {
        return parts().front().files().write(hsm.session(session), order).encode();
    }

    @Override
    public Review review(long session, byte[] group, boolean leaving) {
        return parts().joins().review(hsm.session(session), group, leaving);
    }

    @Override
    public void join(long session, byte[] group) {
        parts().joins().join(hsm.session(session), group, false);
    }

    @Override
    public void leave(long session, byte[] group) {
        parts().joins().join(hsm.session(session), group, true);
    }

    @Override
    public void withdraw(long session, String fingerprint) {
        parts().joins().withdraw(hsm.session(session), fingerprint);
    }

    @Override
    public List<Holding> holdings(long session) {
        return parts().joins().holdings(hsm.session(session));
    }

    @Override
    public Shared share(long session, byte[] group) {
        return parts().front().share(hsm.session(session), Group.decode(group));
    }

    @Override
    public Optional<GroupStatus> status(long session, UUID key) {
        return parts().front()
                .status(
                        NamedKeys.stored(hsm.session(session), key),
                        hsm.application().caller().isOfficer());
    }

    @Override
    public Optional<GroupStatus> keyStatus(String credential, String label) {
        return hsm.asKeyViewer(credential, caller -> {
            var versions = hsm.services()
                    .versionedKeys()
                    .describe(caller, label)
                    .info()
                    .versions();
            return parts().front()
                    .status(
                            NamedKeys.stored(
                                    caller.session(),
                                    versions.get(versions.size() - 1).id()),
                            false);
        });
    }

    @Override
    public List<MemberHealth> health(String credential) {
        return hsm.asViewer(credential, caller -> {
            caller.require(Right.MONITOR);
            return parts().front().links().health();
        });
    }

    @Override
    public byte[] answer(String credential, byte[] question) {
        return hsm.asClient(credential, caller -> parts().cosigner().answer(caller, question));
    }

    private CosignerParts parts() {
        return hsm.runtime().cosigners();
    }
}
