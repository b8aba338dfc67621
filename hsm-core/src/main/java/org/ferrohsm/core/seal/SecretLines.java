// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.seal;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.secret.SecretBytes;

/** Passphrases or shares, one on each line. Closing wipes them. */
public record SecretLines(List<SecretBytes> lines) implements AutoCloseable {
    private static final int MAX_LENGTH = 16 << 10;

    /** Copies the lines of {@code text} that are not empty. */
    public static SecretLines of(SecretBytes text) {
        if (text.length() > MAX_LENGTH) {
            throw Fault.ARGUMENTS_BAD.because("a secret cannot be longer than 16 KiB");
        }
        return text.use(bytes -> {
            List<SecretBytes> lines = new ArrayList<>();
            int start = 0;
            for (int end = 0; end <= bytes.length; end++) {
                if (end == bytes.length || bytes[end] == '\n' || bytes[end] == '\r') {
                    if (end > start) {
                        lines.add(SecretBytes.adopt(Arrays.copyOfRange(bytes, start, end)));
                    }
                    start = end + 1;
                }
            }
            return new SecretLines(lines);
        });
    }

    /** All lines as one text. */
    public SecretBytes text() {
        byte[] text =
                new byte[lines.stream().mapToInt(line -> line.length() + 1).sum()];
        ByteBuffer out = ByteBuffer.wrap(text);
        lines.forEach(line -> line.use(bytes -> out.put(bytes).put((byte) '\n')));
        return SecretBytes.adopt(text);
    }

    /** Writes one of the lines. */
    public void write(int index, OutputStream out) throws IOException {
        byte[] line = lines.get(index).use(byte[]::clone);
        try {
            out.write(line);
            out.write('\n');
        } finally {
            Arrays.fill(line, (byte) 0);
        }
    }

    @Override
    public void close() {
        lines.forEach(SecretBytes::close);
    }
}
