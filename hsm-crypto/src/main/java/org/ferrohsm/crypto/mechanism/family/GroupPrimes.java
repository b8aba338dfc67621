// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.crypto.mechanism.family;

import java.math.BigInteger;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Tests the public primes of DH and DSA groups. A test takes up to seconds and most keys share a few groups, so primes that
 * have passed are remembered. Not for secret primes.
 */
final class GroupPrimes {
    private static final int CERTAINTY = 100;
    private static final int CAPACITY = 256;
    private static final Set<BigInteger> PASSED = ConcurrentHashMap.newKeySet();

    private GroupPrimes() {}

    static boolean isPrime(BigInteger number) {
        if (PASSED.contains(number)) {
            return true;
        }
        if (!number.isProbablePrime(CERTAINTY)) {
            return false;
        }
        if (PASSED.size() >= CAPACITY) {
            PASSED.clear();
        }
        PASSED.add(number);
        return true;
    }
}
