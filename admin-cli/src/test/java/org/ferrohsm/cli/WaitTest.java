// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.ferrohsm.cli.app.FerroHsm;
import org.ferrohsm.cli.command.Invocation;
import org.ferrohsm.core.governance.approval.Verdict;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import picocli.CommandLine;

@Tag("slow")
@Timeout(300)
class WaitTest extends CliTest {
    private static final Voter ANN = Voter.named("ann");
    private static final Voter BOB = Voter.named("bob");
    private static final String USER = " --pin env:PIN";
    private static final String SO = " --so-pin env:SO_PIN";
    private static final String SIGN = "key sign release --in @/data --out @/data.sig" + USER;

    /** Everything that a policy can make wait, does. */
    private static final String POLICY = """
            {"ferrohsm-policy": 3, "version": %d, "default": "allow",
             "administration": {"approvals": [{"group": "all", "count": 1}],
                                "backups": "approve"},
             "rules": [
              {"name": "use", "keys": {"labels": ["*"]}, "approvals": [{"group": "all", "count": 1}],
               "operations": ["sign", "verify", "encrypt", "decrypt", "destroy"]},
              {"name": "pair", "keys": {"tags": ["pair"]}, "approvals": [{"group": "all", "count": 2}],
               "operations": ["sign"]}]}
            """;

    @BeforeEach
    void putPolicyInForce() throws IOException {
        operator.hasToken("demo");
        Files.writeString(folder.resolve("data"), "version 1.0");
        Files.writeString(folder.resolve("1.json"), POLICY.formatted(1));
        Files.writeString(folder.resolve("2.json"), POLICY.formatted(2));
        for (Voter voter : List.of(ANN, BOB)) {
            free("approver enroll " + voter.name() + " --group all --public " + voter.writePublicKey(folder) + SO);
        }
        free("key generate --type ec:P-256 --label release" + USER);
        approved("policy apply @/1.json" + SO);
    }

    private Operator.Outcome unattended(String line) {
        return Voter.watching(operator, line, remark -> {});
    }

    private Operator.Outcome free(String line) {
        Operator.Outcome outcome = unattended(line);
        assertEquals(0, outcome.code(), line + ": " + outcome.err());
        return outcome;
    }

    private Operator.Outcome whenWaiting(String line, Runnable action) {
        return Voter.watching(operator, line, remark -> {
            if (remark.startsWith("Waiting for")) {
                action.run();
            }
        });
    }

    private void approved(String line) {
        Operator.Outcome outcome = whenWaiting(line + " --wait", () -> ANN.votes(operator, Verdict.APPROVE));
        assertEquals(0, outcome.code(), line + ": " + outcome.err());
        assertTrue(outcome.err().contains("Approved by ann."), line + " asked nobody");
        assertEquals("", free("approval list").out(), line + " left a request behind");
    }

    @Test
    void every_verb_takes_the_option() {
        PrintWriter nowhere = new PrintWriter(Writer.nullWriter());
        CommandLine root = FerroHsm.commandLine(new Invocation(operator.environment(), nowhere, nowhere, operator));
        for (CommandLine noun : root.getSubcommands().values()) {
            for (CommandLine verb : noun.getSubcommands().values()) {
                var option = verb.getCommandSpec().findOption("--wait");
                assertNotNull(option, verb.getCommandSpec().qualifiedName());
                assertTrue(option.inherited(), verb.getCommandSpec().qualifiedName());
            }
        }
    }

    @Test
    void every_use_and_change_of_a_key_finishes_once_it_is_approved() {
        free("key generate --type aes:256 --label files" + USER);
        free("key generate --type rsa:2048 --usage decrypt --label inbox" + USER);
        for (String line : List.of(
                "key sign release --in @/data --out @/data.sig",
                "key verify release --in @/data --signature @/data.sig",
                "key encrypt files --in @/data --out @/aes",
                "key decrypt files --in @/aes --out @/aes.txt",
                "key encrypt inbox --in @/data --out @/rsa",
                "key decrypt inbox --in @/rsa --out @/rsa.txt",
                "cert request release --subject web --name web.example --out @/web.csr",
                "cert self-sign release --ca --subject Acme",
                // This one also destroys the first certificate, which the rule selects.
                "cert self-sign release --ca --subject Acme --out @/root.pem",
                "cert sign release --request @/web.csr --days 30 --out @/web.pem",
                "cert destroy release --yes",
                "key rotate release --yes",
                "key tag release --tags pair",
                "key retire files --yes",
                "key archive files",
                "key recall files",
                "key compromise files --yes",
                "key trash files",
                "key restore files",
                "key destroy inbox --yes")) {
            approved(line + USER);
        }
        free("key suspend release" + USER);
        approved("key resume release" + USER);
    }

