// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.anchor;

import static org.ferrohsm.core.anchor.FileAndGitAnchorTest.git;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import org.ferrohsm.audit.log.Checkpoints;
import org.ferrohsm.audit.tlog.SignedNote;
import org.ferrohsm.audit.verify.AuditEvidence;
import org.ferrohsm.audit.verify.Damage;
import org.ferrohsm.audit.verify.VerifyReport;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.FaultAssertions;
import org.ferrohsm.core.http.Proxies;
import org.ferrohsm.core.maintenance.AuditService;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** How a verifier reads git repositories, and anchors that are only configured. */
class AnchorCopiesTest {
    @TempDir
    Path folder;

    private AnchoredLog log;
    private Path repository;

    @BeforeEach
    void open() throws Exception {
        log = new AnchoredLog(folder, "");
        repository = folder.resolve("repository");
        git(folder, "init", "--quiet", "-b", "main", "repository");
        git(repository, "config", "user.name", "keeper");
        git(repository, "config", "user.email", "keeper@localhost");
        commit(log.grow(1));
    }

    @AfterEach
    void close() {
        log.close();
    }

    @Test
    void merges_of_other_logs_and_of_the_same_checkpoint_leave_one_order() throws Exception {
        SignedNote second = log.grow(1);
        git(repository, "branch", "other");
        commit(second);
        git(repository, "checkout", "--quiet", "other");
        Files.writeString(repository.resolve("ferrohsm-audit-" + "0".repeat(36) + ".checkpoint"), second.format());
        commit(second);
        git(repository, "merge", "--quiet", "--no-edit", "main");
        commit(log.grow(1));

        VerifyReport report = verify(AnchorCopies.none(), repository);
        assertEquals(List.of(), report.findings());
        assertEquals(3, report.anchors().get(0).matched());
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void a_checkpoint_on_a_side_that_lost_or_was_never_merged_is_compared(boolean isMerged) throws Exception {
        git(repository, "branch", "side");
        commit(log.grow(1));
        git(repository, "checkout", "--quiet", "side");
        commit(log.grow(1));
        git(repository, "checkout", "--quiet", "main");
        if (isMerged) {
            git(repository, "merge", "--quiet", "--no-edit", "-s", "ours", "side");
            git(repository, "branch", "--quiet", "-D", "side");
        }

        VerifyReport report = verify(AnchorCopies.none(), repository);
        assertEquals(Damage.CHECKPOINT_INVALID.exitCode(), report.exitCode());
        assertFalse(report.anchors().get(0).agrees());
    }

    @Test
    void a_shallow_clone_and_a_folder_without_a_repository_are_refused() throws Exception {
        commit(log.grow(1));
        git(folder, "clone", "--quiet", "--depth=1", repository.toUri().toString(), "shallow");
        FaultAssertions.assertFault(
                Fault.ARGUMENTS_BAD, () -> verify(AnchorCopies.none(), folder.resolve("shallow")), "--unshallow");
        FaultAssertions.assertFault(Fault.ARGUMENTS_BAD, () -> verify(AnchorCopies.none(), folder), "as a git anchor");
    }

    @Test
    void of_a_configured_git_anchor_the_server_is_read_and_not_the_working_tree() throws Exception {
        commit(log.grow(1));
        git(folder, "clone", "--quiet", "--bare", "repository", "server");
        git(repository, "remote", "add", "origin", folder.resolve("server").toString());
        git(repository, "reset", "--quiet", "--hard", "HEAD~1");

        assertEquals(
                2,
                verify(configured("git:" + repository, "origin"))
                        .anchors()
                        .get(0)
                        .matched());
    }

    @Test
    void a_configured_anchor_that_is_empty_or_out_of_reach_is_named_and_is_no_damage() throws Exception {
        AnchorCopies copies = configured(
                "file:" + Files.createFile(folder.resolve("empty")) + " file:" + folder.resolve("gone")
                        + " s3:http://127.0.0.1/bucket git:" + repository,
                folder.resolve("no-server").toString());
        VerifyReport report = verify(copies);
        assertTrue(report.isOk());
        assertEquals(0, report.anchored());
        assertEquals(1, report.gaps().size());
        assertEquals(
                List.of("file", "s3", "git"),
                copies.unread().stream()
                        .map(anchor -> anchor.name().replaceFirst("-.*", ""))
                        .toList());
    }

    @Test
    void a_checkpoint_that_arrives_during_a_verification_is_not_ahead_of_the_log() throws Exception {
        Path file = Files.writeString(folder.resolve("notes"), log.grow(1).format());
        Path export = folder.resolve("export");
        try (var out = Files.newBufferedWriter(export)) {
            service().export(out);
        }
        VerifyReport report = configured("file:" + file, "").use(AuditEvidence.NONE, List.of(export), inputs -> {
            try {
                Files.writeString(file, log.grow(1).format(), StandardOpenOption.APPEND);
            } catch (IOException e) {
                throw new AssertionError(e);
            }
            return AuditService.verifyExports(inputs, seq -> {});
        });
        assertEquals(List.of(), report.findings());
    }

    private static AnchorCopies configured(String places, String remote) {
        return new AnchorCopies(Anchors.places(List.of(places.split("\\s+", -1)), remote), Proxies.NONE);
    }

    private VerifyReport verify(AnchorCopies copies, Path... given) {
        return copies.use(
                new AuditEvidence(null, null, List.of(given)),
                List.of(),
                inputs -> service().verifyStore(inputs, seq -> {}));
    }

    private AuditService service() {
        return new AuditService(log.store, null, folder);
    }

    private void commit(SignedNote note) throws Exception {
        Files.writeString(
                repository.resolve(Checkpoints.origin(log.log.id()).replace('/', '-') + ".checkpoint"), note.format());
        git(repository, "add", ".");
        git(repository, "commit", "--quiet", "-m", "A checkpoint");
    }
}
