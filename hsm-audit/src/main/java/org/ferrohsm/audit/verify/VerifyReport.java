// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.audit.verify;

import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.ferrohsm.audit.log.Pruning;
import org.ferrohsm.audit.record.RecordedFork;
import org.jspecify.annotations.Nullable;

/**
 * What a verifier compared, and what it found.
 *
 * @param log the log, null if there is none
 * @param first the first record that was checked; those before it are in archives that were not given
 * @param count the number after that of the last record in the unbroken chain
 * @param headHash that record's leaf hash, 32 zero bytes if there is none
 * @param macsCheckedFrom the record from which on MACs were checked; null if none was
 * @param openLeases how many leases have no closing record: still open, or left open by a crash
 * @param own how the log compares with its own checkpoint
 * @param anchors how it compares with each anchor
 * @param clockSteps where a clock was set back; the latest {@value #MAX_LISTED}
 * @param findings what is wrong, the gravest first; at most {@value #MAX_LISTED} of each kind
 * @param unlisted how many more findings there are
 * @param began the time of the first record that was checked, null if there is none
 * @param gaps the days that the anchors did not get in time
 * @param forks every record of another history
 */
public record VerifyReport(
        @Nullable UUID log,
        long first,
        long count,
        byte[] headHash,
        @Nullable Long macsCheckedFrom,
        long openLeases,
        Comparison own,
        List<Comparison> anchors,
        List<ClockStep> clockSteps,
        List<Defect> findings,
        long unlisted,
        @Nullable Instant began,
        List<Coverage.Gap> gaps,
        List<RecordedFork> forks) {
    /** Keeps the report of a huge log small. */
    public static final int MAX_LISTED = 100;

    /**
     * Something that is wrong.
     *
     * @param seq the number of the first bad record; for a head, that of the record that would come next
     * @param detail a sentence for people
     */
    public record Defect(Damage damage, long seq, String detail) {}

    /**
     * How the log compares with the checkpoints from one place.
     *
     * @param agrees whether at least one matches the log, and none contradicts it
     * @param matched how many match the log
     * @param covered how many records the largest of these covers
     * @param archived how many end in records that were not given
     * @param ignored how many entries were incomplete, belonged to other logs, or were not signed by the log's keys
     * @param excused how many are of another history that the log has on record
     */
    public record Comparison(
            String name, boolean agrees, long matched, long covered, long archived, long ignored, long excused) {}

    /** The clock of {@code node} was set back by at least {@code millis} before record {@code seq}. */
    public record ClockStep(long seq, String node, long millis) {}

    /** The gravest finding, null if nothing is wrong. */
    public @Nullable Defect finding() {
        return isOk() ? null : findings.get(0);
    }

    /** How many checkpoints match the log. */
    public long checkpoints() {
        return own.matched + anchors.stream().mapToLong(Comparison::matched).sum();
    }

    /** How many records the largest matching checkpoint covers. */
    public long covered() {
        return Math.max(own.covered, anchored());
    }

    /** How many records the largest matching checkpoint from an anchor covers. */
    public long anchored() {
        return anchors.stream().mapToLong(Comparison::covered).max().orElse(0);
    }

    /** Whether nothing is wrong. */
    public boolean isOk() {
        return findings.isEmpty();
    }

    /** 0, or the code of the gravest finding. */
    public int exitCode() {
        return isOk() ? 0 : findings.get(0).damage().exitCode();
    }

    /** What was verified, as the archive that pruning asks for. */
    public Pruning.Archive asArchive(String name) {
        return new Pruning.Archive(name, first(), count(), headHash());
    }
}
