// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.rest.boot;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.regex.Pattern;
import org.ferrohsm.core.admin.ClientOperations.NewCredential;
import org.ferrohsm.core.admin.ClientOperations.Right;
import org.ferrohsm.core.admin.PeopleOperations.PersonKey;
import org.ferrohsm.core.governance.approval.Verdict;
import org.ferrohsm.core.token.BackupHistory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The routes behind the pages for approvers and operators. */
@Tag("slow")
class OverviewTest extends OverviewSite {
    @Test
    void a_request_leaves_an_approvers_queue_with_their_vote_and_is_past_once_it_ends() {
        govern();
        String first = ask("aaaa").text("request");
        String second = ask("bbbb").text("request");
        assertEquals(List.of(first, second), ids(annsPage, "queue=mine"));
        assertEquals(List.of(), ids(all, "queue=mine"));
        assertEquals("requester", all.get("approvals/" + first).text("role"));

        ann.vote(first, Verdict.APPROVE).expect(200);
        assertEquals(List.of(second), ids(annsPage, "queue=mine"));
        assertEquals(List.of(first), ids(annsPage, "queue=others"));
        Web.Answer shown = annsPage.get("approvals/" + first);
        assertEquals("voted", shown.text("role"));
        assertEquals("ci (owner olga)", shown.text("askedBy"));
        assertEquals("one more of \"board\" is needed", shown.text("missing"));
        assertTrue(shown.text("headline").startsWith("Sign once with the key \"release\""), shown.body());

        bob.vote(first, Verdict.DENY).expect(200);
        assertEquals(List.of(first), ids(annsPage, "queue=past&search=release"));
        assertEquals(2, ids(annsPage, "queue=past").size());
        assertEquals(List.of(first), ids(ci, "queue=past"));
        annsPage.get("approvals?queue=all").refused(400, "mine, others or past");
    }

    @Test
    void past_requests_come_once_each_and_newest_first_also_those_whose_expiry_is_not_on_record() {
        govern();
        List<String> expected = new ArrayList<>();
        for (String data : List.of("aaaa", "bbbb", "cccc", "dddd", "eeee", "ffff")) {
            expected.add(0, ask(data).text("request"));
            if (expected.size() <= 3) {
                ann.vote(expected.get(0), Verdict.DENY).expect(200);
            }
        }
        site.pass(Duration.ofDays(2));
        assertEquals(expected, ids(ci, "queue=past"));
        assertEquals(List.of(), ids(ci, "queue=others"));
        assertEquals("", ci.get("approvals/" + expected.get(0)).text("missing"));
    }

    @Test
    void a_new_policy_is_shown_as_a_difference_before_the_vote_and_after_it() {
        assertEquals("{\"rules\":[]}", all.get("policy/rules").body().strip());
        govern();
        String weaker = POLICY.replace("\"version\": 1", "\"version\": 2").replace("\"count\": 2", "\"count\": 1");
        String request = refused(() -> applyPolicy(weaker));
        JsonNode difference = annsPage.get("approvals/" + request).json().get("difference");
        assertTrue(each(difference, "item").contains("rule release"), difference.toString());

        approved(() -> applyPolicy(weaker));
        Web.Answer changes = annsPage.get("policy/changes");
        assertEquals(difference, changes.json().at("/items/0/difference"));
        assertEquals(request, changes.text("items/0/request"));
        assertEquals("ann", changes.text("items/0/approvedBy/0"));
        assertEquals(weaker, annsPage.get("policy/rules").text("text"));
    }

    @Test
    void a_group_without_a_spare_member_is_a_finding_until_it_gets_one() {
        govern();
        Web.Answer people = annsPage.get("people");
        assertEquals(
                "{\"name\":\"board\",\"needed\":2,\"spare\":0,\"members\":[\"ann\",\"bob\"]}",
                people.json().at("/groups/0").toString());
        assertEquals("true", people.text("people/0/essential"));
        assertEquals("https://hsm.example", people.text("people/0/keys/1/origin"));
        assertTrue(problems().stream().anyMatch(text -> text.startsWith("the group \"board\" has no spare approver")));
        assertTrue(all.get("/metrics")
                .body()
                .contains("ferrohsm_protection_gap{condition=\"spare-approver\",level=\"warning\"} 1"));

        approved(() -> enrolCarl("board"));
        assertEquals("1", annsPage.get("people").text("groups/0/spare"));
        assertEquals("false", annsPage.get("people").text("people/0/essential"));
        assertFalse(problems().stream().anyMatch(text -> text.contains("spare")));
        assertFalse(all.get("/metrics").body().contains("spare-approver"));
    }

