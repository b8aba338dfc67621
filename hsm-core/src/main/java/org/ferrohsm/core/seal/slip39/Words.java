// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.seal.slip39;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.ferrohsm.core.secret.SecretBytes;

/** Converts between a share's words and their numbers of ten bits, without making strings, which cannot be wiped. */
final class Words {
    /** No two words have the same first four letters, so these are enough. */
    private static final int SHORTEST = 4;

    private static final int LONGEST = 8;

    private static final List<byte[]> LIST = load();

    private Words() {}

    /** The number of each word, or -1 if it is not in the list. Case and spacing do not matter. */
    static int[] numbers(byte[] text) {
        int[] numbers = new int[text.length];
        int count = 0;
        int start = 0;
        for (int end = 0; end <= text.length; end++) {
            if (end == text.length || text[end] == ' ' || text[end] == '\t') {
                if (end > start) {
                    numbers[count++] = find(text, start, end - start);
                }
                start = end + 1;
            }
        }
        int[] result = Arrays.copyOf(numbers, count);
        Arrays.fill(numbers, 0);
        return result;
    }

    static SecretBytes text(int[] numbers) {
        byte[] text = new byte
                [Arrays.stream(numbers)
                                .map(number -> LIST.get(number).length + 1)
                                .sum()
                        - 1];
        ByteBuffer out = ByteBuffer.wrap(text);
        for (int number : numbers) {
            if (out.position() > 0) {
                out.put((byte) ' ');
            }
            out.put(LIST.get(number));
        }
        return SecretBytes.adopt(text);
    }

    private static int find(byte[] text, int start, int length) {
        if (length < SHORTEST || length > LONGEST) {
            return -1;
        }
        int found = -1;
        for (int number = 0; number < LIST.size(); number++) {
            byte[] word = LIST.get(number);
            boolean matches = length <= word.length;
            for (int i = 0; i < Math.min(length, word.length); i++) {
                matches &= (text[start + i] | 0x20) == word[i];
            }
            found = matches ? number : found;
        }
        return found;
    }

    private static List<byte[]> load() {
        try (InputStream in = Objects.requireNonNull(Words.class.getResourceAsStream("words.txt"))) {
            return new String(in.readAllBytes(), StandardCharsets.US_ASCII)
                    .lines()
                    .filter(line -> !line.startsWith("#"))
                    .flatMap(line -> Arrays.stream(line.split(" ", -1)))
                    .map(word -> word.getBytes(StandardCharsets.US_ASCII))
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
