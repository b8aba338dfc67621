// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.admin.local;

import java.util.List;
import java.util.Optional;
import org.ferrohsm.core.admin.StoreOperations;
import org.ferrohsm.core.boot.HsmConfig;

/** The store that this process has open. */
record LocalStore(LocalAdministration hsm) implements StoreOperations {
    @Override
    public Location location() {
        return location(hsm.runtime().config());
    }

    static Location location(HsmConfig config) {
        return new Location(
                config.storeFile()
                        .map(file -> "sqlite:" + file.toAbsolutePath())
                        .orElseGet(config::store),
                config.sealKeyFile().toString());
    }

    @Override
    public List<TokenCheck> check() {
        return hsm.asOfficer("check the store").health().tokens().stream()
                .map(token -> new TokenCheck(
                        token.slot(), token.label(), token.objects(), Optional.ofNullable(token.problem())))
                .toList();
    }

    @Override
    public long createBackup() {
        return hsm.asOfficer("create a backup").stagedBackups().create(hsm.application());
    }

    @Override
    public byte[] readBackup() {
        return hsm.asOfficer("read a backup").stagedBackups().read(hsm.application());
    }
}
