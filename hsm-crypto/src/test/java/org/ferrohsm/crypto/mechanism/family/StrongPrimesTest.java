// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.crypto.mechanism.family;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.math.BigInteger;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
class StrongPrimesTest {
    private final StrongPrimes primes = new StrongPrimes(new Random(31));

    @Test
    void the_neighbours_of_each_prime_have_a_large_prime_factor() {
        for (int i = 0; i < 5; i++) {
            StrongPrimes.Strong strong = primes.strong(512, RsaKeyCodec.F4);
            assertEquals(512, strong.prime().bitLength());
            assertTrue(strong.prime().isProbablePrime(64));
            assertDivides(strong.below(), strong.prime().subtract(BigInteger.ONE));
            assertDivides(strong.above(), strong.prime().add(BigInteger.ONE));
        }
    }

    private static void assertDivides(BigInteger factor, BigInteger number) {
        assertEquals(208, factor.bitLength());
        assertTrue(factor.isProbablePrime(64));
        assertEquals(BigInteger.ZERO, number.mod(factor));
    }

    @ParameterizedTest
    @ValueSource(ints = {1024, 1026, 2048})
    void a_key_has_a_modulus_of_the_whole_length(int bits) {
        RsaNumbers key = primes.key(bits, RsaKeyCodec.F4);
        assertEquals(bits, key.modulus().bitLength());
        assertEquals(key.modulus(), key.prime1().multiply(key.prime2()));
    }
}
