// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.ferrohsm.cli.command.Hsm;
import org.ferrohsm.core.boot.HsmConfig;
import org.ferrohsm.core.ck.Cku;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.governance.approval.Verdict;
import org.ferrohsm.core.secret.SecretBytes;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A CI project is added or removed, and its credential renewed, with one command and one round of votes. */
@Tag("slow")
class ProjectTasksTest extends EverydayFixture {
    private static final String ADD = "project add plugin --ci token --ci-owner dev --signs files --out @/";

    @Test
    void a_new_project_can_ask_at_once_and_its_removal_keeps_its_key() throws IOException {
        setUpServer();

        assertHas(task(ADD), "+ key plugin: type ec:P-256; usage sign; tags release", "ferrohsm key sign plugin");

        assertJobAsks("plugin.token", "plugin");
        assertEquals(
                "rw-------",
                PosixFilePermissions.toString(Files.getPosixFilePermissions(folder.resolve("plugin.token"))));
        assertThrows(HsmException.class, () -> assertJobAsks("plugin.token", "release"));
        assertHas(exits(0, ADD + SO).out(), "Nothing to change");
        assertHas(exits(2, ADD.replace("dev", "ops") + SO).err(), "there is another client plugin");
        assertExportChangesNothing();

        assertHas(task("project remove plugin"), "- client plugin", "~ key plugin: it becomes suspended");

        assertRevoked("plugin.token");
        assertEquals(
                List.of("plugin"),
                column("key list --state suspended" + USER, "label").stream()
                        .distinct()
                        .toList());
        assertHas(exits(0, "project remove plugin" + SO).out(), "Nothing to change");
        assertHas(exits(2, ADD + SO).err(), "there is a key plugin already");
        assertHas(
                exits(2, "project add plugin --ci token --ci-owner dev --key plugin" + SO)
                        .err(),
                "`ferrohsm key resume plugin`");
        assertHas(task("project remove ci"), "The key release stays active");
    }

    @Test
    void a_key_that_another_client_can_sign_with_stays_active() throws IOException {
        setUpServer();
        task(ADD);
        task("client add wide --owner dev --allow sign --keys plu*");

        assertHas(task("project remove plugin"), "The key plugin stays active, for another client");
    }

    @Test
    void a_client_that_the_policy_bars_keeps_no_key_active_and_an_older_file_makes_no_new_one() throws IOException {
        writeSetup("--signs files,git --ci token --ci-owner dev");
        edit("policy.json", "client:*", "client:ci");
        setUp();
        task(ADD);
        task("client add wide --owner dev --allow sign --keys plu*");
        exits(0, "apply --export @/older" + SO);
        edit("older/ferrohsm.json", "\"policy\": \"policy.json\",", "");

        assertHas(task("project remove plugin"), "~ key plugin: it becomes suspended");

        String destroy = "key destroy plugin --yes" + USER;
        exits(17, destroy);
        approve();
        exits(0, destroy);
        assertExportChangesNothing();
        assertHas(exits(0, "apply @/older/ferrohsm.json" + SO).out(), "The key plugin");
    }

    @Test
    void another_officer_does_not_get_an_approved_api_token() throws IOException {
        setUpServer();
        String other = ownPin("eve", true);
        exits(17, ADD + SO);
        BOB.votes(operator, Verdict.APPROVE);
        CY.votes(operator, Verdict.APPROVE);

        assertHas(exits(17, ADD + other).out(), "for another change has been closed");

        assertFalse(Files.exists(folder.resolve("plugin.token")));
    }

