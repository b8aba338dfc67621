// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.interop.walk.seals;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.ferrohsm.interop.walk.Answer;
import org.ferrohsm.interop.walk.Node;
import org.ferrohsm.store.fixture.PostgresServer;

/** A store with its nodes and seals, and what its operator has kept: key files, secrets, archives and the newest backup. */
final class Installation implements AutoCloseable {
    private static final Pattern BACK_UP = Pattern.compile("(?i)make a (new )?(one|backup)|backup create");

    final List<Node> nodes = new ArrayList<>();
    final List<Seal> seals = new ArrayList<>();

    /** The archives of the present audit log. */
    final List<Path> archives = new ArrayList<>();

    final Contents contents;

    private final Path folder;
    private final Node desk;
    private final Safe safe = new Safe();
    private Path backup;
    private int count;

    Installation(Path folder) {
        this.folder = folder;
        desk = new Node(folder.resolve("desk"), "memory:");
        contents = new Contents(desk);
        backup = desk.file("none");
    }

    String newName(String prefix) {
        return prefix + ++count;
    }

    /** A path that survives the loss of all nodes. */
    Path newFile(String prefix) {
        return desk.file(newName(prefix));
    }

    Path newFile(String prefix, String content) {
        return desk.write(newName(prefix), content.getBytes(UTF_8));
    }

    String newStore(boolean postgres) {
        return postgres
                ? PostgresServer.shared().newStore()
                : "sqlite:" + folder.resolve(newName("store")).resolve("store.db");
    }

    /** A machine that has nothing but the key files of these seals, from the safe. */
    Node newMachine(String store, Collection<Seal> equipment) {
        Node node = new Node(folder.resolve(newName("node")), store);
        safe.equip(node, equipment);
        return node;
    }

    /** Runs a command with the secrets of some seals, and copies the files that it says to copy. */
    Answer run(Node node, Collection<Seal> opening, String line, Object... values) {
        Set<String> before = Safe.keyFiles(node);
        Answer answer = node.run(
                line + Seal.options(opening),
                Stream.concat(Stream.of(values), Seal.secrets(opening).stream()).toArray());
        safe.follow(node, answer);
        if (!Safe.keyFiles(node).stream().allMatch(file -> before.contains(file) || safe.has(file))) {
            throw new BrokenRule(
                    "a command has created a key file without saying where it is, and to copy it", answer.text());
        }
        return answer;
    }

    /** Follows a command's advice to make a backup. Returns whether there was any. */
    boolean backUpIfTold(Node node, Answer answer) {
        boolean told = BACK_UP.matcher(answer.text()).find();
        if (told) {
            backUp(node, List.of());
        }
        return told;
    }

    void backUp(Node node, Collection<Seal> opening) {
        backup = newFile("backup");
        BrokenRule.unlessDone("no backup can be made", run(node, opening, "backup create {}", backup));
    }

    /** What a command needs to open the store itself: nothing if there is a key file. */
    List<Seal> people(Collection<Seal> available) {
        return available.stream().allMatch(Seal::needsPeople)
                ? available.stream().limit(1).toList()
                : List.of();
    }

    /** Gives a node the key files that it lacks, and starts and unseals it if necessary. */
    void bringUp(Node node, Collection<Seal> available) {
        safe.equip(node, available);
        if (!node.isRunning()) {
            node.start();
        }
        if (!people(available).isEmpty()) {
            BrokenRule.unlessDone("a daemon cannot be unsealed", run(node, people(available), "seal unseal"));
        }
    }

    Answer restore(Node node, Collection<Seal> available) {
        return run(node, people(available), "backup restore {}", backup);
    }

    /** Every node has today's token, and so has a new machine with one seal and the newest backup. */
    void check(int turn) {
        for (Node node : nodes) {
            bringUp(node, seals);
            checkContents(node, "a node", archives);
        }
        List<Seal> one = List.of(seals.get(turn % seals.size()));
        try (Node node = newMachine(newStore(false), one)) {
            BrokenRule.unlessDone("the newest backup does not restore with one of today's seals", restore(node, one));
            bringUp(node, one);
            checkContents(node, "the restored store", List.of());
        }
    }

    private void checkContents(Node node, String what, List<Path> pruned) {
        contents.difference(node).ifPresent(difference -> {
            throw new BrokenRule(what + " is not today's", "it " + difference);
        });
        BrokenRule.unlessDone(
                "the audit log of " + what + " does not verify",
                node.run("audit verify" + " --archive {}".repeat(pruned.size()), pruned.toArray()));
    }

    /** A seal that was removed or replaced opens no later backup. */
    void checkRevoked(Seal former) {
        try (Node node = newMachine(newStore(false), List.of(former))) {
            Answer restored = restore(node, List.of(former));
            if (restored.done()) {
                throw new BrokenRule("a former seal opens a later backup", restored.text());
            }
            Answer verified = run(node, List.of(former), "backup verify {}", backup);
            if (verified.done()) {
                throw new BrokenRule("`backup verify` succeeds where `backup restore` fails", verified.text());
            }
        }
    }

    void loseKeyFile(Seal seal) {
        safe.forget(seal.keyFile());
        nodes.forEach(node -> Node.unchecked(() -> Files.deleteIfExists(node.file(seal.keyFile()))));
    }

    void stopAll() {
        nodes.forEach(Node::stop);
    }

    @Override
    public void close() {
        stopAll();
    }
}
