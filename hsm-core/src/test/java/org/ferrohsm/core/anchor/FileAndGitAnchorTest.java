// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.anchor;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.ferrohsm.core.anchor.AnchoredLog.size;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.ferrohsm.audit.log.AnchorException;
import org.ferrohsm.audit.log.Anchoring;
import org.ferrohsm.audit.record.AuditAction;
import org.ferrohsm.audit.record.AuditEvent;
import org.ferrohsm.audit.tlog.SignedNote;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.FaultAssertions;
import org.ferrohsm.core.http.Endpoint;
import org.ferrohsm.core.http.Proxies;
import org.ferrohsm.platform.Accounts;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Anchors in a file and in a git repository, and what becomes of checkpoints while an anchor is away. */
class FileAndGitAnchorTest {
    @TempDir
    Path folder;

    @Test
    void a_file_has_every_checkpoint_once_and_in_order() throws Exception {
        Path file = folder.resolve("kept");
        try (AnchoredLog log = new AnchoredLog(folder, "file:" + file)) {
            SignedNote first = log.grow(3);
            SignedNote second = log.grow(3);
            log.deliver();
            log.deliver();
            SignedNote third = log.grow(3);
            log.deliver();
            assertEquals(
                    first.format() + "\n" + second.format() + "\n" + third.format() + "\n", Files.readString(file));
        }
    }

    @Test
    void a_git_repository_has_a_commit_for_each_checkpoint() throws Exception {
        Path repository = Files.createDirectory(folder.resolve("repository"));
        git(repository, "init", "--quiet");
        try (AnchoredLog log = new AnchoredLog(folder, "git:" + repository)) {
            SignedNote first = log.grow(3);
            SignedNote second = log.grow(3);
            log.deliver();
            log.deliver();
            String file = ("ferrohsm/audit/" + log.log.id()).replace('/', '-') + ".checkpoint";
            assertEquals(second.format().strip(), git(repository, "show", "HEAD:" + file));
            assertEquals(first.format().strip(), git(repository, "show", "HEAD~1:" + file));
            assertEquals("2", git(repository, "rev-list", "--count", "HEAD"));
            assertEquals("Checkpoint of " + size(second) + " records", git(repository, "log", "-1", "--format=%s"));
        }
    }

    @Test
    void the_locks_of_a_git_that_was_killed_are_removed_but_not_those_of_one_that_may_be_running() throws Exception {
        Path repository = Files.createDirectory(folder.resolve("repository"));
        git(repository, "init", "--quiet", "--initial-branch=main");
        try (AnchoredLog log = new AnchoredLog(folder, "git:" + repository)) {
            log.grow(3);
            Path index = Files.createFile(repository.resolve(".git/index.lock"));
            Path branch = Files.createFile(repository.resolve(".git/refs/heads/main.lock"));
            assertEquals(1, log.fail().pending());

            Files.setLastModifiedTime(index, FileTime.fromMillis(0));
            Files.setLastModifiedTime(branch, FileTime.from(Instant.now().plus(Duration.ofDays(1))));
            log.deliver();

            assertEquals("1", git(repository, "rev-list", "--count", "HEAD"));
        }
    }

    static String git(Path repository, String... arguments) throws Exception {
        List<String> command = new ArrayList<>(List.of("git", "-C", repository.toString()));
        command.addAll(List.of(arguments));
        Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
        String text = new String(process.getInputStream().readAllBytes(), UTF_8).strip();
        assertEquals(0, process.waitFor(), text);
        return text;
    }

    @Test
    void what_an_anchor_misses_while_it_is_away_it_gets_when_it_is_back_and_the_log_tells_of_both() throws Exception {
        Path file = folder.resolve("away/kept");
        try (AnchoredLog log = new AnchoredLog(folder, "file:" + file)) {
            log.grow(1);
            log.grow(1);
            assertEquals(2, log.fail().pending());
            log.fail();
            assertEquals(
                    1, log.operations().stream().filter("ANCHOR_AWAY"::equals).count());
            assertTrue(log.anchoring.isPending());
            Files.createDirectory(file.getParent());
            log.deliver();
            assertEquals(
                    1, log.operations().stream().filter("ANCHOR_BACK"::equals).count());
            assertEquals(2, Files.readString(file).split("ferrohsm/audit/[0-9a-f-]+\n[0-9]+\n", -1).length - 1);
        }
    }

