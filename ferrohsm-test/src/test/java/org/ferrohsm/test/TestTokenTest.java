// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.test;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.Provider;
import java.security.ProviderException;
import java.security.Security;
import java.util.List;
import java.util.Map;
import javax.crypto.Cipher;
import javax.crypto.KeyGenerator;
import javax.crypto.spec.GCMParameterSpec;
import org.ferrohsm.core.config.ConfigKey;
import org.ferrohsm.core.config.ConfigValues;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

class TestTokenTest {
    @TempDir
    Path folder;

    /** Those of shared tokens. */
    private final List<Thread> before = storeThreads();

    @AfterEach
    void no_store_is_left_open() {
        assertEquals(
                List.of(),
                storeThreads().stream()
                        .filter(thread -> !before.contains(thread))
                        .toList());
    }

    private static List<Thread> storeThreads() {
        return Thread.getAllStackTraces().keySet().stream()
                .filter(thread -> thread.getName().equals("ferrohsm-audit"))
                .toList();
    }

    private static void assertRefused(Class<? extends Exception> type, String words, Executable call) {
        String message = String.valueOf(assertThrows(type, call).getMessage());
        assertTrue(message.contains(words), message);
    }

    private static KeyStore load(Provider provider, String pin) throws Exception {
        KeyStore keys = KeyStore.getInstance("FERROHSM", provider);
        keys.load(null, pin.toCharArray());
        return keys;
    }

    @Test
    void a_new_token_is_logged_in_and_signs_with_a_key_that_stays_in_it() throws Exception {
        try (TestToken token = TestToken.create()) {
            KeyPair pair = Keys.generate(token, "signer");
            assertTrue(Keys.signs(token.provider(), pair.getPrivate(), pair.getPublic()));
            assertNull(pair.getPrivate().getEncoded());
        }
    }

    @Test
    void its_keys_outlast_a_logout_and_only_its_pin_logs_in_again() throws Exception {
        try (TestToken token = TestToken.builder()
                .label("cl\u00e9-\u0416")
                .pin("\u0416\u00e9-pin")
                .create()) {
            Keys.generate(token, "kept");
            token.provider().logout();
            Provider named = token.provider().configure("token:" + token.label());
            assertRefused(IOException.class, "wrong", () -> load(named, "another"));
            assertTrue(load(named, token.pin()).containsAlias("kept"));
        }
    }

    @Test
    void the_profile_decides_what_a_token_allows() throws Exception {
        try (TestToken usual = TestToken.create();
                TestToken strict = TestToken.builder().profile("strict").create()) {
            assertEquals(16, encryptWithOwnNonce(usual).length);
            assertRefused(Exception.class, "must generate the IV", () -> encryptWithOwnNonce(strict));
        }
    }

    private static byte[] encryptWithOwnNonce(TestToken token) throws GeneralSecurityException {
        Cipher cipher = Cipher.getInstance("AES/GCM/NoPadding", token.provider());
        cipher.init(
                Cipher.ENCRYPT_MODE,
                KeyGenerator.getInstance("AES", token.provider()).generateKey(),
                new GCMParameterSpec(128, "twelve bytes".getBytes(UTF_8)));
        return cipher.doFinal();
    }

    @Test
    void a_label_pin_or_profile_that_no_token_takes_is_refused_with_the_reason() {
        assertRefused(ProviderException.class, "32 bytes", TestToken.builder().label("x".repeat(33))::create);
        assertRefused(ProviderException.class, "PIN", TestToken.builder().pin("1")::create);
        assertRefused(ProviderException.class, "lax", TestToken.builder().profile("lax")::create);
    }

    @Test
    void no_setting_leads_its_provider_to_another_store() throws Exception {
        String setting = "store = sqlite:" + folder.resolve("real.db");
        try (TestToken token = TestToken.create()) {
            assertRefused(
                    IOException.class,
                    "remove store",
                    () -> load(token.provider().configure(setting), token.pin()));
            KeyStore keys = KeyStore.getInstance("FERROHSM", token.provider());
            assertRefused(
                    IOException.class,
                    "remove store",
                    () -> keys.load(new ByteArrayInputStream(setting.getBytes(UTF_8)), null));
        }
    }

    @Test
    void a_closed_token_is_unregistered_and_does_not_come_back() throws Exception {
        TestToken token = TestToken.create();
        Security.addProvider(token.provider());
        Provider forgotten = token.provider().configure("token:test");
        load(forgotten, token.pin());
        token.close();
        token.close();

        assertNull(Security.getProvider("FerroHSM"));
        assertRefused(ProviderException.class, "has been closed", () -> Keys.generate(token, "late"));
        assertRefused(
                ProviderException.class,
                "has been closed",
                () -> load(forgotten, token.pin()).size());
    }

    @Test
    void a_token_in_a_folder_has_its_keys_after_a_restart() throws Exception {
        TestToken.Builder builder = TestToken.builder().folder(folder.resolve("new # folder"));
        KeyPair pair;
        try (TestToken token = builder.create()) {
            pair = Keys.generate(token, "kept");
        }
        try (TestToken token = builder.create()) {
            PrivateKey key = (PrivateKey) token.keyStore().getKey("kept", null);
            assertTrue(Keys.signs(token.provider(), key, pair.getPublic()));
        }
        assertRefused(ProviderException.class, "wrong", builder.pin("another")::create);
        assertRefused(ProviderException.class, "profile default", builder.profile("strict")::create);
        assertRefused(
                ProviderException.class,
                "has the token test",
                builder.profile("default").label("other")::create);
    }

    @Test
    void a_pin_that_is_refused_does_not_spoil_the_folder() {
        assertRefused(
                ProviderException.class,
                "PIN",
                TestToken.builder().folder(folder).pin("1")::create);
        try (TestToken token = TestToken.builder().folder(folder).create()) {
            assertEquals("test", token.label());
        }
    }

    @Test
    void its_environment_leaves_a_program_no_path_in_the_users_folders() {
        try (TestToken token = TestToken.builder().folder(folder).create()) {
            ConfigValues seen = ConfigValues.load(token.environment(), Map.of());
            for (ConfigKey key : List.of(ConfigKey.SEAL_KEY_FILE, ConfigKey.AUDIT_KEY_FOLDER, ConfigKey.SEAL_FOLDER)) {
                assertTrue(seen.path(key).startsWith(folder), key.key());
            }
        }
        try (TestToken token = TestToken.create()) {
            assertRefused(IllegalStateException.class, "folder(", token::environment);
        }
    }
}
