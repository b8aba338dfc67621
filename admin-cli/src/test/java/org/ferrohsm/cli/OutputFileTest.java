// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.ferrohsm.cli.Operator.Outcome;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Where the command writes its results, and what it leaves alone. */
class OutputFileTest {

    @TempDir
    Path folder;

    Operator operator;

    @BeforeEach
    void makeToken() throws IOException {
        operator = new Operator(folder);
        operator.hasToken("demo");
        operator.makesKey("ec:P-256", "ca");
    }

    private String at(String name) {
        return folder.resolve(name).toString();
    }

    private void makesAuthority() {
        operator.succeeds("cert", "self-sign", "ca", "--ca", "--subject", "CN=Example", "--pin", "env:PIN");
    }

    @Test
    void files_whose_names_begin_like_that_of_the_result_stay() throws IOException {
        List<String> names = List.of("key.part", "all.part", "list.part", "list.new", "list.new.part");
        for (String name : names) {
            Files.writeString(folder.resolve(name), "mine");
        }
        makesAuthority();
        operator.succeeds("key", "export", "ca", "--out", at("key"));
        operator.succeeds("backup", "create", at("all"));
        operator.succeeds("cert", "crl", "ca", "--pin", "env:PIN", "--out", at("list"));
        for (String name : names) {
            assertEquals("mine", Files.readString(folder.resolve(name)), name);
        }
        try (Stream<Path> files = Files.list(folder)) {
            assertEquals(
                    4, files.filter(file -> file.toString().endsWith(".part")).count());
        }
    }

    @Test
    void a_file_in_the_place_of_a_waiting_list_is_not_replaced() throws IOException {
        makesAuthority();
        Path mine = Files.writeString(folder.resolve("list.unsigned"), "mine");
        Outcome outcome = operator.runs("cert", "crl", "ca", "--pin", "env:PIN", "--out", at("list"));
        assertTrue(outcome.err().contains("is not a list that waits for approval"), outcome.err());
        assertEquals("mine", Files.readString(mine));
    }

    @Test
    void a_result_can_have_the_longest_name() {
        operator.succeeds("key", "export", "ca", "--out", at("k".repeat(255)));
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void a_named_pipe_gets_the_result() throws Exception {
        assertEquals(0, new ProcessBuilder("mkfifo", at("pipe")).start().waitFor());
        CompletableFuture<String> read = CompletableFuture.supplyAsync(() -> {
            try {
                return Files.readString(folder.resolve("pipe"));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
        makesAuthority();
        operator.succeeds("cert", "crl", "ca", "--pin", "env:PIN", "--format", "pem", "--out", at("pipe"));
        assertTrue(read.get(1, TimeUnit.MINUTES).startsWith("-----BEGIN X509 CRL-----"));
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void a_device_that_loses_the_result_fails_the_command() {
        operator.succeeds("key", "export", "ca", "--out", "/dev/null");
        Outcome outcome = operator.runs("key", "export", "ca", "--out", "/dev/full");
        assertTrue(outcome.err().contains("cannot write the whole result to /dev/full"), outcome.err());
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void the_only_copy_of_something_never_goes_to_a_device() {
        Outcome outcome = operator.runs("audit", "prune", "/dev/null");
        assertTrue(outcome.err().contains("must be on a disk"), outcome.err());
        assertEquals("0", operator.recorded("seq").get(0));
    }

    @Test
    void a_dash_never_becomes_the_name_of_a_backup_or_of_a_folder_with_secrets() {
        for (String line : List.of("backup create -", "client kmip web --out - --pin env:PIN")) {
            Outcome outcome = operator.runs(line.split(" "));
            assertTrue(outcome.err().contains("must be on a disk"), outcome.err());
        }
        assertFalse(Files.exists(Path.of("-")));
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void a_pipe_that_sudo_has_closed_is_explained() {
        Outcome outcome = operator.runs("key", "export", "ca", "--out", "/dev/fd/99999");
        assertTrue(outcome.err().contains("is not an open pipe"), outcome.err());
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void a_link_is_not_followed() throws IOException {
        Files.createSymbolicLink(folder.resolve("device"), Path.of("/dev/null"));
        Files.createSymbolicLink(folder.resolve("dangling"), folder.resolve("elsewhere"));
        for (String link : List.of("device", "dangling")) {
            Outcome outcome = operator.runs("key", "export", "ca", "--out", at(link));
            assertTrue(outcome.err().contains("already exists"), outcome.err());
        }
        assertFalse(Files.exists(folder.resolve("elsewhere")));
    }
}
