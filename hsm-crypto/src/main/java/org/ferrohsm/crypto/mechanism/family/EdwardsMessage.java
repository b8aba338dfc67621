// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.crypto.mechanism.family;

import java.io.ByteArrayOutputStream;
import java.security.Signature;
import java.util.function.Supplier;
import org.ferrohsm.core.fault.Fault;
import org.jspecify.annotations.Nullable;

/**
 * Passes a message to an EdDSA engine. Without prehash EdDSA reads the message twice, so all of it stays in memory. ACCP takes
 * at most 1 MiB, so the engine is only chosen once it is clear whether the message is longer.
 */
final class EdwardsMessage {
    private static final int MAX_SHORT = 1 << 20;
    /** An engine's buffer doubles as it grows, and is copied at the end. */
    private static final long MAX_KEPT = Math.min(1 << 30, Runtime.getRuntime().maxMemory() / 6);

    private final Signature forShort;
    private final Supplier<Signature> forLong;
    private final long limit;
    private final ByteArrayOutputStream start = new ByteArrayOutputStream();
    private @Nullable Signature chosen;
    private long total;

    /** Both engines are initialised with the key. */
    EdwardsMessage(Signature forShort, Supplier<Signature> forLong, boolean prehash) {
        this.forShort = forShort;
        this.forLong = forLong;
        this.limit = prehash ? Long.MAX_VALUE : MAX_KEPT;
    }

    void update(byte[] data, int offset, int length) {
        total += length;
        if (total > limit) {
            throw Fault.DATA_LEN_RANGE.because("EdDSA keeps the whole message in memory, at most " + (limit >> 20)
                    + " MiB here: use an EC or RSA key, or sign a checksum");
        }
        if (total <= MAX_SHORT) {
            start.write(data, offset, length);
        } else {
            feed(engine(), data, offset, length);
        }
    }

    /** The engine, which has been given the whole message. */
    Signature engine() {
        if (chosen == null) {
            chosen = feed(total <= MAX_SHORT ? forShort : forLong.get(), start.toByteArray(), 0, start.size());
        }
        return chosen;
    }

    private static Signature feed(Signature engine, byte[] data, int offset, int length) {
        return EngineCall.orFault(Fault.FUNCTION_FAILED, "the engine rejected the data", () -> {
            engine.update(data, offset, length);
            return engine;
        });
    }
}
