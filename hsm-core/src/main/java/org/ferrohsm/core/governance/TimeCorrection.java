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
 * The plan for setting a token's time back. The code for each kind of row that contains a time adds its own
 * corrections. Nothing is written while the plan is being built.
 */
public final class TimeCorrection {
    /** The tolerance for differences between the clocks of a cluster's nodes. */
    public static final Duration SKEW = Duration.ofSeconds(5);

    /** The most bytes of a request's description that the list of revived credentials may take. */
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

    /**
     * Starts an empty plan.
     *
     * @param earliest the clock's time when approval was requested
     */
    TimeCorrection(Registry.Rows rows, long earliest) {
        this.rows = rows;
        this.earliest = earliest;
        this.stored = rows.state().now();
        this.now = rows.state().byClock();
    }

    public Registry.Rows rows() {
        return rows;
    }

    /** Returns the token's time after the correction. */
    public long now() {
        return now;
    }

    /** Returns by how many milliseconds the token's time goes back. */
    public long back() {
        return stored - now;
    }

    /** Whether a time is in the future after the correction, by more than {@link #SKEW}. */
    public boolean isFuture(long time) {
        return time > now + SKEW.toMillis();
    }

    /**
     * Checks whether setting the time back makes an expired credential valid again, and if so lists it for approvers.
     * {@code end} is when it expires.
     *
     * @return the expiry that it must get: {@code end}, or at most the present time if the request has no room left to
     *     list it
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

    /** Adds a correction to the report for the officer. */
    public void tell(String words) {
        corrected.add(words);
    }

    /**
     * Adds to the officer's report something whose time is wrong and cannot be corrected here. {@code words} also say
     * what to do about it.
     */
    public void leave(String words) {
        remaining.add(words);
    }

    public void write(Governance.Work work) {
        writes.add(work);
    }

    /** Plans to store a row of the {@link Registry}. */
    public void put(Registry.Change change) {
        write(tx -> {
            Registry.write(tx, rows, change);
            return List.of();
        });
    }

    /**
     * Plans to apply {@code change} to each row of a kind whose id begins with {@code prefix}. Returns how many rows it
     * alters.
     */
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

    /** Plans to apply {@code change} to each of the {@link PersonRows} of one kind. */
    public void rewritePersonRows(String kind, UnaryOperator<byte[]> change) {
        rewrite(EntryKind.PERSON_ROW, kind, change);
    }

    /** Formats a time in whole seconds, such as {@code 2027-03-01T09:30:00Z}. */
    public static String time(long millis) {
        return Instant.ofEpochMilli(millis).truncatedTo(ChronoUnit.SECONDS).toString();
    }
}
