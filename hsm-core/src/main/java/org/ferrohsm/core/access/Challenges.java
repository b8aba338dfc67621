// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.access;

import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.util.Arrays;
import java.util.UUID;
import org.ferrohsm.core.seal.RootKey;
import org.ferrohsm.crypto.primitive.Binding;

/** Challenges that carry their own time and MAC, so that any node can check one and a stranger's call stores nothing. */
public final class Challenges {

    private static final int NONCE_BYTES = 16;
    private static final int BODY_BYTES = Long.BYTES + NONCE_BYTES;
    private static final int MAC_BYTES = 16;

    private final RootKey root;
    private final String purpose;
    private final Duration life;
    private final UUID log;
    private final Clock clock;
    private final SecureRandom random;

    /** A restored store has another {@code log}, and so accepts none of the challenges whose use it has forgotten. */
    public Challenges(RootKey root, UUID log, Clock clock, SecureRandom random) {
        this(root, "ferrohsm sign-in challenge", Duration.ofMinutes(5), log, clock, random);
    }

    /** The same for another purpose than signing in. */
    public Challenges(RootKey root, String purpose, Duration life, UUID log, Clock clock, SecureRandom random) {
        this.purpose = purpose;
        this.life = life;
        this.root = root;
        this.log = log;
        this.clock = clock;
        this.random = random;
    }

    public byte[] issue() {
        byte[] nonce = new byte[NONCE_BYTES];
        random.nextBytes(nonce);
        return authenticated(ByteBuffer.allocate(BODY_BYTES)
                .putLong(clock.millis())
                .put(nonce)
                .array());
    }

    /** Whether this store has issued it, and its time is not over. Another node's clock may be as far ahead. */
    public boolean isFresh(byte[] challenge) {
        return MessageDigest.isEqual(challenge, authenticated(Arrays.copyOf(challenge, BODY_BYTES)))
                && Math.abs(clock.millis() - ByteBuffer.wrap(challenge).getLong()) <= life.toMillis();
    }

    private byte[] authenticated(byte[] body) {
        return ByteBuffer.allocate(BODY_BYTES + MAC_BYTES)
                .put(body)
                .put(root.mac(Binding.of(purpose).with(log), body), 0, MAC_BYTES)
                .array();
    }
}
