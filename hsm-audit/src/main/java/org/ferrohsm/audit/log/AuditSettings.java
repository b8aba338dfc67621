// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.audit.log;

import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Clock;
import java.util.UUID;
import java.util.function.LongSupplier;
import org.ferrohsm.audit.failure.FailureLog;
import org.ferrohsm.audit.record.AuditOrigin;
import org.jspecify.annotations.Nullable;

/**
 * What a log needs of its surroundings.
 *
 * @param key seals the log's entries in the store
 * @param origin who writes
 * @param clock wall time
 * @param nanos monotonic time in nanoseconds, from any start
 * @param random for keys, nonces and ids
 * @param keyFolder where the verification key of a log that is created here goes; null if nobody is to have it
 * @param failures where background work reports
 */
public record AuditSettings(
        LogKey key,
        AuditOrigin origin,
        Clock clock,
        LongSupplier nanos,
        SecureRandom random,
        @Nullable Path keyFolder,
        FailureLog failures) {
    LogSealer sealer(UUID log) {
        return new LogSealer(key, log, random);
    }
}
