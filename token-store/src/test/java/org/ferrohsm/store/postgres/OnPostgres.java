// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.store.postgres;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.time.Clock;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.function.LongSupplier;
import org.ferrohsm.store.Stores;
import org.ferrohsm.store.api.Node;
import org.ferrohsm.store.api.Scopes;
import org.ferrohsm.store.api.StoreException;
import org.ferrohsm.store.api.TokenStore;
import org.ferrohsm.store.fixture.PostgresServer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.io.TempDir;

/** Opens nodes of a new store, and closes everything after the test. */
abstract class OnPostgres {
    final PostgresServer server = PostgresServer.shared();
    final String url = server.newStore();
    private final Deque<AutoCloseable> opened = new ArrayDeque<>();

    @TempDir
    Path folder;

    @AfterEach
    void closeAll() throws Exception {
        for (AutoCloseable each : opened) {
            each.close();
        }
        server.sql("DROP SCHEMA IF EXISTS " + PostgresServer.schema(url) + " CASCADE");
    }

    <T extends AutoCloseable> T closing(T resource) {
        opened.push(resource);
        return resource;
    }

    TokenStore open(String store) {
        return open(store, Clock.systemUTC(), System::nanoTime);
    }

    TokenStore open(String store, Clock clock, LongSupplier nanos) {
        return closing(Stores.connect(store, new Node("node" + opened.size(), clock, nanos, () -> folder)));
    }

    static boolean put(TokenStore store, String name) {
        return store.write(writer -> {
            writer.putEntry(Scopes.STORE, name, new byte[1]);
            return true;
        });
    }

    static List<String> names(TokenStore store) {
        return store.read(reader -> reader.entryNames(Scopes.STORE));
    }

    static StoreException assertRefused(String words, Runnable call) {
        StoreException refusal = assertThrows(StoreException.class, call::run);
        assertTrue(String.valueOf(refusal.getMessage()).contains(words), refusal.getMessage());
        return refusal;
    }
}
