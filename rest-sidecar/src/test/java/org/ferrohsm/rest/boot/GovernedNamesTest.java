// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.rest.boot;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.ferrohsm.core.admin.ClientOperations.Right;
import org.ferrohsm.core.admin.KeyOperations.JobKind;
import org.ferrohsm.core.admin.KeyOperations.JobOrder;
import org.ferrohsm.core.admin.KeyOperations.Transition;
import org.ferrohsm.core.admin.NamedChange;
import org.ferrohsm.core.admin.NamedChange.Target;
import org.ferrohsm.core.attribute.Template;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.governance.approval.Verdict;
import org.ferrohsm.core.lifecycle.Jobs;
import org.ferrohsm.core.protection.PolicyFailures;
import org.ferrohsm.crypto.engine.WebSignature;
import org.ferrohsm.crypto.object.PolicyTags;
import org.ferrohsm.crypto.object.VersionId;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Changes to named keys under a policy, and calls that are checked again after they have waited. */
class GovernedNamesTest extends SiteTest {
    private static final String POLICY = """
            {"ferrohsm-policy": 3, "version": 1, "default": "allow",
             "administration": {"approvals": [{"group": "board", "count": 1}]},
             "rules": [
              {"name": "release", "keys": {"tags": ["release"]}, "operations": ["sign", "destroy", "export"],
               "approvals": [{"group": "board", "count": 1}]},
              {"name": "twice", "keys": {"tags": ["twice"]}, "operations": ["encrypt"], "total": 2}],
             "lifecycle": [{"tags": ["kept"], "trash": "P30D"}, {"tags": ["case"], "hold": "lawsuit"},
                           {"tags": ["yearly"], "rotate-after": "P300D"}]}
            """;

    private Person ann;
    private KeyOwner owner;

    @BeforeAll
    void govern() {
        ann = new Person(site, all, "ann", "board", WebSignature.ES256);
        owner = new KeyOwner(site, site.user("owner"));
        approved(() -> site.admin.governance().applyPolicy(site.so, POLICY.getBytes(StandardCharsets.UTF_8)));
    }

    /** Returns what the approver was shown. */
    private String approved(Runnable change) {
        String shown = approve(
                String.valueOf(assertThrows(HsmException.class, change::run).request()));
        change.run();
        return shown;
    }

    private String approve(String request) {
        return ann.vote(request, Verdict.APPROVE).text("description");
    }

    private String approveTransit(String path, String body) {
        Matcher request = Pattern.compile("requests/([0-9a-f-]{36})")
                .matcher(all.post(path, body).expect(403).body());
        assertTrue(request.find());
        String shown = approve(request.group(1));
        assertEquals(shown, all.post(path, body).header("FerroHSM-Effects"));
        return shown;
    }

    private void create(String label, String type, String tag) {
        all.post("keys", "{'label':'%s','type':'%s','tags':['%s']}", label, type, tag)
                .expect(201);
    }

    @Test
    void every_way_to_replace_or_retire_a_version_waits_for_the_quorum() {
        all.create("quorum", "aes:256");
        Web.Answer waiting = all.post("keys/quorum/rotate", "").expect(202);
        assertEquals(
                "rotate the key \"quorum\": add version 2; retire version 1 and keep it as \"quorum@1\"",
                approve(waiting.text("request")));
        all.get(waiting.text("result")).expect(204);
        all.get(waiting.text("result")).expect(204);

        assertTrue(approveTransit("/v1/transit/keys/quorum/rotate", "").startsWith("add version 3"));
        assertEquals(
                "retire version 2 of 3 of quorum",
                approveTransit("/v1/transit/keys/quorum/config", "{'min_encryption_version':3}"));
        assertTrue(approved(() -> owner.apply(KeyOwner.aes("quorum", Template.builder())))
                .startsWith("add version 4 of quorum, generated with no policy tags;"));
        assertEquals(
                List.of("quorum@1 retired", "quorum@2 retired", "quorum@3 active", "quorum active"),
                owner.versions("quorum"));
    }

    @Test
    void the_uses_of_a_key_that_needs_approvals_change_only_with_the_quorum_and_not_in_a_copy() {
        create("switched", "ed25519", "release");
        all.create("unguarded", "ed25519");
        Template off = Template.builder().put(Cka.CKA_SIGN, false).build();
        long key = owner.version("switched").handle();

        site.runtime
                .objects()
                .change(owner.session(), owner.version("unguarded").handle(), off);
        Site.assertFault(Fault.FUNCTION_REJECTED, () -> site.runtime.objects().copy(owner.session(), key, off));
        assertEquals(
                "set CKA_SIGN to false for the key \"switched\"",
                approved(() -> site.runtime.objects().change(owner.session(), key, off)));
        all.post("keys/switched/sign", "{'data':''}").refused(422, "CKA_SIGN");
    }

    @Test
    void a_policy_warns_of_what_it_excepts() {
        Function<String, String> warnings =
                text -> PolicyFailures.warnings(site.runtime.governance().check(text.getBytes(StandardCharsets.UTF_8)))
                        .toString();
        assertFalse(warnings.apply(POLICY).contains("rotate"));
        assertTrue(warnings.apply(
                        POLICY.replace("\"administration\": {", "\"administration\": {\"except\": [\"rotate\"], "))
                .contains("remove \"rotate\""));
    }

    @Test
    void a_tag_that_the_policy_does_not_mention_is_refused_with_the_nearest_one() {
        all.post("keys", "{'label':'typo','type':'aes:256','tags':['relaese']}")
                .refused(422, "did you mean \\\"release\\\"");
        all.create("typo", "aes:256");
        all.json("PATCH", "keys/typo", "{'tags':['unheard-of']}").refused(422, "policy show");
    }

