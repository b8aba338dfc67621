// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.seal.provider;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.SecureRandom;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.ferrohsm.core.boot.HsmConfig;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.seal.RootEntry;
import org.ferrohsm.core.seal.RootKey;
import org.ferrohsm.core.seal.SealFields;
import org.ferrohsm.core.seal.SealProvider;
import org.ferrohsm.core.seal.SealSlot;
import org.ferrohsm.core.seal.SealType;
import org.ferrohsm.core.secret.SecretBytes;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Wrong settings, changed stores and servers that misbehave. {@code make seals} has the servers that work. */
class KmsFailuresTest {
    private final List<String> requests = new CopyOnWriteArrayList<>();
    private final RootKey root = RootKey.generate(new SecureRandom());

    @TempDir
    Path folder;

    private HttpServer server;
    private SealProviders providers;
    private String address;
    private volatile int status = 200;
    private volatile String answer = "{}";

    @BeforeEach
    void start() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        address = "http://127.0.0.1:" + server.getAddress().getPort();
        server.createContext("/", exchange -> {
            try (exchange) {
                requests.add(exchange.getRequestURI().getPath());
                if (status == 307) {
                    exchange.getResponseHeaders().add("Location", address + "/elsewhere");
                }
                exchange.sendResponseHeaders(status, 0);
                exchange.getResponseBody().write(answer.getBytes(StandardCharsets.UTF_8));
            }
        });
        server.start();
        providers = HsmConfig.load(
                        Map.of("FERROHSM_CONF", "/dev/null", "HOME", folder.toString()),
                        Map.of("seal.folder", folder.toString()))
                .seals();
        Files.writeString(folder.resolve("token"), "s3cret\r\n");
        configure("transit", "seal");
    }

    @AfterEach
    void stop() {
        server.stop(0);
    }

    @Test
    void a_service_that_does_not_give_the_key_back_never_becomes_a_seal() {
        answer = "{\"data\": {\"ciphertext\": \"vault:v1:AAAA\", \"plaintext\": \"AAAA\"}}";
        assertAddingFails(SealType.TRANSIT, "is not the one that the seal was made with");
        assertEquals(
                List.of("/v1/transit/encrypt/seal", "/v1/transit/decrypt/seal", "/v1/auth/token/renew-self"), requests);
        answer = "<html>Log in</html>";
        assertAddingFails(SealType.TRANSIT, "has no valid data/ciphertext");
    }

    @Test
    void a_token_that_will_run_out_is_announced() {
        SealProvider seal = providers.automatic("kms", SealType.TRANSIT);
        answer = "{\"auth\": {\"lease_duration\": 259200}}";
        assertEquals(List.of(), seal.warnings());
        answer = "{\"auth\": {\"lease_duration\": 259200}, \"warnings\": [\"TTL value is capped\"]}";
        assertEquals(List.of("its token expires in 72 hours and cannot be renewed: replace it"), seal.warnings());
    }

    @Test
    void a_refusal_is_quoted_harmlessly_and_a_redirect_is_not_followed() {
        status = 403;
        answer = "{\"errors\": [\"permission\\n\\u001b[2Jdenied\"]}";
        assertAddingFails(SealType.TRANSIT, "HTTP status 403: permission \\u{1b}[2Jdenied");
        status = 307;
        assertAddingFails(SealType.TRANSIT, "redirects are not followed");
        assertEquals(2, requests.size());
    }

    @Test
    void an_answer_from_google_must_match_its_checksum() throws IOException {
        configure("gcp", "projects/p/locations/l/keyRings/r/cryptoKeys/k");
        answer = "{\"ciphertext\": \"AAAA\", \"ciphertextCrc32c\": \"1\"}";
        assertAddingFails(SealType.GCP, "does not match its checksum");
    }

    @Test
    void a_changed_store_cannot_choose_where_credentials_go() throws IOException {
        byte[] wrappedRoot = providers
                .create("real", SealType.FILE, SecretBytes.adopt(new byte[0]), root)
                .slot()
                .wrappedRoot();
        byte[] path = SealFields.join("../../secrets/x".getBytes(StandardCharsets.US_ASCII), new byte[256]);
        SealSlot forged = new SealSlot("kms", SealType.AZURE, path, wrappedRoot);
        assertTrue(providers.check(forged).detail().endsWith("has type = transit, but the seal's type is azure"));
        configure("azure", "seal");
        assertTrue(providers.check(forged).detail().contains("changed or damaged"));
        byte[] escaping = RootEntry.of(List.of(new SealSlot("../kms", SealType.AZURE, path, wrappedRoot)), root)
                .bytes();
        assertThrows(HsmException.class, () -> RootEntry.parse(escaping, "the store"));
        assertEquals(List.of(), requests);
    }

    @Test
    void an_address_needs_tls_unless_it_is_on_this_machine() {
        SealConfig config = new SealConfig(folder.resolve("none.conf"));
        assertEquals("https://kms.invalid", config.url("address", "https://kms.invalid/"));
        for (String url : List.of(
                "http://kms.invalid",
                "http://127.0.0.1.kms.invalid",
                "https://me:s3cret@kms.invalid",
                "kms",
                "https://a b")) {
            assertFalse(assertThrows(HsmException.class, () -> config.url("address", url))
                    .toString()
                    .contains("s3cret"));
        }
    }

    @Test
    void a_misspelled_setting_or_a_file_that_others_can_change_is_refused() throws IOException {
        configure("transit", "seal\nmuont = other");
        assertAddingFails(SealType.TRANSIT, "has the unknown key \"muont\"");
        Files.setPosixFilePermissions(folder.resolve("kms.conf"), PosixFilePermissions.fromString("rw-rw-rw-"));
        assertAddingFails(SealType.TRANSIT, "can be changed by other users");
    }

    private void configure(String type, String key) throws IOException {
        Files.writeString(
                folder.resolve("kms.conf"),
                "type = %s\naddress = %s\ntoken-file = token\nkey = %s\n".formatted(type, address, key));
        Files.setPosixFilePermissions(folder.resolve("kms.conf"), PosixFilePermissions.fromString("rw-------"));
    }

    private void assertAddingFails(SealType type, String reason) {
        String message = assertThrows(
                        HsmException.class, () -> providers.create("kms", type, SecretBytes.adopt(new byte[0]), root))
                .toString();
        assertTrue(message.contains(reason) && !message.contains("s3cret"), message);
    }
}
