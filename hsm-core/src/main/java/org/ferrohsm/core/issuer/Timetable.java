// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.issuer;

import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import org.ferrohsm.core.admin.IssuerOperations.IssuerSettings;
import org.ferrohsm.core.fault.Fault;

/** How long an issuer's keys are published before and after they sign, in seconds. */
final class Timetable {
    static final int MAX_RETIRED = 100;

    private static final long DAY = TimeUnit.DAYS.toSeconds(1);
    static final long CLOCK_SKEW = 60;

    private Timetable() {}

    /** How long the next key must have been published before an early rotation. */
    static long notice(IssuerSettings settings) {
        return Math.max(Math.min(DAY, settings.rotateAfter()), 2 * settings.cacheFor());
    }

    /** How long a retired key stays published. */
    static long retention(IssuerSettings settings) {
        return Math.max(notice(settings), settings.maxLifetime() + settings.cacheFor() + CLOCK_SKEW);
    }

    static void check(IssuerSettings settings) {
        LongStream.of(settings.maxLifetime(), settings.rotateAfter(), settings.cacheFor())
                .forEach(Timetable::requireDuration);
        if (settings.rotateAfter() < 2 * settings.cacheFor()) {
            throw Fault.ARGUMENTS_BAD.because(
                    "verifiers could miss a key: --rotate-after must be at least twice --cache-for");
        }
        if (retention(settings) > MAX_RETIRED * settings.rotateAfter()) {
            throw Fault.ARGUMENTS_BAD.because("the key set would have more than " + MAX_RETIRED
                    + " keys: rotate less often, or shorten --max-lifetime");
        }
    }

    static void requireDuration(long seconds) {
        if (seconds < 1 || seconds > 366 * DAY) {
            throw Fault.ARGUMENTS_BAD.because("an issuer's durations must be between one second and one year");
        }
    }
}
