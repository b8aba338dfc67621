// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.backup.history;

import java.io.DataOutput;
import java.io.IOException;
import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;
import org.ferrohsm.audit.log.LogPoint;
import org.ferrohsm.core.backup.continuous.StateEntries;
import org.ferrohsm.store.api.StoreReader;
import org.ferrohsm.store.api.StoreWriter;
import org.ferrohsm.store.entry.EntryKind;
import org.ferrohsm.store.entry.StoreEntry;

/**
 * The store entry through which processes tell each other of traces, which are log states that the store has lost. Each
 * process reads it once a second and remembers what it has read, so deleting the entry does not unblock a running
 * process.
 *
 * @param settledAt the length of the audit log when a history was last settled; a new value tells the other processes
 *     of the decision
 */
record SharedTraces(List<Trace> traces, long settledAt) implements StateEntries.Encodable {
    static final SharedTraces NONE = new SharedTraces(List.of(), 0);

    private static final int MOST = 64;
    private static final StoreEntry<SharedTraces> ENTRY = EntryKind.HISTORY_TRACES
            .inStore()
            .as(StateEntries.codec(
                    shared -> shared, in -> new SharedTraces(StateEntries.list(in, Trace::read), in.readLong())));

    static SharedTraces load(StateEntries entries, StoreReader tx) {
        return entries.load(tx, ENTRY).orElse(NONE);
    }

    SharedTraces save(StateEntries entries, StoreWriter tx) {
        entries.save(tx, ENTRY, this);
        return this;
    }

    /** Whether the entry lacks this trace and has room for it. */
    boolean needs(Trace trace) {
        return traces.size() < MOST
                && traces.stream().noneMatch(known -> known.point().equals(trace.point()));
    }

    SharedTraces with(Collection<Trace> more) {
        return new SharedTraces(
                Stream.concat(traces.stream(), more.stream().filter(this::needs))
                        .limit(MOST)
                        .toList(),
                settledAt);
    }

    SharedTraces without(Collection<LogPoint> settled, long records) {
        return new SharedTraces(
                traces.stream()
                        .filter(trace -> !settled.contains(trace.point()))
                        .toList(),
                records);
    }

    @Override
    public void write(DataOutput out) throws IOException {
        StateEntries.write(out, traces);
        out.writeLong(settledAt);
    }
}
