// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.attribute;

import java.math.BigInteger;
import java.util.Arrays;
import java.util.Optional;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;

/** Internal. Converts signatures of DSA and ECDSA between DER (RFC 3279 section 2.2) and PKCS#11's two halves, r and s. */
public final class DerSignature {
    /** That of P-521. */
    private static final int WIDEST_HALF = 66;

    private DerSignature() {}

    /** The DER of two equal halves. */
    public static byte[] toDer(byte[] halves) {
        int half = halves.length / 2;
        return Der.element(Der.SEQUENCE, Der.unsigned(halves, 0, half), Der.unsigned(halves, half, half));
    }

    /**
     * Two halves of {@code width} bytes, or as wide as the wider number if that is 0. They are empty unless {@code der} is the one
     * encoding of two positive numbers that fit.
     */
    public static Optional<byte[]> toHalves(byte[] der, int width) {
        BigInteger r;
        BigInteger s;
        try {
            Der.Reader<HsmException> both =
                    Der.reader(der, Fault.SIGNATURE_INVALID).sequence();
            r = new BigInteger(1, both.next(Der.INTEGER));
            s = new BigInteger(1, both.next(Der.INTEGER));
        } catch (HsmException e) {
            return Optional.empty();
        }
        int needed = (Math.max(r.bitLength(), s.bitLength()) + 7) / Byte.SIZE;
        int half = width == 0 ? Math.min(needed, WIDEST_HALF) : width;
        if (r.signum() == 0 || s.signum() == 0 || needed > half) {
            return Optional.empty();
        }
        byte[] halves = new byte[2 * half];
        copyRight(r, halves, half);
        copyRight(s, halves, 2 * half);
        return Arrays.equals(toDer(halves), der) ? Optional.of(halves) : Optional.empty();
    }

    private static void copyRight(BigInteger number, byte[] target, int end) {
        byte[] bytes = number.toByteArray();
        int sign = bytes[0] == 0 ? 1 : 0;
        System.arraycopy(bytes, sign, target, end - (bytes.length - sign), bytes.length - sign);
    }
}
