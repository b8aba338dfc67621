// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.rest.boot;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.ferrohsm.core.admin.ClientOperations.Right;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.governance.approval.Verdict;
import org.ferrohsm.crypto.engine.WebSignature;
import org.ferrohsm.rest.http.Sha256;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The requests of CI jobs: what approvers learn of them, who can decide them, and when they close. */
@Tag("slow")
class JobRequestsTest {
    private static final String POLICY = """
            {"ferrohsm-policy": 3, "version": 1, "default": "allow",
             "administration": {"except": ["rotate"], "approvals": [{"group": "all", "count": 1}]},
             "rules": [{"name": "release", "keys": {"labels": ["release"]}, "operations": ["sign"], "passkeys": "allow",
                        "run-starter": "deny", "approvals": [{"group": "all", "count": 1}]},
                       {"name": "nightly", "keys": {"labels": ["nightly"]}, "operations": ["sign"],
                        "approvals": [{"group": "all", "count": 1}]}]}
            """;

    @TempDir
    Path folder;

    private Site site;
    private Forge forge;
    private Web reader;
    private Person ann;
    private Person bob;

    @BeforeEach
    void open() throws Exception {
        site = new Site(folder);
        forge = new Forge(site, folder);
        forge.apply(
                Forge.client("ci", Forge.GITHUB, "'claims': {'repository': 'acme/app'}"),
                Forge.client("lab", Forge.GITLAB, "'claims': {'project_path': 'acme/app'}"));
        for (String label : List.of("release", "nightly")) {
            forge.github()
                    .post("keys", "{'label':'%s','type':'ec:P-256'}", label)
                    .expect(201);
        }
        reader = site.client("reader", "none", Right.REVIEW, Right.AUDIT);
        ann = new Person(site, reader, "ann", "all", WebSignature.ES256, "github:ann", "gitlab:4711");
        bob = new Person(site, reader, "bob", "all", WebSignature.ES256);
        Runnable apply = () -> site.admin.governance().applyPolicy(site.so, POLICY.getBytes(StandardCharsets.UTF_8));
        ann.vote(String.valueOf(assertThrows(HsmException.class, apply::run).request()), Verdict.APPROVE);
        apply.run();
    }

    @AfterEach
    void close() throws IOException {
        site.close();
    }

    @Test
    void the_list_and_the_log_say_where_a_request_comes_from() {
        String id = ask(forge.github("run_attempt", "2"), "release", "AAAA");
        Web.Answer list = reader.get("approvals?queue=others");
        assertEquals(
                "acme/app, tag v1.2.0, commit 9f2c41d, workflow release.yml, environment release, run 812, attempt 2, started by dev",
                list.text("items/0/origin"));
        assertEquals("https://github.com/acme/app/actions/runs/812/attempts/2", list.text("items/0/job/url"));
        assertEquals("ci (owner olga)", list.text("items/0/askedBy"));

        bob.vote(id, Verdict.APPROVE).expect(200);
        sign(forge.github("run_attempt", "2"), "release", "AAAA").expect(200);
        String log = reader.get("audit/events?request=" + id).expect(200).body();
        assertTrue(log.contains("acme/app, tag v1.2.0, run 812, attempt 2\\\" (request " + id.substring(0, 8)), log);

        Web.Answer lab = reader.get("requests/"
                + ask(
                        forge.gitlab("ci_config_ref_uri", "gitlab.com/acme/app//.gitlab-ci.yml@refs/tags/v1.2.0"),
                        "release",
                        "AAAA"));
        assertEquals("acme/app, tag v1.2.0, run 77, job 5501", lab.text("job/summary"));
        assertEquals(".gitlab-ci.yml", lab.text("job/workflow"));
        assertEquals("https://gitlab.com/acme/app/-/jobs/5501", lab.text("job/url"));
    }

    @Test
    void no_name_of_a_branch_passes_for_another_or_for_more_parts() {
        Function<String, Web.Answer> onBranch = name -> reader.get(
                "requests/" + ask(forge.github("ref", "refs/heads/" + name), "nightly", Web.base64(Sha256.of(name))));
        assertEquals("x%2C%20tag%20v1%29", onBranch.apply("x, tag v1)").text("job/branch"));
        assertEquals("m%D0%B0in", onBranch.apply("m\u0430in").text("job/branch"));
        assertNotEquals(
                onBranch.apply("a".repeat(300) + "1").text("job/summary"),
                onBranch.apply("a".repeat(300) + "2").text("job/summary"));
    }

    @Test
    void whoever_started_a_run_cannot_approve_it_if_the_rule_says_so() {
        Web byAnn = forge.github("actor", "Ann");
        Web.Answer waiting = sign(byAnn, "release", "AAAA").expect(202);
        String id = waiting.text("request");
        ann.vote(id, Verdict.APPROVE).refused(403, "started a CI run");
        ann.touch(id).refused(403, "started a CI run");
        ann.vote(ask(forge.gitlab("user_id", "4711"), "release", "AAAA"), Verdict.APPROVE)
                .refused(403, "started a CI run");
        ann.vote(ask(byAnn, "nightly", "AAAA"), Verdict.APPROVE).expect(200);

        bob.vote(id, Verdict.APPROVE).expect(200);
        byAnn.get(waiting.text("result")).expect(200);
    }

