// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.rest.boot;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.ferrohsm.core.admin.ChangeOperations.Declaration;
import org.ferrohsm.core.admin.ChangeOperations.Mode;
import org.ferrohsm.core.admin.ChangeOperations.Options;
import org.ferrohsm.core.admin.ChangeOperations.Outcome;
import org.ferrohsm.core.admin.ChangeOperations.ServiceFile;
import org.ferrohsm.core.admin.ChangeOperations.Status;
import org.ferrohsm.core.admin.ClientOperations.Client;
import org.ferrohsm.core.admin.SignInFile;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.governance.approval.Verdict;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** People who see and suspend keys after signing in, under a policy. */
@Tag("slow")
class SuspendByPasskeyTest extends OverviewSite {
    private static final String ADA = "\"people\": {\"ada\": {\"groups\": [\"board\"], \"allow\": [\"%s\"]}}";
    private static final String UNREAD = "can be read without a login";

    private String signIn;
    private Web ada;
    private Web ida;

    @BeforeEach
    void enrol() throws IOException {
        Files.createDirectories(folder.resolve("clients"));
        signIn = new Invitee(site, "ada").enroll().touch(site.service.url(), 5).text("secret");
        ada = site.with(signIn);
        ida = new Invitee(site, "ida").enroll("audit", "monitor").signIn();
        govern();
        allow("suspend");
    }

    @Test
    void an_administrator_sees_the_keys_and_suspends_one_under_their_own_name() {
        all.create("orders", "aes:256");
        assertEquals(List.of("release", "orders"), each(ada.get("keys").json().get("items"), "label"));
        for (String part : List.of("", "/overview", "/members", "/public")) {
            ada.get("keys/release" + part).expect(200);
        }

        ada.post("keys/release/suspend", "{'reason':'stolen'}").expect(200);

        ci.post("keys/release/sign", "{'data':'AQ=='}").refused(422, "key-suspended");
        assertEquals(
                List.of("ada"),
                each(
                        ida.get("audit/events?key=release&kind=changes&limit=1")
                                .json()
                                .get("items"),
                        "actor"));
        all.post("keys/release/state", "{'action':'resume'}").expect(202);
    }

    @Test
    void the_status_reads_the_keys_for_a_person_who_may_monitor_whatever_others_have_read() throws IOException {
        assertFalse(verdict(ida).contains(UNREAD), verdict(ida));
        assertFalse(keysInVerdict(ida).contains("release"), keysInVerdict(ida));

        allow("suspend\", \"monitor");
        all.create("orders", "aes:256");
        assertFalse(verdict(ada).contains(UNREAD), verdict(ada));
        assertEquals("release", keysInVerdict(ada));

        Files.delete(file());
        all.create("invoices", "aes:256");
        assertTrue(verdict(ada).contains(UNREAD), verdict(ada));
    }

    private static String verdict(Web person) {
        return person.get("system").expect(200).json().get("protection").toString();
    }

    private static String keysInVerdict(Web person) {
        return person.get("system").text("protection/verdicts/0/keys");
    }

    @Test
    void nobody_else_can_and_the_right_covers_nothing_more() throws IOException {
        ida.get("keys").refused(403, "ida does not have the right");
        ida.post("keys/release/suspend", "{}").refused(403, "ida does not have the right");
        ada.post("keys/release/sign", "{'data':'AQ=='}").refused(403, "has only signed in");
        ada.post("keys/release/state", "{'action':'resume'}").refused(403, "has only signed in");
        ada.post("keys", "{'label':'mine','type':'aes:256'}").refused(403, "has only signed in");

        String kept = SignInFile.secretIn(Files.readString(file()));
        site.with(kept).get("keys").expect(401);
        site.with(signIn + "+" + kept).get("keys").expect(401);
        assertTrue(site.admin.clients().list(site.so).stream()
                .anyMatch(each -> each.client()
                        .equals(new Client("sign-ins", List.of("ada"), List.of(), List.of(), List.of(), List.of()))));
        assertEquals(
                "active", all.get("keys/release").json().at("/versions/0/state").asText());

        ada.get("keys").expect(200);
        allow("monitor");
        ada.post("keys/release/suspend", "{}").refused(403, "ada does not have the right");
    }

    @Test
    void a_lost_file_is_written_again_and_a_removed_client_ends_no_sign_in() throws IOException {
        String old = Files.readString(file());
        Files.delete(file());
        ada.get("keys").refused(403, "ferrohsm apply");
        assertEquals(Status.UNCHANGED, apply(ADA.formatted("suspend")).status());
        assertEquals(old, write());
        ada.get("keys").expect(200);

        site.admin.clients().remove(site.so, SignInFile.CLIENT);
        ada.get("keys").refused(403, "was revoked");
        ada.get("whoami").expect(200);
        assertTrue(findings(ida).stream().anyMatch(text -> text.contains("no credential for sign-ins")));
        assertEquals(Status.UNCHANGED, apply(ADA.formatted("suspend")).status());
        assertEquals(List.of(), site.admin.changes().files(site.so));
    }

    @Test
    void the_credential_is_renewed_in_its_last_month() {
        site.pass(Duration.ofDays(340));
        Outcome renewal = apply(ADA.formatted("suspend"));
        assertEquals(Status.PENDING, renewal.status());
        assertTrue(new String(renewal.text().orElseThrow(), StandardCharsets.UTF_8).contains("\"for\":\"sign-ins\""));
    }

    @Test
    void a_file_cannot_have_a_client_of_that_name_too() {
        String both = ADA.formatted("suspend") + ", \"clients\": {\"sign-ins\": {\"owners\": [\"ann\"]}}";
        String why = String.valueOf(
                assertThrows(HsmException.class, () -> apply(both)).getMessage());
        assertTrue(why.contains("choose another name"), why);
    }

    private void allow(String right) throws IOException {
        ann.vote(apply(ADA.formatted(right)).request().orElseThrow().toString(), Verdict.APPROVE)
                .expect(200);
        assertEquals(Status.APPLIED, apply(ADA.formatted(right)).status());
        write();
    }

    private Outcome apply(String content) {
        byte[] text =
                ("{\"ferrohsm-apply\": 1, \"tokens\": {\"test\": {" + content + "}}}").getBytes(StandardCharsets.UTF_8);
        return site.admin
                .changes()
                .apply(
                        site.so,
                        new Declaration("/ferrohsm.json", text, List.of(), "hsm"),
                        new Options(Mode.APPLY, false, false, Optional.empty(), "uid:990", List.of()));
    }

    private String write() throws IOException {
        ServiceFile kept = site.admin.changes().files(site.so).get(0);
        Files.writeString(folder.resolve("clients").resolve(kept.name()), kept.text());
        return kept.text();
    }

    private Path file() {
        return folder.resolve("clients")
                .resolve(site.admin.changes().files(site.so).get(0).name());
    }
}