    @Test
    void a_renewal_leaves_the_old_credentials_valid() throws IOException {
        setUpServer();
        task(ADD);
        assertHas(task("project add site --ci github:acme/site --ci-owner dev --key release"), "key: release");
        String before = Files.readString(clients().resolve("site.jwt"));
        assertHas(exits(0, "client renew" + SO).out(), "Nothing to change");
        assertHas(exits(2, "client renew ci" + SO).err(), "has no API token");

        task("client renew plugin --days 5 --out @/");
        task("client renew site");

        assertJobAsks("plugin.token", "plugin");
        assertJobAsks("plugin-2.token", "plugin");
        assertNotEquals(before, Files.readString(clients().resolve("site.jwt")));
        exits(0, "client remove sign-ins" + SO);
        assertHas(task("client renew sign-ins"), "+ credential sign-ins");
        assertExportChangesNothing();
    }

    @Test
    void an_approved_api_token_is_written_although_a_key_waits_for_its_backup() throws IOException {
        setUpServer();
        task(ADD);
        Path place = folder.resolve("place");
        String settings = Files.readString(operator.configuration()) + "backup.to = " + place + "\nbackup.wait = ";
        Files.writeString(operator.configuration(), settings + "60\n");
        String renew = "client renew plugin --out @/" + SO;
        exits(17, renew);
        BOB.votes(operator, Verdict.APPROVE);
        CY.votes(operator, Verdict.APPROVE);
        try (Hsm hsm = Hsm.open(HsmConfig.load(operator.environment()));
                SecretBytes pin = SecretBytes.adopt(Operator.PIN.getBytes(StandardCharsets.UTF_8))) {
            long session = hsm.login(hsm.tokens().get(0), Cku.CKU_USER, pin).handle();
            hsm.admin().named().apply(session, UnsavedKeysCommandTest.generation("saved"), "");
            Files.move(place, folder.resolve("away"));
            hsm.admin().keys().importNamed(session, UnsavedKeysCommandTest.generation("held"));
        }
        Files.writeString(operator.configuration(), settings + "1\n");

        assertHas(exits(13, renew).err(), "the change was made, and its API tokens were written", "backup.to");

        assertJobAsks("plugin-2.token", "plugin");
    }

    @Test
    void without_a_name_it_renews_what_ends_soon() throws IOException {
        setUpServer();
        task(ADD + " --days 5");

        assertHas(task("client renew --out @/"), "+ credential plugin/api-token");

        assertJobAsks("plugin-2.token", "plugin");
        assertHas(exits(0, "client renew" + SO).out(), "Nothing to change");
    }

    @Test
    void what_cannot_work_is_refused_before_any_vote() throws IOException {
        setUpServer();
        assertHas(exits(2, ADD + "missing" + SO).err(), "there is no folder");
        assertHas(exits(2, ADD + " --tag relase" + SO).err(), "relase");
        assertHas(exits(2, ADD + " --days 400" + SO).err(), "1 to 366 days");
        assertHas(exits(2, ADD + " --ci-claim a=b" + SO).err(), "need --ci with github or gitlab");
        assertHas(
                exits(2, "project add x --ci token --ci-owner dev --key relase" + SO)
                        .err(),
                "there is no key relase");
        assertHas(exits(2, "project remove plugin" + SO).err(), "there is no client plugin");
        assertEquals(List.of(), column("approval list", "id"));
    }

    @Test
    void apply_tells_the_operator_and_the_approvers_of_a_right_that_the_policy_makes_useless() throws IOException {
        writeSetup("--signs files,git --ci token --ci-owner dev");
        edit("policy.json", "client:*", "client:ci-*");
        operator.hasToken("acme");

        JsonNode pending = applies(17, "");

        String warning =
                "the client ci cannot sign with the key \"release\", because the rule \"release\" (line 8) lacks client:ci";
        assertHas(texts(pending.get("notes")).toString(), warning);
        assertHas(exits(0, "approval show " + pending.get("request").asText()).out(), "the client ci cannot sign");
        approve();
        applies(0, "");
        assertFalse(task(ADD.replace("plugin", "ci-plugin")).contains("policy:"));
        assertJobAsks("ci-plugin.token", "ci-plugin");
    }
}
