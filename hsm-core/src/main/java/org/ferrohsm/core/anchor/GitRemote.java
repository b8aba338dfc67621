// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.anchor;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.ferrohsm.core.anchor.GitAnchor.lastLine;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Scanner;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.ferrohsm.audit.log.AnchorException;
import org.ferrohsm.audit.tlog.SignedNote;
import org.ferrohsm.core.remote.ForeignError;
import org.ferrohsm.platform.PrivateFiles;

/** Keeps a git anchor's branch in step with a server that other machines push to as well. The caller holds the anchor's lock. */
final class GitRemote {
    /** Marks what a server has had, so that it is never rewritten, and the server need not be asked before each push. */
    private static final String PUSHED = "refs/ferrohsm/pushed";

    /** The first is for a branch that moved before the push, the others for one that moved during it. */
    private static final List<String> MOVED =
            List.of("[rejected]", "cannot lock ref", "failed to update ref", "incorrect old value");

    private final Git git;
    private final String url;
    private final String branch;

    GitRemote(Git git, String url) throws IOException, InterruptedException, AnchorException {
        this.git = git;
        this.url = url;
        this.branch = lastLine(git.run("symbolic-ref", "HEAD"));
    }

    void push() throws IOException, InterruptedException, AnchorException {
        git.run("push", "--quiet", "--", url, "HEAD");
        git.run("update-ref", PUSHED, "HEAD");
    }

    /** Whether a push failed because another machine pushed first. */
    static boolean hasMoved(AnchorException failure) {
        return MOVED.stream().anyMatch(words -> ForeignError.reports(failure, words));
    }

    boolean hasBranch() throws IOException, InterruptedException, AnchorException {
        return git.run("ls-remote", "--", url, branch).contains("\t" + branch);
    }

    /** A working tree that is new to the server leaves out the closed parts, which can be years of commits. */
    void fetch(String origin) throws IOException, InterruptedException, AnchorException {
        List<GitParts.Tag> closed = isNew() ? new GitParts(git).tags(url) : List.of();
        if (closed.isEmpty()) {
            git.run("fetch", "--quiet", "--", url, branch);
            return;
        }
        Optional<GitParts.Tag> own =
                closed.stream().filter(tag -> tag.origin().equals(origin)).findFirst();
        git.run(
                "fetch",
                "--quiet",
                own.map(tag -> "--shallow-exclude=" + tag.ref()).orElse("--depth=1"),
                "--",
                url,
                branch);
        // The tag's own commit shows a reader that nothing is missing after it.
        git.run("fetch", "--quiet", "--deepen=1", "--", url, branch);
    }

    /** Whether this working tree has never had anything from a server, nor given it anything. */
    boolean isNew() throws IOException, InterruptedException, AnchorException {
        return !git.run("for-each-ref", "--count=1", PUSHED, "refs/remotes").contains("refs/")
                && !GitHistory.isShallow(git);
    }

    /** What a log's file held at the last fetch. */
    List<SignedNote> notes(String file, String origin) throws IOException, InterruptedException, AnchorException {
        if (!git.run("ls-tree", "FETCH_HEAD", "--", file).contains(file)) {
            return List.of();
        }
        Path copy = PrivateFiles.createTempFile("ferrohsm-git");
        try {
            git.filter(null, copy, "cat-file", "blob", "FETCH_HEAD:./" + file);
            return AnchorFiles.recent(copy, origin);
        } finally {
            Files.deleteIfExists(copy);
        }
    }

    /**
     * Pushed now, the commits that the server has missed would look timely, and hide the outage from an auditor. They become one,
     * unless somebody else made or refers to one of them, or the server is new to this history.
     */
    void squashBacklog(String origin) throws IOException, InterruptedException, AnchorException {
        if (countCommits("--not", "--exclude=" + branch, "--glob=refs/*") < 2 || !hasBranch()) {
            return;
        }
        fetch(origin);
        long missed = countCommits("--not", "FETCH_HEAD");
        if (missed < 2 || missed == countCommits() || !mayRewrite()) {
            return;
        }
        String base = lastLine(git.run("merge-base", "HEAD", "FETCH_HEAD"));
        String squashed =
                lastLine(git.run("commit-tree", "-p", base, "-m", "Checkpoint after an outage", "HEAD^{tree}"));
        git.run("update-ref", "HEAD", squashed);
    }

