// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.anchor;

import static org.ferrohsm.core.anchor.AnchoredLog.size;
import static org.ferrohsm.core.anchor.FileAndGitAnchorTest.git;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.OutputStream;
import java.io.Writer;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.ferrohsm.audit.log.Anchoring;
import org.ferrohsm.audit.log.Pruning;
import org.ferrohsm.audit.record.AuditAction;
import org.ferrohsm.audit.record.AuditEvent;
import org.ferrohsm.audit.tlog.SignedNote;
import org.ferrohsm.audit.verify.AuditEvidence;
import org.ferrohsm.audit.verify.Damage;
import org.ferrohsm.audit.verify.VerifyReport;
import org.ferrohsm.core.http.Proxies;
import org.ferrohsm.core.maintenance.AuditService;
import org.ferrohsm.store.api.Scopes;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What archiving does to anchors, and what their readers see afterwards. */
class ClosedAnchorTest {
    @TempDir
    Path folder;

    private final List<Path> archives = new ArrayList<>();

    private Pruning pruning(AnchoredLog log) {
        return new Pruning(log.store, log.log, log.checkpoints, log.anchoring);
    }

    /** Three checkpoints, and a prune that leaves the anchors open. */
    private void archive(AnchoredLog log) throws IOException {
        for (int i = 0; i < 3; i++) {
            log.grow(2);
        }
        Path archive = folder.resolve("archive-" + archives.size());
        try (OutputStream out = Files.newOutputStream(archive)) {
            pruning(log).archive(out);
        }
        archives.add(archive);
        pruning(log)
                .delete(
                        AuditService.verifyExport(List.of(archive), AuditEvidence.NONE, seq -> {})
                                .asArchive("archive"),
                        (about, change) -> log.store.write(tx -> {
                            change.accept(tx);
                            return log.log.append(
                                    tx,
                                    about.apply(AuditEvent.of(AuditAction.LOG_PRUNE))
                                            .build());
                        }));
    }

    private void archiveAndClose(AnchoredLog log) throws IOException {
        archive(log);
        assertEquals(List.of(), pruning(log).closeAnchors());
    }

    private AnchorCopies copies(String place, String remote) {
        return new AnchorCopies(
                Anchors.places(List.of(place.split("\\s+", -1)), remote), Proxies.NONE, folder.resolve("seen"));
    }

    private VerifyReport verify(AnchoredLog log, AnchorCopies copies, List<Path> withArchives, Path... given) {
        return copies.use(
                new AuditEvidence(null, null, List.of(given)),
                withArchives,
                inputs -> new AuditService(log.store, null, folder).verifyStore(inputs, seq -> {}));
    }

    private Path export(AnchoredLog log) throws IOException {
        Path export = Files.createTempFile(folder, "export", "");
        try (Writer out = Files.newBufferedWriter(export)) {
            new AuditService(log.store, null, folder).export(out);
        }
        return export;
    }

    private static int exitCode(AnchorCopies copies, Path export, Path... given) {
        return copies.use(
                        new AuditEvidence(null, null, List.of(given)),
                        List.of(export),
                        inputs -> AuditService.verifyExports(inputs, seq -> {}))
                .exitCode();
    }

    private List<Path> closedFiles() throws IOException {
        try (Stream<Path> files = Files.list(folder)) {
            return files.filter(file -> file.toString().endsWith(".closed"))
                    .sorted()
                    .toList();
        }
    }

    private static void assertReads(long matched, VerifyReport report) {
        assertEquals(List.of(), report.findings());
        assertEquals(0, report.anchors().get(0).archived());
        assertEquals(matched, report.anchors().get(0).matched());
    }

    @Test
    void the_daily_check_reads_what_is_kept_and_the_archives_bring_back_every_checkpoint() throws IOException {
        Path file = folder.resolve("kept");
        try (AnchoredLog log = new AnchoredLog(folder, "file:" + file)) {
            AnchorCopies copies = copies("file:" + file, "");
            for (int period = 0; period < 3; period++) {
                archiveAndClose(log);
                assertReads(3, verify(log, copies, List.of()));
                assertEquals(
                        List.of(),
                        copies.compareWithEarlierRuns(log.log.id(), 1000, List.of())
                                .lost());
            }
            assertEquals(List.of(), pruning(log).closeAnchors());
            assertEquals(3, closedFiles().size());
            // Each period has five checkpoints and two pointers.
            assertReads(21, verify(log, copies, archives));
            assertEquals(
                    0,
                    exitCode(AnchorCopies.none(), archives.get(0), closedFiles().get(0)));
        }
    }

    @Test
    void a_log_that_is_rewound_to_the_switch_or_before_it_shows() throws IOException {
        Path file = folder.resolve("kept");
        try (AnchoredLog log = new AnchoredLog(folder, "file:" + file)) {
            log.grow(1);
            Path before = export(log);
            archiveAndClose(log);
            Path atSwitch = export(log);
            log.grow(1);
            log.deliver();

            assertEquals(Damage.CHECKPOINT_AHEAD.exitCode(), exitCode(AnchorCopies.none(), before, file));
            assertEquals(Damage.CHECKPOINT_AHEAD.exitCode(), exitCode(AnchorCopies.none(), atSwitch, file));
            Files.copy(closedFiles().get(0), file, StandardCopyOption.REPLACE_EXISTING);
            assertEquals(Damage.CHECKPOINT_MISSING.exitCode(), exitCode(AnchorCopies.none(), atSwitch, file));
        }
    }

