// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli;

import static java.nio.file.StandardCopyOption.REPLACE_EXISTING;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What the commands do when an anchor has lost checkpoints, or contradicts the log. */
@Tag("slow")
class ContradictedLogTest extends SealCommands {
    @Test
    void an_anchor_that_was_emptied_and_filled_again_fails_until_the_auditor_accepts_it() throws IOException {
        Path anchor = anchoredInFile();
        run(0, "audit verify");
        Files.writeString(anchor, "");
        operator.makesKey("aes:128", "later");
        operator.runs("audit", "anchor");
        run(0, "audit anchor");

        String answer = run(16, "audit verify");
        assertSays("no longer has the checkpoint", answer);
        assertSays("no longer has the checkpoint", run(16, "audit verify --anchor @notes"));
        Files.move(Path.of(answer.replaceFirst("(?s).*against (\\S+) with.*", "$1")), folder.resolve("seen"));
        run(0, "audit verify --anchor @seen");
    }

    @Test
    void anchoring_reports_an_emptied_anchor_before_it_fills_it_again() throws IOException {
        Path anchor = anchoredInFile();
        Files.writeString(anchor, "");
        assertSays("has lost its checkpoints", run(16, "audit anchor"));
        assertEquals(0, Files.size(anchor));
        run(0, "audit anchor");
        run(0, "audit verify --require-anchor");
    }

    @Test
    void a_refilled_anchor_is_noticed_under_another_name_and_an_old_copy_is_only_remarked() throws IOException {
        Path anchor = anchoredInFile();
        Files.copy(anchor, folder.resolve("old"));
        grow("second");
        run(0, "audit export @log");
        run(0, "audit verify --file @log --anchor " + Files.copy(anchor, folder.resolve("monday")));
        assertSays("end before a checkpoint", run(0, "audit verify --file @log --anchor @old"));

        Files.copy(folder.resolve("old"), anchor, REPLACE_EXISTING);
        grow("third");
        run(0, "audit export @later");
        run(16, "audit verify --file @later --anchor " + Files.copy(anchor, folder.resolve("tuesday")));
    }

    @Test
    void an_anchor_that_missed_a_prune_is_explained() throws IOException {
        Path anchor = anchoredInFile();
        Files.copy(anchor, folder.resolve("old"));
        run(0, "audit prune @archive");
        Files.copy(folder.resolve("old"), folder.resolve("other"));
        configure("audit.anchors = file:" + folder.resolve("other"), "audit.anchors = file:" + anchor);
        assertSays("A rollback before the prune shows only with --archive", run(0, "audit verify"));
    }

    @Test
    void a_git_server_stops_a_store_that_was_put_back_with_its_working_tree_until_it_is_resumed() throws Exception {
        git("init", "--bare", "server");
        git("init", "tree");
        String anchors = "audit.anchors = git:" + folder.resolve("tree");
        String remote = "audit.anchor.git.remote = " + folder.resolve("server");
        Files.writeString(operator.configuration(), "\n" + anchors + "\n" + remote + "\n", StandardOpenOption.APPEND);
        operator.hasToken("demo");
        run(0, "audit anchor");
        Path copy = Files.copy(folder.resolve("store.db"), folder.resolve("copy"));
        grow("lost");
        Files.copy(copy, folder.resolve("store.db"), REPLACE_EXISTING);
        git("-C", "tree", "reset", "--hard", "HEAD~");

        assertSays("history.md", run(16, "audit anchor"));
        Operator.Outcome doctor = operator.runs("doctor");
        assertNotEquals(0, doctor.code());
        assertSays("history.md", doctor.out());

        git("clone", "server", "clone");
        try (Stream<Path> files = Files.list(folder.resolve("clone"))) {
            Path last = files.filter(Files::isRegularFile).findAny().orElseThrow();
            assertSays("1 matching checkpoint", run(63, "audit verify --anchor " + last));
            Path alone = Files.copy(last, folder.resolve(last.getFileName()));
            assertSays("give the folder of a clone", run(2, "audit verify --anchor " + alone));
        }

        run(0, "store resume --set-aside --yes");
        grow("resumed");
        run(0, "audit verify --require-anchor");
    }

    private Path anchoredInFile() throws IOException {
        Path anchor = folder.resolve("notes");
        Files.writeString(operator.configuration(), "\naudit.anchors = file:" + anchor, StandardOpenOption.APPEND);
        operator.hasToken("demo");
        run(0, "audit anchor");
        grow("first");
        return anchor;
    }

    private void grow(String label) {
        operator.makesKey("aes:128", label);
        run(0, "audit anchor");
    }

    private void configure(String line, String insteadOf) throws IOException {
        Files.writeString(
                operator.configuration(),
                Files.readString(operator.configuration()).replace(insteadOf, line));
    }

    private void git(String... arguments) throws Exception {
        List<String> command = new ArrayList<>(List.of("git"));
        command.addAll(List.of(arguments));
        assertEquals(
                0,
                new ProcessBuilder(command).directory(folder.toFile()).start().waitFor());
    }
}
