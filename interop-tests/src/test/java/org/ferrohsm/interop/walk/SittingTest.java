// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.interop.walk;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.UUID;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.ferrohsm.core.admin.RequestLink;
import org.ferrohsm.core.governance.ApproverFiles;
import org.ferrohsm.rest.boot.ServiceInThisJvm;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Approvers decide several requests at once, by their link or by their ids. */
@Tag("slow")
@Timeout(300)
class SittingTest extends SignedFilesFixture {
    private static final Pattern LIST = Pattern.compile("[0-9a-f-]{36}(,[0-9a-f-]{36})+");
    private static final String POLICY = """
            {"ferrohsm-policy": 3, "version": %d, "default": "allow",
             "administration": {"approvals": [{"group": "board", "count": 1}]},
             "rules": [
              {"name": "two", "keys": {"labels": ["each*"]}, "operations": ["sign"], "formats": ["bare", "openpgp"],
               "approvals": [{"group": "board", "count": 2}]},
              {"name": "other", "keys": {"labels": ["opened"]}, "operations": ["sign"], "approvals": [{"group": "others", "count": 1}]}]}
            """;

    private static int policyVersion = 1;

    @BeforeAll
    static void a_second_approver() throws IOException {
        ApproverFiles.write(node.file("bob.key"), "six words make a long passphrase");
        approved(() -> node.asOfficer("approver enroll bob --group board,others --public {}", node.file("bob.key.pub")))
                .succeeded();
        applyNewPolicy();
    }

    private static void applyNewPolicy() {
        Path policy = node.write("next.json", POLICY.formatted(++policyVersion).getBytes(UTF_8));
        approved(() -> node.asOfficer("policy apply {}", policy)).succeeded();
    }

    private static String link() {
        return service.url().replace("127.0.0.1", "localhost") + RequestLink.PATH;
    }

    /** What comes before the ids. */
    static Stream<String> ways() {
        return Stream.of("", link());
    }

    static Stream<String> jobs() {
        return Stream.of("--pin env:PIN", "--server " + service.url());
    }

    private Answer sign(String key, String name) {
        return node.run("key sign {} --files {} --server {}", key, folder.resolve(name), service.url());
    }

    /** Opens a request for a new file with this name. */
    private String ask(String key, String name) throws IOException {
        file(name, UUID.randomUUID().toString());
        return requestOf(sign(key, name));
    }

    private static Answer as(String name, String line, Object... values) {
        return node.run("approval " + line + " --key " + node.file(name + ".key") + " --passphrase env:PHRASE", values);
    }

    private static List<String> votes(String id, String field) {
        return web.get("requests/" + id)
                .json()
                .path("votes")
                .valueStream()
                .map(vote -> vote.path(field).asText())
                .toList();
    }

    private static void assertSays(int code, Answer answer, String... parts) {
        assertEquals(code, answer.code(), answer.text());
        for (String words : parts) {
            assertTrue(answer.text().replaceAll("\\s+", " ").contains(words), answer.text());
        }
    }

    @ParameterizedTest
    @MethodSource("ways")
    void one_question_approves_all_and_a_second_run_skips_what_is_done(String way) throws IOException {
        String a = ask("each", "a");
        String b = ask("each-set", "b");
        String c = ask("each", "c");
        String all = way + String.join(",", a, b, c, a);
        as("ann", "approve {}", way + a).succeeded();

        Answer first = as("ann", "approve {} --file {}", all, folder);
        assertSays(0, first, "Request 3 of 3: " + c, a + ", which already has your approval", "approve 2 requests");
        assertEquals(2, first.text().split("Type yes", -1).length, first.text());
        as("bob", "approve {}", way + a).succeeded();
        sign("each", "a").succeeded();
        as("bob", "approve {}", way + b).succeeded();
        assertSays(
                0,
                as("bob", "approve {} --file {}", all, folder),
                a + ", which has been carried out",
                b + ", which is approved",
                "Request " + c + " is approved");
        Answer again = as("bob", "approve {} --file {}", all, folder).succeeded();
        assertFalse(again.text().contains("Type yes"), again.text());
        sign("each-set", "b").succeeded();
        sign("each", "c").succeeded();
    }

    @ParameterizedTest
    @MethodSource("ways")
    void no_vote_is_sent_unless_every_request_matches_and_can_take_it(String way) throws IOException {
        String good = ask("each", "good");
        String changed = ask("each", "changed");
        String foreign = ask("opened", "foreign");
        String denied = ask("each", "denied");
        file("changed", "something else");
        as("bob", "deny {}", denied).succeeded();
        String approve = "approve " + way + good + ",{} --file " + folder;

        assertSays(10, as("ann", approve, changed), "request " + changed + " does NOT match");
        assertSays(8, as("ann", approve, foreign), "no vote was sent, because request " + foreign, "others");
        assertSays(8, as("ann", approve, denied), "no vote was sent, because request " + denied + " was denied");
        assertSays(3, as("ann", approve, UUID.randomUUID()));
        assertSays(2, as("ann", approve, "," + changed), "an id is missing");
        assertSays(2, as("ann", approve, String.join(",", Collections.nCopies(20, good))), "at most 20");
        assertSays(2, as("ann", approve + " --file /dev/null", changed), "can be read only once");
        assertEquals(List.of(), votes(good, "approver"));
    }

