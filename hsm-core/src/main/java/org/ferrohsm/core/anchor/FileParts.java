// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.anchor;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.io.Writer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.ferrohsm.audit.log.Anchor;
import org.ferrohsm.audit.log.AnchorException;
import org.ferrohsm.audit.tlog.AnchorPointer;
import org.ferrohsm.audit.tlog.Checkpoint;
import org.ferrohsm.audit.tlog.SignedNote;
import org.ferrohsm.audit.verify.NoteScanner;
import org.ferrohsm.core.text.TextLines;
import org.ferrohsm.platform.Durable;
import org.ferrohsm.platform.PrivateFiles;

/**
 * A file anchor and its closed parts, which are the files {@code NAME.LOG.RECORDS.closed} beside it. The successor keeps the anchor's
 * name, so that no reader can stop at a closed part, however old its release or its store is.
 */
record FileParts(Path file) {
    private static final Pattern CLOSED = Pattern.compile("\\.([0-9a-f-]{36})\\.([0-9]{1,18})\\.closed");
    private static final Pattern ORIGIN = Pattern.compile("ferrohsm/audit/[0-9a-f-]{36}$");
    private static final Pattern SIZE = Pattern.compile("[0-9]{1,18}");

    boolean hasClosed() {
        return !closed("").isEmpty();
    }

    /** The closed parts of a log that end after record {@code first}, oldest first. */
    List<Path> closedAfter(String origin, long first) throws IOException {
        NavigableMap<Long, Path> parts = closed(origin).tailMap(first, false);
        if (parts.isEmpty()) {
            return List.of();
        }
        try (InputStream in = Files.newInputStream(file)) {
            // A crash can leave a part whose checkpoints the anchor itself still has.
            long begins = firstSize(in, origin);
            return parts.entrySet().stream()
                    .filter(part -> part.getKey() <= begins)
                    .map(part -> part.getValue())
                    .toList();
        }
    }

    /** By the sizes at which they end; of all logs for an empty origin. */
    private NavigableMap<Long, Path> closed(String origin) {
        NavigableMap<Long, Path> parts = new TreeMap<>();
        String name = String.valueOf(file.getFileName());
        try (Stream<Path> siblings = Files.list(file.toAbsolutePath().resolveSibling(""))) {
            siblings.forEach(sibling -> {
                String other = String.valueOf(sibling.getFileName());
                Matcher rest = CLOSED.matcher(other.startsWith(name) ? other.substring(name.length()) : "");
                if (rest.matches() && (origin.isEmpty() || origin.endsWith(rest.group(1)))) {
                    parts.put(Long.parseLong(rest.group(2)), sibling);
                }
            });
        } catch (IOException e) {
            // The pointer at the anchor's beginning tells the reader what is missing.
        }
        return parts;
    }

    /** It leaves {@code in} open. */
    private static long firstSize(InputStream in, String origin) throws IOException {
        NoteScanner notes = new NoteScanner(TextLines.openDamaged("the anchor", in, SignedNote.MAX_LENGTH));
        for (SignedNote note = notes.next(); note != null; note = notes.next()) {
            if (note.claimedSize(origin) > 0) {
                return note.claimedSize(origin);
            }
        }
        return Long.MAX_VALUE;
    }

    /** Moves a log's checkpoints before the boundary to a closed part. {@code in} has the anchor's lock, and stays open. */
    void close(FileChannel in, Anchor.Boundary boundary) throws IOException, AnchorException {
        Checkpoint end = boundary.checkpoint();
        long begins = firstSize(Channels.newInputStream(in.position(0)), end.origin());
        if (begins >= end.size()) {
            return;
        }
        Path closed = Durable.part(file);
        Path successor = Durable.part(file);
        try {
            try (Writer old = create(closed);
                    Writer rest = create(successor)) {
                rest.write(pointer(boundary, AnchorPointer.Side.BEGINS));
                split(Channels.newInputStream(in.position(0)), end, old, rest);
                old.write("\n" + pointer(boundary, AnchorPointer.Side.ENDS));
            }
            Durable.sync(closed);
            Durable.sync(successor);
            for (Path left : closed(end.origin()).tailMap(begins, false).values()) {
                Durable.move(left, Durable.part(left));
            }
            String log = end.origin().substring(end.origin().lastIndexOf('/') + 1);
            Durable.publish(
                    closed,
                    file.resolveSibling(
                            String.format(Locale.ROOT, "%s.%s.%018d.closed", file.getFileName(), log, end.size())));
            Durable.move(successor, file);
            Durable.sync(file);
        } finally {
            Files.deleteIfExists(closed);
            Files.deleteIfExists(successor);
        }
    }

    private static String pointer(Anchor.Boundary boundary, AnchorPointer.Side side) {
        return boundary.note(new AnchorPointer(side, AnchorPointer.FILE)).format() + "\n";
    }

    private Writer create(Path part) throws IOException, AnchorException {
        PrivateFiles.create(part).close();
        PrivateFiles.copyAccess(file, part);
        if (!Files.getOwner(part).equals(Files.getOwner(file))) {
            throw new AnchorException(
                    file + " belongs to another account, which could lose its access to a new file", null);
        }
        return Files.newBufferedWriter(part, UTF_8);
    }

    /** By lines, so that torn notes and stray text are kept too. */
    private static void split(InputStream in, Checkpoint end, Writer old, Writer rest) throws IOException {
        TextLines lines = TextLines.openDamaged("the anchor", in, SignedNote.MAX_LENGTH);
        Writer to = old;
        String line = lines.next();
        while (line != null) {
            String next = lines.next();
            if (ORIGIN.matcher(line).find()) {
                boolean isArchived = line.endsWith(end.origin())
                        && next != null
                        && SIZE.matcher(next).matches()
                        && Long.parseLong(next) < end.size();
                to = isArchived ? old : rest;
            }
            to.write(line + "\n");
            line = next;
        }
    }
}
