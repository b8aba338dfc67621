// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Base64;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import org.ferrohsm.core.boot.Machine;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.governance.approval.Verdict;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
@Timeout(300)
class ApplyTest extends ApplyFixture {
    @Test
    void the_first_change_happens_whole_once_approved_and_a_second_run_changes_nothing() throws IOException {
        JsonNode first = applies(17, "");
        assertTrue(first.get("new").asBoolean());
        assertEquals(first.get("request"), applies(17, "").get("request"));
        assertFalse(first.toString().contains("SECRET"));
        assertEquals(
                "",
                exits(0, "key list" + USER).out()
                        + exits(0, "approver list").out()
                        + exits(0, "client list").out());

        ANN.votes(operator, Verdict.APPROVE);
        assertEquals("pending", applies(17, "").get("status").asText());
        assertTrue(exits(0, "approval show " + first.get("request").asText())
                .out()
                .contains("ann; one more of \"admins\""));
        BOB.votes(operator, Verdict.APPROVE);
        assertEquals("applied", applies(0, "").get("status").asText());
        assertEquals(1, exits(0, "token list --json").json().size());
        assertTrue(Files.readString(clients().resolve("0-team.webhook"))
                .contains("url https://chat.example/hooks/SECRET\n"));
        assertEquals(
                "rw-------",
                PosixFilePermissions.toString(
                        Files.getPosixFilePermissions(clients().resolve("ci.jwt"))));
        exits(17, "key sign release --in @/policy.json --out @/signature" + USER);
        exits(0, "key encrypt files --in @/policy.json --out @/encrypted" + USER);

        List<String> before = changes();
        String credential = Files.readString(clients().resolve("ci.jwt"));
        assertEquals(
                "Nothing to change in the token acme.", exits(0, APPLY).out().split("\n", 2)[0]);
        assertEquals(before, changes());
        assertEquals(credential, Files.readString(clients().resolve("ci.jwt")));
        exits(0, "audit verify");
    }

    @Test
    void a_dry_run_shows_the_difference_and_leaves_no_token_request_or_file() throws IOException {
        assertTrue(exits(0, APPLY + " --dry-run")
                .out()
                .contains("+ credential ci: issuer https://ci.example; subject repo:acme/app; audience hsm;"));
        assertEquals("", exits(0, "token list").out());
        operator.hasToken("acme");
        List<String> before = changes();
        assertEquals("planned", applies(0, " --dry-run").get("status").asText());
        assertEquals(before, changes());
        assertEquals("", exits(0, "key list" + USER).out());
        assertFalse(Files.exists(clients()));
    }

    @Test
    void a_person_a_client_and_a_rule_are_one_request_that_is_read_without_the_store(@TempDir Path laptop)
            throws IOException {
        setUp();
        edit("policy.json", "\"version\": 1", "\"version\": 2");
        edit("policy.json", "\"release\", \"count\": 2", "\"release\", \"count\": 1");
        edit(
                "ferrohsm.json",
                "\"people\": {",
                "\"people\": {\"cy\": {\"groups\": [\"admins\"], \"keys\": {\"cy\": \"cy.key.pub\"}},");
        edit("ferrohsm.json", "repo:acme/app", "repo:acme/other");
        String id = applies(17, "").get("request").asText();
        assertEquals(1, exits(0, "approval list --json").json().size());
        HsmException own = assertThrows(HsmException.class, () -> CY.votes(operator, Verdict.APPROVE));
        assertTrue(String.valueOf(own.getMessage()).contains("does not belong to an approver"), own.getMessage());

        exits(2, "approval export " + id + " --format 1 --out @/old");
        exits(0, "approval export " + id + " --out @/request");
        Operator offline = new Operator(laptop);
        offline.succeeds("approver", "keygen", laptop + "/key", "--passphrase", "env:PIN");
        String sign =
                "approval sign " + folder.resolve("request") + " --key @/key --passphrase env:PIN --yes --out @/vote";
        Operator.Outcome shown = Voter.watching(offline, sign, remark -> {});
        assertEquals(0, shown.code(), shown.err());
        String text = shown.out().replaceAll("\\s+", " ");
        assertTrue(
                text.matches(
                        ".*rule release: approvals 2 → 1 .*\\+ approver cy: .*subject repo:acme/app → repo:acme/other.*"),
                text);
        assertFalse(Files.exists(offline.database()));

        Files.delete(laptop.resolve("vote"));
        List<String> lines = Files.readAllLines(folder.resolve("request"));
        String altered = new String(Base64.getDecoder().decode(lines.get(1)), StandardCharsets.ISO_8859_1)
                .replace("acme/other", "acme/otter");
        Files.write(
                folder.resolve("request"),
                List.of(
                        lines.get(0),
                        Base64.getEncoder().encodeToString(altered.getBytes(StandardCharsets.ISO_8859_1))));
        Operator.Outcome refused = Voter.watching(offline, sign, remark -> {});
        assertEquals(10, refused.code());
        assertTrue(refused.err().contains("altered"), refused.err());
        assertFalse(Files.exists(laptop.resolve("vote")));
    }

