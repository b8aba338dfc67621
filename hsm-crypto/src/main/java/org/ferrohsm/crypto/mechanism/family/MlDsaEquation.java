// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.crypto.mechanism.family;

import java.math.BigInteger;
import java.util.Arrays;
import org.bouncycastle.crypto.digests.SHAKEDigest;
import org.ferrohsm.crypto.engine.MlDsaEngine.Parameters;

/**
 * Checks that an expanded ML-DSA key has t = A s1 + s2 (FIPS 204 algorithm 6). Bouncy Castle compares only the high bits of t,
 * which damage to s2 or t0 seldom changes. Such a key makes some invalid signatures, so a trial signature would not show it.
 */
final class MlDsaEquation {
    private static final int N = 256;
    private static final int Q = 8380417;
    private static final int ZETA = 1753;
    private static final int T0_BITS = 13;
    private static final int T1_BITS = 10;
    private static final int RHO_LENGTH = 32;

    /** The offset of s1 in a private key. s2 and t0 follow it. */
    private static final int S1_AT = 128;

    private MlDsaEquation() {}

    /** Throws IllegalArgumentException if it does not hold, or if s1 or s2 is outside [-eta, eta] (algorithm 25). */
    static void check(Parameters set, byte[] privateKey, byte[] publicKey) {
        int k = (set.publicLength - RHO_LENGTH) * Byte.SIZE / (N * T1_BITS);
        int l = set == Parameters.ML_DSA_44 ? k : k - 1;
        int eta = set == Parameters.ML_DSA_65 ? 4 : 2;
        int[] s = unpack(privateKey, S1_AT, l + k, eta == 4 ? 4 : 3);
        int[] t0 = unpack(privateKey, privateKey.length - k * N * T0_BITS / Byte.SIZE, k, T0_BITS);
        int[] t1 = unpack(publicKey, RHO_LENGTH, k, T1_BITS);
        int wrong = 0;
        for (int i = 0; i < s.length; i++) {
            wrong |= (2 * eta - s[i]) >> (Integer.SIZE - 1);
            s[i] = eta - s[i];
        }
        // Now s holds s1 and s2 - t. In the NTT domain, A s1 + (s2 - t) must be zero.
        for (int i = 0; i < k * N; i++) {
            s[l * N + i] -= (t1[i] << T0_BITS) + (1 << (T0_BITS - 1)) - t0[i];
        }
        int[] hat = ntt(s);
        for (int row = 0; row < k; row++) {
            int sum = (l + row) * N;
            for (int column = 0; column < l; column++) {
                SHAKEDigest entry = matrixEntry(publicKey, row, column);
                for (int i = 0; i < N; i++) {
                    hat[sum + i] = (int) ((hat[sum + i] + coefficient(entry) * hat[column * N + i]) % Q);
                }
            }
            for (int i = 0; i < N; i++) {
                wrong |= hat[sum + i];
            }
        }
        for (int[] secret : new int[][] {s, t0, hat}) {
            Arrays.fill(secret, 0);
        }
        if (wrong != 0) {
            throw new IllegalArgumentException("the vectors of the private key do not belong together");
        }
    }

    /** The unsigned coefficients of some polynomials (algorithm 18). */
    private static int[] unpack(byte[] bytes, int offset, int polynomials, int bits) {
        int[] coefficients = new int[polynomials * N];
        for (int bit = 0; bit < coefficients.length * bits; bit++) {
            coefficients[bit / bits] |= ((bytes[offset + bit / Byte.SIZE] >> (bit % Byte.SIZE)) & 1) << (bit % bits);
        }
        return coefficients;
    }

    /** The transform of each polynomial by its definition: the values at the odd powers of zeta (section 7.5). */
    private static int[] ntt(int[] coefficients) {
        int[] values = new int[coefficients.length];
        for (int i = 0; i < N; i++) {
            long point = BigInteger.valueOf(ZETA)
                    .modPow(BigInteger.valueOf(2L * (Integer.reverse(i) >>> 24) + 1), BigInteger.valueOf(Q))
                    .longValue();
            for (int first = 0; first < values.length; first += N) {
                for (int power = N - 1; power >= 0; power--) {
                    values[first + i] = (int) ((values[first + i] * point + coefficients[first + power]) % Q);
                }
            }
        }
        return values;
    }

    /** The stream for one polynomial of A (algorithm 32). */
    private static SHAKEDigest matrixEntry(byte[] publicKey, int row, int column) {
        SHAKEDigest stream = new SHAKEDigest(128);
        stream.update(publicKey, 0, RHO_LENGTH);
        stream.update((byte) column);
        stream.update((byte) row);
        return stream;
    }

    /** The stream's next coefficient (algorithm 14). */
    private static long coefficient(SHAKEDigest stream) {
        byte[] bytes = new byte[3];
        int value;
        do {
            stream.doOutput(bytes, 0, bytes.length);
            value = (bytes[0] & 0xff) | (bytes[1] & 0xff) << 8 | (bytes[2] & 0x7f) << 16;
        } while (value >= Q);
        return value;
    }
}
