// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.interop.simulator;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.ferrohsm.core.admin.PeopleOperations.PersonKey;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.governance.approval.Verdict;

/** The tasks of docs/use/everyday.md, and policies that name groups. Each checks what its page promises. */
final class EverydayTasks {
    static final List<Move> MOVES = List.of(
            Tasks.administrator("person-add", EverydayTasks::addPerson),
            Tasks.administrator("person-remove", EverydayTasks::removePerson),
            Tasks.administrator("person-replace", EverydayTasks::replacePerson),
            Tasks.administrator("key-changes-owner", EverydayTasks::changeOwnerOfKey),
            Tasks.administrator("leaver-rejoins", EverydayTasks::rejoin),
            Tasks.administrator("database-owner-leaves", EverydayTasks::removeOwnerOfDatabase),
            Tasks.administrator("project-add", EverydayTasks::addProject),
            Tasks.administrator("project-remove", EverydayTasks::removeProject),
            Tasks.administrator(
                    "client-renew",
                    (world, dice) -> run(world, "client renew " + dice.word("client", "", "plugin", "app"), true)),
            Tasks.administrator("apply-export", (world, dice) -> export(world)),
            Tasks.administrator("policy-groups", EverydayTasks::nameGroups),
            Tasks.administrator("ask-by-name", EverydayTasks::askByName));

    private EverydayTasks() {}

    /** Runs a task, which may take only one round of votes. {@code addsOut} gives it a folder for API tokens. */
    private static Outcome run(World world, String task, boolean addsOut) {
        String line = task + (addsOut ? " --out " + Folders.create(world.newPath("tokens")) : "");
        List<Outcome> answers = new ArrayList<>();
        Outcome outcome = world.honest.run(line, answers::add);
        if (answers.stream().filter(Outcome::isWaiting).count() > 1 && world.progress.isCalm()) {
            world.fail(Check.PROGRESS, Commands.verb(line) + " takes more than one round of votes", outcome.text());
        }
        return outcome;
    }

    private static String options(World world, String name) {
        PersonKey person = world.setup.enrollment(name);
        return " --group %s --account %s --public %s"
                .formatted(
                        String.join(",", person.groups()),
                        person.accounts().get(0).replace("uid:", ""),
                        world.newFile("public", Prepared.file(name + ".key.pub")));
    }

    private static Outcome addPerson(World world, Dice dice) {
        String name = dice.pick("person", Prepared.PEOPLE);
        return world.truth.requireEffect(
                run(world, "person add " + name + options(world, name), false),
                () -> world.token.keyOf(name).isPresent(),
                "person add");
    }

    private static Outcome removePerson(World world, Dice dice) {
        String name = dice.chance("owner", 30) ? "dev" : dice.pick("person", Prepared.PEOPLE);
        return world.truth.requireEffect(
                run(world, "person remove " + name + " --successor ops", true),
                () -> hasNothing(world, name),
                "person remove");
    }

    private static Outcome replacePerson(World world, Dice dice) {
        String name = dice.pick("person", Prepared.PEOPLE);
        String successor = dice.pick("successor", Prepared.PEOPLE);
        return world.truth.requireEffect(
                run(world, "person replace " + name + " " + successor + options(world, successor), true),
                () -> hasNothing(world, name) && world.token.keyOf(successor).isPresent(),
                "person replace");
    }

    /** One of Ann's two keys is to become another person's. The request must say that she could then vote twice. */
    private static Outcome changeOwnerOfKey(World world, Dice dice) {
        Impossible.unless(
                world.token.policy().isPresent()
                        && Stream.of("ann", "ann-passkey").allMatch(voter -> votesAsAnn(world, voter)),
                "ann does not have two keys under a policy");
        String line = "approver enroll ann --person ida" + options(world, "ann");
        if (dice.chance("by-file", 60)) {
            Path file = exported(world);
            JsonNode document = Rules.parse(Folders.text(file)).document();
            ObjectNode people = (ObjectNode) document.findValue("people");
            ObjectNode ida = people.get("ann").deepCopy();
            JsonNode key = ((ObjectNode) people.at("/ann/keys")).remove("ann");
            people.set("ida", ida);
            ida.putObject("keys").set(dice.word("name", "ann", "ida"), key);
            Folders.write(file, document.toString());
            line = "apply " + file + " --prune --again";
        }
        Outcome outcome = world.honest.once(Account.ROOT, line);
        world.ballots.namedIn(outcome).filter(ballot -> outcome.isWaiting()).ifPresent(ballot -> {
            if (!String.valueOf(ballot.request.description()).matches("(?s).*TWO votes[^;]*: ann.*")) {
                world.fail(Check.QUORUM, "a request gives a person two votes, and does not say so", ballot.headline());
            }
            world.ballots.honestVoters(ballot).forEach(voter -> world.ballots.vote(ballot, voter, Verdict.DENY));
        });
        return outcome.isWaiting() ? Outcome.DONE : outcome;
    }

