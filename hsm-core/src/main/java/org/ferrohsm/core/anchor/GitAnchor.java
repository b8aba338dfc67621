// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.anchor;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Optional;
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
    /** Another machine can push between a fetch and the next push. */
    private static final int MAX_PUSHES = 5;

    /** How many commits are read to find the checkpoint of the last comparison, at first and at most. */
    private static final int FEW_COMMITS = 16;

    private static final int MOST_COMMITS = 4096;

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
        Path folder = gitFolder();
        try (FileChannel turn = openLock(folder)) {
            AnchorFiles.lock(turn);
            GitLocks.removeStale(folder);
            commit(statement);
            if (remote != null) {
                publish(statement, new GitRemote(git, remote.url()));
            }
        } catch (IOException e) {
            throw AnchorFiles.cannotWrite(repository, e);
        }
    }

    @Override
    public Optional<List<SignedNote>> fetch(String origin, long compared) throws AnchorException, InterruptedException {
        try (FileChannel turn = openLock(gitFolder())) {
            AnchorFiles.lock(turn);
            if (remote == null) {
                return Optional.of(withEarlier(recent(origin), "HEAD", origin, compared));
            }
            GitRemote server = new GitRemote(git, remote.url());
            List<SignedNote> last = List.of();
            if (server.hasBranch()) {
                server.fetch(origin);
                last = server.notes(fileOf(origin), origin);
            }
            // The working tree is not what the server has. It counts only before the first push, when nothing can be
            // lost.
            return Optional.of(
                    last.isEmpty() && server.isNew()
                            ? recent(origin)
                            : withEarlier(last, "FETCH_HEAD", origin, compared));
        } catch (IOException e) {
            throw AnchorFiles.cannotWrite(repository, e);
        }
    }

    /** The file has one checkpoint, so that of another history takes the place of this one's. */
    private List<SignedNote> withEarlier(List<SignedNote> last, String tip, String origin, long compared)
            throws IOException, InterruptedException, AnchorException {
        if (last.isEmpty()) {
            return last;
        }
        List<SignedNote> arrived = GitHistory.lastNotes(git, tip, FEW_COMMITS, origin);
        if (!Arrivals.reach(arrived, origin, compared)) {
            arrived = GitHistory.lastNotes(git, tip, MOST_COMMITS, origin);
        }
        return Arrivals.before(last, arrived, origin, compared);
    }

    @Override
    public void closeBefore(Boundary boundary) throws AnchorException, InterruptedException {
        String origin = boundary.checkpoint().origin();
        GitParts parts = new GitParts(git);
        try (FileChannel turn = openLock(gitFolder())) {
            AnchorFiles.lock(turn);
            if (parts.tags(remote == null ? "." : remote.url()).stream()
                    .anyMatch(tag -> tag.origin().equals(origin)
                            && tag.size() == boundary.checkpoint().size())) {
                return;
            }
            if (remote == null) {
                parts.close("HEAD", fileOf(origin), boundary);
            } else {
                new GitRemote(git, remote.url()).fetch(origin);
                git.run("push", "--quiet", "--", remote.url(), parts.close("FETCH_HEAD", fileOf(origin), boundary));
            }
        } catch (IOException e) {
            throw AnchorFiles.cannotWrite(repository, e);
        }
    }

    static String subject(Checkpoint checkpoint) {
        return "Checkpoint of " + checkpoint.size() + " records";
    }

    /** git does not wait for its own locks, so processes take turns by this one. */
    private static FileChannel openLock(Path gitFolder) throws IOException {
        Path file = gitFolder.resolve("ferrohsm-anchor");
        return FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE, LinkOption.NOFOLLOW_LINKS);
    }

    private Path gitFolder() throws InterruptedException, AnchorException {
        try {
            return repository.resolve(lastLine(git.run("rev-parse", "--git-dir")));
        } catch (IOException e) {
            throw AnchorFiles.cannotWrite(repository, e);
        }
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
            git.run("commit", "--quiet", "-m", subject(checkpoint), "--", file);
        }
    }

    private void publish(Statement statement, GitRemote server)
            throws IOException, InterruptedException, AnchorException {
        String origin = statement.checkpoint().origin();
        server.squashBacklog(origin);
        for (int pushes = 1; ; pushes++) {
            try {
                server.push();
                return;
            } catch (AnchorException e) {
                if (pushes == MAX_PUSHES || !GitRemote.hasMoved(e)) {
                    throw e;
                }
            }
            server.fetch(origin);
            // Another node of this store may have pushed, or a copy of it, which the log must have on record.
            statement.requireMatch(server.notes(fileOf(origin), origin));
            server.catchUp();
            commit(statement);
        }
    }

    /** Whether a path is named like a log's file. */
    static boolean isFile(Path path) {
        return String.valueOf(path.getFileName()).matches("ferrohsm-audit-[0-9a-f-]{36}\\.checkpoint");
    }

    private static String fileOf(String origin) {
        return origin.replace('/', '-') + ".checkpoint";
    }

    @Override
    public List<SignedNote> recent(String origin) throws IOException {
        return AnchorFiles.recent(repository.resolve(fileOf(origin)), origin);
    }
}
