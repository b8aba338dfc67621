// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.ferrohsm.core.governance.approval.Verdict;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A person joins, leaves or is replaced with one command and one round of votes. */
@Tag("slow")
class PersonTasksTest extends EverydayFixture {
    @Test
    void a_successor_gets_the_groups_the_clients_and_the_right_to_ask_and_the_leaver_keeps_nothing()
            throws IOException {
        setUpServer();
        task("project add plugin --ci token --ci-owner ann --signs files --out @/");
        String user = ownPin("ann", false);
        String officer = ownPin("ann", true);
        assertEquals(17, asks(user));
        String replace = "person replace ann fay --public @/fay.key.pub --out @/";
        assertHas(exits(2, replace + officer).err(), "the PIN that you have logged in with");

        assertHas(
                task(replace),
                "- approver ann",
                "+ approver fay: person fay; groups admins, release; allow audit, monitor, suspend",
                "~ client plugin: owners ann → fay",
                "~ client sign-ins: owners ann → bob",
                "- pin ann: roles so, user",
                "plugin-2.token");

        assertEquals(List.of("bob", "cy", "fay"), column("approver list", "person"));
        assertEquals(List.of(), column("user list", "name"));
        assertRevoked("plugin.token");
        assertJobAsks("plugin-2.token", "plugin");
        assertEquals(17, asks(ownPin("fay", false)));
        assertHas(exits(0, replace + SO).out(), "Nothing to change");
        assertHas(applies(0, "").toString(), "The approver ann was removed or revoked", "unchanged");
        assertExportChangesNothing();
    }

    @Test
    void only_the_people_of_a_group_can_ask_and_only_under_their_own_name() throws IOException {
        setUpServer();
        String fay = ownPin("fay", false);
        assertEquals(8, asks(fay));
        task("person add fay --group admins --public @/fay.key.pub");
        assertEquals(8, asks(fay));

        assertHas(task("person add fay --like ann"), "groups admins → admins, release");

        assertEquals(17, asks(fay));
        assertEquals(8, asks(USER));
        task("approver remove fay --person");
        assertEquals(8, asks(fay));
        assertHas(task("person remove fay"), "- pin fay: roles user");
    }

    @Test
    void a_replaced_key_stays_its_owners_and_approvers_are_warned_if_it_does_not() throws IOException {
        setUpServer();
        String spare = "approver enroll spare --public @/fay.key.pub --group release";
        task(spare + " --person ann");

        task(spare + ",admins");

        assertEquals(List.of("ann", "bob", "cy", "ann"), column("approver list", "person"));
        exits(17, spare + " --person fay" + SO);
        assertHas(exits(0, "approval list --json").out(), "TWO votes", "somebody else: ann");
    }

    @Test
    void approvers_are_warned_of_a_new_key_that_has_the_name_of_somebodys_passkey() throws IOException {
        setUpServer();

        exits(17, "approver enroll bob-passkey --public @/fay.key.pub --group admins" + SO);

        assertHas(exits(0, "approval list --json").out(), "TWO votes", "somebody else: bob");
    }

    @Test
    void a_key_without_a_group_is_no_second_vote() throws IOException {
        setUpServer();
        String reader = "approver enroll reader --public @/fay.key.pub --allow audit --person ";
        task(reader + "ann");

        exits(17, reader + "ida" + SO);

        assertFalse(exits(0, "approval list --json").out().contains("TWO votes"));
    }

    @Test
    void groups_in_a_policy_of_version_2_admit_nobody_and_apply_says_so() throws IOException {
        writeSetup("--signs files,git");
        edit("policy.json", "\"ferrohsm-policy\": 3", "\"ferrohsm-policy\": 2");
        edit("policy.json", ", \"same-signature\": \"again\"", "");
        setUp();

        assertEquals(8, asks(ownPin("ann", false)));
        assertHas(exits(0, APPLY).err(), "admit nobody, unless the policy has \"ferrohsm-policy\": 3");
    }

    @Test
    void a_removal_is_refused_before_any_vote_if_it_names_nobody_or_would_stop_honest_work() throws IOException {
        setUpServer();
        assertHas(exits(2, "person remove anne" + SO).err(), "the token knows nobody named anne");
        assertHas(exits(2, "person remove dev" + SO).err(), "the only owner of the client ci", "--successor");
        assertHas(
                exits(2, "person add fay --group relase --public @/fay.key.pub" + SO)
                        .err(),
                "no group \"relase\"");
        assertHas(
                exits(2, "person add bob --like ann --public @/fay.key.pub" + SO)
                        .err(),
                "another key named bob");
        task("person remove ann");
        assertHas(exits(2, "person remove bob" + SO).err(), "only cy could vote");
        assertHas(exits(2, "person remove dev --successor bob" + SO).err(), "owners cannot approve the requests of ci");
        assertEquals(List.of(), column("approval list", "id"));
    }