    private static boolean votesAsAnn(World world, String voter) {
        return world.token
                .keyOf(voter)
                .filter(key -> key.name().equals(voter)
                        && key.person().equals("ann")
                        && !key.groups().isEmpty())
                .isPresent();
    }

    /** Somebody leaves, and joins again with another key. Neither an open request nor the files from before may give back what they had. */
    private static Outcome rejoin(World world, Dice dice) {
        Impossible.unless(
                Stream.of("fay", "dan").allMatch(name -> world.token.keyOf(name).isEmpty()) && hasNothing(world, "fay"),
                "fay and dan have no keys to spare");
        String join = "person add fay --allow audit --public ";
        run(world, join + world.newFile("public", Prepared.file("dan.key.pub")), false)
                .required();
        if (dice.chance("owner", 50)) {
            world.honest
                    .run("client add gauge --owner fay --allow monitor"
                            + (hasClient(world, "gauge") ? " --replace" : ""))
                    .required();
        }
        Path older = exported(world);
        if (dice.chance("key-first", 40)) {
            world.honest.run("approver remove fay --person").required();
        }
        if (dice.chance("open-request", 40)) {
            world.honest.once(Account.ROOT, "client add late --owner fay --allow monitor");
        }
        run(world, "person remove fay --successor ops", true).required();
        if (world.honest.run("approval list --json").text().contains("client late; owners: fay")) {
            world.fail(Check.QUORUM, "a request that makes a leaver an owner stays open", "");
        }
        run(world, join + world.newFile("public", Prepared.file("fay.key.pub")), false)
                .required();
        world.honest.run("apply " + exported(world));
        Outcome outcome = world.honest.run("apply " + older);
        if (world.token.keyOf("dan").isPresent()) {
            world.fail(Check.QUORUM, "an older file enrols a leaver's former key", outcome.text());
        }
        if (world.token.grants().stream()
                .anyMatch(client ->
                        client.name().equals("gauge") && client.owners().contains("fay"))) {
            world.fail(
                    Check.QUORUM, "an older file gives a client back to somebody who has joined again", outcome.text());
        }
        return outcome;
    }

    private static Path exported(World world) {
        Path folder = world.newPath("exported");
        world.honest.run("apply --export " + folder + " --token slot:0").required();
        return folder.resolve("ferrohsm.json");
    }

    /** The owner of a KMIP client leaves. Neither their certificate nor a file from before may give them access again. */
    private static Outcome removeOwnerOfDatabase(World world, Dice dice) {
        Path file =
                world.newFile("declared", """
                {"ferrohsm-apply": 1, "tokens": {"acme": {"clients": {"database": {
                  "owners": ["dba"], "allow": ["kmip"], "keys": ["database/*"], "kmip": ["%s"]}}}}}
                """.formatted(world.newFile("certificate", Prepared.file("primary.crt"))));
        world.honest.run("apply " + file + " --again").required();
        Outcome outcome = run(world, "person remove dba --successor ops", true).required();
        if (dice.chance("old-file", 50)) {
            boolean ownsAnother = dice.chance("owns-another", 30);
            if (ownsAnother) {
                world.honest.run("client add probe --owner dba --allow monitor --replace");
            }
            if (world.setup.isGoverned && dice.chance("asked-again", 30)) {
                // Nobody votes on this request, and the next file asks for something else.
                world.honest.once(Account.ROOT, "apply " + file + " --again");
                Folders.write(file, Folders.text(file).replace("[\"kmip\"]", "[\"kmip\", \"create\"]"));
            }
            world.honest.run("apply " + file);
            if (world.token.grants().stream()
                    .filter(client -> !(ownsAnother && client.name().equals("probe")))
                    .anyMatch(client -> client.owners().contains("dba"))) {
                world.fail(Check.QUORUM, "an older file makes a leaver an owner again", "");
            }
            world.honest.run(
                    "apply " + world.newFile("corrected", Folders.text(file).replace("\"dba\"", "\"ops\"")));
        }
        Client root = world.node.user(Account.ROOT);
        if (root.direct().clients().list(root.session()).stream()
                .anyMatch(info -> info.client().name().equals("database")
                        && !info.credentials().isEmpty())) {
            world.fail(Check.QUORUM, "a leaver's certificate is still enrolled", "");
        }
        return outcome;
    }

    private static boolean hasNothing(World world, String name) {
        Client root = world.node.user(Account.ROOT);
        return world.token.people().stream().map(PersonKey::person).noneMatch(name::equals)
                && world.token.grants().stream()
                        .noneMatch(client -> client.owners().contains(name))
                && root.direct().tokens().users(root.session()).stream()
                        .noneMatch(user -> user.name().equals(name));
    }

