// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.pki;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.bouncycastle.asn1.ASN1InputStream;
import org.ferrohsm.cli.output.CliException;
import org.ferrohsm.cli.output.ExitCode;

/** Binary files of ASN.1 values. Most parsers read one value, and ignore what follows it. */
final class Der {
    private static final int SEQUENCE = 0x30;

    private Der() {}

    /** The sequences that make up the data. Only zeros and white space may follow the last. */
    static List<byte[]> split(byte[] data, String name) {
        List<byte[]> values = new ArrayList<>();
        int start = 0;
        while (start < data.length && data[start] == SEQUENCE) {
            int end = end(data, start, name);
            values.add(Arrays.copyOfRange(data, start, end));
            start = end;
        }
        for (int i = start; i < data.length; i++) {
            if (data[i] != 0 && !Character.isWhitespace(data[i])) {
                throw new CliException(
                        ExitCode.INVALID, name + " is damaged, or has something else after byte " + start);
            }
        }
        return values;
    }

    private static int end(byte[] data, int start, String name) {
        ByteArrayInputStream rest = new ByteArrayInputStream(data, start, data.length - start);
        try (ASN1InputStream in = new ASN1InputStream(rest)) {
            in.readObject();
            return data.length - rest.available();
        } catch (IOException | RuntimeException e) {
            // Bouncy Castle reports malformed ASN.1 with many kinds of exception.
            throw new CliException(ExitCode.INVALID, name + " is incomplete or damaged: " + e.getMessage());
        }
    }
}
