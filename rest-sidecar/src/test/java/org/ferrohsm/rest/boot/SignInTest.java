// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.rest.boot;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.ferrohsm.core.admin.ClientOperations.Right;
import org.ferrohsm.core.admin.PeopleOperations.PersonKey;
import org.ferrohsm.core.ck.Ckf;
import org.ferrohsm.core.ck.Cku;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.session.Application;
import org.ferrohsm.core.session.Session;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class SignInTest {
    private Site site;
    private Invitee ann;

    @BeforeEach
    void open(@TempDir Path folder) throws IOException {
        site = new Site(folder);
        ann = new Invitee(site, "ann").enroll();
    }

    @AfterEach
    void close() throws IOException {
        site.close();
    }

    @Test
    void a_command_of_release_1_is_told_both_releases_and_the_remedy() {
        String url = site.service.url();
        String refusal = "this command is FerroHSM 1.x, and the service is FerroHSM 2.x: upgrade the command";

        ann.answerWith(ann.challenge(), url, "").refused(400, refusal);
        ann.answerWith(ann.challenge(), url, "", "FerroHSM-Release", "1").refused(400, refusal);
        ann.answerWith(ann.challenge(), url, "", "FerroHSM-Release", "3").expect(200);
    }

    @Test
    void a_key_file_and_a_passkey_both_sign_their_person_in() {
        for (Web web :
                List.of(ann.signIn(), site.with(ann.touch(site.service.url(), 5).text("secret")))) {
            Web.Answer me = web.get("whoami");
            assertEquals(
                    "ann [\"review\"] []",
                    me.text("name") + " " + me.json().get("rights") + " "
                            + me.json().get("keys"));
            web.get("requests").expect(200);
        }
    }

    @Test
    void a_person_reads_only_what_is_allowed_and_never_reaches_a_key() {
        site.client("ida", "*", Right.CREATE, Right.SIGN).create("key", "ec:P-256");
        Web ida = new Invitee(site, "ida").enroll("audit", "monitor").signIn();
        ida.get("audit/checkpoint").expect(200);
        ida.get("status").expect(200);
        ida.get("keys").refused(403, "ida does not have the right");
        ida.get("/metrics").expect(403);
        ida.get("self-check").refused(403, "has only signed in");
        ida.post("keys/key/sign", "{'data':'AQ=='}").refused(403, "has only signed in");
        ida.post("/v1/transit/sign/key", "{'input':'AQ=='}").refused(403, "has only signed in");
        Web web = ann.signIn();
        web.get("audit/checkpoint").refused(403, "ann does not have the right");
        web.get("status").refused(403, "monitor");
    }

    @Test
    void a_change_of_the_allow_list_applies_to_a_sign_in_at_once() {
        Web web = ann.signIn();
        ann.enroll("audit");
        web.get("audit/checkpoint").expect(200);
        ann.enroll();
        web.get("audit/checkpoint").expect(403);
    }

    @Test
    void a_person_cannot_be_allowed_to_use_keys_or_to_read_other_tokens() {
        for (String right : List.of("sign", "audit-all")) {
            Site.assertFault(Fault.ARGUMENTS_BAD, () -> ann.enroll(right));
        }
    }

    @Test
    void an_auditor_needs_no_group() {
        Invitee ida = new Invitee(site, "ida");
        site.admin
                .people()
                .enroll(
                        site.so,
                        List.of(new PersonKey("ida", "ida", ida.fileKey(), List.of(), List.of(), List.of("audit"))));
        ida.signIn().get("audit/checkpoint").expect(200);
    }

    @Test
    void a_challenge_works_once_even_after_signing_out_and_only_for_five_minutes() {
        byte[] challenge = ann.challenge();
        byte[] slow = ann.challenge();
        Web web = site.with(ann.answer(challenge).text("secret"));
        ann.answer(challenge).refused(401, "used already");
        web.send("DELETE", "sign-in", "").expect(204);
        ann.answer(challenge).refused(401, "used already");
        site.pass(Duration.ofSeconds(301));
        ann.answer(slow).refused(401, "five minutes");
    }

    @Test
    void many_sign_ins_push_out_the_oldest_secret_but_no_fresh_challenge() {
        byte[] challenge = ann.challenge();
        Web first = site.with(ann.answer(challenge).text("secret"));
        for (int i = 1; i < 64; i++) {
            ann.signIn();
        }
        first.get("whoami").expect(401);
        ann.answer(ann.challenge()).refused(401, "64 times");
        ann.answer(challenge).refused(401, "used already");
        site.pass(Duration.ofMinutes(6));
        ann.signIn().get("whoami").expect(200);
    }

    @Test
    void an_answer_that_another_server_relays_is_refused() {
        ann.answer(ann.challenge(), "https://other.example", "")
                .refused(401, "another address than " + site.service.url());
        ann.touch("https://other.example", 5).refused(401, site.service.url());
        ann.touch(site.service.url(), 1).refused(401, "did not verify its user");
    }

    @Test
    void a_sign_in_lasts_thirty_days_and_setting_the_clock_back_does_not_revive_it() {
        Web web = ann.signIn();
        site.pass(Duration.ofDays(30).minusMinutes(1));
        web.get("whoami").expect(200);
        site.pass(Duration.ofMinutes(1));
        web.get("whoami").refused(401, "sign in again");
        site.stepClock(Duration.ofDays(-2));
        web.get("whoami").expect(401);
        ann.signIn().get("whoami").expect(200);
    }

    @Test
    void signing_out_ends_only_that_sign_in() {
        Web first = ann.signIn();
        Web second = ann.signIn();
        first.send("DELETE", "sign-in", "").expect(204);
        first.get("whoami").expect(401);
        second.get("whoami").expect(200);
        site.client("ci", "*", Right.SIGN).send("DELETE", "sign-in", "").refused(403, "client revoke");
    }

    @Test
    void a_sign_in_ends_with_its_key_and_does_not_return_with_it() {
        Web byFile = ann.signIn();
        Web byPasskey = site.with(ann.touch(site.service.url(), 5).text("secret"));
        site.admin.governance().removeApprover(site.so, "ann");
        byFile.get("requests").expect(401);
        ann.answer(ann.challenge()).refused(401, "has been removed");
        byPasskey.get("requests").expect(200);
        ann.enroll();
        byFile.get("requests").expect(401);
    }

    @Test
    void replacing_a_key_ends_its_sign_ins() {
        Web web = ann.signIn();
        site.admin
                .people()
                .enroll(
                        site.so,
                        List.of(new PersonKey(
                                "ann",
                                "ann",
                                new Invitee(site, "ann").fileKey(),
                                List.of("board"),
                                List.of(),
                                List.of())));
        web.get("whoami").expect(401);
    }

    @Test
    void a_secret_does_not_work_under_another_name() {
        new Invitee(site, "ida").enroll("audit").signIn();
        site.with(ann.signIn().token().replace("_ann_", "_ida_")).get("whoami").expect(401);
        site.with(ann.invitation.secret().replace("fhsi_", "fhsp_"))
                .get("whoami")
                .expect(401);
        site.with(ann.signIn().token().replace("fhsp_", "fhsm_")).get("keys").expect(401);
    }

    @Test
    void a_hint_chooses_among_the_tokens_that_have_the_key() {
        long slot = site.runtime.slots().slotIds(false)[1];
        site.admin.tokens().initialize(slot, Site.pin("officer"), "second", Optional.empty());
        Application application = site.runtime.newApplication("test");
        Session officer = site.runtime.sessions().open(application, slot, Ckf.CKF_SERIAL_SESSION | Ckf.CKF_RW_SESSION);
        site.runtime.sessions().login(officer, Cku.CKU_SO, Site.pin("officer"));
        site.as(application)
                .people()
                .enroll(
                        officer.handle(),
                        List.of(new PersonKey("ann", "ann", ann.fileKey(), List.of("board"), List.of(), List.of())));
        assertEquals("test", ann.answer(ann.challenge()).text("token"));
        Web web = site.with(
                ann.answer(ann.challenge(), site.service.url(), "second").text("secret"));
        assertEquals("second", web.get("whoami").text("token"));
    }

    @Test
    void strangers_cause_no_write() {
        Invitee eve = new Invitee(site, "eve");
        long before = site.admin.governance().revision();
        eve.answer(eve.challenge()).refused(401, "not an approver");
        eve.touch(site.service.url(), 5).refused(401, "not an approver");
        ann.answer(new byte[40]).expect(401);
        ann.answer(new byte[0]).expect(401);
        ann.answer(ann.challenge(), "https://other.example", "").expect(401);
        site.with("fhsp_0_ann_" + "0".repeat(64)).get("requests").expect(401);
        Web guessed = site.with("fhsi_0_eve_" + "0".repeat(64));
        guessed.get("invitation").expect(401);
        eve.handInPasskey(guessed, site.service.url()).expect(401);
        assertEquals(before, site.admin.governance().revision());
        ann.signIn();
        assertTrue(site.admin.governance().revision() != before);
    }
}
