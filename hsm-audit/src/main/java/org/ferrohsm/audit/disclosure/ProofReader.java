// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.audit.disclosure;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.security.MessageDigest;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.ferrohsm.audit.log.Checkpoints;
import org.ferrohsm.audit.tlog.Checkpoint;
import org.ferrohsm.audit.tlog.NoteException;
import org.ferrohsm.audit.tlog.NoteKey;
import org.ferrohsm.audit.tlog.NoteVerifier;
import org.ferrohsm.audit.tlog.SignedNote;
import org.ferrohsm.core.text.TextLines;
import org.ferrohsm.crypto.primitive.HostJce;
import org.jspecify.annotations.Nullable;

/** Reads a disclosure, samples or a summary, up to its checkpoint at first. Methods throw {@link ProofException}. */
public final class ProofReader {
    static final String TITLE = "ferrohsm-audit-";

    /** A checkpoint in base64 is the longest line. */
    private static final int LONGEST_LINE = 2 * SignedNote.MAX_LENGTH;

    private static final Pattern FIRST = Pattern.compile(
            TITLE + "(disclosure|samples|summary) ([0-9]{1,9}) ([0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12})");

    private static final Pattern NO_BREAK_SPACE = Pattern.compile("[\\u00A0\\u2007\\u202F]");

    private final TextLines lines;
    private final MessageDigest digest = HostJce.sha256();
    private final String kind;
    private final int format;
    private final UUID log;
    private final Instant signed;
    private final Checkpoint checkpoint;
    private @Nullable String ahead;
    private long number;

    /** The stream stays the caller's to close. {@code keys} must have signed the file's checkpoint. */
    public ProofReader(String name, InputStream in, NoteVerifier verifier, List<NoteKey> keys) throws IOException {
        lines = TextLines.openDamaged(name, in, LONGEST_LINE);
        advance();
        Matcher first = FIRST.matcher(Objects.toString(ahead, ""));
        if (!first.matches()) {
            throw new ProofException(
                    first.reset().find()
                            ? name
                                    + " has other text on its first line, as if mail had quoted it: get the file as it was written"
                            : name + " was not written by `ferrohsm audit disclose` or `audit summarize`");
        }
        kind = first.group(1);
        log = UUID.fromString(first.group(3));
        format = Integer.parseInt(first.group(2));
        if (!first.group(2).matches(kind.equals(Samples.KIND) ? "1" : "[123]")) {
            throw new ProofException(name + " has the format " + first.group(2) + ", which needs a later release");
        }
        take(TITLE + kind);
        try {
            SignedNote note = SignedNote.parse(new String(bytes(take("checkpoint")), UTF_8));
            checkpoint = note.verify(verifier, keys);
            signed = note.claimedTime(keys).orElse(Instant.EPOCH);
        } catch (NoteException e) {
            throw new ProofException("the checkpoint in " + name + " is not genuine: " + e.getMessage());
        }
        if (!checkpoint.origin().equals(Checkpoints.origin(log))) {
            throw new ProofException("the checkpoint in " + name + " belongs to another log");
        }
    }

    /** "disclosure", "samples" or "summary". */
    public String kind() {
        return kind;
    }

    public UUID log() {
        return log;
    }

    Checkpoint checkpoint() {
        return checkpoint;
    }

    int format() {
        return format;
    }

    /** When the checkpoint was signed. */
    Instant signed() {
        return signed;
    }

    boolean has(String keyword) {
        return ahead != null && ahead.startsWith(keyword + " ");
    }

    /** The text of the next line, which must have this keyword. */
    String take(String keyword) {
        String line = ahead;
        number = lines.number();
        if (line == null) {
            throw new ProofException(lines.name() + " has been cut off: get the whole file");
        }
        if (!has(keyword)) {
            throw wrong("should begin with \"" + keyword + "\"");
        }
        digest.update((line + "\n").getBytes(UTF_8));
        advance();
        return line.substring(keyword.length() + 1);
    }

    /** Reads lines as long as they have this keyword. */
    <T> List<T> takeAll(String keyword, int most, Function<String, T> reading) {
        List<T> all = new ArrayList<>();
        while (has(keyword)) {
            all.add(reading.apply(take(keyword)));
            if (all.size() > most) {
                throw wrong("is beyond the limit of " + most + " such lines");
            }
        }
        return all;
    }

    /** Of all lines that were taken. Can be asked once. */
    byte[] hash() {
        return digest.digest();
    }

    void end() {
        number = lines.number();
        if (ahead == null) {
            throw new ProofException(lines.name() + " has been cut off: get the whole file");
        }
        if (!ahead.equals("end")) {
            throw wrong("should be the end");
        }
        advance();
        if (ahead != null) {
            throw wrong("is the end, but more follows");
        }
    }

    byte[] bytes(String base64) {
        try {
            byte[] bytes = Base64.getDecoder().decode(base64);
            if (ProofWriter.base64(bytes).equals(base64)) {
                return bytes;
            }
        } catch (IllegalArgumentException e) {
            // The same refusal.
        }
        throw wrong("is not in base64");
    }

    byte[] bytes(String base64, int length) {
        byte[] bytes = bytes(base64);
        if (bytes.length != length) {
            throw wrong("has a value of the wrong length");
        }
        return bytes;
    }

    String[] words(String text, int count) {
        String[] words = text.split(" ", -1);
        if (words.length != count) {
            throw wrong("does not have " + count + " values");
        }
        return words;
    }

    /** {@code what} completes a sentence about the line that was taken last. */
    ProofException wrong(String what) {
        return new ProofException("line " + number + " of " + lines.name() + " " + what);
    }

    private void advance() {
        try {
            String line = lines.next();
            // Only ASCII is written, and no indent, so what mail and editors have put in can be undone.
            ahead = line == null
                    ? null
                    : NO_BREAK_SPACE.matcher(line).replaceAll(" ").stripLeading();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
