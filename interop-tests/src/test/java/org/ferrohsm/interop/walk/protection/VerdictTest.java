// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.interop.walk.protection;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.ferrohsm.interop.walk.protection.ReleaseServer.SO;
import static org.ferrohsm.interop.walk.protection.ReleaseServer.USER;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.zip.ZipFile;
import org.ferrohsm.client.Cryptoki;
import org.ferrohsm.core.admin.ProtectionOperations.Report;
import org.ferrohsm.core.attribute.Template;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.crypto.object.PolicyTags;
import org.ferrohsm.interop.walk.Answer;
import org.ferrohsm.interop.walk.Node;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Where the verdict is shown, which keys it covers, and what it says in special set-ups. */
@Tag("slow")
class VerdictTest extends ReleaseServerFixture {
    @Test
    void a_key_that_was_not_read_is_not_reported_as_protected() throws IOException {
        String blind = server.run("doctor").result();
        assertTrue(
                blind.contains("keys with the tag or label release: not checked") && blind.contains("doctor --keys"),
                blind);
        assertFalse(blind.contains(": protected"), blind);

        server.run("doctor" + USER);
        assertProtected(server.run("doctor"));

        server.run("key generate --type aes:256 --label later" + USER);
        assertFalse(server.run("doctor").result().contains(": protected"));
    }

    @Test
    void apply_ends_with_the_verdict_and_with_0() throws IOException {
        server.run("audit anchor");
        assertProtected(server.apply());
        server.restart("server:log", "../server.git");

        Answer answer = server.apply();

        assertTrue(
                answer.result()
                        .matches(
                                "(?s).*\nrelease: NOT protected\n  - the audit log has no anchor[^\n]*\nFerroHSM cannot check [^\n]*\n"),
                answer.text());
    }

    @Test
    void a_store_without_the_daemon_is_an_error_unless_it_is_a_rehearsal() {
        server.close();
        server.node.environment().put("FERROHSM_MODE", "embedded");
        Node.unchecked(() -> Files.writeString(server.node.file("ferrohsm.conf"), "store = " + server.node.store()));
        Answer configured = server.node.run("doctor" + USER);
        assertEquals(PROBLEMS, configured.code(), configured.text());

        server.node.environment().put("FERROHSM_STORE", server.node.store());
        String scratch = server.run("doctor" + USER).result();
        assertTrue(scratch.contains("release: NOT protected") && scratch.contains("This is a rehearsal"), scratch);
    }

    @Test
    void a_seals_credential_may_be_read_by_its_group_but_not_by_all() throws IOException {
        Path secret = server.node.write("credentials/ferrohsm.seal", new byte[32]);
        server.restart("daemon.allow", "seal.credentials.folder = " + secret.getParent() + "\ndaemon.allow");
        server.approved("seal add unit --type credential");

        Files.setPosixFilePermissions(secret, PosixFilePermissions.fromString("r--r-----"));
        assertProtected(server.run("doctor" + USER));
        Files.setPosixFilePermissions(secret, PosixFilePermissions.fromString("r--r--r--"));
        assertTrue(server.node.run("doctor").result().contains("other accounts may have access to " + secret));
    }

    @Test
    void a_listed_account_may_be_an_approvers_under_the_shared_pin() throws IOException {
        server.amend("\"client:ci\"", "\"client:ci\", \"uid:4243\"");

        String said = server.node.run("doctor" + USER).result();

        assertTrue(said.contains("could open a request with the shared user PIN"), said);
    }

