// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.governance.content;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * Turns a TBSCertificate, the signed part of a certificate, into a certificate with a dummy signature. Java parses only
 * whole certificates.
 */
public final class TbsCertificate {
    private static final int LONGEST = 16 * 1024;

    /** The header of a SEQUENCE with a two-byte length, which is still zero. */
    private static final int SEQUENCE_WITH_LENGTH = 0x3082_0000;

    /**
     * The dummy signature: a BIT STRING of zeros. It is so long that the certificate's length always takes two bytes.
     */
    private static final byte[] NO_SIGNATURE = Arrays.copyOf(new byte[] {3, (byte) 0x82, 1, 0}, 4 + 256);

    private TbsCertificate() {}

    /**
     * Returns a certificate made of the data, their signature algorithm and a signature of zeros. It is empty if the
     * data cannot be a TBSCertificate.
     */
    public static Optional<byte[]> completed(byte[] data) {
        List<Element> fields = Element.at(data, 0)
                .filter(whole -> whole.end() == data.length && data.length <= LONGEST)
                .map(whole -> whole.children(data, 3))
                .orElse(List.of());
        if (fields.size() < 3 || fields.get(2).end() > data.length) {
            return Optional.empty();
        }
        Element named = fields.get(fields.get(0).tag() == Element.INTEGER ? 1 : 2);
        byte[] algorithm = Arrays.copyOfRange(data, named.start(), (int) named.end());
        int length = data.length + algorithm.length + NO_SIGNATURE.length;
        return Optional.of(ByteBuffer.allocate(Integer.BYTES + length)
                .putInt(SEQUENCE_WITH_LENGTH | length)
                .put(data)
                .put(algorithm)
                .put(NO_SIGNATURE)
                .array());
    }
}
