// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.crypto.mechanism.family;

import java.math.BigInteger;
import java.util.Optional;
import java.util.Random;
import org.ferrohsm.core.fault.Fault;

/**
 * RSA keys as ANSI X9.31 wants them: for each prime p, p - 1 and p + 1 have a large prime factor. FIPS 186-4
 * describes the same in appendix B.3.6.
 */
final class StrongPrimes {
    private static final BigInteger ONE = BigInteger.ONE;

    /** Enough for the longest keys, which need more than 200, and not too much for keys of 1024 bits. */
    private static final int AUXILIARY_BITS = 208;

    /** The primes, and the numbers that they are looked for from, differ in their first 100 bits. */
    private static final int DIFFERENT_BITS = 100;

    /** A composite number passes with a probability of at most 2^-128. */
    private static final int CERTAINTY = 128;

    /** The product of the odd primes below 1000: most candidates have one of them as a factor. */
    private static final BigInteger SMALL_PRIMES = smallPrimes();

    private final Random random;

    /** {@code random}: a secure one, but for tests. */
    StrongPrimes(Random random) {
        this.random = random;
    }

    /** A new key with a modulus of {@code bits}. */
    RsaNumbers key(int bits, BigInteger exponent) {
        Strong p = strong(bits / 2, exponent);
        Strong q;
        do {
            q = strong(bits / 2, exponent);
        } while (near(p.start, q.start, bits / 2) || near(p.prime, q.prime, bits / 2));
        BigInteger modulus = p.prime.multiply(q.prime);
        return RsaNumbers.ofPrimes(
                modulus, exponent, p.prime.max(q.prime), p.prime.min(q.prime), Optional.empty(), Fault.FUNCTION_FAILED);
    }

    /** A prime p with a prime factor of p - 1 and one of p + 1, and the random number that it was looked for from. */
    record Strong(BigInteger prime, BigInteger start, BigInteger below, BigInteger above) {}

    Strong strong(int bits, BigInteger exponent) {
        BigInteger below = BigInteger.probablePrime(AUXILIARY_BITS, random);
        BigInteger above = BigInteger.probablePrime(AUXILIARY_BITS, random);
        if (below.equals(above)) {
            return strong(bits, exponent);
        }
        BigInteger even = below.shiftLeft(1);
        BigInteger step = even.multiply(above);
        // 1 modulo twice the one, -1 modulo the other (Chinese remainder theorem).
        BigInteger rest = above.modInverse(even)
                .multiply(above)
                .subtract(even.modInverse(above).multiply(even));
        while (true) {
            BigInteger start = start(bits);
            BigInteger candidate = start.add(rest.subtract(start).mod(step));
            for (int tries = 0; tries < 5 * bits && candidate.bitLength() == bits; tries++) {
                if (candidate.gcd(SMALL_PRIMES).equals(ONE)
                        && candidate.subtract(ONE).gcd(exponent).equals(ONE)
                        && candidate.isProbablePrime(CERTAINTY)) {
                    return new Strong(candidate, start, below, above);
                }
                candidate = candidate.add(step);
            }
        }
    }

    /** A number of {@code bits} whose square has twice as many, so that the modulus has its full length. */
    private BigInteger start(int bits) {
        BigInteger start;
        do {
            start = new BigInteger(bits, random);
        } while (start.multiply(start).bitLength() < 2 * bits);
        return start;
    }

    private static boolean near(BigInteger one, BigInteger other, int bits) {
        return one.subtract(other).abs().bitLength() <= bits - DIFFERENT_BITS;
    }

    private static BigInteger smallPrimes() {
        BigInteger product = ONE;
        for (int i = 3; i < 1000; i += 2) {
            BigInteger number = BigInteger.valueOf(i);
            if (number.gcd(product).equals(ONE)) {
                product = product.multiply(number);
            }
        }
        return product;
    }
}