    @Test
    void a_branch_that_was_archived_away_shows_with_the_archives_and_without_the_closed_file_the_auditor_misses_it()
            throws IOException {
        Path file = folder.resolve("kept");
        try (AnchoredLog log = new AnchoredLog(folder, "file:" + file)) {
            AnchorCopies copies = copies("file:" + file, "");
            log.grow(1);
            log.deliver();
            verify(log, copies, List.of());
            copies.compareWithEarlierRuns(log.log.id(), 1000, List.of());
            SignedNote branch = log.checkpointOfAnotherBranch();
            log.grow(20);
            log.deliver();
            archive(log);
            Files.writeString(
                    file, branch.format() + "\n" + Files.readString(file).replaceFirst("(?s).*?\n\n(?=ferro)", ""));
            assertEquals(List.of(), pruning(log).closeAnchors());

            assertEquals(
                    Damage.CHECKPOINT_MISMATCH.exitCode(),
                    verify(log, copies, archives).exitCode());
            Files.delete(closedFiles().get(0));
            verify(log, copies, archives);
            assertTrue(copies.compareWithEarlierRuns(log.log.id(), 1000, List.of())
                    .lost()
                    .get(0)
                    .contains("closed file"));
        }
    }

    @Test
    void closing_a_shared_file_leaves_the_other_log_and_a_crash_in_between_does_no_harm() throws IOException {
        Path file = folder.resolve("kept");
        try (AnchoredLog log = new AnchoredLog(folder, "file:" + file);
                AnchoredLog other = new AnchoredLog(folder, "file:" + file)) {
            other.grow(1);
            other.deliver();
            archive(log);
            byte[] open = Files.readAllBytes(file);
            pruning(log).closeAnchors();
            Files.write(file, open);
            AnchorCopies copies = copies("file:" + file, "");
            assertReads(5, verify(log, copies, archives));

            archiveAndClose(log);
            assertReads(12, verify(log, copies, archives));
            assertReads(1, verify(other, copies, List.of()));
        }
    }

    @Test
    void nothing_is_closed_on_the_word_of_a_changed_entry() throws IOException {
        Path file = folder.resolve("kept");
        try (AnchoredLog log = new AnchoredLog(folder, "file:" + file)) {
            log.grow(3);
            long end = pruning(log).endSegment().end();
            log.grow(1);
            log.deliver();
            log.store.write(tx -> {
                tx.putEntry(
                        Scopes.STORE,
                        "audit.first",
                        ByteBuffer.allocate(Long.BYTES).putLong(end).array());
                return true;
            });
            pruning(log).closeAnchors();
            assertEquals(List.of(), closedFiles());
        }
    }

    @Test
    void in_a_file_that_stays_open_the_signatures_of_archived_checkpoints_are_not_verified() throws IOException {
        Path file = folder.resolve("kept");
        try (AnchoredLog log = new AnchoredLog(folder, "file:" + file)) {
            SignedNote first = log.grow(1);
            archive(log);
            Files.writeString(
                    file, first.format().replace("\n" + size(first) + "\n", "\n1\n"), StandardOpenOption.APPEND);
            assertTrue(verify(log, copies("file:" + file, ""), List.of()).isOk());
            assertFalse(verify(log, copies("file:" + file, ""), archives).isOk());
        }
    }

    private GitAnchor machine(String name) throws Exception {
        git(folder, "init", "--quiet", "-b", "main", name);
        return new GitAnchor("git", folder.resolve(name), server(), Proxies.NONE);
    }

    private String server() {
        return folder.resolve("server").toUri().toString();
    }

    @Test
    void a_git_anchor_is_read_and_fetched_from_its_last_tag_and_a_moved_tag_hides_nothing() throws Exception {
        git(folder, "init", "--quiet", "--bare", "-b", "main", "server");
        Path server = folder.resolve("server");
        try (AnchoredLog log = new AnchoredLog(folder, machine("one"))) {
            archiveAndClose(log);
            archiveAndClose(log);
            Path atSwitch = export(log);
            AnchorCopies one = copies("git:" + folder.resolve("one"), server());
            assertReads(2, verify(log, one, List.of()));

            log.grow(1);
            try (Anchoring node = log.node(machine("two"))) {
                assertNull(node.deliver().get(0).problem());
            }
            // The tag's commit, the one after it, and the new checkpoint, of eleven.
            assertEquals("3", git(folder.resolve("two"), "rev-list", "--count", "HEAD"));
            AnchorCopies two = copies("git:" + folder.resolve("two"), server());
            assertReads(3, verify(log, two, List.of()));
            assertReads(11, verify(log, two, archives));
            assertEquals(Damage.CHECKPOINT_AHEAD.exitCode(), exitCode(two, atSwitch));

            String tag = git(server, "tag").lines().toList().get(1);
            Path message =
                    Files.writeString(folder.resolve("message"), git(server, "tag", "-l", "--format=%(contents)", tag));
            git(
                    server,
                    "-c",
                    "user.name=a",
                    "-c",
                    "user.email=a@b",
                    "tag",
                    "-f",
                    "-F",
                    message.toString(),
                    tag,
                    "main");
            assertEquals(Damage.CHECKPOINT_AHEAD.exitCode(), exitCode(AnchorCopies.none(), atSwitch, server));
        }
        try (AnchoredLog restored = new AnchoredLog(folder, machine("three"))) {
            restored.grow(1);
            restored.deliver();
            assertEquals("4", git(folder.resolve("three"), "rev-list", "--count", "HEAD"));
            assertReads(1, verify(restored, copies("git:" + folder.resolve("three"), server()), List.of()));
        }
    }
}
