// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.token;

import java.util.Arrays;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Function;
import java.util.function.Supplier;
import org.ferrohsm.core.secret.SecretBytes;
import org.jspecify.annotations.Nullable;

/**
 * Lets a process try each PIN one caller at a time. A try counts until it has succeeded, so without this a crowd of callers with
 * the right PIN would lock it, and for good if their process died.
 */
final class PinQueues {
    /** One counter of wrong tries. */
    private record Counter(UUID token, Holder holder, String account) {}

    private record Success(SecretBytes pin, byte[] wrapped, SecretBytes key) {}

    /** The callers of one counter. It exists while there are any. */
    static final class Turn {
        private final ReentrantLock lock = new ReentrantLock(true);
        private int callers;
        private @Nullable Success success;

        /** Skips {@code hash} if an earlier caller had the same, right PIN. That tests a guess, so the try must be counted first. */
        SecretBytes unwrap(SecretBytes pin, byte[] wrapped, Supplier<SecretBytes> hash) {
            if (success != null && Arrays.equals(success.wrapped, wrapped) && pin.matches(success.pin)) {
                return success.key.copy();
            }
            SecretBytes key = hash.get();
            wipe();
            success = new Success(pin.copy(), wrapped, key.copy());
            return key;
        }

        private void wipe() {
            if (success != null) {
                success.pin.close();
                success.key.close();
                success = null;
            }
        }
    }

    private final Map<Counter, Turn> turns = new ConcurrentHashMap<>();

    SecretBytes inTurn(UUID token, Holder holder, String account, Function<Turn, SecretBytes> attempt) {
        Counter counter = new Counter(token, holder, account);
        Turn turn = turns.compute(counter, (key, present) -> {
            Turn joined = present == null ? new Turn() : present;
            joined.callers++;
            return joined;
        });
        turn.lock.lock();
        try {
            return attempt.apply(turn);
        } finally {
            turn.lock.unlock();
            if (turns.computeIfPresent(counter, (key, left) -> --left.callers == 0 ? null : left) == null) {
                turn.wipe();
            }
        }
    }
}
