// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.ferrohsm.cli.Operator.Outcome;
import org.ferrohsm.cli.output.ExitCode;
import org.ferrohsm.core.config.DropInStore;
import org.ferrohsm.core.governance.ApproverFiles;
import org.ferrohsm.sandbox.Wasm;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What the drop-in's store refuses because other users can write to its folder, and how its owner goes on. */
@Tag("slow")
@EnabledOnOs(OS.LINUX)
class DropInStoreTest extends LineTest {
    private static final String SO = " --so-pin env:SO_PIN";

    private Path subfolder;

    @BeforeEach
    void makeDropInToken() throws IOException {
        Files.createDirectory(folder.resolve("tokens"));
        useDropIn();
        run(ExitCode.OK, "token init --label test --pin env:PIN" + SO);
        subfolder = new DropInStore(folder.resolve("tokens")).tokens().get(0);
    }

    private Path inStore(String name) {
        return subfolder.resolve(name);
    }

    private void write(String name, String text) throws IOException {
        Files.createDirectories(inStore(name).getParent());
        Files.writeString(inStore(name), text);
    }

    private void useDropIn() {
        operator.environment().put("FERROHSM_STORE", "softhsm2:" + folder.resolve("tokens"));
    }

    /** Opens the folder as an ordinary store, with the lines that a refusal gives. */
    private void follow(String refusal) throws IOException {
        Files.write(
                operator.configuration(),
                Pattern.compile("`([a-z0-9.]+ = [^`]+)`")
                        .matcher(refusal)
                        .results()
                        .map(line -> line.group(1))
                        .distinct()
                        .toList());
        operator.environment().remove("FERROHSM_STORE");
    }

    private String refused(String line, String what) {
        Outcome outcome = operator.runs(line.replace("%", folder + "/").split(" "));
        assertNotEquals(0, outcome.code(), outcome::toString);
        assertContains(outcome.err(), "the drop-in's store cannot use " + what);
        return outcome.err();
    }

    private String doctor() {
        return operator.runs("doctor").out();
    }

    @Test
    void a_seal_with_a_file_is_neither_added_nor_opened_and_its_owner_keeps_the_keys() throws IOException {
        operator.makesKey("aes:256", "kept");
        write("seals/other.conf", "type = file\npath = " + folder.resolve("other.key") + "\n");
        String refusal = refused("seal add other", "anything that needs seal.folder");
        assertFalse(Files.exists(folder.resolve("other.key")));

        follow(refusal);
        run(ExitCode.OK, "seal add other");
        useDropIn();
        assertContains(user("key list").out(), "kept");
        assertContains(doctor(), "the drop-in does not read " + inStore("seals"));

        follow(refusal);
        run(ExitCode.OK, "seal remove default --yes");
        useDropIn();
        follow(refused("key list --pin env:PIN", "anything that needs seal.folder"));
        assertContains(user("key list").out(), "kept");

        run(ExitCode.OK, "seal add default");
        useDropIn();
        run(ExitCode.OK, "seal remove other --yes");
        assertContains(user("key list").out(), "kept");
    }

