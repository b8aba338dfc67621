// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.audit.verify;

import java.time.Instant;
import java.util.Comparator;
import java.util.Objects;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Queue;
import org.ferrohsm.audit.tlog.Checkpoint;
import org.jspecify.annotations.Nullable;

/**
 * An anchor's checkpoints in the order of their sizes. After a fork, those of this history arrive behind larger ones of the other, and
 * one pass over the log knows each root only once. So the anchor is read ahead.
 */
final class CheckpointQueue {
    /** Half a year of a checkpoint in every minute, in about 25 MB. */
    static final int MOST = 1 << 18;

    private static final long UNDATED = -1;

    /**
     * A genuine checkpoint, in little memory.
     *
     * @param seconds its date, or else that of the last one before it that has one
     * @param isBehind whether it has arrived after a larger one
     */
    record Arrival(String origin, long size, byte[] root, long seconds, boolean isDated, boolean isBehind) {
        Checkpoint checkpoint() {
            return new Checkpoint(origin, size, root);
        }

        Optional<Instant> time() {
            return seconds == UNDATED ? Optional.empty() : Optional.of(Instant.ofEpochSecond(seconds));
        }
    }

    private final AnchorComparison anchor;
    private final Queue<Arrival> ahead = new PriorityQueue<>(Comparator.comparingLong(Arrival::size));
    private long seconds = UNDATED;
    private long largest;
    private long archived;

    CheckpointQueue(AnchorComparison anchor) {
        this.anchor = anchor;
    }

    /** The smallest that is left; null if there is none of up to {@code most} records. */
    @Nullable
    Arrival next(long most, AnchorComparison.Known log) {
        while (ahead.size() < MOST && !anchor.isExhausted()) {
            Optional.ofNullable(anchor.next(log)).ifPresent(kept -> add(kept, log));
        }
        return !ahead.isEmpty() && ahead.element().size <= most ? ahead.remove() : null;
    }

    private void add(AnchorComparison.Kept kept, AnchorComparison.Known log) {
        if (kept.size() < log.first()) {
            archived++;
            return;
        }
        seconds = kept.signed().map(Instant::getEpochSecond).orElse(seconds);
        ahead.add(new Arrival(
                Objects.requireNonNullElse(log.origin(), ""),
                kept.size(),
                kept.checkpoint().root(),
                seconds,
                kept.signed().isPresent(),
                kept.size() < largest));
        largest = Math.max(largest, kept.size());
    }

    /** How many end in records that the reader does not have. */
    long archived() {
        return archived;
    }

    boolean isExhausted() {
        return ahead.isEmpty() && anchor.isExhausted();
    }
}