    @ParameterizedTest
    @MethodSource("ways")
    void a_file_in_a_folder_vouches_only_for_a_signature(String way) throws IOException {
        String release = ask("each", "app");
        file("sample.json", POLICY.formatted(policyVersion + 1).replace("\"count\": 2", "\"count\": 1"));
        Path sample = folder.resolve("sample.json");
        String policy = requestOf(node.asOfficer("policy apply {}", sample));
        String both = way + release + "," + policy;

        assertSays(
                10,
                as("ann", "approve {} --file {}", both, folder),
                "request " + policy + " does NOT match",
                "it is not for a signature");
        assertEquals(List.of(), votes(release, "approver"));
        Answer named = node.run("approval show {} --file {} --file {}", release + "," + policy, folder, sample);
        assertSays(0, named, "matches " + sample);
        as("ann", "deny {}", both).succeeded();
    }

    @ParameterizedTest
    @MethodSource("ways")
    void a_failure_halfway_names_the_votes_that_were_cast(String way) throws IOException {
        List<String> ids = List.of(ask("each", "a"), ask("each", "b"), ask("each", "c"), ask("each", "d"));
        as("bob", "approve {}", ids.get(1)).succeeded();
        node.duringNextQuestion(() -> {
            approve(ids.get(1));
            as("bob", "deny {}", ids.get(2)).succeeded();
        });
        assertSays(
                8,
                as("ann", "approve {}", way + String.join(",", ids)),
                "Skipping request " + ids.get(1),
                ids.get(0) + ": cast",
                ids.get(2) + ": not cast",
                ids.get(3) + ": not sent");
        assertEquals(List.of("ann"), votes(ids.get(0), "approver"));
        assertEquals(List.of(), votes(ids.get(3), "approver"));
    }

    @Test
    void after_a_broken_connection_the_same_command_casts_the_rest() throws IOException {
        List<String> ids = List.of(ask("each", "a"), ask("each", "b"), ask("each", "c"));
        ServiceInThisJvm other = new ServiceInThisJvm(node.environment(), Clock.systemUTC());
        Answer broken = node.watch(
                remark -> {
                    if (remark.contains(ids.get(0) + " is pending")) {
                        Answer.of(() -> {
                                    other.close();
                                    return other;
                                })
                                .succeeded();
                    }
                },
                "approval approve {} --key {} --passphrase env:PHRASE",
                other.url().replace("127.0.0.1", "localhost") + RequestLink.PATH + String.join(",", ids),
                node.file("ann.key"));
        assertSays(
                13, broken, ids.get(0) + ": cast", ids.get(1) + ": sent, but not confirmed", ids.get(2) + ": not sent");
        assertSays(0, as("ann", "approve {}", link() + String.join(",", ids)), "approve 2 requests");
        ids.forEach(id -> assertEquals(List.of("ann"), votes(id, "approver")));
    }

    @ParameterizedTest
    @MethodSource("ways")
    void a_denial_succeeds_only_if_it_stops_every_request(String way) throws IOException {
        String pending = ask("each", "a");
        String approved = ask("opened", "b");
        as("bob", "approve {}", approved).succeeded();
        String both = way + pending + "," + approved;
        assertSays(8, as("bob", "deny {}", both), pending + " is denied", approved + " is approved, which `ferrohsm");
        assertSays(0, as("bob", "revoke {}", both), approved + " is revoked");
        assertSays(0, as("bob", "deny {}", both), "which was denied", "which was revoked");
    }

    @Test
    void show_compares_all_and_gives_programs_a_list() throws IOException {
        String a = ask("each", "a");
        String b = ask("each", "b");
        JsonNode both = as("ann", "show {} --json", link() + a + "%2C" + b + ".")
                .succeeded()
                .json();
        assertEquals(
                node.run("approval show {} --json", b).json(),
                both.path("requests").path(1));
        file("b", "something else");
        assertSays(
                10,
                node.run("approval show {} --file {}", a.substring(0, 8) + "," + b, folder),
                "matches " + folder,
                "does NOT match");
        assertSays(2, node.run("approval export {} --out {}", a + "," + b, folder.resolve("out")), "takes one request");
    }

