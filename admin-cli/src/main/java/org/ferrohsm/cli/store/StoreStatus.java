// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.store;

import java.util.Map;
import java.util.Optional;
import org.ferrohsm.cli.command.Invocation;
import org.ferrohsm.cli.command.Verb;
import org.ferrohsm.cli.output.ExitCode;
import org.ferrohsm.core.boot.HsmConfig;
import org.ferrohsm.core.boot.Machine;
import org.ferrohsm.core.boot.StoreMaintenance;
import org.ferrohsm.core.config.ConfigKey;
import picocli.CommandLine.Command;

/** {@code store status}. */
@Command(
        name = "status",
        description = "shows the store's format and, for PostgreSQL, its primary and the connected nodes")
public final class StoreStatus extends Verb {
    StoreStatus(Invocation invocation) {
        super(invocation);
    }

    @Override
    protected ExitCode run() {
        HsmConfig config = invocation.config();
        Map<String, Object> status = new StoreMaintenance(evenAfterLoss(config), Machine.clock()).status();
        if (config.isStoreRemote()) {
            status.put("store", config.store());
        }
        invocation.output().details(status);
        // After lost commits, this fails with the reason.
        Optional<String> refusal = new StoreMaintenance(config, Machine.clock()).refusal();
        refusal.ifPresent(reason -> invocation.remark("No program can use it, because " + reason + "."));
        return refusal.isPresent() ? ExitCode.DAMAGED : ExitCode.OK;
    }

    /** The primary and the nodes matter most when a database has lost commits, and showing them uses no key. */
    private static HsmConfig evenAfterLoss(HsmConfig config) {
        String url = config.store();
        if (!config.isStoreRemote() || url.contains("accept-loss=")) {
            return config;
        }
        String accepting = url + (url.contains("?") ? "&" : "?") + "accept-loss=true";
        return HsmConfig.of(config.values().with(Map.of(ConfigKey.STORE, accepting)));
    }
}