    @Test
    void the_starter_gets_round_the_rule_neither_by_another_run_nor_by_a_login() {
        String others = ask(forge.github(), "release", "AAAA");
        ann.vote(others, Verdict.APPROVE).expect(200);
        assertNotEquals(others, ask(forge.github("actor", "ann"), "release", "AAAA"));

        String jwt = forge.jwt(Forge.GITHUB, "repository", "acme/app", "actor", "ann");
        String login =
                site.with("").post("/v1/auth/jwt/login", "{'jwt':'%s'}", jwt).text("auth/client_token");
        ann.vote(ask(site.with(login), "release", "BBBB"), Verdict.APPROVE).refused(403, "started a CI run");
    }

    @Test
    void a_later_attempt_closes_only_what_it_no_longer_asks_for() {
        String stale = ask(forge.github(), "release", "AAAA");
        String repeated = ask(forge.github(), "release", "BBBB");
        String otherKey = ask(forge.github(), "nightly", "AAAA");
        String otherRun = ask(forge.github("run_id", "811"), "release", "CCCC");
        bob.vote(stale, Verdict.APPROVE).expect(200);

        Web again = forge.github("run_attempt", "2");
        assertEquals(repeated, ask(again, "release", "BBBB"));
        String fresh = ask(again, "release", "DDDD");

        assertClosed(stale, "a later attempt of the run has replaced it");
        Stream.of(repeated, otherKey, otherRun, fresh)
                .forEach(id ->
                        assertEquals("pending", reader.get("requests/" + id).text("state")));
    }

    @Test
    void a_rotation_closes_the_requests_for_the_version_that_it_retires() {
        Web.Answer waiting = sign(forge.github(), "release", "AAAA").expect(202);
        String otherKey = ask(forge.github(), "nightly", "AAAA");
        forge.github().post("keys/release/rotate", "{}").expect(200);

        assertClosed(waiting.text("request"), "the key was rotated");
        bob.vote(waiting.text("request"), Verdict.APPROVE).refused(403, "the key was rotated");
        forge.github().get(waiting.text("result")).refused(403, "the key was rotated");
        assertEquals("pending", reader.get("requests/" + otherKey).text("state"));
    }

    @Test
    void a_comment_is_signed_and_reaches_the_job_and_the_log() {
        Web.Answer waiting = sign(forge.github(), "release", "AAAA").expect(202);
        String id = waiting.text("request");
        bob.vote(id, Verdict.DENY, "wrong tag", "all fine").refused(403, "signature is wrong");
        bob.vote(id, Verdict.DENY, "", "all fine").refused(403, "signature is wrong");
        bob.vote(id, Verdict.DENY, "a\nb", "a\nb").refused(400, "one line");
        assertEquals(
                "wrong tag",
                bob.vote(id, Verdict.DENY, "wrong tag", "wrong tag").text("votes/0/comment"));
        forge.github().get(waiting.text("result")).refused(403, "by bob, saying");
        assertTrue(reader.get("audit/events?request=" + id).body().contains("denied by bob, saying \\\"wrong tag\\\""));

        String second = ask(forge.github(), "release", "BBBB");
        bob.touch(second, "geprüft", "all fine").refused(403, "signed something else");
        bob.touch(second, "geprüft", "geprüft").expect(200);
        assertEquals("geprüft", reader.get("approvals/" + second).text("votes/0/comment"));
        sign(forge.github(), "release", "BBBB").expect(200);
    }

    @Test
    void a_passkey_that_begins_to_sync_still_counts_and_that_is_recorded() {
        String id = ask(forge.github(), "release", "AAAA");
        bob.touch(id, Person.CLIENT_DATA, "hsm.example", 0x1d, UnaryOperator.identity())
                .expect(200);
        assertTrue(reader.get("audit/records?search=APPROVAL_APPROVE").body().contains("synced since its enrolment"));
    }

    @Test
    void a_link_with_an_escaped_hash_leads_to_its_page() {
        assertEquals(
                "/#/requests/3f0c,91ab",
                site.with("").get("/%23/requests/3f0c,91ab").expect(303).header("Location"));
        site.with("").get("/%23/other/3f0c").expect(404);
    }

    private static Web.Answer sign(Web job, String key, String data) {
        return job.post("keys/" + key + "/sign", "{'data':'%s'}", data);
    }

    private static String ask(Web job, String key, String data) {
        return sign(job, key, data).expect(202).text("request");
    }

    private void assertClosed(String id, String why) {
        Web.Answer request = reader.get("requests/" + id);
        assertEquals(List.of("superseded", why), List.of(request.text("state"), request.text("reason")));
    }
}
