// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.anchor;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.ferrohsm.audit.log.AnchorException;
import org.ferrohsm.audit.tlog.SignedNote;
import org.ferrohsm.platform.PrivateFiles;

/**
 * Finds every version of every log's file in a repository: on all branches and all sides of merges, parents first. The dates of commits
 * play no part, because whoever pushes chooses them.
 */
final class GitHistory {
    /** A line of {@code git diff-tree --raw}; the last id is that of the new content. */
    private static final Pattern CHANGE =
            Pattern.compile(":.* ([0-9a-f]{40,64}) [A-Z]+\t(?:.*/)?ferrohsm-audit-([0-9a-f-]{36})\\.checkpoint\"?");

    /** A log's latest content, and how many it has had. */
    private record Version(int number, String blob) {}

    private final Map<String, Version> latest = new HashMap<>();
    private final Set<String> forked = new HashSet<>();

    private GitHistory() {}

    /**
     * Writes a line for each version to {@code list}, with its blob and its log's origin.
     *
     * @param range the newest commits, and with {@code ^} those whose history is left out
     * @return the origins whose versions are not in one line of history, so that their order is not known
     */
    static Set<String> list(Git git, List<String> range, Path scratch, Path list)
            throws IOException, InterruptedException, AnchorException {
        Path commits = scratch.resolve("commits");
        Path changes = scratch.resolve("changes");
        git.filter(
                Files.write(scratch.resolve("range"), range),
                commits,
                "rev-list",
                "--stdin",
                "--parents",
                "--topo-order",
                "--reverse");
        // For a merge, -c lists the files that differ from all parents.
        git.filter(commits, changes, "diff-tree", "--stdin", "--always", "--root", "-r", "-c", "--raw", "--no-renames");
        GitHistory history = new GitHistory();
        try (Writer out = Files.newBufferedWriter(list, ISO_8859_1)) {
            history.walk(commits, changes, out);
        }
        return history.forked;
    }

    /** A log's notes in the last {@code commits} up to {@code tip}, oldest first. An auditor cannot rely on that order. */
    static List<SignedNote> lastNotes(Git git, String tip, int commits, String origin)
            throws IOException, InterruptedException, AnchorException {
        List<String> versions = git
                .lines(
                        "log",
                        "-" + commits,
                        "--reverse",
                        "--format=",
                        "--raw",
                        "--root",
                        "--no-abbrev",
                        "--no-renames",
                        "--ignore-missing",
                        tip,
                        "--")
                .stream()
                .map(CHANGE::matcher)
                .filter(change ->
                        change.matches() && !change.group(1).matches("0+") && origin.endsWith(change.group(2)))
                .map(change -> change.group(1) + " " + origin + "\n")
                .toList();
        Path list = PrivateFiles.createTempFile("ferrohsm-git");
        try (GitNotes notes = new GitNotes(git, Files.writeString(list, String.join("", versions)))) {
            return AnchorFiles.notes(notes, origin);
        } finally {
            Files.deleteIfExists(list);
        }
    }

    static boolean isShallow(Git git) throws IOException, InterruptedException, AnchorException {
        return git.run("rev-parse", "--is-shallow-repository").endsWith("true");
    }

    private void walk(Path commitFile, Path changeFile, Writer out) throws IOException {
        Set<String> needed = neededLater(commitFile);
        Map<String, Map<String, Integer>> known = new HashMap<>();
        try (BufferedReader commits = Files.newBufferedReader(commitFile, ISO_8859_1);
                BufferedReader changes = Files.newBufferedReader(changeFile, ISO_8859_1)) {
            String change = changes.readLine();
            String previous = "";
            for (String line = commits.readLine(); line != null; line = commits.readLine()) {
                List<String> ids = List.of(line.split(" ", -1));
                if (!ids.get(0).equals(change)) {
                    throw new IOException("git has listed no changes for the commit " + ids.get(0));
                }
                Map<String, Integer> versions = new HashMap<>();
                ids.stream()
                        .skip(1)
                        .forEach(parent -> known.getOrDefault(parent, Map.of())
                                .forEach((origin, number) -> versions.merge(origin, number, Math::max)));
                for (change = changes.readLine(); change != null && change.startsWith(":"); ) {
                    see(CHANGE.matcher(change), versions, out);
                    change = changes.readLine();
                }
                if (!needed.contains(previous)) {
                    known.remove(previous);
                }
                previous = ids.get(0);
                known.put(previous, versions);
            }
        }
    }

    /** The commits with a child that is not the next in the list. */
    private static Set<String> neededLater(Path commitFile) throws IOException {
        Set<String> needed = new HashSet<>();
        try (BufferedReader commits = Files.newBufferedReader(commitFile, ISO_8859_1)) {
            String previous = "";
            for (String line = commits.readLine(); line != null; line = commits.readLine()) {
                String[] ids = line.split(" ", -1);
                for (int i = 1; i < ids.length; i++) {
                    if (!ids[i].equals(previous)) {
                        needed.add(ids[i]);
                    }
                }
                previous = ids[0];
            }
        }
        return needed;
    }

    /** {@code versions} has the newest version of each log that is among the commit's ancestors. */
    private void see(Matcher change, Map<String, Integer> versions, Writer out) throws IOException {
        if (!change.matches() || change.group(1).matches("0+")) {
            return;
        }
        String blob = change.group(1);
        String origin = "ferrohsm/audit/" + change.group(2);
        Version version = latest.getOrDefault(origin, new Version(0, ""));
        // Two nodes of a cluster may each commit the same checkpoint.
        if (!version.blob.equals(blob)) {
            if (versions.getOrDefault(origin, 0) != version.number) {
                forked.add(origin);
            }
            version = new Version(version.number + 1, blob);
            latest.put(origin, version);
            out.write(blob + " " + origin + "\n");
        }
        versions.put(origin, version.number);
    }
}
