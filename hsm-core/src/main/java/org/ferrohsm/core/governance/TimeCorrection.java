// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.governance;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.UnaryOperator;
import org.ferrohsm.core.governance.ledger.GovernanceState;
import org.ferrohsm.store.entry.EntryKind;
import org.ferrohsm.store.entry.StoreEntry;

/**
 * The plan for setting a token's time back, to which each kind of row that holds a time adds its part. Nothing is written while it is
 * made.
 */
public final class TimeCorrection {
    /** The clocks of a cluster's nodes do not quite agree. */
    public static final Duration SKEW = Duration.ofSeconds(5);

    /** What a request's description has room for, beside its own words. */
    private static final int MOST_REVIVED_BYTES = 20_000;

    private final Registry.Rows rows;
    private final long earliest;
    private final long stored;
    private final long now;

    final List<String> revived = new ArrayList<>();
    final List<String> corrected = new ArrayList<>();
    final List<String> remaining = new ArrayList<>();
    final List<Governance.Work> writes = new ArrayList<>();
    private int revivedBytes;

    /** @param earliest what the clock showed when approval was asked for */
    TimeCorrection(Registry.Rows rows, long earliest) {
        this.rows = rows;
        this.earliest = earliest;
        this.stored = rows.state().now();
        this.now = rows.state().byClock();
    }

    public Registry.Rows rows() {
        return rows;
    }

    /** The token's time afterwards. */
    public long now() {
        return now;
    }

    /** By how many milliseconds the token's time goes back. */
    public long back() {
        return stored - now;
    }

    /** Whether a time that should be past is still to come. */
    public boolean isFuture(long time) {
        return time > now + SKEW.toMillis();
    }

    /**
     * Tells approvers if what ends at this time is valid again.
     *
     * @return the end that it is to have: the present, if there is no room to tell them
     */
    public long revive(String what, long end) {
        if (end <= earliest || end > stored) {
            return end;
        }
        String words = what + " until " + time(end);
        revivedBytes += words.getBytes(StandardCharsets.UTF_8).length + 2;
        if (revivedBytes > MOST_REVIVED_BYTES) {
            remaining.add(what + " stays expired, because approvers could not be shown any more: create it again");
            return Math.min(end, now);
        }
        revived.add(words);
        return end;
    }

    /** Tells the officer of a correction. */
    public void tell(String words) {
        corrected.add(words);
    }

    /** Tells the officer of what has a wrong time that cannot be corrected here, and what to do. */
    public void leave(String words) {
        remaining.add(words);
    }

    public void write(Governance.Work work) {
        writes.add(work);
    }

    /** Stores a row of the {@link Registry}. */
    public void put(Registry.Change change) {
        write(tx -> {
            Registry.write(tx, rows, change);
            return List.of();
        });
    }

    /** Changes each row of a kind whose id begins with {@code prefix}, and returns how many that makes different. */
    int rewrite(EntryKind kind, String prefix, UnaryOperator<byte[]> change) {
        int before = writes.size();
        GovernanceState state = rows.state();
        state.hints(kind).forEach((id, hint) -> {
            if (id.startsWith(prefix)) {
                StoreEntry<byte[]> entry = state.entry(kind, id);
                byte[] row = state.row(rows.tx(), entry).orElseThrow();
                byte[] changed = change.apply(row);
                if (!Arrays.equals(row, changed)) {
                    write(tx -> {
                        state.put(tx, entry, changed, hint);
                        return List.of();
                    });
                }
            }
        });
        return writes.size() - before;
    }

    /** Changes each of the {@link PersonRows} of one kind. */
    public void rewritePersonRows(String kind, UnaryOperator<byte[]> change) {
        rewrite(EntryKind.PERSON_ROW, kind, change);
    }

    /** For example {@code 2027-03-01T09:30:00Z}. */
    public static String time(long millis) {
        return Instant.ofEpochMilli(millis).truncatedTo(ChronoUnit.SECONDS).toString();
    }
}
