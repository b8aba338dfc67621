// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.interop;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.ferrohsm.bridge.server.PrivateDaemons;
import org.ferrohsm.core.boot.HsmConfig;
import org.ferrohsm.interop.fixture.Daemon;
import org.ferrohsm.interop.fixture.Home;
import org.ferrohsm.interop.fixture.Outcome;
import org.ferrohsm.interop.fixture.Product;
import org.ferrohsm.interop.fixture.Programs;
import org.ferrohsm.interop.fixture.Sanitized;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Test suites that were written for SoftHSM2, with the drop-in and with the library under its own name. */
class DropInIT {
    private static final Path SUITE = Product.PROJECT.resolve("interop-tests/src/test/resources/softhsm2-suite.sh");
    private static final Path DROP_IN = Product.built().root().resolve("lib/softhsm2");

    @TempDir
    Path folder;

    @TempDir
    Path suites;

    private static Map<Path, String> contents(Path root) throws IOException {
        Map<Path, String> contents = new TreeMap<>();
        try (Stream<Path> files = Files.walk(root)) {
            for (Path file : files.toList()) {
                contents.put(file, Files.isRegularFile(file) ? HexFormat.of().formatHex(Files.readAllBytes(file)) : "");
            }
        }
        return contents;
    }

    /** The tool has the drop-in's library in itself, and finds the product from its own place. */
    private Path sanitizedTool() throws IOException {
        Files.createSymbolicLink(
                suites.resolve("libferrohsm-pkcs11.so"), Product.built().library());
        return Files.copy(
                Sanitized.with("asan").library().resolveSibling("softhsm2/softhsm2-util"),
                Files.createDirectory(suites.resolve("softhsm2")).resolve("softhsm2-util"));
    }

    private Outcome runSuite(Home home, String name, Path tool) {
        return Programs.run(
                suites,
                home.environment(),
                List.of(
                        "sh",
                        SUITE.toString(),
                        name,
                        tool.toString(),
                        DROP_IN.resolve("libsofthsm2.so").toString()));
    }

    @Test
    @Timeout(600)
    void two_suites_run_at_once_leave_no_process_and_change_no_byte_of_the_users_store() throws Exception {
        Home home = new Home(folder);
        home.newToken("own");
        Path sanitized = sanitizedTool();
        Map<Path, String> before = contents(folder);

        CompletableFuture<Outcome> first = CompletableFuture.supplyAsync(() -> runSuite(home, "first", sanitized));
        runSuite(home, "second", DROP_IN.resolve("softhsm2-util")).succeeded();
        first.get().succeeded();

        awaitDaemons();
        assertTrue(before.equals(contents(folder)), "the user's files have changed");
        assertEquals(
                List.of(suites.resolve("first/tokens")),
                List.copyOf(contents(suites.resolve("first/tokens")).keySet()));
    }

    /** Every program of the drop-in has ended, so no daemon may stay. */
    private void awaitDaemons() {
        HsmConfig store = HsmConfig.load(Map.of("FERROHSM_STORE", "softhsm2:" + suites));
        while (!new PrivateDaemons().of(store).isEmpty()) {
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(50));
        }
    }

    @Test
    @Timeout(600)
    void tokens_are_subfolders_that_can_be_copied_merged_and_removed_also_those_that_release_1_1_0_wrote() {
        Programs.run(
                        suites,
                        new Home(folder).environment(),
                        List.of(
                                "bash",
                                SUITE.resolveSibling("softhsm2-folders.sh").toString(),
                                Product.built().root().toString(),
                                SUITE.resolveSibling("released/1.1.0/dropin.zip")
                                        .toString()))
                .succeeded();
    }

    @Test
    void the_library_hides_new_mechanisms_only_from_a_program_that_asks_for_that() {
        Home home = new Home(folder).byDefault();
        String mlDsa = "(?s).*(ML-DSA|mechtype-0x1D,).*";
        assertTrue(home.pkcs11Tool("--list-mechanisms").succeeded().text().matches(mlDsa));
        home.configure("slots.new-mechanisms = false\n");
        try {
            assertFalse(
                    home.pkcs11Tool("--list-mechanisms").says("ECDSA").text().matches(mlDsa));
        } finally {
            home.endPrivateDaemons();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"embedded", "auto", "daemon"})
    void the_library_erases_no_token_and_counts_no_pin_while_softhsm2_conf_is_set(String mode) {
        Home home = new Home(folder).with("FERROHSM_MODE", mode);
        home.configure("daemon.socket = " + home.socket() + "\npin.argon2.memory-kib = 19456\npin.tries = 1\n");
        home.with("FERROHSM_STORE", "").newToken("own");
        Optional<Daemon> daemon = mode.equals("daemon") ? Optional.of(home.daemon()) : Optional.empty();
        Map<String, String> environment = new HashMap<>(home.environment());
        environment.remove("FERROHSM_SOCKET");
        environment.put("SOFTHSM2_CONF", "softhsm2.conf");
        try {
            for (String pin : List.of("wrong", Home.SO_PIN)) {
                initialise(environment, 0, pin).failed().says("unset SOFTHSM2_CONF");
            }
            initialise(environment, 1, "1234").succeeded();
            environment.remove("SOFTHSM2_CONF");
            initialise(environment, 0, Home.SO_PIN).succeeded();
        } finally {
            daemon.ifPresent(Daemon::close);
            home.endPrivateDaemons();
        }
    }

    private Outcome initialise(Map<String, String> environment, int slot, String soPin) {
        String line = "pkcs11-tool --module \"$0\" --init-token --label test --slot " + slot + " --so-pin " + soPin;
        return Programs.run(
                folder,
                environment,
                List.of("sh", "-c", line, Product.built().library().toString()));
    }
}