    private List<String> problems() {
        return all.get("system").json().get("protection").findValuesAsText("problem");
    }

    private void enrolCarl(String... groups) {
        byte[] key = HexFormat.of().parseHex("d75a980182b10ab7d54bfed3c964073a0ee172f3daa62325af021a68f707511a");
        site.admin
                .people()
                .enroll(
                        site.so,
                        List.of(new PersonKey("carl-key", "carl", key, List.of(groups), List.of("uid:7"), List.of())));
    }

    @Test
    void memberships_follow_enrolments_and_removals_and_not_the_attempts_at_them() {
        Instant start = Instant.parse(all.get("people/memberships").text("items/0/from"));
        enrolCarl("board", "night");
        govern();
        site.pass(Duration.ofDays(10));
        approved(() -> enrolCarl("night"));
        site.pass(Duration.ofDays(5));
        refused(() -> site.admin.governance().removeApprover(site.so, "carl-key"));
        site.pass(Duration.ofDays(5));
        approved(() -> site.admin.governance().removeApprover(site.so, "carl-key"));

        JsonNode history = annsPage.get("people/memberships").json();
        assertFalse(history.has("knownSince"));
        assertEquals(List.of("ann", "ann", "bob", "bob", "carl", "carl"), each(history.get("items"), "person"));
        assertFalse(history.at("/items/0").has("until"));
        assertEquals("[\"board\",\"night\"]", history.at("/items/4/groups").toString());
        assertEquals("[\"night\"]", history.at("/items/5/groups").toString());
        assertEquals(
                start.plus(Duration.ofDays(10)).toString(),
                history.at("/items/4/until").asText());
        assertEquals(
                start.plus(Duration.ofDays(10)).toString(),
                history.at("/items/5/from").asText());
        assertEquals(
                start.plus(Duration.ofDays(20)).toString(),
                history.at("/items/5/until").asText());
    }

    @Test
    void removing_a_person_ends_the_memberships_of_all_their_keys() {
        site.admin.people().remove(site.so, "bob");
        JsonNode periods = annsPage.get("people/memberships").json().get("items");
        assertEquals(List.of("ann", "ann", "bob", "bob"), each(periods, "person"));
        assertEquals(
                List.of(true, true, false, false),
                each(periods, "until").stream().map(String::isEmpty).toList());
    }

    @Test
    void a_client_lists_its_jwt_until_the_credential_is_revoked() throws IOException {
        NewCredential credential = site.credentialWithoutIdentity("ci", 30, Optional.empty());
        Files.writeString(Files.createDirectories(folder.resolve("clients")).resolve("ci.jwt"), """
                {"ferrohsm-jwt-credential": 1, "issuer": "https://ci.example", "jwks": "%s", "ca": "", "subject": "repo:acme/app",
                 "audience": "hsm", "algorithms": ["RS256"], "secret": "%s"}""".formatted(
                        Files.writeString(folder.resolve("keys.json"), "{\"keys\": []}"), credential.secret()));
        site.service.refresh();
        Web.Answer clients = all.get("clients");
        assertEquals(List.of("all", "ci", "desk"), each(clients.json().get("items"), "name"));
        assertEquals("repo:acme/app", clients.text("items/1/identities/0/subject"));
        assertEquals(0, clients.json().at("/items/0/identities").size());
        assertFalse(clients.body().contains("fhs"));

        site.admin.clients().revokeCredential(site.so, "ci", credential.info().id());
        assertEquals(0, all.get("clients").json().at("/items/1/identities").size());
    }