    @Test
    void a_replacement_waits_for_the_successors_key_before_it_asks_anybody() throws IOException {
        setUpServer();

        Operator.Outcome invited = exits(17, "person replace ann fay" + SO);

        assertHas(invited.out() + invited.err(), "Send fay this link", "cannot be requested until");
        assertEquals(List.of(), column("approval list", "id"));
        assertHas(exits(0, "person remove fay" + SO).out(), "Cancelled the invitation of fay");
        assertHas(exits(2, "person replace ann fay --public @/ann.key.pub" + SO).err(), "that key is ann's");
    }

    @Test
    void a_leaver_who_denies_the_change_is_removed_by_the_advised_commands() throws IOException {
        setUpServer();
        exits(17, "person remove ann" + SO);
        ANN.votes(operator, Verdict.DENY);

        assertHas(exits(8, "person remove ann" + SO).out(), "run `ferrohsm approver remove ann --person`,");

        task("approver remove ann --person");
        assertHas(task("person remove ann"), "~ client sign-ins: owners ann → bob");
    }

    @Test
    void a_removal_that_has_nothing_left_to_change_is_remembered() throws IOException {
        writeSetup("--signs files,git");
        setUp();
        exits(17, "approver remove cy --person" + SO);
        approve();
        exits(0, "approver remove cy --person" + SO);
        assertHas(exits(0, "person remove cy" + SO).out(), "Nothing to change");
        assertExportChangesNothing();

        assertHas(applies(0, "").toString(), "The approver cy was removed or revoked");
    }

    @Test
    void a_removal_cancels_any_invitation_and_closes_the_request_to_join() throws IOException {
        setUpServer();
        exits(17, "person add fay --like bob" + SO);
        applies(0, "");
        exits(17, "person add fay --like bob --public @/fay.key.pub" + SO);

        assertHas(exits(0, "person remove fay" + SO).out(), "Cancelled the invitation of fay");

        assertEquals(List.of(), column("approval list", "id"));
        exits(17, "person add gus --like bob --public @/fay.key.pub" + SO);
        exits(0, "person remove gus" + SO);
        assertEquals(List.of(), column("approval list", "id"));
    }

    @Test
    void a_removal_closes_the_requests_of_other_commands_that_give_the_leaver_something() throws IOException {
        setUpServer();
        exits(17, "approver remove cy --person" + SO);
        exits(17, "client add other --owner gus-2,ops --allow monitor" + SO);
        List<String> others = column("approval list", "id");
        exits(0, "user request gus --out @/gus.request");
        for (String line : List.of(
                "approver enroll gus --group admins --public @/fay.key.pub",
                "client add probe --owner ops,gus --allow monitor",
                "client add ci --replace --owner gus --allow monitor",
                "user add gus --request @/gus.request",
                "project add plugin --ci token --ci-owner gus --out @/")) {
            exits(17, line + SO);

            assertHas(exits(0, "person remove gus" + SO).out(), "a client or a PIN of gus.");
            assertEquals(others, column("approval list", "id"), line);
        }
    }

    @Test
    void an_approved_request_gives_a_leaver_no_client() throws IOException {
        setUpServer();
        String add = "client add probe --owner dev --allow monitor" + SO;
        exits(17, add);
        bobAndCyApprove();

        assertHas(task("person remove dev --successor ops --out @/"), "a client or a PIN of dev.");

        exits(17, add);
        exits(0, "audit verify");
    }

    @Test
    void somebody_who_has_rejoined_gets_any_client_from_a_file_but_their_former_ones() throws IOException {
        setUpServer();
        task("person remove dev --successor ops --out @/");
        task("person add dev --like bob --public @/fay.key.pub");
        assertExportChangesNothing();
        assertHas(applies(0, "").get("notes").toString(), "its owner dev in the file has left");

        edit("ferrohsm.json", "\"ci\":", "\"other\":");

        assertHas(applies(17, "").get("difference").toString(), "+ client other: owners dev");
    }

    @Test
    void a_leaver_returns_only_with_the_votes_on_a_change_that_was_asked_for_again() throws IOException {
        setUpServer();
        task("person remove ann");
        applies(17, " --again");
        BOB.votes(operator, Verdict.DENY);
        applies(8, "");
        edit("ferrohsm.json", "\"dev\"", "\"ops\"");
        assertFalse(applies(17, "").get("difference").toString().contains("approver ann"));

        applies(17, " --again");
        bobAndCyApprove();

        assertHas(applies(0, "").get("difference").toString(), "+ approver ann");
    }

    @Test
    void somebody_who_has_rejoined_gets_another_key_by_file() throws IOException {
        setUpServer();
        task("person remove ann");
        task("person add ann --like bob --public @/ann.key.pub");
        edit("ferrohsm.json", "\"ann.key.pub\"", "\"ann.key.pub\", \"laptop\": \"fay.key.pub\"");

        assertHas(applies(17, "").get("difference").toString(), "+ approver laptop");
    }

    @Test
    void an_older_file_does_not_give_somebody_who_has_rejoined_their_removed_key() throws IOException {
        setUpServer();
        task("person remove ann");
        task("person add ann --like bob --public @/fay.key.pub");
        assertExportChangesNothing();

        assertHas(applies(0, "").get("notes").toString(), " of ann was removed or revoked");
    }

