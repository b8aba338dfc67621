// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.interop.simulator;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.ferrohsm.core.admin.PeopleOperations.PersonKey;
import org.ferrohsm.core.backup.place.FolderPlace;
import org.ferrohsm.core.ck.Cku;
import org.ferrohsm.core.text.PemBlock;
import org.ferrohsm.sandbox.Wasm;

/** Honest people name the wrong file or person. Each such call must be refused before anybody is asked to approve it. */
final class Mistakes {
    private final World world;
    private final Client officer;

    private Mistakes(World world) {
        this.world = world;
        officer = world.node.client(Account.ROOT, Cku.CKU_SO);
    }

    static Outcome make(World world, Dice dice) {
        Mistakes mistakes = new Mistakes(world);
        switch (dice.word("about", "people", "policies", "backups")) {
            case "people" -> mistakes.aboutPeople();
            case "policies" -> mistakes.aboutPolicies(dice);
            default -> mistakes.aboutBackups();
        }
        return Outcome.DONE;
    }

    private void aboutPeople() {
        byte[] key = Prepared.publicKey("fay");
        List<String> groups = List.of("release");
        Stream.of(
                        new PersonKey("No Name", "fay", key, groups, List.of(), List.of()),
                        new PersonKey("fay", "No Name", key, groups, List.of(), List.of()),
                        new PersonKey("fay", "fay", new byte[31], groups, List.of(), List.of()),
                        new PersonKey("fay", "fay", key, List.of("No Name"), List.of(), List.of()),
                        new PersonKey("fay", "fay", key, List.of(), List.of(), List.of()),
                        new PersonKey("fay", "fay", key, groups, List.of(), List.of("sign")))
                .forEach(person -> call(
                        "enrolling " + person,
                        () -> officer.admin.people().enroll(officer.session(), List.of(person))));

        String file = Prepared.file("fay.key.pub");
        byte[] ofAnotherCurve = PemBlock.read(file, "fay").get(0).content();
        ofAnotherCurve[8]--;
        Stream.of(
                        PemBlock.write("PUBLIC KEY", ofAnotherCurve),
                        file + Prepared.file("dan.key.pub"),
                        Prepared.file("subkey.pem"),
                        "ferrohsm-passkey 1 x")
                .forEach(text ->
                        command("approver enroll fay --group release --public " + world.newFile("public", text)));
        command("approver remove nobody");
        command("approver remove nobody --person");
    }

    private void aboutPolicies(Dice dice) {
        Rules present = world.token.policy().orElseThrow(() -> new Impossible("there is no policy"));
        String next = Policies.next(present, world.token);
        policy("the revision in force", present.document().toString(), List.of());
        String unreachable = next.replaceFirst("(\"count\" : )\\d+", "$116");
        policy("a quorum that is too large", unreachable, List.of());
        command("apply "
                + world.newFile("declared", Tasks.withPolicy(world, Tasks.declaration(world, dice), unreachable)));

        ObjectNode changed = (ObjectNode) Rules.parse(next).document();
        byte[] noModule = "no module".getBytes(UTF_8);
        policy(
                "a module that it does not name",
                next,
                present.hasModule() ? List.of(Prepared.module(), Wasm.deciding("i32.const 1")) : List.of(noModule));
        changed.withArray("rules")
                .add(Rules.parse("""
                {"name": "new", "keys": {"labels": ["new"]}, "operations": ["sign"], "module": {"sha256": "%s"}}""".formatted(Wasm.sha256(noModule))).document());
        policy("a missing module", changed.toString(), List.of());
        policy("a module that is none", changed.toString(), List.of(noModule));
        policy("version 1", """
                    {"ferrohsm-policy": 1, "version": 99, "default": "allow", "administration": {"approvals": [{"group": "admins", "count": 1}]}}""", List.of());
    }

    private void aboutBackups() {
        Path empty = Folders.create(world.newPath("empty"));
        command("audit verify --archive " + empty);
        Folders.write(empty.resolve(FolderPlace.MARKER), "");
        try (Site machine = world.keys.newMachine(false, 1)) {
            machine.settings.clear();
            Stream.of(
                            empty,
                            world.newFile("file", "This is no backup of any store."),
                            world.place.volume.disk() + " --log " + new UUID(0, 0))
                    .map(source -> "backup restore " + source)
                    .forEach(line -> requireRefused(line, machine.first().commandAlone(line)));
        }
    }

    private void policy(String mistake, String text, List<byte[]> modules) {
        call(
                "a policy with " + mistake,
                () -> officer.admin
                        .governance()
                        .applyPolicyWithModules(officer.session(), text.getBytes(UTF_8), modules));
    }

    private void call(String mistake, Runnable call) {
        requireRefused(mistake, world.act(() -> Outcome.of(call)));
    }

    private void command(String line) {
        requireRefused(line, world.honest.once(Account.ROOT, line));
    }

    private void requireRefused(String mistake, Outcome outcome) {
        if (outcome.isDone() || outcome.isWaiting()) {
            world.fail(Check.TRUTH, "a mistake is carried out, or put to the vote", mistake);
        }
    }
}
