// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.test;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.security.Provider;
import java.security.ProviderException;
import java.security.Security;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.ferrohsm.jca.FerroHsmProvider;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ProviderNameTest {
    @TempDir
    Path folder;

    @AfterEach
    void free_the_name() {
        Security.removeProvider("FerroHSM");
    }

    private FerroHsmProvider real() {
        return (FerroHsmProvider) new FerroHsmProvider().configure("store = sqlite:" + folder.resolve("real.db"));
    }

    private static Provider registered() {
        return Security.getProvider("FerroHSM");
    }

    @Test
    void tests_that_call_addProvider_never_open_the_registered_real_store() throws Exception {
        Provider real = real();
        Security.insertProviderAt(real, 3);
        try (TestToken ofClass = TestToken.create()) {
            for (int test = 0; test < 2; test++) {
                try (TestToken token = TestToken.create()) {
                    Keys.generate(token, "mine");
                    Security.addProvider(token.provider());
                    KeyStore keys = KeyStore.getInstance("FERROHSM");
                    keys.load(null, token.pin().toCharArray());
                    assertTrue(keys.containsAlias("mine"));
                }
                assertSame(registered(), ofClass.provider());
            }
        }
        assertSame(real, Security.getProviders()[2]);
        assertFalse(Files.exists(folder.resolve("real.db")));
    }

    @Test
    void a_real_provider_that_comes_after_the_token_makes_way_too() {
        Provider real = real();
        try (TestToken token = TestToken.create()) {
            assertNull(registered());
            Security.addProvider(real);
            Security.addProvider(token.provider());
            assertSame(registered(), token.provider());
        }
        assertSame(real, registered());
    }

    @Test
    void tokens_give_the_name_back_in_any_order() {
        Provider real = real();
        Security.addProvider(real);
        TestToken first = TestToken.create().register();
        TestToken second = TestToken.create().register();
        TestToken.create().register().close();
        assertSame(registered(), second.provider());
        first.close();
        assertSame(registered(), second.provider());
        second.close();
        assertSame(real, registered());
        assertThrows(IllegalStateException.class, second::register);
    }

    @Test
    void a_parallel_test_cannot_take_the_name() {
        try (TestToken mine = TestToken.create().register();
                TestToken other = TestToken.create()) {
            Throwable refusal =
                    assertThrows(CompletionException.class, CompletableFuture.runAsync(other::register)::join);
            assertTrue(String.valueOf(refusal.getMessage()).contains("in parallel"));
            assertSame(registered(), mine.provider());
        }
        assertNull(registered());
    }

    @Test
    void a_provider_that_the_code_under_test_creates_sends_the_pin_only_to_test_tokens() throws Exception {
        TestToken.Builder stored = TestToken.builder().pin("24681357").folder(folder);
        String settings;
        try (TestToken token = stored.create()) {
            settings =
                    Files.readString(Path.of(String.valueOf(token.environment().get("FERROHSM_CONF"))));
        }
        try (FerroHsmProvider own = (FerroHsmProvider) new FerroHsmProvider().configure(settings)) {
            KeyStore keys = KeyStore.getInstance("FERROHSM", own);
            try (TestToken token = TestToken.create()) {
                for (int test = 0; test < 11; test++) {
                    Exception refusal = assertThrows(
                            Exception.class, () -> keys.load(null, token.pin().toCharArray()));
                    assertTrue(String.valueOf(refusal.getMessage()).contains("not sent to a real token"));
                }
            }
            try (TestToken token = stored.create()) {
                keys.load(null, token.pin().toCharArray());
                assertEquals(token.provider().status(), own.status());
            }
        }
    }

    @Test
    void a_closed_token_has_no_status() {
        TestToken token = TestToken.builder().profile("strict").create();
        assertEquals("strict", token.provider().status().profile());
        assertTrue(token.provider().status().loggedIn());
        token.close();
        assertThrows(ProviderException.class, token.provider()::status);
    }
}