    @Test
    void a_full_spool_drops_its_oldest_checkpoint_where_work_goes_on() throws Exception {
        Path file = folder.resolve("away/kept");
        try (AnchoredLog log = new AnchoredLog(folder, "file:" + file, 2, Anchoring.WhenAway.CONTINUE)) {
            log.grow(1);
            SignedNote second = log.grow(1);
            SignedNote third = log.grow(1);
            Anchoring.Status status = log.fail();
            assertEquals(2, status.pending());
            assertEquals(1, status.dropped());
            Files.createDirectory(file.getParent());
            log.deliver();
            assertEquals(second.format() + "\n" + third.format() + "\n", Files.readString(file));
        }
    }

    @Test
    void after_an_outage_of_days_no_old_checkpoint_arrives_as_if_it_were_timely() throws Exception {
        Path file = folder.resolve("away/kept");
        try (AnchoredLog log = new AnchoredLog(folder, "file:" + file)) {
            List<SignedNote> days = new ArrayList<>();
            for (int day = 0; day < 5; day++) {
                log.daysAhead = day;
                days.add(log.grow(1));
                assertEquals(day + 1, log.fail().pending());
            }
            Files.createDirectory(file.getParent());
            log.deliver();
            assertEquals(days.get(3).format() + "\n" + days.get(4).format() + "\n", Files.readString(file));
            assertEquals(3, log.anchoring.statuses().get(0).dropped());
        }
    }

    @Test
    void a_full_spool_stops_the_use_of_keys_where_the_configuration_says_so_and_lets_what_has_begun_end()
            throws Exception {
        Path file = folder.resolve("away/kept");
        AuditEvent use = AuditEvent.of(AuditAction.SIGN).build();
        try (AnchoredLog log = new AnchoredLog(folder, "file:" + file, 2, Anchoring.WhenAway.STOP)) {
            log.grow(1);
            log.log.append(use);
            log.grow(1);
            FaultAssertions.assertFault(Fault.DEVICE_ERROR, () -> log.log.append(use), "anchor");
            log.log.append(AuditEvent.of(AuditAction.KEY_USE_CLOSE).build());
            log.log.append(AuditEvent.of(AuditAction.SIGN)
                    .failed(Fault.KEY_FUNCTION_NOT_PERMITTED)
                    .build());
            Files.createDirectory(file.getParent());
            log.deliver();
            log.log.append(use);
        }
    }

    @Test
    void places_that_are_none_are_refused() {
        for (String places : List.of(
                "nowhere",
                "ftp://host/",
                "tsa:file:/etc/passwd",
                "witness:http://host/",
                "witness:http://host/#vkey",
                "s3:http://host/bucket")) {
            FaultAssertions.assertFault(Fault.ARGUMENTS_BAD, () -> new AnchoredLog(folder, places));
        }
    }

    @Test
    void forged_and_torn_notes_neither_stop_programs_nor_count_as_kept() throws Exception {
        Path file = folder.resolve("kept");
        try (AnchoredLog log = new AnchoredLog(folder, "file:" + file)) {
            String note = log.grow(3).format();
            String junk = "ferrohsm/audit/" + log.log.id() + "\n999999\n"
                    + note.replaceFirst("\n[0-9]+\n", "\n999999\n") + note.substring(0, 1001);
            Files.writeString(file, junk);
            log.anchoring.compareNewest();
            log.deliver();
            assertEquals(junk + "\n\n" + note + "\n", Files.readString(file));
            Files.write(file, new byte[100_000], StandardOpenOption.APPEND);
            assertEquals(
                    3,
                    AnchorFiles.recent(file, "ferrohsm/audit/" + log.log.id()).size());
        }
    }