    @Test
    void the_first_change_lists_what_was_slipped_in_before_it() {
        operator.hasToken("acme");
        exits(0, "approver enroll cy --group admins --public @/cy.key.pub" + SO);
        exits(0, "key generate --type aes:256 --label files" + USER);
        String first = applies(17, "").get("request").asText();
        approve();
        exits(0, "client add hidden --owner eve --allow sign --keys *" + SO);
        String credential =
                exits(0, "client token hidden --json" + SO).json().get("id").asText();

        String difference = applies(17, "").get("difference").toString();
        assertTrue(
                difference.contains("= client hidden: owners eve; allow sign; keys *; credentials " + credential),
                difference);
        assertTrue(
                difference.contains("= approver cy:")
                        && difference.contains("= key files: type aes:256; usage decrypt; origin generated"),
                difference);
        assertEquals(
                "superseded",
                exits(0, "approval show " + first + " --json")
                        .json()
                        .get("state")
                        .asText());
        exits(3, "policy show");
    }

    @Test
    void a_step_of_the_first_change_does_not_hide_the_rest_of_its_item() {
        operator.hasToken("acme");
        exits(0, "approver enroll bob --group admins --public @/bob.key.pub" + SO);
        exits(0, "client add ci --owner dev --allow verify --keys release" + SO);
        String credential =
                exits(0, "client token ci --json" + SO).json().get("id").asText();
        String difference = applies(17, "").get("difference").toString();
        assertTrue(difference.contains("= approver bob: person bob; key file "), difference);
        assertTrue(difference.contains("= client ci: owners dev; keys release; credentials " + credential), difference);
    }

    @Test
    void a_repeat_does_not_bring_back_an_approvers_key_that_was_replaced() {
        setUp();
        String replace = "approver enroll bob --group admins,release --public @/cy.key.pub" + SO;
        exits(17, replace);
        approve();
        exits(0, replace);
        for (int run = 0; run < 2; run++) {
            assertTrue(applies(0, "").get("notes").toString().contains(" of bob was removed or revoked"));
        }
        assertTrue(applies(17, " --again").get("difference").toString().contains("~ approver bob: key file "));
    }

    @Test
    void a_new_policy_by_itself_says_what_changes_too() throws IOException {
        setUp();
        edit("policy.json", "\"version\": 1", "\"version\": 2");
        edit("policy.json", "\"release\", \"count\": 2", "\"release\", \"count\": 1");
        assertEquals(
                "approvals 2 → 1 of release",
                exits(0, "policy diff @/policy.json --json")
                        .json()
                        .get(0)
                        .get("details")
                        .asText());
        exits(17, "policy apply @/policy.json" + SO);
        String id = exits(0, "approval list --json").json().get(0).get("id").asText();
        assertTrue(exits(0, "approval show " + id).out().contains("~ rule release: approvals 2 → 1"));
        exits(0, "approval export " + id + " --out @/new");
        assertTrue(Files.readString(folder.resolve("new")).startsWith("ferrohsm-approval-request 2 "));
    }

