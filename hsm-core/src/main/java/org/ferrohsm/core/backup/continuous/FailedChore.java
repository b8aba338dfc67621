// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.backup.continuous;

import java.io.DataOutput;
import java.io.IOException;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;
import org.ferrohsm.store.api.StoreReader;
import org.ferrohsm.store.api.StoreWriter;
import org.ferrohsm.store.entry.EntryKind;
import org.ferrohsm.store.entry.StoreEntry;

/**
 * The last failure of a background task that no new key waits for: checking a backup place, or deleting its old backup
 * chains. It is kept in the store, so that short-lived processes also observe the pause before the next attempt.
 *
 * @param text a sentence that describes the failure in the findings
 */
record FailedChore(String text, long millis, long pauseMillis) implements StateEntries.Encodable {
    private static final long FIRST_PAUSE = Duration.ofMinutes(1).toMillis();
    private static final long LONGEST_PAUSE = Duration.ofDays(1).toMillis();

    /**
     * The factor by which the pause grows after each failure. It is large because each attempt reads the whole chain.
     */
    private static final int GROWTH = 10;

    /** The background tasks. Each has its own last failure and its own pause. */
    enum Kind {
        CHECKING,
        CLEANING;

        Optional<FailedChore> load(SenderParts parts, StoreReader tx, String place) {
            return parts.entries().load(tx, entry(place));
        }

        void failed(SenderParts parts, StoreWriter tx, String place, String text) {
            long pause = load(parts, tx, place)
                    .map(last -> Math.min(GROWTH * last.pauseMillis, LONGEST_PAUSE))
                    .orElse(FIRST_PAUSE);
            String kept = StateEntries.shortened(text);
            parts.entries()
                    .save(tx, entry(place), new FailedChore(kept, parts.clock().millis(), pause));
        }

        void succeeded(StoreWriter tx, String place) {
            entry(place).remove(tx);
        }

        private StoreEntry<FailedChore> entry(String place) {
            return EntryKind.PLACE_SETTING
                    .inStore(name().toLowerCase(Locale.ROOT) + "." + PlaceState.id(place))
                    .as(StateEntries.codec(
                            chore -> chore, in -> new FailedChore(in.readUTF(), in.readLong(), in.readLong())));
        }
    }

    boolean isPaused(long now) {
        return Math.abs(now - millis) < pauseMillis;
    }

    @Override
    public void write(DataOutput out) throws IOException {
        out.writeUTF(text);
        out.writeLong(millis);
        out.writeLong(pauseMillis);
    }
}