    @Test
    void the_comment_begins_with_what_was_compared() throws IOException {
        String id = ask("each", "a");
        as("ann", "approve {} --file {} --comment Fine", id, folder).succeeded();
        assertSays(0, as("bob", "approve {} --comment {}", id, "\ud83d\ude00".repeat(100)), "too long");
        assertEquals(
                List.of(
                        "I compared the data: it matches. Fine",
                        "I did not compare the data. " + "\ud83d\ude00".repeat(85) + "\u2026"),
                votes(id, "comment"));
        assertSays(0, node.run("audit show --format records"), "I compared the data: it matches. Fine");

        String other = ask("each", "b");
        file("b", "something else");
        assertSays(0, as("ann", "deny {} --file {}", other, folder));
        assertEquals(List.of("My comparison did not match."), votes(other, "comment"));
    }

    @Test
    void a_vote_that_is_signed_without_a_network_says_it_too() {
        String id = web.post("keys/each/sign", "{'data':'AAAA'}")
                .json()
                .path("request")
                .asText();
        node.run("approval export {} --out {}", id, folder.resolve("request")).succeeded();
        as("ann", "sign {} --out {}", folder.resolve("request"), folder.resolve("vote"))
                .succeeded();
        node.run("approval import {}", folder.resolve("vote")).succeeded();
        assertEquals(List.of("I did not compare the data."), votes(id, "comment"));
    }

    @Test
    void a_vote_on_a_request_without_a_file_gets_no_comment() {
        String id = requestOf(node.asUser(
                "key export each-new --format openpgp --user-id Example --out {}", folder.resolve("new.asc")));
        as("ann", "approve {}", id).succeeded();
        assertFalse(node.run("approval show {}", id).succeeded().text().contains("Comment"));
    }

    @ParameterizedTest
    @MethodSource("jobs")
    void a_job_prints_one_link_and_another_after_a_new_policy(String how) throws IOException {
        Path text = file("Release", UUID.randomUUID().toString());
        String sign = "key sign each --also each-set --format openpgp-clear --files {} " + how;
        List<String> lists = new ArrayList<>(listsIn(node.run(sign, text).text()));
        Answer signed = node.watch(
                remark -> listsIn(remark).forEach(list -> {
                    lists.add(list);
                    if (lists.size() == 2) {
                        applyNewPolicy();
                    } else {
                        as("ann", "approve {} --file {}", list, text).succeeded();
                        as("bob", "approve {} --file {}", list, text).succeeded();
                    }
                }),
                sign + " --wait=2m",
                text);
        assertSays(0, signed, "to approve 2 requests:");
        assertEquals(3, signed.text().split("Waiting for", -1).length, signed.text());
        assertEquals(lists.get(0), lists.get(1));
        assertTrue(Files.exists(folder.resolve("Release.asc")));
    }

    @ParameterizedTest
    @MethodSource("jobs")
    void a_job_ends_when_a_later_request_is_denied(String how) throws IOException {
        Answer stopped = node.watch(
                remark -> listsIn(remark)
                        .forEach(list ->
                                as("bob", "deny {}", list.split(",", -1)[1]).succeeded()),
                "key sign each --also each-set --format openpgp-clear --files {} --wait=2m " + how,
                file("Release", UUID.randomUUID().toString()));

        String[] ids = listsIn(stopped.text()).get(0).split(",", -1);
        assertSays(8, stopped, "request " + ids[1] + " was denied");
        assertEquals(how.contains("--server"), stopped.text().contains("Withdrew request " + ids[0]));
    }

    @ParameterizedTest
    @MethodSource("jobs")
    void a_job_ends_when_the_key_of_a_later_request_is_suspended(String how) throws IOException {
        Answer stopped = node.watch(
                remark -> listsIn(remark)
                        .forEach(list -> node.asUser("key suspend each-set").succeeded()),
                "key sign each --also each-set --format openpgp-clear --files {} --wait=30s " + how,
                file("Release", UUID.randomUUID().toString()));
        approved(() -> node.asUser("key resume each-set")).succeeded();

        String later = listsIn(stopped.text()).get(0).split(",", -1)[1];
        assertSays(8, stopped, "request " + later + " was closed", "suspended");
    }

    @Test
    void an_empty_id_selects_no_request() throws IOException {
        String id = ask("each", "a");

        assertSays(2, as("ann", "approve {}", ""), "the request's id is empty");
        assertEquals(List.of(), votes(id, "comment"));
    }

    private static List<String> listsIn(String text) {
        return LIST.matcher(text).results().map(MatchResult::group).toList();
    }

    @Test
    void more_requests_than_a_link_takes_get_several_links() {
        List<UUID> ids = Stream.generate(UUID::randomUUID).limit(41).toList();
        List<String> links = RequestLink.to("https://hsm", ids);
        assertEquals(
                List.of(20, 20, 1),
                links.stream().map(link -> link.split(",", -1).length).toList());
        assertEquals("https://hsm/#/requests/" + ids.get(40), links.get(2));
    }
}