    @Test
    void no_address_is_contacted_and_no_program_runs_that_a_file_names() throws IOException {
        try (ServerSocketChannel server =
                ServerSocketChannel.open().bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))) {
            server.configureBlocking(false);
            String address = "http://127.0.0.1:" + server.socket().getLocalPort();
            write("cosigners/ams.conf", "address = " + address + "\ntoken-file = token\n");
            write("cosigners/token", "secret");
            write("s3.key", "credentials-command = /usr/bin/touch " + folder.resolve("ran") + "\n");
            write("service/tls.crt", "");

            String said = doctor();
            assertNull(server.accept());
            for (String name : List.of("cosigners", "s3.key", "service")) {
                assertContains(said, "the drop-in does not read " + inStore(name));
            }
            refused("backup verify s3:" + address + "/bucket/hsm", "anything that needs audit.anchor.s3.key.file");
            assertFalse(Files.exists(folder.resolve("ran")));
        }
    }

    @Test
    void a_damaged_token_does_not_make_the_other_one_the_default() throws IOException {
        run(ExitCode.OK, "token init --label other --pin env:PIN" + SO);
        write(DropInStore.TOKEN_FILE, "something else");
        assertContains(run(ExitCode.AMBIGUOUS, "key list --pin env:PIN").err(), "--token");
        run(ExitCode.OK, "key list --pin env:PIN --token other");
    }

    @Test
    void an_import_makes_no_token_beside_a_damaged_one_that_may_have_its_label()
            throws IOException, InterruptedException {
        Script.run(folder, """
                mkdir old
                echo "directories.tokendir = $PWD/old" > conf
                SOFTHSM2_CONF="$PWD/conf" softhsm2-util --init-token --free --label test --so-pin 123456 --pin $1
                """);
        write(DropInStore.TOKEN_FILE, "something else");
        Outcome outcome = operator.runs(("import softhsm " + folder.resolve("old") + " --pin env:PIN" + SO).split(" "));
        assertNotEquals(0, outcome.code(), outcome::toString);
        assertContains(outcome.err(), DropInStore.TOKEN_FILE);
        assertEquals(List.of(subfolder), new DropInStore(folder.resolve("tokens")).tokens());
    }

    @Test
    void a_webhook_is_refused() throws IOException {
        Files.writeString(folder.resolve("url"), "https://chat.example/hook");
        String add = "webhook add team --format slack --url file:%url" + SO;
        refused(add, "anything that needs serve.folder");
        refused(add + " --out %service", "a webhook");
    }

    @Test
    void what_needs_no_configuration_still_works() throws IOException {
        Files.writeString(folder.resolve("ferrohsm.json"), """
                {"ferrohsm-apply": 1, "tokens": {"test": {"keys": {"files": {"type": "aes:256"}}}}}
                """);
        user("apply %ferrohsm.json" + SO);
        run(ExitCode.OK, "backup create %backup");
        run(ExitCode.OK, "backup verify %backup");
        run(ExitCode.OK, "audit verify");
        assertFalse(doctor().contains("cannot use"));
    }

    @Test
    void a_module_of_a_policy_is_neither_added_nor_run() throws IOException {
        byte[] module = Wasm.deciding("i32.const 1");
        Files.write(folder.resolve("it.wasm"), module);
        Files.writeString(folder.resolve("policy"), """
                {"ferrohsm-policy": 3, "version": 1, "default": "allow",
                 "administration": {"approvals": [{"group": "board", "count": 1}]},
                 "rules": [{"name": "it", "keys": {"tags": ["it"]}, "operations": ["sign"], "module": {"sha256": "%s"}}]}
                """.formatted(Wasm.sha256(module)));
        operator.makesKey("ec:P-256", "pay", "--tags", "it");
        ApproverFiles.write(folder.resolve("olga"), Operator.NEXT);
        run(ExitCode.OK, "approver enroll olga --group board --public %olga.pub" + SO);
        String apply = "policy apply %policy --module %it.wasm" + SO;

        follow(refused(apply, "a policy's module"));
        approve(run(ExitCode.APPROVAL_NEEDED, apply));
        run(ExitCode.OK, apply);
        useDropIn();
        refused("key sign pay --in %policy --out %signature --pin env:PIN", "a policy's module");
        assertContains(doctor(), "cannot use a policy's module");
    }

    @ParameterizedTest
    @ValueSource(strings = {"ferrohsm.token", "seal.key", "anchors", "anchors/seen"})
    void a_symbolic_link_is_refused(String name) throws IOException {
        write("anchors/seen", "");
        Path link = inStore(name);
        Files.createSymbolicLink(link, Files.move(link, folder.resolve("elsewhere")));
        assertContains(doctor(), "cannot use the link " + link);
        refused("token list", "the link " + link);
        Files.delete(link);
        Files.move(folder.resolve("elsewhere"), link);
        assertEquals(
                List.of("test"), run(ExitCode.OK, "token list --json").json().findValuesAsText("label"));
    }

    @Test
    void a_hard_link_is_refused_unless_both_names_are_in_the_folder() throws IOException {
        Files.createLink(inStore(".seal.key-left-by-a-crash"), inStore("seal.key"));
        run(ExitCode.OK, "token list");
        Files.createLink(inStore("store.db-shm"), Files.writeString(folder.resolve("other"), "kept"));
        refused("token list", "the link " + inStore("store.db-shm"));
        assertEquals("kept", Files.readString(folder.resolve("other")));
    }

    @Test
    void a_rollback_journal_in_a_folder_of_release_1_1_0_is_refused() throws IOException {
        Path journal =
                Files.createDirectories(folder.resolve("old/ferrohsm-softhsm2")).resolve("store.db-journal");
        Files.createFile(journal);
        refused("token list --store softhsm2:%old", "the file " + journal);
    }
}