    @Test
    void a_webhook_that_was_replaced_by_hand_keeps_its_file() throws IOException {
        Files.writeString(folder.resolve("ferrohsm.json"), """
                {"ferrohsm-apply": 1, "tokens": {"acme": {"webhooks": {"team": {"format": "slack", "url": "file:slack.url"}}}}}""");
        operator.hasToken("acme");
        applies(0, "");
        exits(0, "webhook remove team" + SO);
        Files.deleteIfExists(clients().resolve("0-team.webhook"));
        exits(0, "webhook add team --format slack --url file:@/slack.url" + SO);
        String byHand = Files.readString(clients().resolve("0-team.webhook"));
        assertEquals("unchanged", applies(0, "").get("status").asText());
        assertEquals(byHand, Files.readString(clients().resolve("0-team.webhook")));
    }

    @Test
    void approvers_see_who_gets_a_webhooks_file_and_another_account_is_a_change() {
        setUp();
        String difference =
                applies(0, " --dry-run --account 4711").get("difference").toString();
        assertTrue(difference.contains("~ webhook team: account " + Machine.account() + " → uid:4711"), difference);
    }

    @Test
    void replacing_a_credentials_file_that_was_made_by_hand_is_reported() {
        operator.hasToken("acme");
        exits(0, "client add ci --owner dev --allow sign --keys release" + SO);
        exits(0, "client jwt ci --issuer https://old.example --subject app --audience hsm" + SO);
        applies(17, "");
        approve();
        assertTrue(applies(0, "").get("notes").toString().contains("which `ferrohsm client jwt` wrote"));
    }

    @Test
    void a_request_ends_when_its_change_has_been_made_by_hand() throws IOException {
        setUp();
        edit("ferrohsm.json", "\"clients\": {", "\"clients\": {\"x\": {\"owners\": [\"ops\"]},");
        change("");
        Files.writeString(folder.resolve("ferrohsm.json"), FILE);
        String id = applies(17, " --prune").get("request").asText();
        exits(0, "client remove x" + SO);
        assertEquals("unchanged", applies(0, " --prune").get("status").asText());
        assertEquals(
                "superseded",
                exits(0, "approval show " + id + " --json").json().get("state").asText());
    }

    @Test
    void a_denied_change_is_only_requested_again_on_demand() {
        operator.hasToken("acme");
        JsonNode denied = applies(17, "").get("request");
        ANN.votes(operator, Verdict.DENY);
        assertEquals(denied, applies(8, "").get("request"));
        assertEquals("", exits(0, "approval list").out());

        JsonNode revoked = applies(17, " --again").get("request");
        assertNotEquals(denied, revoked);
        assertEquals(revoked, applies(17, "").get("request"));
    }

    @Test
    void what_somebody_has_revoked_or_destroyed_is_only_reported() throws IOException {
        setUp();
        String id = exits(0, "client list --credentials --json")
                .json()
                .get(0)
                .get("id")
                .asText();
        exits(0, "client revoke ci " + id + SO);
        exits(0, "key destroy files --yes" + USER);
        for (int run = 0; run < 2; run++) {
            JsonNode repeat = applies(0, "");
            assertEquals("unchanged", repeat.get("status").asText());
            assertTrue(
                    repeat.toString().contains("The credential ci was removed")
                            && repeat.toString().contains("The key files was removed"),
                    repeat.toString());
        }
        assertFalse(Files.exists(clients().resolve("ci.jwt")));

        JsonNode request = applies(17, " --again").get("request");
        approve();
        assertEquals(request, applies(0, "").get("request"));
        assertTrue(Files.exists(clients().resolve("ci.jwt")));
    }

    @Test
    void only_prune_removes_and_never_a_key_or_an_issuer() throws IOException {
        setUp();
        Files.writeString(
                folder.resolve("ferrohsm.json"),
                FILE.replaceFirst("\"keys\": \\{\"release.*\n", "").replaceFirst("(?s),\\s+\"clients.*", "}}}"));
        assertTrue(applies(0, "").get("notes").toString().contains("The client ci is not in the file"));
        assertEquals(
                List.of("- client ci", "- credential ci", "- webhook team"),
                change(" --prune").stream().map(line -> line.split(":", 2)[0]).toList());
        assertEquals(3, exits(0, "key list --json" + USER).json().size());
        assertEquals(
                1,
                exits(0, "issuer list --json").json().findValues("url").stream()
                        .distinct()
                        .count());
        try (Stream<Path> left = Files.list(clients())) {
            assertEquals(List.of(), left.toList());
        }
    }

