// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.findings;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.ferrohsm.core.admin.FindingOperations.Level;
import org.ferrohsm.core.boot.HsmRuntime;

/** One look at a store or one of its tokens: what a source of findings works with, and where it puts them. */
final class Examination {
    /** A week more than the 14 days that are promised, so that whoever looks once a week still has those. */
    static final Duration NOTICE = Duration.ofDays(21);

    private final HsmRuntime runtime;
    private final Reader reader;
    private final long now;
    private final Optional<Long> slot;
    private final List<Observation> all;

    Examination(HsmRuntime runtime, Reader reader) {
        this(runtime, reader, runtime.clock().millis(), Optional.empty(), new ArrayList<>());
    }

    private Examination(HsmRuntime runtime, Reader reader, long now, Optional<Long> slot, List<Observation> all) {
        this.runtime = runtime;
        this.reader = reader;
        this.now = now;
        this.slot = slot;
        this.all = all;
    }

    /** The same look, whose findings belong to the token in a slot. */
    Examination of(long token) {
        return new Examination(runtime, reader, now, Optional.of(token), all);
    }

    HsmRuntime runtime() {
        return runtime;
    }

    Reader reader() {
        return reader;
    }

    /** Whether a source may read everything and ask other machines. Otherwise its cost must not grow with what is stored. */
    boolean isThorough() {
        return reader.isThorough();
    }

    /** The clock's time, in milliseconds since 1970. */
    long now() {
        return now;
    }

    Observation ok(FindingKind kind, String text) {
        return add(kind, Level.OK, text);
    }

    Observation warning(FindingKind kind, String text) {
        return add(kind, Level.WARNING, text);
    }

    Observation urgent(FindingKind kind, String text) {
        return add(kind, Level.URGENT, text);
    }

    Observation error(FindingKind kind, String text) {
        return add(kind, Level.ERROR, text);
    }

    Observation add(FindingKind kind, Level level, String text) {
        Observation observation = new Observation(kind, slot, level, text);
        all.add(observation);
        return observation;
    }

    List<Observation> observations() {
        return all;
    }

    /** A time as findings write it. */
    static Instant moment(long millis) {
        return Instant.ofEpochMilli(millis).truncatedTo(ChronoUnit.SECONDS);
    }
}