    @Test
    void a_hold_on_one_version_keeps_all_from_being_deleted_and_one_approval_covers_the_rules_of_each() {
        create("mixed", "aes:256", "release");
        approved(() -> owner.apply(KeyOwner.aes("mixed", Template.builder())));
        all.post("/v1/transit/keys/mixed/config", "{'deletion_allowed':true}").expect(200);
        all.send("DELETE", "/v1/transit/keys/mixed", "").refused(403, "needs approval");

        approved(() -> owner.apply(NamedChange.retag(Target.named("mixed@1"), "case")));
        all.send("DELETE", "/v1/transit/keys/mixed", "").refused(403, "lawsuit");
        assertEquals(2, owner.versions("mixed").size());
    }

    @Test
    void a_destroyed_pair_goes_to_the_trash_whole() {
        create("binned", "ec:P-256", "kept");
        assertEquals("move the key \"binned\" to the trash, with its public key", owner.destroy("binned"));
        assertEquals(0, owner.count("binned"));
        approved(() -> owner.move("binned", Transition.RESTORE));
        assertEquals(2, owner.count("binned"));
    }

    @Test
    void a_patch_that_waited_fails_if_the_key_no_longer_has_its_etag() {
        all.create("patched", "aes:256");
        Web.Answer waiting = all.json(
                        "PATCH",
                        "keys/patched",
                        "{'label':'renamed'}",
                        "If-Match",
                        all.get("keys/patched").header("ETag"))
                .expect(202);
        approve(waiting.text("request"));
        owner.move("patched", Transition.SUSPEND);
        all.get(waiting.text("result")).expect(412);
        all.get("keys/renamed").expect(404);
    }

    @Test
    void a_denied_signature_stays_refused_in_another_format_and_its_request_names_the_version() {
        create("denied", "ec:P-256", "release");
        approved(() -> owner.apply(NamedChange.rotate("denied")));
        String request = all.post("keys/denied/sign", "{'data':''}").text("request");
        assertEquals(
                "sign once with version 2 of the key \"denied\"",
                ann.vote(request, Verdict.DENY).text("description"));
        all.post("keys/denied/sign", "{'data':'','format':'raw','version':2}").refused(403, "denied");
    }

    @Test
    void a_wrapped_key_is_not_handed_out_again_once_another_key_has_its_label() {
        site.aesKey(owner.session(), "transport", Cka.CKA_WRAP, Cka.CKA_UNWRAP);
        NamedChange cargo = KeyOwner.aes(
                "cargo", Template.builder().put(Cka.CKA_EXTRACTABLE, true).put(PolicyTags.ATTRIBUTE, "release"));
        owner.apply(cargo);
        Web.Answer waiting = all.post("keys/transport/wrap", "{'key':'cargo'}").expect(202);
        approve(waiting.text("request"));
        all.get(waiting.text("result")).expect(200);
        approved(() -> owner.destroy("cargo"));
        approved(() -> owner.apply(cargo));
        all.get(waiting.text("result")).expect(404);
    }

    @Test
    void removing_a_client_ends_its_requests_and_no_others() {
        create("asked", "ed25519", "release");
        List<String> requests = new ArrayList<>();
        for (String name : List.of("ci", "ci2")) {
            approved(() -> site.admin.clients().put(site.so, Site.ownedByOlga(name, "*", Right.SIGN), false));
            List<Web> client = new ArrayList<>();
            approved(() -> client.add(site.with(
                    site.admin.clients().createCredential(site.so, name, 1).secret())));
            requests.add(client.get(0).post("keys/asked/sign", "{'data':''}").text("request"));
        }
        site.admin.clients().remove(site.so, "ci");
        assertEquals(
                List.of("superseded", "pending"),
                requests.stream()
                        .map(id -> all.get("requests/" + id).text("state"))
                        .toList());
    }

    @Test
    void a_batch_that_reaches_a_limit_gives_the_results_that_it_has_spent_uses_on() {
        create("limited", "aes:256", "twice");
        String item = "{\"plaintext\":\"aGk=\"}";
        String answer = all.post("/v1/transit/encrypt/limited", "{'batch_input':[%s,%s,%s]}", item, item, item)
                .expect(400)
                .body();
        assertEquals(3, answer.split("vault:v1:", -1).length);
        assertTrue(answer.contains("allows 2 uses"));
    }

    @Test
    void a_job_ignores_an_age_that_a_user_has_written_into_the_id() {
        create("backdated", "aes:256", "yearly");
        byte[] old = VersionId.next(1, Clock.offset(site.clock, Duration.ofDays(-400)), new SecureRandom());
        site.runtime
                .objects()
                .change(
                        owner.session(),
                        owner.version("backdated").handle(),
                        Template.builder().put(Cka.CKA_ID, old).build());
        Jobs jobs = site.runtime.lifecycle().jobs(owner.session());
        jobs.step(
                jobs.start(new JobOrder(JobKind.ROTATE, "*", Optional.empty())).id());
        assertEquals(List.of("backdated active"), owner.versions("backdated"));
    }

    @Test
    void a_destruction_that_the_policy_allows_does_not_carry_a_change_of_tags_along() {
        create("guarded", "aes:256", "release");
        all.create("decoy", "aes:256");
        NamedChange both = NamedChange.edit(Target.named("guarded"), Optional.of("decoy"), Optional.of(""))
                .inPlaceOfCurrent();
        Site.assertFault(Fault.FUNCTION_REJECTED, () -> owner.apply(both));
        assertEquals("release", all.get("keys/guarded").text("tags/0"));
    }
}
