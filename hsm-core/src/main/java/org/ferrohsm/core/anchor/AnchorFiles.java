// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.anchor;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.ferrohsm.audit.log.AnchorException;
import org.ferrohsm.audit.tlog.SignedNote;
import org.ferrohsm.audit.verify.NoteScanner;
import org.ferrohsm.core.text.TextLines;
import org.ferrohsm.platform.Durable;

/** What the anchors in the file system share. */
final class AnchorFiles {
    private static final int FIRST_WINDOW = 1 << 15;
    private static final int LAST_WINDOW = 1 << 24;
    private static final long POLL_MILLIS = 50;

    private AnchorFiles() {}

    /** The last notes of {@code origin} in a file; none if it does not exist. */
    static List<SignedNote> recent(Path file, String origin) throws IOException {
        return backTo(0, file, origin);
    }

    /** The same, and further back until one has the size {@code compared}. */
    static List<SignedNote> backTo(long compared, Path file, String origin) throws IOException {
        try (FileChannel channel = FileChannel.open(file)) {
            return backTo(compared, channel, origin);
        } catch (NoSuchFileException e) {
            return List.of();
        }
    }

    /** Reads only the end of the file, and further back if other logs have written there. */
    static List<SignedNote> recent(FileChannel file, String origin) throws IOException {
        return backTo(0, file, origin);
    }

    private static List<SignedNote> backTo(long compared, FileChannel file, String origin) throws IOException {
        List<SignedNote> found = List.of();
        long size = file.size();
        long start = size;
        for (int window = FIRST_WINDOW;
                !Arrivals.reach(found, origin, compared) && start > 0 && window <= LAST_WINDOW;
                window *= 8) {
            start = Math.max(0, size - window);
            // Starts with text, so that no bytes from the middle of the file are taken for a byte-order mark.
            InputStream tail = new SequenceInputStream(
                    new ByteArrayInputStream("\n\n".getBytes(StandardCharsets.UTF_8)),
                    new ByteArrayInputStream(
                            Channels.newInputStream(file.position(start)).readNBytes(window)));
            found = notes(tail, origin);
        }
        return found;
    }

    /** All notes of {@code origin} in a stream, which it closes. */
    static List<SignedNote> notes(InputStream in, String origin) throws IOException {
        List<SignedNote> found = new ArrayList<>();
        try (TextLines lines = TextLines.openDamaged("the anchor", in, SignedNote.MAX_LENGTH)) {
            NoteScanner notes = new NoteScanner(lines);
            for (SignedNote note = notes.next(); note != null; note = notes.next()) {
                if (note.claimedSize(origin) > 0) {
                    found.add(note);
                }
            }
        }
        return found;
    }

    /** Locks a file until it is closed. Waits until it is interrupted. */
    static void lock(FileChannel file) throws IOException, InterruptedException {
        while (true) {
            try {
                Durable.lock(file);
                return;
            } catch (OverlappingFileLockException e) {
                // Another token runtime in this JVM has the lock, and Java will not wait for that.
                Thread.sleep(POLL_MILLIS);
            }
        }
    }

    static AnchorException cannotWrite(Path path, IOException cause) {
        String why = cause instanceof NoSuchFileException
                ? "its folder does not exist"
                : cause instanceof AccessDeniedException ? "permission denied" : cause.getMessage();
        return new AnchorException(
                "cannot write to " + path + " (" + why
                        + "): check the path, permissions and free space, and ReadWritePaths= under systemd",
                cause);
    }
}
