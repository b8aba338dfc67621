// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.audit.record;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.IntStream;
import org.ferrohsm.audit.tlog.Checkpoint;

/**
 * A record LOG_FORK with its place in the log, and the rule for the checkpoints that it excuses.
 *
 * @param recorded when it was written; for one that a segment repeats, when the first was
 */
public record RecordedFork(long seq, Instant recorded, boolean isRepeated, LogFork fork) {
    /** By so much the other history's clock may be ahead. */
    public static final Duration SKEW = Duration.ofMinutes(1);

    /** Empty for any other record. */
    public static Optional<RecordedFork> of(AuditRecord record) {
        return LogFork.of(record.event()).map(fork -> {
            OptionalLong first = record.event().number(LogFork.FIRST_RECORDED);
            return new RecordedFork(
                    record.seq(), Instant.ofEpochMilli(first.orElse(record.wallMillis())), first.isPresent(), fork);
        });
    }

    /**
     * Whether a checkpoint of the fork's log may contradict this history. One that was signed later may not, because this history's own
     * checkpoints have such sizes too, and a second rewind would be excused in advance. A root that the record names is older than the
     * record, whatever a clock says.
     *
     * @param signed empty if nothing dates it
     */
    public boolean excuses(Checkpoint checkpoint, Optional<Instant> signed) {
        return fork.from() < checkpoint.size()
                && checkpoint.size() <= fork.end()
                && (signed.filter(recorded.plus(SKEW)::isBefore).isEmpty()
                        || fork.head().equals(HexFormat.of().formatHex(checkpoint.root())))
                && checkpoint.origin().endsWith("/" + fork.log());
    }

    /** Whether one of {@code forks} excuses it. The newest is asked first, because it usually covers the others. */
    public static boolean anyExcuses(List<RecordedFork> forks, Checkpoint checkpoint, Optional<Instant> signed) {
        return IntStream.rangeClosed(1, forks.size())
                .anyMatch(back -> forks.get(forks.size() - back).excuses(checkpoint, signed));
    }

    /** For people. */
    public String sentence() {
        return "Record " + seq + (isRepeated ? " repeats" : " says")
                + " that the store went on without another history at "
                + recorded.truncatedTo(ChronoUnit.SECONDS) + ": "
                + fork.outcome().reason() + ". That history of log "
                + fork.log() + " has " + fork.end() + " records, and "
                + (fork.from() == 0 ? "it is not known how many of them" : "those from number " + fork.from() + " on")
                + " are missing here.";
    }
}