    @Test
    void two_machines_with_two_processes_each_share_one_remote() throws Exception {
        git(folder, "init", "--quiet", "--bare", "server");
        for (String machine : List.of("one", "two")) {
            git(folder, "init", "--quiet", machine);
            String server = folder.resolve("server").toString();
            try (AnchoredLog log = new AnchoredLog(
                    folder,
                    new GitAnchor("a", folder.resolve(machine), server, Proxies.NONE),
                    new GitAnchor("b", folder.resolve(machine), server, Proxies.NONE))) {
                log.grow(1);
                log.anchoring.deliver().forEach(status -> assertNull(status.problem()));
            }
        }
        assertEquals(2, git(folder.resolve("server"), "ls-tree", "HEAD").lines().count());
    }

    @Test
    void roots_git_trusts_neither_the_repositories_nor_the_settings_of_sudos_caller() throws Exception {
        assumeTrue(Accounts.isRoot());
        Path theirs = Files.createDirectory(folder.resolve("theirs"));
        Git git = new Git(theirs, null, Proxies.NONE);
        git.run("init", "--quiet");
        Files.writeString(theirs.resolve(".gitconfig"), "[safe]\ndirectory = *\n");
        ProcessBuilder status = new ProcessBuilder("git", "-C", theirs.toString(), "status", "--short");
        Map<String, String> environment = status.environment();
        environment.putAll(Map.of("HOME", theirs.toString(), "GIT_CONFIG_NOSYSTEM", "1"));
        git.prepare(environment);
        assertEquals(theirs.toString(), environment.get("HOME"));
        assertEquals(0, status.start().waitFor());

        Accounts.give(theirs, "uid:4242");
        environment.put("SUDO_UID", "4242");
        git.prepare(environment);
        assertEquals(128, status.start().waitFor());
    }

    private static void assertRootRefuses(String way, Git git, String... arguments) {
        String message = String.valueOf(
                assertThrows(IOException.class, () -> git.run(arguments)).getMessage());
        assertTrue(message.contains(way) && message.contains("run this as the repository's owner"), message);
    }

    @Test
    void root_runs_git_in_no_repository_that_another_account_can_change() throws Exception {
        assumeTrue(Accounts.isRoot());
        git(folder, "init", "--quiet", "--bare", "open");
        git(folder, "init", "--quiet", "own");
        Path open = folder.toRealPath().resolve("open");
        Files.setAttribute(open, "unix:mode", Integer.parseInt("1777", 8));
        assertRootRefuses("other users can write to " + open, new Git(open, null, Proxies.NONE), "rev-parse");
        Git below = new Git(Files.createDirectory(open.resolve("below")), null, Proxies.NONE);
        assertThrows(AnchorException.class, () -> below.run("rev-parse"));

        Path inner = Files.createDirectory(folder.resolve("own/inner"));
        Git own = new Git(inner, GitAnchor.endpoint("file://" + open), Proxies.NONE);
        assertEquals("inner/", own.run("rev-parse", "--show-prefix"));
        assertRootRefuses("other users can write to " + open, own, "ls-remote", "file://" + open);
        Accounts.give(folder.resolve("own/.git/config"), "uid:4242");
        assertRootRefuses("config belongs to uid:4242", own, "rev-parse");
    }

    @Test
    void git_gets_the_password_by_its_environment_and_nothing_about_the_callers_repository() throws Exception {
        Map<String, String> environment = new HashMap<>(
                Map.of("GIT_DIR", "x", "GIT_INDEX_FILE", "x", "GIT_AUTHOR_DATE", "x", "GIT_SSH_COMMAND", "ssh -i key"));
        new Git(folder, Endpoint.of("https://a:b@git.example/log"), Proxies.NONE).prepare(environment);
        assertFalse(environment.containsValue("x"));
        assertEquals("ssh -i key", environment.get("GIT_SSH_COMMAND"));
        assertEquals("http.https://git.example/log.extraHeader", environment.get("GIT_CONFIG_KEY_0"));
        assertEquals("Authorization: Basic YTpi", environment.get("GIT_CONFIG_VALUE_0"));
    }
}