    @Test
    void a_former_owner_gets_no_client_back_from_an_older_file_or_a_request_that_was_open() throws IOException {
        setUpServer();
        task("person remove dev --successor ops");
        applies(17, " --again");
        exits(0, "person remove dev" + SO);
        assertEquals(List.of(), column("approval list", "id"));
        task("client add probe --owner dev --allow monitor");

        assertHas(applies(0, "").get("notes").toString(), "its owner dev in the file has left");
    }

    @Test
    void a_wait_fails_if_a_removal_closes_its_request() throws IOException {
        setUpServer();
        edit("ferrohsm.json", "\"dev\"", "\"dev\", \"gus\"");

        assertEquals(8, waitsDuring("", () -> exits(0, "person remove gus" + SO)));
    }

    @Test
    void a_wait_fails_if_what_it_changes_is_removed_before_the_approval() throws IOException {
        setUpServer();
        edit("ferrohsm.json", "\"dev\"", "\"dev\", \"gus\"");

        assertEquals(8, waitsDuring("", () -> {
            exits(0, "client remove ci" + SO);
            bobAndCyApprove();
        }));
    }

    @Test
    void a_wait_succeeds_if_another_command_makes_its_change_while_a_leaver_stays_out() throws IOException {
        setUpServer();
        task("person remove ann");
        edit("ferrohsm.json", "\"ci\":", "\"probe\": {\"owners\": [\"ops\"], \"allow\": [\"monitor\"]}, \"ci\":");

        assertEquals(0, waitsDuring("", () -> {
            task("client add probe --owner ops --allow monitor");
            applies(0, "");
        }));
    }

    @Test
    void a_waiting_command_does_not_ask_again_for_a_leaver_whose_removal_changes_the_policy() throws IOException {
        writeSetup("--signs files,git --ci token --ci-owner dev");
        edit("policy.json", "\"group:release\"", "\"ann\", \"group:release\"");
        setUp();
        AtomicInteger requests = new AtomicInteger();

        Operator.Outcome outcome =
                Voter.watching(operator, "client add probe --owner ann --allow monitor --wait=5s" + SO, remark -> {
                    if (remark.contains("Waiting for") && requests.incrementAndGet() == 1) {
                        assertHas(task("person remove ann"), "~ policy", "a client or a PIN of ann.");
                    }
                });

        assertHas(outcome.err(), "ann has left");
        assertEquals(List.of(), column("approval list", "id"));
    }

    @Test
    void an_approval_of_new_roles_does_not_enrol_a_leaver_again() throws IOException {
        setUpServer();
        String enrol = "approver enroll ann --group admins --public @/ann.key.pub" + SO;
        exits(17, enrol);
        bobAndCyApprove();

        task("person remove ann");

        exits(17, enrol);
    }

    @Test
    void a_wait_asks_again_for_a_leaver_when_a_new_policy_has_ended_its_request() throws IOException {
        setUpServer();
        task("person remove ann");
        edit("ferrohsm.json", "\"policy\": \"policy.json\",", "");
        edit("policy.json", "\"version\": 1", "\"version\": 2");
        edit("ferrohsm.json", "\"dev\"", "\"ops\"");
        AtomicInteger requests = new AtomicInteger();

        Operator.Outcome outcome = Voter.watching(operator, APPLY + " --again --wait", remark -> {
            if (remark.contains("Waiting for") && requests.incrementAndGet() == 1) {
                task("policy apply @/policy.json");
            } else if (remark.contains("Waiting for")) {
                bobAndCyApprove();
            }
        });

        assertHas(outcome.out(), "+ approver ann");
        assertTrue(column("approver list", "person").contains("ann"));
    }

    /** The exit code of an {@code apply} that waits, while something else happens to its request. */
    private int waitsDuring(String options, Runnable event) {
        AtomicBoolean hasHappened = new AtomicBoolean();
        return Voter.watching(operator, APPLY + options + " --wait", remark -> {
                    if (remark.contains("Waiting for") && !hasHappened.getAndSet(true)) {
                        event.run();
                    }
                })
                .code();
    }

    @Test
    void a_wait_for_a_change_that_was_asked_for_again_fails_if_its_request_is_closed() throws IOException {
        setUpServer();
        task("person remove ann");

        assertEquals(8, waitsDuring(" --again", () -> exits(0, "person remove ann" + SO)));
    }

    @Test
    void a_file_that_removes_a_person_names_what_they_keep() throws IOException {
        setUpServer();
        ownPin("cy", false);
        ObjectNode file = (ObjectNode)
                new ObjectMapper().readTree(folder.resolve("ferrohsm.json").toFile());
        file.withObject("/tokens/acme/people").remove("cy");
        Files.writeString(folder.resolve("ferrohsm.json"), file.toString());

        assertHas(
                exits(0, APPLY + " --prune --dry-run").out(),
                "cy keeps a PIN of their own",
                "`ferrohsm person remove cy`");
    }
}
