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
 * The traces that processes have left for each other. Each reads the entry once a second, and keeps what it has read, so removing the
 * entry frees no running process.
 *
 * @param settledAt the length of the log when a history was last settled, by which the others learn of that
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

    /** Whether there is room for a trace that it lacks. */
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
