// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.audit.verify;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.ferrohsm.audit.tlog.Checkpoint;
import org.ferrohsm.audit.tlog.NoteException;
import org.ferrohsm.audit.tlog.SignedNote;
import org.ferrohsm.core.text.TextLines;
import org.jspecify.annotations.Nullable;

/**
 * Finds the checkpoints in a text, and skips everything else. An anchor's file can be shared and append-only, so nobody can
 * remove a stray line from it, or half a note that a full disk left.
 */
public final class NoteScanner {
    /** Not anchored at the start: a note can follow a torn one on the same line. */
    private static final Pattern ORIGIN = Pattern.compile("ferrohsm/audit/[0-9a-f-]{36}$");

    private static final int TEXT_LINES = 3;
    private static final int SHORTEST_SIGNATURE = 64;
    private static final int MAX_LINES = 64;

    private final TextLines lines;
    private @Nullable String ahead;
    private long skipped;

    /** Reads {@code lines}, which stay the caller's to close. */
    public NoteScanner(TextLines lines) {
        this.lines = lines;
    }

    /** How many pieces of text were not checkpoints. */
    long skipped() {
        return skipped;
    }

    /** The next checkpoint, with its signatures unchecked; null at the end. */
    public @Nullable SignedNote next() throws IOException {
        for (List<String> block = block(); !block.isEmpty(); block = block()) {
            // Only the first line of each key counts, so that a line appended later cannot spoil the note before it.
            Set<String> signers = new HashSet<>();
            List<SignedNote.Line> signatures = block.stream()
                    .skip(TEXT_LINES)
                    .flatMap(line -> signature(line).stream())
                    .filter(line -> signers.add(line.name() + Arrays.toString(line.keyId())))
                    .toList();
            String text = String.join("\n", block.subList(0, Math.min(TEXT_LINES, block.size()))) + "\n";
            boolean isNote = !signatures.isEmpty() && isCheckpoint(text);
            if (!isNote || block.size() > TEXT_LINES + signatures.size()) {
                skipped++;
            }
            if (isNote) {
                return new SignedNote(text, signatures);
            }
        }
        return null;
    }

    /** The non-empty lines up to the next origin. */
    private List<String> block() throws IOException {
        List<String> block = new ArrayList<>();
        String line = ahead == null ? lines.next() : ahead;
        ahead = null;
        for (; line != null; line = lines.next()) {
            Matcher origin = ORIGIN.matcher(line);
            if (origin.find()) {
                if (!block.isEmpty()) {
                    ahead = line;
                    break;
                }
                block.add(origin.group());
            } else if (!line.isEmpty() && block.size() < MAX_LINES) {
                block.add(line);
            }
        }
        return block;
    }

    private static boolean isCheckpoint(String text) {
        try {
            Checkpoint.parse(text);
            return true;
        } catch (NoteException e) {
            return false;
        }
    }

    private static Optional<SignedNote.Line> signature(String line) {
        try {
            return Optional.of(SignedNote.Line.parse(line))
                    .filter(parsed -> parsed.signature().length >= SHORTEST_SIGNATURE);
        } catch (NoteException e) {
            return Optional.empty();
        }
    }
}