    /**
     * Takes in the fetched commits. If both sides have changed a log's file, a merge would give that log two lines of history. So the
     * server's version wins, and the caller commits its checkpoint again.
     */
    void catchUp() throws IOException, InterruptedException, AnchorException {
        Set<String> onlyOurs = changedFiles("FETCH_HEAD..HEAD");
        boolean overlaps = onlyOurs.removeAll(changedFiles("HEAD..FETCH_HEAD"));
        if (overlaps) {
            resetToServer(onlyOurs);
        } else {
            merge();
        }
    }

    private void resetToServer(Set<String> filesToKeep) throws IOException, InterruptedException, AnchorException {
        if (!mayRewrite()) {
            throw new AnchorException(
                    "another machine has pushed checkpoints of the same log, and the server lacks commits of this working tree"
                            + " that a person made or that were already published: keep the tree elsewhere, and clone the server in its place",
                    null);
        }
        git.run("reset", "--quiet", "--keep", filesToKeep.isEmpty() ? "FETCH_HEAD" : commitOnFetched(filesToKeep));
    }

    /** Changes neither the branch nor the working tree, so that a crash loses none of the files. */
    private String commitOnFetched(Set<String> files) throws IOException, InterruptedException, AnchorException {
        Path index = PrivateFiles.createTempFile("ferrohsm-git");
        try {
            git.runWithIndex(index, "read-tree", "FETCH_HEAD");
            for (String file : files) {
                git.runWithIndex(index, "reset", "--quiet", "HEAD", "--", ":(top,literal)" + file);
            }
            String tree = lastLine(git.runWithIndex(index, "write-tree"));
            return lastLine(git.run("commit-tree", "-p", "FETCH_HEAD", "-m", "Checkpoints of other logs", tree));
        } finally {
            Files.deleteIfExists(index);
        }
    }

    private void merge() throws IOException, InterruptedException, AnchorException {
        try {
            git.run(
                    "merge",
                    "--quiet",
                    "--ff",
                    "--allow-unrelated-histories",
                    "-m",
                    "Merge checkpoints of other logs",
                    "FETCH_HEAD");
        } catch (AnchorException e) {
            git.run("reset", "--merge");
            throw e;
        }
    }

    /** Whether the anchor made all commits that the server lacks, and no other ref has any of them. */
    private boolean mayRewrite() throws IOException, InterruptedException, AnchorException {
        return countCommits("--not", "FETCH_HEAD")
                == countCommits(
                        "--committer=<" + Git.EMAIL + ">",
                        "--not",
                        "FETCH_HEAD",
                        "--exclude=" + branch,
                        "--glob=refs/*");
    }

    private long countCommits(String... limits) throws IOException, InterruptedException, AnchorException {
        Stream<String> arguments = Stream.concat(Stream.of("rev-list", "--count", "HEAD"), Stream.of(limits));
        return Long.parseLong(lastLine(git.run(arguments.toArray(String[]::new))));
    }

    private Set<String> changedFiles(String range) throws IOException, InterruptedException, AnchorException {
        Path list = PrivateFiles.createTempFile("ferrohsm-git");
        try {
            git.filter(null, list, "log", "--format=", "--name-only", "--no-renames", "--root", "-z", range, "--");
            try (Scanner names = new Scanner(Files.newInputStream(list), UTF_8)) {
                return names.useDelimiter("\0")
                        .tokens()
                        .filter(name -> name.endsWith(".checkpoint"))
                        .collect(Collectors.toCollection(HashSet::new));
            }
        } finally {
            Files.deleteIfExists(list);
        }
    }
}