    @Test
    void a_former_owner_takes_the_credential_along_and_a_rotated_key_stays() throws IOException {
        setUp();
        String credential = Files.readString(clients().resolve("ci.jwt"));
        exits(17, "key rotate files --yes" + USER);
        approve();
        exits(0, "key rotate files --yes" + USER);
        edit("ferrohsm.json", "[\"dev\"]", "[\"ops\"]");
        assertEquals(
                List.of("~ client ci", "~ credential ci"),
                change("").stream().map(line -> line.split(":", 2)[0]).toList());
        assertNotEquals(credential, Files.readString(clients().resolve("ci.jwt")));
        assertEquals(1, exits(0, "client list --credentials --json").json().size());
    }

    @Test
    void a_key_gets_a_tag_in_the_same_change_as_its_rule() throws IOException {
        setUp();
        edit("policy.json", "\"version\": 1", "\"version\": 2");
        edit(
                "policy.json",
                "\"rules\": [",
                "\"rules\": [{\"name\": \"archive\", \"keys\": {\"tags\": [\"archive\"]}, \"operations\": [\"encrypt\"], \"effect\": \"deny\"},");
        edit("ferrohsm.json", "\"aes:256\"", "\"aes:256\", \"tags\": [\"archive\"]");
        String difference = String.join("\n", change(""));
        assertTrue(
                difference.contains(
                        "~ key files: tags (none) → archive\n= key files: type aes:256; usage decrypt; origin generated"),
                difference);
        exits(8, "key encrypt files --in @/policy.json --out @/encrypted" + USER);
    }

    @Test
    void waiting_makes_the_change_once_it_is_approved_and_fails_after_a_denial() throws IOException {
        operator.hasToken("acme");
        Function<Runnable, Operator.Outcome> waiting = votes -> Voter.watching(operator, APPLY + " --wait", remark -> {
            if (remark.startsWith("Waiting for")) {
                votes.run();
            }
        });
        Operator.Outcome approved = waiting.apply(this::approve);
        assertEquals(0, approved.code(), approved.err());

        assertTrue(
                approved.out().contains("Applied the change to the token acme.\nrelease: NOT protected\n"),
                approved.out());
        edit("ferrohsm.json", "[\"shop\"]", "[\"shop\", \"blog\"]");
        assertEquals(8, waiting.apply(() -> BOB.votes(operator, Verdict.DENY)).code());
    }

    @Test
    void people_without_a_key_are_invited_and_nothing_is_requested_until_a_quorum_can_vote() throws IOException {
        operator.hasToken("acme");
        edit("ferrohsm.json", ", \"keys\": {\"bob\": \"bob.key.pub\"}", "");
        Operator.Outcome outcome = exits(17, APPLY);
        assertTrue(
                outcome.err().contains("Send bob this link") && outcome.out().contains("bob (needs a key file)"),
                outcome.err() + outcome.out());
        assertEquals(
                "", exits(0, "approval list").out() + exits(0, "client list").out());
    }

    @Test
    void two_tokens_can_have_clients_of_one_name() throws IOException {
        String token = """
                {"clients": {"ci": {"owners": ["dev"], "jwt": {"issuer": "https://ci.example", "subject": "%s", "audience": "hsm"}}}}""";
        Files.writeString(
                folder.resolve("ferrohsm.json"),
                "{\"ferrohsm-apply\": 1, \"tokens\": {\"test\": %s, \"live\": %s}}"
                        .formatted(token.formatted("branch"), token.formatted("tag")));
        exits(0, "apply @/ferrohsm.json" + SO);
        assertFalse(exits(0, "apply @/ferrohsm.json" + SO).out().contains(".jwt"));
        assertTrue(Files.readString(clients().resolve("ci.jwt")).contains("branch"));
        assertTrue(Files.readString(clients().resolve("ci@1.jwt")).contains("tag"));
    }
}