    @Test
    void the_status_tells_of_old_backups_and_expiring_credentials() {
        Web monitor = site.client("monitor", "none", Right.MONITOR);
        assertEquals(
                List.of("the store has never been backed up"),
                findings(all).stream()
                        .filter(text -> text.contains("backed up"))
                        .toList());
        site.runtime.store().write(tx -> {
            BackupHistory.add(tx, UUID.randomUUID(), site.clock.millis());
            return true;
        });
        assertTrue(all.get("system").json().has("lastBackup"));
        site.admin.clients().put(site.so, Site.ownedByOlga("brief", "*", Right.SIGN), false);
        site.admin.clients().createCredential(site.so, "brief", 25);
        List<String> before = findings(all);
        assertFalse(before.toString().matches(".*(last backup|backed up|credential).*"), before.toString());

        site.pass(Duration.ofDays(7));
        assertTrue(findings(all).toString().contains("the last API token of the client \"brief\" expires at"));
        site.pass(Duration.ofDays(33));
        assertTrue(findings(monitor).get(0).startsWith("the last API token of a client has expired"));
        assertTrue(findings(monitor).contains("the last backup is 40 days old"));
    }

    @Test
    void the_last_backup_is_the_newest_state_in_a_place_and_not_its_whole_copy() throws IOException {
        Path home = Files.createDirectory(folder.resolve("saved"));
        Map<String, String> settings = Map.of(
                "store",
                "sqlite:" + home.resolve("store.db"),
                "backup.to",
                home.resolve("place").toString());
        try (Site saved = new Site(home, settings)) {
            Web operator = saved.client("operator", "*", Right.values());
            operator.create("first", "aes:256");
            saved.pass(Duration.ofHours(1));
            Instant made = saved.clock.instant().truncatedTo(ChronoUnit.SECONDS);
            operator.create("second", "aes:256");

            assertTrue(saved.runtime.store().read(BackupHistory::newest).orElseThrow() < made.toEpochMilli());
            assertFalse(Instant.parse(operator.get("system").text("lastBackup")).isBefore(made));
        }
    }

    @Test
    void an_expired_credential_stays_in_the_metrics_and_its_first_refusal_is_logged_with_its_client() {
        site.admin.clients().put(site.so, Site.ownedByOlga("brief", "*", Right.SIGN), false);
        Web brief = site.with(
                site.admin.clients().createCredential(site.so, "brief", 1).secret());
        site.pass(Duration.ofDays(1).minusMinutes(1));
        brief.get("keys").expect(200);
        site.pass(Duration.ofMinutes(2));
        brief.get("keys").expect(401);
        assertTrue(site.log.toString().contains("of the client brief, valid until"), site.log.toString());
        String metrics = all.get("/metrics").body();
        assertTrue(metrics.contains("ferrohsm_credential_expiry_seconds -60.0"), metrics);
        assertTrue(metrics.contains("ferrohsm_findings{kind=\"credential\",level=\"error\"} 1.0"), metrics);
    }

    @Test
    void each_route_needs_its_rights() {
        Web monitor = site.client("monitor", "none", Right.MONITOR);
        for (String path : List.of("policy/rules", "policy/changes", "people", "people/memberships", "clients")) {
            monitor.get(path).refused(403, "review");
        }
        annsPage.get("clients").refused(403, "monitor");
        annsPage.get("system").refused(403, "monitor");
        govern();
        monitor.get("approvals/" + ask("aaaa").text("request")).expect(404);
        assertEquals(List.of(), ids(monitor, "queue=past"));
    }

    @Test
    void every_script_that_the_pages_import_is_served() {
        Set<String> seen = new HashSet<>();
        Deque<String> scripts = new ArrayDeque<>(List.of("app.js"));
        while (!scripts.isEmpty()) {
            Pattern.compile("from '\\./([\\w-]+\\.js)'")
                    .matcher(site.with("")
                            .get("/ui/" + scripts.pop())
                            .expect(200)
                            .body())
                    .results()
                    .map(match -> match.group(1))
                    .filter(seen::add)
                    .forEach(scripts::push);
        }
        assertTrue(seen.contains("filecheck.js"), seen.toString());
    }
}
