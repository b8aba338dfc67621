// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.anchor;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.sql.Statement;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.ferrohsm.audit.log.Anchor;
import org.ferrohsm.audit.log.AnchorException;
import org.ferrohsm.audit.tlog.Checkpoint;
import org.ferrohsm.audit.tlog.SignedNote;
import org.ferrohsm.core.http.Endpoint;
import org.ferrohsm.core.http.Proxies;
import org.ferrohsm.platform.Durable;
import org.jspecify.annotations.Nullable;

/**
 * A git repository with a working tree: one file for each log, one commit for each checkpoint, pushed where a remote is
 * named. It proves something where the history is on another machine that refuses to have it rewritten.
 */
final class GitAnchor implements Anchor {
    /** Marks what a server has had, so that it is never squashed, and the server need not be asked before each push. */
    private static final String PUSHED = "refs/ferrohsm/pushed";

    private final String name;
    private final Path repository;
    private final @Nullable Endpoint remote;
    private final Git git;

    GitAnchor(String name, Path repository, @Nullable String remote, Proxies proxies) {
        this.name = name;
        this.repository = repository;
        this.remote = remote == null ? null : endpoint(remote);
        this.git = new Git(repository, this.remote, proxies);
    }

    /** A user without a password stays in the URL, for git's credential helper. */
    static Endpoint endpoint(String remote) {
        return remote.matches(".*://[^/]*:[^/]*@.*") ? Endpoint.of(remote) : new Endpoint(remote, Optional.empty());
    }

    @Override
    public String name() {
        return name;
    }

    @Override
    public void keep(Statement statement) throws AnchorException, InterruptedException {
        // git does not wait for its own locks, so processes take turns by this one.
        try (FileChannel turn = FileChannel.open(
                lockFile(), StandardOpenOption.CREATE, StandardOpenOption.WRITE, LinkOption.NOFOLLOW_LINKS)) {
            AnchorFiles.lock(turn);
            commit(statement);
            if (remote != null) {
                squashBacklog(remote.url());
                push(remote.url());
                git.run("update-ref", PUSHED, "HEAD");
            }
        } catch (IOException e) {
            throw AnchorFiles.cannotWrite(repository, e);
        }
    }

    private Path lockFile() throws IOException, InterruptedException, AnchorException {
        return repository.resolve(lastLine(git.run("rev-parse", "--git-path", "ferrohsm-anchor")));
    }

    /** Warnings come before the answer. */
    static String lastLine(String output) {
        return output.substring(output.lastIndexOf('\n') + 1);
    }

    private void commit(Statement statement) throws IOException, InterruptedException, AnchorException {
        Checkpoint checkpoint = statement.checkpoint();
        String file = fileOf(checkpoint.origin());
        if (!statement.isCoveredBy(recent(checkpoint.origin()))) {
            Durable.replace(repository.resolve(file), statement.note().format().getBytes(UTF_8));
        }
        git.run("add", "--force", "--", file);
        if (git.run("status", "--porcelain", "--", file).contains(file)) {
            git.run("commit", "--quiet", "-m", "Checkpoint of " + checkpoint.size() + " records", "--", file);
        }
    }

    /**
     * Pushed now, the commits that the server has missed would look timely, and hide the outage from an auditor. They become one,
     * unless somebody else made or refers to one of them, or the server is new to this history.
     */
    private void squashBacklog(String url) throws IOException, InterruptedException, AnchorException {
        String branch = lastLine(git.run("symbolic-ref", "HEAD"));
        String exceptBranch = "--exclude=" + branch;
        if (countCommits("--not", exceptBranch, "--glob=refs/*") < 2
                || !git.run("ls-remote", "--", url, branch).contains("\t" + branch)) {
            return;
        }
        git.run("fetch", "--quiet", "--", url, branch);
        long missed = countCommits("--not", "FETCH_HEAD");
        long own =
                countCommits("--committer=<" + Git.EMAIL + ">", "--not", "FETCH_HEAD", exceptBranch, "--glob=refs/*");
        if (missed < 2 || own < missed || missed == countCommits()) {
            return;
        }
        String base = lastLine(git.run("merge-base", "HEAD", "FETCH_HEAD"));
        String squashed =
                lastLine(git.run("commit-tree", "-p", base, "-m", "Checkpoint after an outage", "HEAD^{tree}"));
        git.run("update-ref", "HEAD", squashed);
    }

    private long countCommits(String... limits) throws IOException, InterruptedException, AnchorException {
        Stream<String> arguments = Stream.concat(Stream.of("rev-list", "--count", "HEAD"), Stream.of(limits));
        return Long.parseLong(lastLine(git.run(arguments.toArray(String[]::new))));
    }

    private void push(String url) throws IOException, InterruptedException, AnchorException {
        try {
            git.run("push", "--quiet", "--", url, "HEAD");
        } catch (AnchorException e) {
            if (!String.valueOf(e.getMessage()).contains("[rejected]")) {
                throw e;
            }
            merge(url);
            git.run("push", "--quiet", "--", url, "HEAD");
        }
    }

    /** Another machine has pushed to the branch. Each log has its own file, so only two copies of one store can conflict. */
    private void merge(String url) throws IOException, InterruptedException, AnchorException {
        git.run("fetch", "--quiet", "--", url, lastLine(git.run("symbolic-ref", "HEAD")));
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

    private static String fileOf(String origin) {
        return origin.replace('/', '-') + ".checkpoint";
    }

    @Override
    public List<SignedNote> recent(String origin) throws IOException {
        return AnchorFiles.recent(repository.resolve(fileOf(origin)), origin);
    }
}
