// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.store;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.ferrohsm.core.boot.HsmConfig;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.platform.Accounts;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DaemonAccountTest {
    @TempDir
    Path folder;

    @Test
    void root_must_name_its_own_store_once_the_daemon_has_a_home() {
        assumeTrue(Accounts.isRoot());
        new DaemonAccount("nobody", folder.resolve("missing")).refuseStoreOfRoot(config(Map.of()));

        DaemonAccount daemon = new DaemonAccount("nobody", folder);
        HsmException refusal = assertThrows(HsmException.class, () -> daemon.refuseStoreOfRoot(config(Map.of())));
        assertTrue(refusal.toString().contains("runuser -u nobody --"), refusal.toString());
        daemon.refuseStoreOfRoot(config(Map.of("store", "sqlite:" + folder.resolve("store.db"))));
    }

    @Test
    void the_daemon_itself_and_a_machine_without_its_account_get_no_advice() {
        assertEquals(Optional.empty(), new DaemonAccount(System.getProperty("user.name"), folder).advice());
        assertEquals(Optional.empty(), new DaemonAccount("no-such-account", folder).advice());
    }

    private HsmConfig config(Map<String, String> settings) {
        return HsmConfig.load(Map.of("HOME", folder.toString(), "FERROHSM_CONF", "/dev/null"), settings);
    }
}
