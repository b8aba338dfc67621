// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.text;

import java.io.BufferedReader;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.PushbackInputStream;
import java.io.Reader;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.CodingErrorAction;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;
import org.jspecify.annotations.Nullable;

/**
 * The lines of a text that people handed over, without what editors, mail and Windows put into it: a UTF-8 byte-order mark, CR
 * before LF, blanks at the ends of lines, blank lines at the beginning and at the end. Memory does not grow with the text.
 *
 * <p>Opening and reading throw {@link HsmException} ARGUMENTS_BAD where the text is not UTF-8.
 */
public final class TextLines implements Closeable {
    private static final char MARK = '\uFEFF';

    private final String name;
    private final BufferedReader in;
    private final int maxLine;

    /** Blank lines before {@link #ahead}. */
    private long blank;

    private @Nullable String ahead;

    /** The number of the line that was given last, 0 before the first. */
    private long number;

    TextLines(String name, Reader in, int maxLine) {
        this.name = name;
        this.in = new BufferedReader(in);
        this.maxLine = maxLine;
    }

    /** Opens a file of any length, whose lines are cut where they are longer than {@code maxLine} characters. */
    public static TextLines open(Path file, int maxLine) throws IOException {
        return open(file.toString(), Files.newInputStream(file), maxLine, CodingErrorAction.REPORT);
    }

    /** The same for who names what is not UTF-8 as damage: it reads as U+FFFD. */
    public static TextLines openDamaged(Path file, int maxLine) throws IOException {
        return openDamaged(file.toString(), Files.newInputStream(file), maxLine);
    }

    /** The same for a stream, which is closed with the result. */
    public static TextLines openDamaged(String name, InputStream in, int maxLine) throws IOException {
        return open(name, in, maxLine, CodingErrorAction.REPLACE);
    }

    private static TextLines open(String name, InputStream in, int maxLine, CodingErrorAction whenMalformed)
            throws IOException {
        PushbackInputStream bytes = new PushbackInputStream(in, ByteOrderMark.LOOK);
        boolean opened = false;
        try {
            byte[] start = bytes.readNBytes(ByteOrderMark.LOOK);
            ByteOrderMark.length(start, name);
            bytes.unread(start);
            Reader reader = new InputStreamReader(
                    bytes, StandardCharsets.UTF_8.newDecoder().onMalformedInput(whenMalformed));
            opened = true;
            return new TextLines(name, reader, maxLine);
        } finally {
            if (!opened) {
                bytes.close();
            }
        }
    }

    /** The next line without its end, null after the last that is not blank. */
    public @Nullable String next() throws IOException {
        if (blank == 0 && ahead == null) {
            ahead = readLine();
            while (ahead != null && ahead.isEmpty()) {
                blank++;
                ahead = readLine();
            }
            if (ahead == null || number == 0) {
                number += blank;
                blank = 0;
            }
        }
        number++;
        if (blank > 0) {
            blank--;
            return "";
        }
        String line = ahead;
        ahead = null;
        return line;
    }

    /** The place of the line that {@link #next} gave last, counted from 1. */
    public long number() {
        return number;
    }

    /** What messages call the text. */
    public String name() {
        return name;
    }

    private @Nullable String readLine() throws IOException {
        try {
            int character = in.read();
            if (character < 0) {
                return null;
            }
            StringBuilder line = new StringBuilder();
            while (character >= 0 && character != '\n' && character != '\r') {
                if (line.length() < maxLine && (character != MARK || line.length() > 0)) {
                    line.append((char) character);
                }
                character = in.read();
            }
            if (character == '\r') {
                passLineFeed();
            }
            int end = line.length();
            while (end > 0 && isBlank(line.charAt(end - 1))) {
                end--;
            }
            return line.substring(0, end);
        } catch (CharacterCodingException e) {
            throw Fault.ARGUMENTS_BAD.because(name + " is not UTF-8 text: save it as UTF-8", e);
        }
    }

    /** The LF after a CR ends the same line, also where a second conversion has made CR CR LF of it. */
    private void passLineFeed() throws IOException {
        in.mark(2);
        int next = in.read();
        if (next == '\r') {
            next = in.read();
        }
        if (next != '\n') {
            in.reset();
        }
    }

    private static boolean isBlank(char character) {
        return Character.isWhitespace(character) || Character.isSpaceChar(character) || character == MARK;
    }

    @Override
    public void close() throws IOException {
        in.close();
    }
}
