// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.anchor;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.ferrohsm.core.anchor.GitAnchor.lastLine;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.ferrohsm.audit.log.AnchorException;
import org.ferrohsm.audit.tlog.NoteVerifier;
import org.ferrohsm.audit.verify.AnchorComparison;
import org.ferrohsm.audit.verify.AuditInputs.Input;
import org.ferrohsm.core.http.Endpoint;
import org.ferrohsm.core.http.Proxies;
import org.jspecify.annotations.Nullable;

/**
 * A git anchor as a verifier reads it, with the commits that it had when it was opened.
 *
 * @param server where a shallow copy gets older commits from; null if it has all
 */
record GitCopy(
        Git git,
        Path scratch,
        List<String> tips,
        List<GitParts.Tag> tags,
        @Nullable String server) {
    private static final Duration FETCH_LIMIT = Duration.ofSeconds(60);

    /** Reads a repository in place. {@code scratch} is an empty folder, which stays the caller's. */
    static GitCopy of(Path repository, Path scratch, Proxies proxies)
            throws IOException, InterruptedException, AnchorException {
        return whole(new Git(repository, null, proxies), scratch);
    }

    private static GitCopy whole(Git git, Path scratch) throws IOException, InterruptedException, AnchorException {
        if (GitHistory.isShallow(git)) {
            throw new AnchorException("it is a shallow clone: run `git fetch --unshallow` in it", null);
        }
        return of(git, scratch, null);
    }

    private static GitCopy of(Git git, Path scratch, @Nullable String server)
            throws IOException, InterruptedException, AnchorException {
        List<String> tips = git.lines("rev-list", "--no-walk", "--exclude=" + GitParts.TAGS + "*", "--all");
        return new GitCopy(git, scratch, tips, new GitParts(git).tags("."), server);
    }

    /** The working tree is put back together with the store, so only the server counts. The tree saves fetching what it has. */
    static GitCopy ofServer(Path tree, Endpoint remote, Path scratch, Proxies proxies)
            throws IOException, InterruptedException, AnchorException {
        Git own = new Git(tree, remote, proxies);
        String url = lastLine(own.run("ls-remote", "--get-url", "--", remote.url()));
        Path clone = scratch.resolve("clone");
        if (!GitHistory.isShallow(own)) {
            own.run(
                    FETCH_LIMIT,
                    "clone",
                    "--quiet",
                    "--mirror",
                    "--reference-if-able",
                    ".",
                    "--",
                    url,
                    clone.toString());
            return whole(Git.ofScratch(clone, null, proxies), scratch);
        }
        // git refuses a shallow repository as a reference.
        own.run(
                "init",
                "--quiet",
                "--bare",
                "--object-format=" + lastLine(own.run("rev-parse", "--show-object-format")),
                clone.toString());
        Files.writeString(clone.resolve("objects/info/alternates"), gitPath(own, tree, "objects") + "\n");
        Files.copy(gitPath(own, tree, "shallow"), clone.resolve("shallow"));
        Git git = Git.ofScratch(clone, remote, proxies);
        String server = url.contains(":") ? url : tree.resolve(url).toString();
        git.run(
                FETCH_LIMIT,
                "fetch",
                "--quiet",
                "--no-tags",
                "--",
                server,
                "+refs/*:refs/*",
                "^" + GitParts.TAGS + "*");
        List<String> fetch = new ArrayList<>(List.of("fetch", "--quiet", "--no-tags", "--", server));
        int withoutTags = fetch.size();
        for (GitParts.Tag tag : new GitParts(git).tags(server)) {
            // An older tag would bring its whole history.
            if (git.run("rev-list", "--no-walk", "--ignore-missing", tag.commit())
                    .contains(tag.commit())) {
                fetch.add(tag.ref() + ":" + tag.ref());
            }
        }
        if (fetch.size() > withoutTags) {
            git.run(FETCH_LIMIT, fetch.toArray(String[]::new));
        }
        return of(git, scratch, server);
    }

    private static Path gitPath(Git git, Path tree, String name)
            throws IOException, InterruptedException, AnchorException {
        return tree.resolve(lastLine(git.run("rev-parse", "--git-path", name))).toAbsolutePath();
    }

    /** Whether it depends on the log how much has to be read. */
    boolean hasParts() {
        return !tags.isEmpty() || server != null;
    }

    /** Every checkpoint. The caller closes the stream. */
    Input readAll(String name) throws IOException, InterruptedException, AnchorException {
        return read(name, tips, "");
    }

    /** The same without the closed parts whose records the reader does not have. */
    Input readNeeded(String name, AnchorComparison.Known log, NoteVerifier verifier)
            throws IOException, InterruptedException, AnchorException {
        Optional<GitParts.End> end = new GitParts(git).archivedEnd(tags, log, verifier);
        List<String> range = Stream.concat(tips.stream(), end.map(each -> "^" + each.commit()).stream())
                .toList();
        if (server != null && isCutShort(range)) {
            git.run(
                    FETCH_LIMIT,
                    "fetch",
                    "--quiet",
                    "--no-tags",
                    "--unshallow",
                    "--",
                    server,
                    "+refs/heads/*:refs/heads/*");
        }
        return read(name, range, end.map(each -> each.note().format() + "\n").orElse(""));
    }

    private boolean isCutShort(List<String> range) throws IOException, InterruptedException, AnchorException {
        Path shallow = scratch.resolve("clone/shallow");
        Path commits = scratch.resolve("commits");
        git.filter(Files.write(scratch.resolve("range"), range), commits, "rev-list", "--stdin");
        return Files.exists(shallow)
                && !Collections.disjoint(Set.copyOf(Files.readAllLines(shallow)), Files.readAllLines(commits));
    }

    private Input read(String name, List<String> range, String first)
            throws IOException, InterruptedException, AnchorException {
        Path list = scratch.resolve("list");
        Set<String> forked = GitHistory.list(git, range, scratch, list);
        InputStream notes =
                new SequenceInputStream(new ByteArrayInputStream(first.getBytes(UTF_8)), new GitNotes(git, list));
        return new Input(name, notes, false, forked);
    }
}
