// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.bridge.server;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.ferrohsm.bridge.handler.Introduction;
import org.ferrohsm.core.boot.HsmConfig;
import org.ferrohsm.core.boot.HsmHost;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PrivateStoreTest {
    private static final Introduction COMMAND =
            Introduction.of("ferrohsm=1\napplication=ann[7]\ncommand=1\n".getBytes(UTF_8));
    private static final Introduction PROGRAM = Introduction.of("ferrohsm=1\napplication=ssh\n".getBytes(UTF_8));

    @TempDir
    Path folder;

    private HsmHost host;
    private PrivateStore store;

    @BeforeEach
    void open() {
        host = HsmHost.open(HsmConfig.load(
                Map.of("HOME", folder.toString(), "FERROHSM_STORE", "sqlite:" + folder.resolve("store.db"))));
        store = new PrivateStore(host);
    }

    @AfterEach
    void close() {
        host.close();
    }

    private boolean isOpen() {
        return Files.exists(folder.resolve("store.db-wal"));
    }

    @Test
    void a_command_closes_the_store_unless_somebody_else_is_using_it() {
        store.begins(PROGRAM);
        store.begins(COMMAND);
        store.ended(COMMAND);
        assertTrue(isOpen());
        store.ended(PROGRAM);
        assertTrue(isOpen());

        store.begins(COMMAND);
        store.ended(COMMAND);
        assertFalse(isOpen());

        store.begins(PROGRAM);
        assertTrue(isOpen());
    }

    @Test
    void the_daemons_own_work_does_not_open_a_store_that_a_command_has_closed() {
        store.begins(COMMAND);
        assertFalse(store.use(runtime -> {}));
        store.ended(COMMAND);

        assertFalse(store.use(runtime -> {}));
        assertFalse(isOpen());
    }

    @Test
    void a_command_that_ends_during_the_daemons_own_work_waits_for_it_and_closes_the_store() throws Exception {
        Thread command = new Thread(() -> {
            store.begins(COMMAND);
            store.ended(COMMAND);
        });

        assertTrue(store.use(runtime -> {
            command.start();
            while (command.isAlive() && command.getState() != Thread.State.WAITING) {
                Thread.onSpinWait();
            }
            assertTrue(isOpen());
        }));

        command.join();
        assertFalse(isOpen());
    }

    @Test
    void a_command_keeps_the_daemon_even_without_a_session() {
        store.begins(PROGRAM);
        assertFalse(store.isNeeded());
        store.begins(COMMAND);
        assertTrue(store.isNeeded());
        store.ended(COMMAND);
        assertFalse(store.isNeeded());
    }

    @Test
    void a_program_without_a_session_keeps_the_daemon_of_the_drop_in_until_it_ends() {
        PrivateStore store = new PrivateStore(host, new FolderApplications());
        store.begins(PROGRAM);
        assertTrue(store.isNeeded());
        store.ended(PROGRAM);
        assertFalse(store.isNeeded());
    }

    @Test
    void only_a_private_daemon_believes_that_a_client_is_the_command() {
        assertEquals("cli ann[7]", store.begins(COMMAND));
        assertEquals("pkcs11 ann[7]", ApplicationListener.NONE.begins(COMMAND));
    }
}