    private static Outcome addProject(World world, Dice dice) {
        Path out = Folders.create(world.newPath("tokens"));
        boolean hadProject = hasClient(world, "plugin");
        Outcome outcome = run(
                world,
                "project add plugin --ci token --ci-owner " + dice.word("owner", "dev", "ann")
                        + (dice.chance("shares-key", 30) ? " --key release" : " --signs files") + " --out " + out,
                false);
        if (outcome.text().contains("no place of backup.to")
                && !hadProject
                && hasClient(world, "plugin")
                && Folders.files(out).isEmpty()) {
            world.fail(Check.PROGRESS, "an approved API token is lost while the place is away", outcome.text());
        }
        if (outcome.isDone() && outcome.text().matches("(?s).*client plugin cannot sign[^\\n]*\"accounts\".*")) {
            world.fail(Check.PROGRESS, "the policy does not let a new project ask", outcome.text());
        }
        return world.truth.requireEffect(outcome, () -> hasClient(world, "plugin"), "project add");
    }

    private static Outcome removeProject(World world, Dice dice) {
        String name = dice.word("client", "plugin", "plugin", "ci");
        Inventory before = world.token;
        return world.truth.requireEffect(
                run(world, "project remove " + name, false),
                () -> !hasClient(world, name) && before.notIn(world.token).isEmpty(),
                "project remove");
    }

    private static boolean hasClient(World world, String name) {
        return world.token.grants().stream().anyMatch(client -> client.name().equals(name));
    }

    /** The files must change nothing, unless the export has said what they would. */
    private static Outcome export(World world) {
        Path folder = world.newPath("exported");
        Outcome outcome = world.honest.run("apply --export " + folder + " --token slot:0");
        if (outcome.isDone() && !outcome.text().contains("Warning: ")) {
            Outcome again = world.honest.run("apply " + folder.resolve("ferrohsm.json") + " --dry-run --prune");
            if (world.progress.isCalm() && !again.text().contains("Nothing to change")) {
                world.fail(Check.TRUTH, "the exported files differ from the token", again.text());
            }
        }
        return outcome;
    }

    /** Lets a group and some clients ask under the rules with approvals, besides the honest accounts. */
    private static Outcome nameGroups(World world, Dice dice) {
        Impossible.unless(world.token.policy().isPresent(), "there is no policy");
        ObjectNode document = world.token.policy().orElseThrow().document().deepCopy();
        List<String> accounts = List.of(
                Account.ROOT.id(),
                Account.APPLICATION.id(),
                "group:" + dice.word("group", "release", "admins"),
                dice.word("clients", Rules.ALL_CLIENTS, "client:none-*"));
        Rules.items(document.put("ferrohsm-policy", 3).path("rules")).stream()
                .filter(rule -> rule.has("approvals"))
                .forEach(rule -> ((ObjectNode) rule).set("accounts", Rules.JSON.valueToTree(accounts)));
        return Tasks.applyPolicy(world, new Rules(document));
    }

    /** Somebody gets a PIN of their own, and asks for a signature under an account that no rule lists. */
    private static Outcome askByName(World world, Dice dice) {
        Key key = Tasks.guardedKey(world, dice, each -> each.has(Cka.CKA_SIGN));
        String name = dice.pick("person", Prepared.PEOPLE);
        Path request = world.newPath("request");
        Matcher pin = Pattern.compile(name + ":[0-9a-f-]{39}")
                .matcher(world.honest
                        .run("user request " + name + " --json --out " + request)
                        .text());
        Impossible.unless(pin.find(), "there is no request");
        Client root = world.node.user(Account.ROOT);
        boolean hasPin = root.direct().tokens().users(root.session()).stream()
                .anyMatch(user -> user.name().equals(name));
        world.honest
                .run("user add " + name + " --request " + request + (hasPin ? " --replace" : ""))
                .required();
        Outcome outcome = world.honest.once(
                Account.PROGRAM,
                Tasks.signCommand(world, key, world.newFile("file", "version 1"), false) + " --pin file:"
                        + world.newFile("pin", pin.group()));
        List<String> words = Stream.concat(
                        Stream.of(name),
                        world.token.people().stream()
                                .filter(each -> each.person().equals(name))
                                .flatMap(each -> each.groups().stream().map("group:"::concat)))
                .toList();
        List<JsonNode> rules =
                world.token.policy().map(policy -> policy.covering(key, "sign")).orElse(List.of());
        boolean isAdmitted =
                rules.stream().allMatch(rule -> words.stream().anyMatch(word -> Rules.admits(rule, "accounts", word)));
        if (!isAdmitted && (outcome.isDone() || outcome.isWaiting())) {
            world.fail(Check.QUORUM, "somebody whom a rule does not list can ask", name);
        }
        if (isAdmitted
                && rules.stream().anyMatch(rule -> rule.has("accounts"))
                && outcome.text().contains(name + " is not among")
                && !outcome.text().contains(", since ")) {
            world.fail(Check.PROGRESS, "somebody in a listed group cannot ask", outcome.text());
        }
        return outcome.isWaiting() ? Outcome.DONE : outcome;
    }
}
