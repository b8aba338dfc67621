// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.interop.walk.places;

import static org.ferrohsm.interop.walk.Node.unchecked;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.ferrohsm.core.backup.continuous.ContinuousBackups;
import org.ferrohsm.interop.walk.Answer;
import org.ferrohsm.interop.walk.Node;

/** A running store with a token, a place and an anchor, and new machines that have its seal key and its configuration. */
final class BackedUpStore implements AutoCloseable {
    private static final String SEAL_KEY = ".config/ferrohsm/seal.key";

    final Node node;
    final Path place;
    final Path anchor;

    private final Path folder;
    private int machines;

    BackedUpStore(Path folder) {
        this.folder = folder;
        place = folder.resolve("place");
        anchor = folder.resolve("anchor");
        node = machine();
        node.start();
        node.asOfficer("token init --label saved --pin env:PIN").succeeded();
    }

    private Node machine() {
        Path home = folder.resolve("machine-" + machines++);
        Node machine = new Node(home, "sqlite:" + home.resolve("store.db"));
        unchecked(() -> Files.writeString(
                machine.file("ferrohsm.conf"),
                "backup.to = " + place + "\naudit.anchors = file:" + anchor + "\n",
                StandardOpenOption.APPEND));
        return machine;
    }

    Node newMachine() {
        Node machine = machine();
        machine.write(SEAL_KEY, unchecked(() -> Files.readAllBytes(node.file(SEAL_KEY))));
        return machine;
    }

    /** Returns the number of the last record, which the place then has. */
    static long makeKey(Node node, String label) {
        node.asUser("key generate --type aes:256 --label {}", label).succeeded();
        return save(node);
    }

    static long save(Node node) {
        ContinuousBackups backups = node.runtime().continuousBackups();
        long position = backups.position();
        assertTrue(backups.await(position, Duration.ofMinutes(2)), backups::whyUnsaved);
        return position - 1;
    }

    /** Adds a passphrase, which begins a new chain. */
    void changeSeals(String name) {
        node.environment().put("PHRASE", "correct horse battery staple");
        node.run("seal add {} --type passphrase --passphrase env:PHRASE", name).succeeded();
        save(node);
    }

    /** The keys in a machine's store, which is opened without the place and the anchor. */
    static List<String> labels(Node machine) {
        machine.useStore(machine.store());
        machine.start();
        try (machine) {
            return machine.asUser("key list --json").succeeded().json().findValuesAsText("label").stream()
                    .sorted()
                    .toList();
        }
    }

    static void assertRefused(int code, String words, Answer answer) {
        assertTrue(answer.code() == code && answer.text().contains(words), answer.code() + ": " + answer.text());
    }

    static List<Path> files(Path folder) {
        return unchecked(() -> {
            try (Stream<Path> all = Files.walk(folder)) {
                return all.filter(Files::isRegularFile).sorted().toList();
            }
        });
    }

    @Override
    public void close() {
        node.close();
    }
}
