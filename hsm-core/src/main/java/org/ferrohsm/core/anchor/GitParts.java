// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.anchor;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.ferrohsm.core.anchor.GitAnchor.lastLine;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.ferrohsm.audit.log.Anchor;
import org.ferrohsm.audit.log.AnchorException;
import org.ferrohsm.audit.tlog.AnchorPointer;
import org.ferrohsm.audit.tlog.Checkpoint;
import org.ferrohsm.audit.tlog.NoteVerifier;
import org.ferrohsm.audit.tlog.SignedNote;
import org.ferrohsm.audit.verify.AnchorComparison;
import org.ferrohsm.platform.PrivateFiles;

/**
 * The closed parts of a git anchor. Each ends with a commit that has a tag, whose message is the signed pointer. The branch goes on,
 * because a server that protects it need not protect a new one. Without a tag, a reader only reads more.
 */
record GitParts(Git git) {
    static final String TAGS = "refs/tags/ferrohsm-closed/";

    /** A line of {@code ls-remote} or {@code show-ref} with the commit that a tag names. */
    private static final Pattern LISTED =
            Pattern.compile("([0-9a-f]{40,64})\\s(" + TAGS + "([0-9a-f-]{36})/([0-9]{18}))\\^\\{}");

    /** A tag, as it describes itself. */
    record Tag(String ref, String commit, String origin, long size) {}

    /** The end of a closed part, which the log's keys have signed. */
    record End(String commit, SignedNote note) {}

    /** The tags of a server, or of this repository for {@code "."}; the largest first. */
    List<Tag> tags(String url) throws IOException, InterruptedException, AnchorException {
        List<Tag> tags = new ArrayList<>();
        for (String line : git.lines("ls-remote", "--tags", "--", url, TAGS + "*")) {
            Matcher tag = LISTED.matcher(line);
            if (tag.matches()) {
                tags.add(new Tag(
                        tag.group(2), tag.group(1), "ferrohsm/audit/" + tag.group(3), Long.parseLong(tag.group(4))));
            }
        }
        tags.sort(Comparator.comparingLong(Tag::size).reversed());
        return tags;
    }

    /**
     * The end of the part that has the checkpoints of the archived records. Any other tag could be that of a copy of the store, on a
     * commit after checkpoints that the reader needs.
     */
    Optional<End> archivedEnd(List<Tag> tags, AnchorComparison.Known log, NoteVerifier verifier)
            throws IOException, InterruptedException, AnchorException {
        for (Tag tag : tags) {
            if (tag.origin.equals(log.origin()) && tag.size == log.first()) {
                byte[] root = log.roots().apply(tag.size);
                AnchorPointer wanted = new AnchorPointer(AnchorPointer.Side.BEGINS, tag.commit);
                for (SignedNote note : notes(tag.ref, tag.origin)) {
                    if (note.claimedSize(tag.origin) == tag.size
                            && (root == null || note.text().equals(new Checkpoint(tag.origin, tag.size, root).text()))
                            && AnchorPointer.of(note, verifier, log.keys()).equals(Optional.of(wanted))) {
                        return Optional.of(new End(tag.commit, note));
                    }
                }
            }
        }
        return Optional.empty();
    }

    /** Tags the commit with the boundary's checkpoint among the ancestors of {@code tip}, and returns the tag's ref. */
    String close(String tip, String file, Anchor.Boundary boundary)
            throws IOException, InterruptedException, AnchorException {
        Checkpoint end = boundary.checkpoint();
        String commit = commitOf(end, tip, file);
        String log = end.origin().substring(end.origin().lastIndexOf('/') + 1);
        String ref = String.format(Locale.ROOT, "%s%s/%018d", TAGS, log, end.size());
        Path message = PrivateFiles.createTempFile("ferrohsm-git");
        try {
            Files.writeString(
                    message,
                    boundary.note(new AnchorPointer(AnchorPointer.Side.BEGINS, commit))
                            .format(),
                    UTF_8);
            git.run(
                    "tag",
                    "--force",
                    "--no-sign",
                    "--cleanup=verbatim",
                    "--file=" + message.toAbsolutePath(),
                    ref.substring("refs/tags/".length()),
                    commit);
        } finally {
            Files.deleteIfExists(message);
        }
        return ref;
    }

    /** Another history can have a checkpoint of the same size. */
    private String commitOf(Checkpoint end, String tip, String file)
            throws IOException, InterruptedException, AnchorException {
        for (int skip = 0; ; skip++) {
            String commit = lastLine(git.run(
                    "rev-list", "-1", "--skip=" + skip, "--grep=^" + GitAnchor.subject(end) + "$", tip, "--", file));
            if (!commit.matches("[0-9a-f]+")) {
                throw new AnchorException("no commit has the checkpoint of " + end.size() + " records", null);
            }
            if (notes(commit + ":./" + file, end.origin()).stream()
                    .anyMatch(note -> note.text().equals(end.text()))) {
                return commit;
            }
        }
    }

    private List<SignedNote> notes(String object, String origin)
            throws IOException, InterruptedException, AnchorException {
        Path copy = PrivateFiles.createTempFile("ferrohsm-git");
        try {
            git.filter(null, copy, "cat-file", "-p", object);
            return AnchorFiles.recent(copy, origin);
        } finally {
            Files.deleteIfExists(copy);
        }
    }
}
