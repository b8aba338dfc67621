// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.interop.walk.rewind;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.ferrohsm.interop.walk.Node.unchecked;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.ferrohsm.core.backup.continuous.ContinuousBackups;
import org.ferrohsm.core.governance.ApproverFiles;
import org.ferrohsm.interop.walk.Answer;
import org.ferrohsm.interop.walk.Node;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** A running store with a token, the keys "old" and "other", a place and an anchor. Tests revert it to snapshots. */
abstract class WithSnapshots {
    static final int NEEDS_VOTES = 17;

    private static final String PASSPHRASE = "a long passphrase";
    private static final Pattern REQUEST = Pattern.compile("request ([0-9a-f-]{36})");

    private static final String POLICY = """
            {"ferrohsm-policy": 3, "version": %d, "default": "allow",
             "administration": {"approvals": [{"group": "all", "count": 1}]},
             "rules": [{"name": "old", "keys": {"labels": ["old"]}, "operations": ["sign"], %s}]}
            """;

    @TempDir
    Path folder;

    Node node;
    Path place;

    private final List<Node> machines = new ArrayList<>();
    private int files;
    private int policies;

    @BeforeEach
    void begin() {
        place = folder.resolve("place");
        node = newMachine();
        node.start();
        node.asOfficer("token init --label demo --pin env:PIN").succeeded();
        generate("old").succeeded();
        generate("other").succeeded();
    }

    @AfterEach
    void end() {
        machines.forEach(Node::close);
    }

    /** It has the same seal key, place and anchor, and no store yet. */
    Node newMachine() {
        Path home = folder.resolve("machine-" + machines.size());
        Node machine = new Node(home, "sqlite:" + home.resolve("store.db"));
        machines.add(machine);
        machine.environment().putAll(Map.of("HOME", folder.toString(), "PASSPHRASE", PASSPHRASE, "NEXT", "13572468"));
        unchecked(() -> Files.writeString(
                machine.file("ferrohsm.conf"),
                "backup.to = " + place + "\naudit.anchors = file:" + folder.resolve("anchor") + "\n",
                StandardOpenOption.APPEND));
        return machine;
    }

    Path newFile() {
        return folder.resolve("file-" + files++);
    }

    Database database() {
        return new Database(node.store(), folder);
    }

    /** Waits until the place and the anchor have everything. */
    void save() {
        node.run("audit anchor").succeeded();
        awaitPlace(node);
    }

    static void awaitPlace(Node machine) {
        ContinuousBackups backups = machine.runtime().continuousBackups();
        assertTrue(backups.await(backups.position(), Duration.ofMinutes(2)), backups::whyUnsaved);
    }

    void halt() {
        save();
        node.stop();
    }

    byte[] snapshot() {
        halt();
        byte[] snapshot = unchecked(() -> Files.readAllBytes(node.file("store.db")));
        node.start();
        return snapshot;
    }

    void revert(byte[] snapshot) {
        revert(snapshot, () -> {});
    }

    void revert(byte[] snapshot, Runnable beforeStart) {
        halt();
        node.write("store.db", snapshot);
        beforeStart.run();
        node.start();
        // A start waits only briefly for the place.
        node.runtime().histories().look(true);
    }

    /** Leaves {@code work} only in the place and the anchor. */
    void lose(Runnable work) {
        byte[] snapshot = snapshot();
        work.run();
        revert(snapshot);
    }

    /** Restores the place on a new machine, where the test then goes on. */
    void moveToRestoredStore() {
        halt();
        node = newMachine();
        node.run("backup restore {}", place).succeeded();
        node.start();
    }

    Answer generate(String label) {
        return node.asUser("key generate --type ec:P-256 --label {}", label);
    }

    Answer sign(String label) {
        return sign(label, "--pin env:PIN");
    }

    Answer sign(String label, String options) {
        return node.run("key sign {} --in {} --out {} " + options, label, node.write("data", new byte[8]), newFile());
    }

    Answer resume(String options) {
        return node.run("store resume " + options);
    }

    List<String> labels(String options) {
        return node.asUser("key list --json " + options).succeeded().json().findValuesAsText("label").stream()
                .distinct()
                .sorted()
                .toList();
    }

    Answer enroll(String person) {
        Path key = folder.resolve(person);
        if (!Files.exists(key)) {
            ApproverFiles.write(key, PASSPHRASE);
        }
        return node.asOfficer("approver enroll {} --group all --public {}.pub", person, key);
    }

    /** Puts a policy in force that any one person administers, with this rule for signatures of "old". Ann approves it. */
    void govern(String rule) {
        if (policies == 0) {
            enroll("ann").succeeded();
        }
        Path policy =
                node.write("policy.json", POLICY.formatted(++policies, rule).getBytes(UTF_8));
        Supplier<Answer> apply = () -> node.asOfficer("policy apply {}", policy);
        Answer first = apply.get();
        if (!first.done()) {
            approve("ann", first);
            apply.get().succeeded();
        }
    }

    void approve(String person, Answer waiting) {
        vote("approve", person, waiting);
    }

    void vote(String verb, String person, Answer waiting) {
        assertEquals(NEEDS_VOTES, waiting.code(), waiting.text());
        String request = REQUEST.matcher(waiting.text())
                .results()
                .reduce((earlier, later) -> later)
                .orElseThrow()
                .group(1);
        node.run("approval {} {} --key {} --passphrase env:PASSPHRASE --yes", verb, request, folder.resolve(person))
                .succeeded();
    }

    /** Fails unless the call needs a vote, and returns its answer after that. */
    Answer approvedBy(String person, Supplier<Answer> call) {
        approve(person, call.get());
        return call.get();
    }

    static void assertSays(String words, Answer answer) {
        assertTrue(answer.text().contains(words), answer.code() + ": " + answer.text());
    }

    static void assertRefused(String words, Answer answer) {
        assertFalse(answer.done(), answer.text());
        assertSays(words, answer);
    }

    static void assertWaits(Answer answer) {
        assertRefused("ferrohsm store resume", answer);
    }

    /** After a restart nothing waits, the log agrees with its anchor, and the place can be restored without a choice. */
    void assertSettled() {
        halt();
        node.start();
        assertSays("has no other history", resume("--dry-run").succeeded());
        node.run("audit verify --require-anchor").succeeded();
        halt();
        node.run("backup verify {}", place).succeeded();
        node.start();
    }
}
