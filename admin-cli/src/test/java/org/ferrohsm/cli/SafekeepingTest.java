// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli;

import static org.junit.jupiter.api.Assertions.assertFalse;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** What the commands say about the secrets that a store depends on, and about seals that would not outlive a loss. */
class SafekeepingTest extends SealCommands {
    @Test
    void the_first_token_names_the_seal_key_and_the_audit_key_whoever_created_them() {
        run(0, "token list");

        String first = run(0, "token init --label first --so-pin env:SO_PIN --pin env:PIN");

        assertSays(folder.resolve("seal.key") + ": keep a copy", first);
        assertSays(operator.auditKey() + ": move it", first);
        assertFalse(run(0, "token init --label second --so-pin env:SO_PIN --pin env:PIN")
                .contains("seal.key"));
    }

    @Test
    void every_change_of_seals_names_a_key_file_in_another_folder_and_the_file_that_says_where_it_is()
            throws IOException {
        Path key = folder.resolve("elsewhere/root.key");
        Path definition = define("moved", "type = file\npath = " + key);

        for (String line : List.of(
                "seal init moved",
                "seal add paper" + SHARES,
                "seal remove paper --yes",
                "seal rotate-root --yes",
                "backup create @backup")) {
            assertSays(key + ", " + definition + ".\n", run(0, line));
        }
        assertSays("\"" + key + "\"", run(0, "backup create @second --json"));
    }

    @Test
    void a_backup_says_that_the_key_file_of_a_seal_is_missing() throws IOException {
        run(0, "seal add spare --type file");
        Files.delete(folder.resolve("seal.key"));

        assertSays("seal.key (missing on this machine)", run(0, "backup create @backup"));
    }

    @Test
    void a_second_seal_with_the_same_key_is_called_no_replacement() throws IOException {
        define("twin", "type = file\npath = " + folder.resolve("seal.key"));

        assertSays("have the same key", run(0, "seal add twin"));
        assertSays("have the same key", run(0, "seal status"));
    }

    @Test
    void a_credential_never_stands_in_for_the_last_seal_that_works_elsewhere() throws IOException {
        Files.writeString(folder.resolve("ferrohsm.seal"), "thirty-two bytes, as if by systemd");
        operator.environment().put("CREDENTIALS_DIRECTORY", folder.toString());
        run(0, "seal init unit --type credential");
        assertSays("lost with this machine", run(0, "backup create @backup"));
        assertSays("lost with this machine", run(0, "seal status"));

        assertFalse(run(0, "seal add paper" + SHARES).contains("Warning"));
        assertSays("only a TPM or a credential", run(8, "seal remove paper --yes"));
        run(0, "seal add spare --type file");
        assertSays("not counting TPMs and credentials", run(8, "seal remove spare --yes"));
    }

    @Test
    void a_seal_that_logs_in_to_its_own_store_counts_as_failed() throws IOException {
        operator.hasToken("demo");
        run(0, "client add app --owner ann --allow encrypt,decrypt --keys * --so-pin env:SO_PIN");
        String own = operator.succeeds("client", "token", "app", "--so-pin", "env:SO_PIN")
                .out();
        HttpServer server = transit();
        try {
            Path token = define(
                            "kms",
                            "type = transit\nkey = k\ntoken-file = token\naddress = http://127.0.0.1:"
                                    + server.getAddress().getPort())
                    .resolveSibling("token");
            Files.writeString(token, "fhsm_0_app_" + "0".repeat(64));
            assertSays(
                    "its key service, and " + token.resolveSibling("kms.conf") + ", " + token, run(0, "seal add kms"));

            Files.writeString(token, own);
            assertSays("its key is in this store", run(15, "seal status"));
            assertSays("its key is in this store", run(8, "seal rotate kms"));
            assertSays("its key is in this store", run(8, "seal rotate-root --yes"));
            run(8, "seal remove default --yes");
            run(0, "seal remove kms --yes");
        } finally {
            server.stop(0);
        }
    }

    private Path define(String seal, String lines) throws IOException {
        Path seals = Files.createDirectories(folder.resolve(".config/ferrohsm/seals"));
        return Files.writeString(seals.resolve(seal + ".conf"), lines + "\n");
    }

    /** A double whose ciphertexts are their plaintexts. {@code make seals} has a real service. */
    private static HttpServer transit() throws IOException {
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", exchange -> {
            try (exchange) {
                JsonNode request = new ObjectMapper().readTree(exchange.getRequestBody());
                String text = request.path("plaintext")
                        .asText(request.path("ciphertext").asText());
                exchange.sendResponseHeaders(200, 0);
                new ObjectMapper()
                        .writeValue(
                                exchange.getResponseBody(),
                                Map.of("data", Map.of("ciphertext", text, "plaintext", text)));
            }
        });
        server.start();
        return server;
    }
}
