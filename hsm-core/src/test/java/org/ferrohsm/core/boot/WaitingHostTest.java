// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.boot;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.ferrohsm.core.admin.Administration;
import org.ferrohsm.core.admin.local.SealedAdministration;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.session.Caller;
import org.ferrohsm.store.api.StoreException;
import org.ferrohsm.store.api.TokenStore;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

/** A daemon that starts without its store, which has only the default seal. */
class WaitingHostTest {
    @TempDir
    Path folder;

    private HsmConfig config;
    private Path file;
    private boolean isAway;

    @BeforeEach
    void createStore() {
        config = load(Map.of()).withSurroundings(new Surroundings() {
            @Override
            public TokenStore openStore(String url) {
                if (isAway) {
                    throw new StoreException(StoreException.Kind.INACCESSIBLE, "connection refused", null);
                }
                return REAL.openStore(url);
            }
        });
        HsmRuntime.open(config).close();
        file = config.storeFile().orElseThrow();
    }

    @Test
    void it_answers_with_the_present_cause_until_the_store_and_its_key_are_back() throws IOException {
        isAway = true;
        Path key = Files.move(config.sealKeyFile(), folder.resolve("key"));
        try (HsmHost host = start(config, true)) {
            Administration admin = new SealedAdministration(
                            host, new Caller("uid:1001", 1, "test", Caller.Privilege.CLIENT))
                    .operations();
            assertCause("connection refused", host::runtime);
            assertCause("connection refused", () -> admin.service().checkReady());
            assertCause("connection refused", () -> admin.seals().status());
            assertCause("connection refused", () -> admin.findings().examine(Optional.empty()));

            isAway = false;
            host.retry();
            assertCause("is sealed", host::runtime);
            assertTrue(host.check().get(0).detail().contains("does not exist"));

            Files.move(key, config.sealKeyFile());
            host.retry();
            assertFalse(host.isSealed());
        }
    }

    @Test
    void a_missing_default_key_seals_it_and_is_not_replaced() throws IOException {
        Files.delete(config.sealKeyFile());
        try (HsmHost host = start(config, true)) {
            assertTrue(host.status().sealed());
            assertFalse(Files.exists(config.sealKeyFile()));
        }
    }

    @Test
    void a_store_that_comes_back_empty_is_not_served() throws IOException {
        isAway = true;
        try (HsmHost host = start(config, true)) {
            Files.delete(file);
            isAway = false;
            config.openStore().close();
            host.retry();
            assertCause("missing or empty", host::runtime);
        }
    }

    @Test
    void a_server_waits_for_its_missing_store() throws IOException {
        Path disk = Files.move(file, folder.resolve("unmounted"));
        try (HsmHost host = start(config, false)) {
            assertCause("missing or empty", host::runtime);
            Files.move(disk, file);
            host.retry();
            assertFalse(host.isSealed());
        }
    }

    @Test
    void a_wrong_setting_fails_at_once() {
        HsmConfig belowFile = load(Map.of("store", "sqlite:" + file.resolve("store.db")));
        assertCause(file.toString(), () -> start(belowFile, true));
        HsmConfig onlyShares = load(Map.of("seal.allow", "shares"));
        assertEquals(
                Fault.GENERAL_ERROR,
                assertThrows(HsmException.class, () -> start(onlyShares, true)).fault());
    }

    private HsmConfig load(Map<String, String> settings) {
        return HsmConfig.load(Map.of("FERROHSM_CONF", "/dev/null", "HOME", folder.toString()), settings);
    }

    private static HsmHost start(HsmConfig config, boolean mayCreate) {
        return HsmHost.start(config, line -> {}, System::nanoTime, mayCreate);
    }

    private static void assertCause(String words, Executable call) {
        HsmException failure = assertThrows(HsmException.class, call);
        assertEquals(Fault.DEVICE_ERROR, failure.fault());
        assertTrue(String.valueOf(failure.getMessage()).contains(words), failure::getMessage);
    }
}
