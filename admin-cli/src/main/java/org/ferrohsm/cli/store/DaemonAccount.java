// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.store;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.ferrohsm.core.boot.HsmConfig;
import org.ferrohsm.core.config.ConfigKey;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.platform.Accounts;

/** The account of the machine's daemon. Its store and seals are in its home, so other accounts' defaults miss them. */
record DaemonAccount(String name, Path home) {
    /** As in deploy/systemd/ferrohsm.service. */
    static final DaemonAccount SHIPPED = new DaemonAccount("ferrohsm", Path.of("/var/lib/ferrohsm"));

    /** How to act as the daemon; empty if the machine has no such account, or this is it. */
    Optional<String> advice() {
        return Accounts.ofUser(name)
                .filter(account -> !account.equals(Accounts.current()))
                .map(account -> "To use the store and seals of the machine's daemon, put `runuser -u " + name
                        + " --` before the command.");
    }

    /** The same, unless the user has chosen a store. */
    Optional<String> adviceOnStore(HsmConfig config) {
        return config.isSet(ConfigKey.STORE) || config.value(ConfigKey.MODE).equals("embedded")
                ? Optional.empty()
                : advice();
    }

    /** Root's other commands go to the daemon, so root would take its own store for the daemon's. */
    void refuseStoreOfRoot(HsmConfig config) {
        if (Files.isDirectory(home) && Accounts.isRoot()) {
            adviceOnStore(config).ifPresent(advice -> {
                throw Fault.ARGUMENTS_BAD.because(
                        config.store() + " is root's own store, which the daemon does not use. " + advice
                                + " To use root's, name it with --store");
            });
        }
    }
}
