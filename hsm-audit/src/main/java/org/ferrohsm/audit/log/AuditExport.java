// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.audit.log;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.nio.ByteBuffer;
import java.nio.channels.SeekableByteChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.ferrohsm.core.text.TextLines;
import org.ferrohsm.store.api.AuditRow;
import org.jspecify.annotations.Nullable;

/**
 * A log in a file, to be verified away from its store: a line for the log, one for its
 * checkpoint, one for each record, one for the head.
 *
 * <p>Reading throws {@link UncheckedIOException} where the file cannot be read; a line that is not as it should be is
 * damage, for the verifier to name.
 */
public final class AuditExport implements AuditSource {
    private static final int MAX_LINE = 1 << 16;
    private static final String TITLE = "ferrohsm-audit-export 1 ";
    private static final String BASE64 = "([A-Za-z0-9+/]*={0,2})";
    /** A MAC of length 0 leaves a blank at the line's end, which may be lost on the way. */
    private static final Pattern RECORD = Pattern.compile("record ([0-9]{1,18}) " + BASE64 + "(?: " + BASE64 + ")?");

    private static final Pattern NUMBER = Pattern.compile("\nrecord ([0-9]{1,18}) ");
    private static final Pattern CHECKPOINT = Pattern.compile("checkpoint " + BASE64);
    private static final Pattern HEAD = Pattern.compile("head " + BASE64);
    private static final AuditRow MALFORMED = new AuditRow(-1, new byte[0], new byte[0]);

    private final TextLines lines;
    private final @Nullable UUID claimedLog;
    private final @Nullable String checkpoint;
    private final boolean isExport;
    private byte @Nullable [] head;
    private @Nullable String ahead;

    private AuditExport(TextLines lines) throws IOException {
        this.lines = lines;
        String title = lines.next();
        this.claimedLog = title != null && title.matches(TITLE + "[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}")
                ? UUID.fromString(title.substring(TITLE.length()))
                : null;
        this.ahead = lines.next();
        this.checkpoint = ahead == null ? null : checkpoint(ahead);
        this.isExport = title == null
                || title.startsWith(TITLE)
                || checkpoint != null
                || (ahead != null && RECORD.matcher(ahead).matches());
        if (checkpoint != null) {
            this.ahead = null;
        }
    }

    private static @Nullable String checkpoint(String line) {
        Matcher matcher = CHECKPOINT.matcher(line);
        try {
            return matcher.matches() ? new String(Base64.getDecoder().decode(matcher.group(1)), UTF_8) : null;
        } catch (IllegalArgumentException e) {
            return null;
        }
    }

    /** Opens a file that {@link #write} has written. */
    public static AuditExport open(Path file) throws IOException {
        return open(file.toString(), Files.newInputStream(file));
    }

    /** The same for a stream, which is closed with the result. */
    public static AuditExport open(String name, InputStream in) throws IOException {
        TextLines lines = TextLines.openDamaged(name, in, MAX_LINE);
        boolean done = false;
        try {
            AuditExport export = new AuditExport(lines);
            done = true;
            return export;
        } finally {
            if (!done) {
                lines.close();
            }
        }
    }

    /** Whether it begins as a log does, whatever is wrong with it, or is empty; else it is another file. */
    public boolean isExport() {
        return isExport;
    }

    /** The number of the last record in a file, found without reading the others; empty if its end has none. */
    public static OptionalLong last(Path file) throws IOException {
        ByteBuffer end = ByteBuffer.allocate(2 * MAX_LINE);
        try (SeekableByteChannel channel = Files.newByteChannel(file)) {
            channel.position(Math.max(0, channel.size() - end.capacity()));
            while (end.hasRemaining() && channel.read(end) >= 0) {
                // Until the end.
            }
        }
        String text = "\n" + ISO_8859_1.decode(end.flip());
        Matcher last = NUMBER.matcher(text.substring(Math.max(0, text.lastIndexOf("\nrecord "))));
        return last.lookingAt() ? OptionalLong.of(Long.parseLong(last.group(1))) : OptionalLong.empty();
    }

    /** Writes all of {@code source} to {@code out}, which stays the caller's to flush and close. */
    public static void write(AuditSource source, Writer out) throws IOException {
        write(source, Long.MAX_VALUE, out);
    }

    /**
     * The same up to before record {@code before}. Where there is a further one it is a segment: it has neither checkpoint nor
     * head, and is verified together with what goes before and after it.
     */
    public static void write(AuditSource source, long before, Writer out) throws IOException {
        boolean whole = before == Long.MAX_VALUE;
        writeRecords(source, whole ? source.checkpoint() : null, before, out);
        writeHead(whole ? source.end().head() : null, out);
    }

    /** Writes the log as it was at the end of a segment. */
    static void write(AuditSource source, Pruning.Segment segment, Writer out) throws IOException {
        writeRecords(source, segment.checkpoint(), segment.end(), out);
        writeHead(segment.head(), out);
    }

    private static void writeRecords(AuditSource source, @Nullable String checkpoint, long before, Writer out)
            throws IOException {
        writeStart(source.claimedLog(), checkpoint, out);
        for (AuditRow row = source.next(); row != null && row.seq() < before; row = source.next()) {
            writeRecord(row, out);
        }
    }

    /** Writes the lines before the first record. */
    public static void writeStart(@Nullable UUID log, @Nullable String checkpoint, Writer out) throws IOException {
        out.write(TITLE + (log == null ? "unknown" : log.toString()) + "\n");
        if (checkpoint != null) {
            out.write("checkpoint " + Base64.getEncoder().encodeToString(checkpoint.getBytes(UTF_8)) + "\n");
        }
    }

    public static void writeRecord(AuditRow row, Writer out) throws IOException {
        Base64.Encoder base64 = Base64.getEncoder();
        out.write("record " + row.seq() + " " + base64.encodeToString(row.record()) + " "
                + base64.encodeToString(row.mac()) + "\n");
    }

    /** Writes the line after the last record. */
    public static void writeHead(byte @Nullable [] head, Writer out) throws IOException {
        if (head != null) {
            out.write("head " + Base64.getEncoder().encodeToString(head) + "\n");
        }
    }

    @Override
    public @Nullable UUID claimedLog() {
        return claimedLog;
    }

    @Override
    public @Nullable String checkpoint() {
        return checkpoint;
    }

    @Override
    public @Nullable AuditRow next() {
        try {
            String line = ahead == null ? lines.next() : ahead;
            ahead = null;
            if (line == null) {
                return null;
            }
            Matcher end = HEAD.matcher(line);
            if (head == null && end.matches()) {
                head = Base64.getDecoder().decode(end.group(1).getBytes(US_ASCII));
                return next();
            }
            return head == null ? row(line) : MALFORMED;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (IllegalArgumentException e) {
            return MALFORMED;
        }
    }

    @Override
    public End end() {
        return new End(head, null);
    }

    @Override
    public void close() {
        try {
            lines.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static AuditRow row(String line) {
        Matcher record = RECORD.matcher(line);
        if (!record.matches()) {
            return MALFORMED;
        }
        return new AuditRow(
                Long.parseLong(record.group(1)),
                Base64.getDecoder().decode(record.group(2)),
                Base64.getDecoder().decode(Objects.requireNonNullElse(record.group(3), "")));
    }
}