    @Test
    void a_daemon_that_runs_as_root_protects_no_key() {
        server.node.pretendAccount("uid:0");
        assertTrue(server.node.run("doctor").result().contains("the daemon runs as root"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "'operations': ['export']}|\"export\" can happen",
                "'operations': ['sign'], 'approvals': [TWO], 'break-glass': {'approvals': [{'group': 'admins', 'count': 1}], 'after': 'PT1H'}}|in an emergency, one person",
                "'operations': ['sign'], 'approvals': [TWO]}|\"destroy\" can happen"
            })
    void policy_check_names_what_the_text_alone_shows(String rule) throws IOException {
        String[] parts = rule.replace('\'', '"').replace("TWO", TWO).split("\\|", -1);
        server.edit("policy.json", RULES, RULES + "{\"name\": \"x\", \"keys\": {\"tags\": [\"x\"]}, " + parts[0] + ",");
        if (!parts[0].contains("approvals")) {
            server.edit(
                    "policy.json",
                    RULES,
                    RULES + rule("y", "tags", "\"sign\", \"destroy\"").replace("[\"y\"]", "[\"x\"]"));
        }
        server.edit("policy.json", "{\"labels\": [\"release\"]}", "{\"tags\": [\"release\"]}");

        String said = server.run("policy check " + server.file("policy.json")).text();

        assertTrue(said.contains(parts[1]), said);
    }

    @Test
    void a_retired_version_is_not_said_to_have_no_rule() throws IOException {
        server.amend(RULES, RULES + rule("ca", "tags", "\"sign\", \"destroy\""));
        server.approved("key generate --type ec:P-256 --usage sign,derive --label root --tags ca" + USER);
        server.approved("key rotate root" + USER);
        String said = server.node.run("doctor --keys" + USER).result();
        assertTrue(said.contains("root: ") && !said.contains("No rule guards"), said);
    }

    @Test
    void approvers_are_warned_of_a_new_version_that_lacks_the_tag_of_its_rule() throws IOException {
        server.amend(RULES, RULES + rule("ca", "tags", "\"sign\", \"destroy\""));
        String generate = "key generate --type ed25519 --label root" + USER;
        server.approved(generate + " --tags ca");
        server.approved("key generate --type rsa:2048 --usage unwrap --label root --tags ca" + USER);
        server.node.run(generate + " --tags ca");
        assertFalse(server.run("approval list --json").result().contains("WITHOUT approval"));
        Answer untagged = server.node.run(generate);
        assertEquals(17, untagged.code(), untagged.text());
        String said = server.run("approval list --json").result();
        assertTrue(said.contains("the policy lets the new version sign WITHOUT approval"), said);
    }

    @Test
    void a_key_whose_use_is_free_is_only_kept() throws IOException {
        server.amend(RULES, RULES + rule("ca", "tags", "\"destroy\""));
        server.approved("key generate --type ed25519 --label root --tags ca" + USER);

        String said = server.run("doctor" + USER).result();

        assertTrue(said.contains("root: only kept") && said.contains("release: protected"), said);
    }

    @Test
    void many_keys_get_one_line_and_only_the_doctor_reads_them_all() {
        server.run("audit anchor");
        store(Template.builder().put(PolicyTags.ATTRIBUTE, "release").put(Cka.CKA_EXTRACTABLE, false), 120);

        String routine = server.apply().result();
        assertTrue(
                routine.contains("and 98 more: protected")
                        && routine.contains("other keys with the tag or label release: not checked"),
                routine);

        String all = server.run("doctor" + USER).result();
        assertTrue(all.contains("and 118 more: protected") && !all.contains("release: not checked"), all);
    }

    @Test
    void a_monitor_learns_the_conditions_but_no_name_and_no_path() throws IOException {
        server.run("audit anchor");
        server.approved("client add watch --owner ann --allow monitor" + SO);
        String secret = server.approved("client token watch --json" + SO)
                .json()
                .path("secret")
                .asText();
        sealMode("rw-r-----");

        try (Cryptoki daemon = server.node.connect()) {
            Report report = daemon.administration().protection().monitor(secret);

            assertEquals("1 key: NOT protected", report.verdicts().get(0).headline());
            assertEquals("private-files", report.verdicts().get(0).gaps().get(0).condition());
            assertFalse(report.toString().contains("seal.key"));
        }
    }

    @Test
    void the_evidence_is_met_for_a_protected_key_and_not_seen_without_its_pin() {
        assertEquals("not seen", evidence("first.zip", ""));
        assertEquals("met", evidence("second.zip", USER));
    }

    private String evidence(String name, String options) {
        server.run("compliance collect --out " + folder.resolve(name) + options);
        return Node.unchecked(() -> {
            try (ZipFile zip = new ZipFile(folder.resolve(name).toFile())) {
                String row = new String(
                                zip.getInputStream(zip.getEntry("controls.csv")).readAllBytes(), UTF_8)
                        .replace("\"", "")
                        .lines()
                        .filter(line -> line.contains(",quorum-holds,"))
                        .findFirst()
                        .orElseThrow();
                return row.replaceFirst(".*?,(met|not met|not seen),.*", "$1");
            }
        });
    }

    @Test
    void a_first_change_that_protects_keys_is_refused_with_the_profile_compat() throws IOException {
        try (ReleaseServer fresh = ReleaseServer.unapplied(folder.resolve("fresh"), "compat")) {
            Answer refused = fresh.node.run("apply " + fresh.file("ferrohsm.json") + SO);

            assertTrue(refused.text().contains("compat"), refused.text());
            assertEquals(0, fresh.run("approval list --json").json().size());
        }
    }
}