    @Test
    void every_change_to_the_token_and_the_store_finishes_once_it_is_approved() {
        free("user request alice --out @/alice.request");
        for (String line : List.of(
                "policy apply @/2.json" + SO,
                "approver enroll bob --group all,more --public @/bob.key.pub" + SO,
                "client add ci --owner dev --allow sign --keys release" + SO,
                "client token ci" + SO,
                "client jwt ci --issuer https://id.example --subject job --audience hsm --out @/" + SO,
                "issuer create login --url https://own.example --audience shop" + SO,
                "issuer update login --audience bank" + SO,
                "user add alice --request @/alice.request" + SO,
                "token set-pin --new-pin env:PIN" + USER,
                "token unlock --new-pin env:PIN" + SO,
                "seal add paper --threshold 2 --share @/a --share @/b",
                "seal remove paper --yes",
                "backup create @/backup",
                "token init --token demo --label demo --yes" + SO + USER)) {
            approved(line);
        }
    }

    @Test
    void each_vote_is_printed_after_the_link_and_the_pin_is_asked_for_once() throws IOException {
        Files.writeString(operator.configuration(), "serve.url = https://hsm.example\n", StandardOpenOption.APPEND);
        free("key generate --type ec:P-256 --label both --tags pair" + USER);
        operator.types(Operator.PIN);
        Operator.Outcome outcome =
                Voter.watching(operator, "key sign --wait both --in @/data --out @/data.sig", remark -> {
                    if (remark.startsWith("Waiting for")) {
                        ANN.votes(operator, Verdict.APPROVE);
                    } else if (remark.startsWith("Approved by ann")) {
                        BOB.votes(operator, Verdict.APPROVE);
                    }
                });
        assertEquals("""
                Waiting for two of "all" to approve: sign once with the key "both"
                  https://hsm.example/#/requests/ID
                Approved by ann; one more of "all" is needed.
                Approved by bob.
                """, outcome.err().replaceAll("[0-9a-f-]{36}", "ID"));
        assertEquals(0, outcome.code());
    }

    @Test
    void a_denial_ends_with_8_and_leaves_no_file() {
        for (String line : List.of(SIGN, "seal add paper --threshold 2 --share @/data.sig --share @/b")) {
            Operator.Outcome outcome = whenWaiting(line + " --wait", () -> BOB.votes(operator, Verdict.DENY));
            assertEquals(8, outcome.code(), outcome.err());
            assertTrue(outcome.err().contains("was denied by bob"), outcome.err());
            assertFalse(Files.exists(folder.resolve("data.sig")));
        }
    }

    @Test
    void giving_up_ends_with_17_and_the_next_run_finds_the_request() {
        Operator.Outcome outcome = unattended(SIGN + " --wait=0s");
        assertEquals(17, outcome.code());
        assertTrue(outcome.err().contains("is still open"), outcome.err());
        ANN.votes(operator, Verdict.APPROVE);
        assertEquals("", free(SIGN + " --wait 10m").err());
    }

    @Test
    void a_new_policy_makes_it_ask_again() {
        AtomicInteger asked = new AtomicInteger();
        Operator.Outcome outcome = whenWaiting("--wait " + SIGN, () -> {
            if (asked.incrementAndGet() == 1) {
                approved("policy apply @/2.json" + SO);
            } else {
                ANN.votes(operator, Verdict.APPROVE);
            }
        });
        assertEquals(0, outcome.code(), outcome.err());
        assertEquals(2, asked.get());
    }

    @Test
    void a_file_that_changes_meanwhile_is_not_signed() {
        Operator.Outcome outcome = whenWaiting(SIGN + " --wait", () -> {
            try {
                Files.writeString(folder.resolve("data"), "version 6.6");
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
            ANN.votes(operator, Verdict.APPROVE);
        });
        assertEquals(8, outcome.code(), outcome.err());
        assertTrue(outcome.err().contains("changed while the command waited"), outcome.err());
        assertFalse(Files.exists(folder.resolve("data.sig")));
    }

    @Test
    void a_rotation_meanwhile_closes_the_request() {
        Operator.Outcome outcome = whenWaiting(SIGN + " --wait", () -> approved("key rotate release --yes" + USER));
        assertEquals(8, outcome.code(), outcome.err());
        assertTrue(outcome.err().contains("the key was rotated while the command waited"), outcome.err());
    }

    @Test
    void a_key_that_is_suspended_meanwhile_is_named_as_the_cause() {
        Operator.Outcome outcome = whenWaiting(SIGN + " --wait", () -> {
            ANN.votes(operator, Verdict.APPROVE);
            free("key suspend release" + USER);
        });
        assertEquals(8, outcome.code(), outcome.err());
        assertTrue(outcome.err().contains("the key has changed while the command waited"), outcome.err());
    }

    @Test
    void the_lines_of_a_shell_wait_if_the_shell_does() throws IOException {
        Files.writeString(folder.resolve("script"), "key rotate release --yes" + USER + "\n");
        approved("shell @/script");
    }

    @Test
    void a_wrong_time_or_a_file_in_the_way_is_refused_before_anybody_is_asked() throws IOException {
        assertTrue(unattended(SIGN + " --wait=soon").err().contains("not a length of time"));
        Files.createFile(folder.resolve("data.sig"));
        assertTrue(unattended(SIGN + " --wait").err().contains("already exists"));
        assertEquals("", free("approval list").out());
    }
}
