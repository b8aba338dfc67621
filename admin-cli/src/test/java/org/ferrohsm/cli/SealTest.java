// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import org.ferrohsm.core.boot.HsmConfig;
import org.ferrohsm.core.boot.HsmRuntime;
import org.ferrohsm.core.boot.HsmSeals;
import org.ferrohsm.core.secret.SecretBytes;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class SealTest extends SealCommands {

    @Test
    void a_store_that_is_back_to_its_key_file_has_its_first_entry_again() {
        operator.hasToken("demo");
        byte[] first = entry();
        assertEquals(2, first[0]);
        run(0, "seal add spare --type file");
        assertEquals(2, entry()[0]);
        assertTrue(entry().length > first.length);
        assertTrue(run(2, "seal rotate spare").contains("is never overwritten"));
        run(0, "seal remove spare --yes");
        assertArrayEquals(first, entry());
        assertTrue(run(8, "seal remove default --yes").contains("the last seal"));
        assertEquals(2, operator.records("--operation", "SEAL_CHANGE").size());
    }

    @Test
    void the_key_file_can_only_go_once_the_shares_have_been_shown_to_work() throws IOException {
        run(0, "seal add paper" + SHARES);
        assertEquals("rw-------", PosixFilePermissions.toString(Files.getPosixFilePermissions(folder.resolve("a"))));
        assertTrue(operator.runs("doctor")
                .out()
                .contains("a key file still opens the store without any of the other seals; to start unattended"));
        run(8, "seal remove default --yes");
        run(8, "seal remove default --yes --secret file:@a");
        operator.types(Files.readString(folder.resolve("c")).strip());
        run(0, "seal remove default --yes --secret file:@a --secret ask");
        assertTrue(run(13, "seal status").contains("needs 2 of 3 shares"));
        assertTrue(run(13, "token list").contains("ferrohsm seal unseal"));
    }

    @Test
    void a_backup_opens_with_any_seal_that_the_store_had() throws IOException {
        operator.hasToken("demo");
        operator.environment().putAll(Map.of("OLD", "the first passphrase", "NEW", "the second passphrase"));
        run(2, "seal add words --passphrase env:PIN");
        run(0, "seal add words --passphrase env:OLD");
        run(0, "seal rotate words --passphrase env:NEW");
        run(0, "seal add paper" + SHARES);
        assertTrue(run(0, "backup create @backup").contains("default, words, paper"));
        Files.move(folder.resolve("seal.key"), folder.resolve("away"));

        assertTrue(run(13, "backup verify @backup").contains("cannot be restored here"));
        assertTrue(run(10, "backup verify @backup --secret env:OLD").contains("the passphrase is wrong"));
        assertFalse(run(0, "backup verify @backup --secret env:NEW").contains("cannot be restored here"));
        assertTrue(run(13, "backup restore @backup --store sqlite:@new.db --secret file:@b")
                .contains("needs more shares"));
        run(0, "backup restore @backup --store sqlite:@new.db --secret file:@b --secret file:@c");
        Files.move(folder.resolve("away"), folder.resolve("seal.key"));
        assertTrue(run(0, "token list --store sqlite:@new.db").contains("demo"));
    }

    @Test
    void every_seal_has_to_take_a_new_root_key() throws IOException {
        run(0, "seal add paper" + SHARES);
        run(0, "seal add spare --type file");
        run(14, "seal rotate-root");
        assertTrue(run(8, "seal rotate-root --yes --secret file:@a --secret env:PIN")
                .contains("needs 2 of 3 shares"));
        Files.delete(folder.resolve("seal.key"));
        assertTrue(run(8, "seal rotate-root --yes").contains("the seal default cannot take"));
        run(0, "seal remove default --yes");
        assertTrue(run(0, "seal rotate-root --yes --secret file:@a --secret file:@c")
                .contains("root key 2"));
        assertEquals(3, entry()[0]);
        run(0, "backup create @backup");
        assertFalse(run(0, "backup verify @backup --secret file:@a --secret file:@b")
                .contains("cannot be restored"));
    }

    @Test
    void an_interrupted_rotation_is_reported_and_can_be_finished_in_a_copy_or_a_restored_backup() {
        operator.hasToken("demo");
        try (HsmRuntime runtime = HsmRuntime.open(HsmConfig.load(operator.environment()))) {
            runtime.seals().rotation().start(runtime.newApplication("test"), SecretBytes.adopt(new byte[0]));
        }
        assertTrue(run(0, "seal status").contains("root key 1 stays valid"));
        assertTrue(operator.runs("doctor").out().contains("ferrohsm seal rotate-root"));
        run(0, "seal add spare --type file");
        run(0, "backup create @backup");
        run(0, "backup restore @backup --store sqlite:@restored.db");
        run(0, "store copy sqlite:@copy.db");
        for (String store : List.of(" --store sqlite:@restored.db", " --store sqlite:@copy.db")) {
            assertTrue(run(0, "seal rotate-root" + store).contains("had already started"));
            assertTrue(run(0, "token list" + store).contains("demo"));
            run(0, "audit verify" + store);
        }
    }

    @Test
    void a_minimum_holds_for_every_seal_from_the_start() throws IOException {
        Files.writeString(folder.resolve("ferrohsm.seal"), "thirty-two bytes, as if by systemd");
        operator.environment().put("CREDENTIALS_DIRECTORY", folder.toString());
        String plain = Files.readString(operator.configuration());
        Files.writeString(operator.configuration(), plain + "seal.allow = credential shares:3\n");
        assertTrue(run(13, "token list").contains("ferrohsm seal init"));
        assertSays("lost with this machine", run(0, "seal init unit --type credential"));
        run(2, "seal init again --type credential");
        String findings = operator.runs("doctor").out();
        assertTrue(findings.contains("if the only seal is lost") && !findings.contains("seal.key"), findings);
        run(8, "seal add default");
        run(8, "seal add paper" + SHARES);
        assertFalse(Files.exists(folder.resolve("a")) || Files.exists(folder.resolve("seal.key")));
        run(0, "audit verify");

        Files.writeString(operator.configuration(), plain + "seal.allow = shares\n");
        assertTrue(run(13, "token list").contains("has the credential seal unit"));
    }

    @Test
    void an_approval_allows_exactly_one_change() throws IOException {
        operator.hasToken("demo");
        govern("");

        String refusal = run(17, "seal add paper" + SHARES);
        assertTrue(run(0, "approval list --output json").contains("add the shares seal paper (2 of 3 shares)"));
        approve(refusal, "");
        run(17, "seal add paper --type file");
        run(0, "seal add paper" + SHARES);
        run(17, "seal remove paper --yes");
        run(0, "audit verify");
    }

    @Test
    void an_erased_token_has_no_say_in_seals_and_backups_until_it_holds_a_key_again() throws IOException {
        operator.hasToken("demo");
        govern(APPROVED_BACKUPS);
        run(17, "backup create @backup");
        String erase = "token init --token demo --label erased --yes --so-pin env:SO_PIN --pin env:PIN";
        approve(run(17, erase), "");
        String erased = run(17, erase);
        assertSays("the token has been erased, and its new user PIN needs approval", erased);
        assertSays("`ferrohsm token unlock --token slot:0`", erased);
        approve(erased, "");
        run(0, "token unlock --token slot:0 --so-pin env:SO_PIN --new-pin env:PIN");

        run(0, "backup create @backup");
        run(0, "seal rotate-root --yes");
        run(0, "audit verify");

        operator.makesKey("aes:256", "new");
        run(17, "backup create @later");
        run(17, "seal rotate-root --yes");
    }

    @Test
    void a_token_that_was_initialised_twice_before_its_policy_keeps_its_say_while_it_has_no_keys() throws IOException {
        operator.hasToken("demo");
        run(0, "token init --token demo --label corrected --yes --so-pin env:SO_PIN --pin env:PIN");
        govern("");

        run(17, "seal add mine --type file");
    }

    private byte[] entry() {
        return new HsmSeals(HsmConfig.load(operator.environment()))
                .peek()
                .orElseThrow()
                .bytes();
    }
}
