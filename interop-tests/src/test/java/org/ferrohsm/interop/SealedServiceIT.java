// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.interop;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.BufferedReader;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import org.ferrohsm.interop.fixture.Home;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A store that has only shares, under a service that has started a daemon of its own. */
@Tag("slow")
class SealedServiceIT {
    private static final String LISTENING = "FerroHSM is listening at ";

    @Test
    @Timeout(300)
    void the_command_unseals_the_daemon_of_the_service_and_then_needs_no_shares(@TempDir Path folder)
            throws IOException, InterruptedException {
        Home home = new Home(folder);
        home.ferrohsm("seal", "init", "paper", "--threshold", "2", "--share", "a", "--share", "b")
                .succeeded();
        ProcessBuilder command = new ProcessBuilder(
                        home.product().command().toString(), "serve", "--listen", "http://127.0.0.1:0")
                .redirectErrorStream(true);
        command.environment().clear();
        command.environment().putAll(home.environment());
        Process service = command.start();
        try (BufferedReader output = service.inputReader(StandardCharsets.UTF_8)) {
            String url = output.lines()
                    .filter(line -> line.startsWith(LISTENING))
                    .findFirst()
                    .orElseThrow()
                    .substring(LISTENING.length());
            assertEquals(503, readiness(url));

            home.ferrohsm("seal", "unseal", "--secret", "file:a").succeeded().says("has 1 of the 2 shares");
            // Another spelling of the store's path finds the same daemon.
            home.ferrohsm("seal", "unseal", "--secret", "file:b", "--store", "sqlite:./store.db")
                    .succeeded()
                    .says("is unsealed");

            home.ferrohsm("backup", "create", "backup").succeeded().says("needs 2 of 2 shares");
            assertTrue(output.lines().anyMatch(line -> line.contains("ready again")));
        } finally {
            service.destroy();
            service.waitFor();
        }
    }

    private static int readiness(String url) throws IOException, InterruptedException {
        return HttpClient.newHttpClient()
                .send(
                        HttpRequest.newBuilder(URI.create(url + "/health/ready"))
                                .build(),
                        HttpResponse.BodyHandlers.discarding())
                .statusCode();
    }
}
