// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.token;

import java.nio.ByteBuffer;
import java.security.SecureRandom;
import java.time.Clock;
import java.util.Optional;
import java.util.UUID;

/** Makes the ids of new tokens and objects. */
public final class Identities {
    private static final int WITH_TIME = 8;
    private static final long TIME_BITS = (1L << 48) - 1;

    private Identities() {}

    /** A random UUID (version 4), without asking the host's default SecureRandom, which may be our own provider's. */
    public static UUID next(SecureRandom random) {
        byte[] bits = new byte[2 * Long.BYTES];
        random.nextBytes(bits);
        ByteBuffer halves = ByteBuffer.wrap(bits);
        long high = (halves.getLong() & 0xFFFFFFFFFFFF0FFFL) | 0x4000L;
        long low = (halves.getLong() & 0x3FFFFFFFFFFFFFFFL) | 0x8000000000000000L;
        return new UUID(high, low);
    }

    /** A UUID of version 8 that ends with the time in milliseconds. It begins with random bits, because people abbreviate ids. */
    public static UUID dated(SecureRandom random, Clock clock) {
        return dated(random, clock.millis());
    }

    /** The identity of a copy, which is as old as its original. */
    public static UUID ofCopy(SecureRandom random, UUID original) {
        return created(original).map(time -> dated(random, time)).orElseGet(() -> next(random));
    }

    private static UUID dated(SecureRandom random, long millis) {
        UUID bits = next(random);
        return new UUID(
                (bits.getMostSignificantBits() & ~0xF000L) | (WITH_TIME << 12),
                (bits.getLeastSignificantBits() & ~TIME_BITS) | (millis & TIME_BITS));
    }

    /** Reads an id that is written exactly as {@link UUID#toString} writes it. Returns empty for any other text. */
    static Optional<UUID> parse(String text) {
        try {
            return Optional.of(UUID.fromString(text)).filter(id -> id.toString().equals(text));
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    /** When an object or its original was created. Earlier releases did not always record that. */
    public static Optional<Long> created(UUID id) {
        return id.version() == WITH_TIME ? Optional.of(id.getLeastSignificantBits() & TIME_BITS) : Optional.empty();
    }
}
