// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.token;

import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.store.api.StoreReader;
import org.ferrohsm.store.api.StoreWriter;
import org.ferrohsm.store.entry.EntryCodec;
import org.ferrohsm.store.entry.EntryKind;
import org.ferrohsm.store.entry.StoreEntry;

/**
 * The wrong tries at one PIN by each limited user of a daemon (docs/spec/seal.md, "Counters for a daemon's users"). They slow down and
 * lock out that user alone.
 */
record AccountTries(UUID token, Holder holder) {
    /** Typing errors that cause no pause. */
    private static final int FREE = 2;
    /** The longest pause is 2 to this power seconds, about an hour. */
    private static final int MOST_DOUBLINGS = 12;

    /**
     * One account's tries.
     *
     * @param count wrong or unfinished tries since the last right one
     * @param failedAt when the last one turned out wrong, in milliseconds since 1970; 0 if none has
     */
    record Tries(int count, long failedAt) {
        static final Tries NONE = new Tries(0, 0);

        /** Milliseconds until the next try. A clock that was set back does not make the pause longer. */
        long pauseLeft(long now) {
            return count <= FREE || now < failedAt
                    ? 0
                    : Math.max(0, failedAt + (1000L << Math.min(count - FREE - 1, MOST_DOUBLINGS)) - now);
        }
    }

    Tries of(StoreReader tx, String account) {
        return read(tx).getOrDefault(account, Tries.NONE);
    }

    void put(StoreWriter tx, String account, Tries tries) {
        Map<String, Tries> all = read(tx);
        all.put(account, tries);
        all.values().removeIf(each -> each.count == 0);
        StringBuilder lines = new StringBuilder();
        all.forEach((name, each) -> lines.append(name + " " + each.count + " " + each.failedAt + "\n"));
        entry().put(tx, lines.toString());
    }

    /** Gives every account all its tries back. */
    void clear(StoreWriter tx) {
        entry().remove(tx);
    }

    private Map<String, Tries> read(StoreReader tx) {
        Map<String, Tries> all = new TreeMap<>();
        entry().get(tx).orElse("").lines().forEach(line -> {
            if (!line.matches("\\S+ [0-9]{1,9} [0-9]{1,18}")) {
                throw Fault.DEVICE_ERROR.because(
                        "the count of wrong PINs for " + holder + " is damaged: run `ferrohsm token reset-tries`");
            }
            String[] fields = line.split(" ", -1);
            all.put(fields[0], new Tries(Integer.parseInt(fields[1]), Long.parseLong(fields[2])));
        });
        return all;
    }

    private StoreEntry<String> entry() {
        return EntryKind.PIN_TRIES
                .in(token, holder.role() + "/" + holder.name())
                .as(EntryCodec.TEXT);
    }
}
