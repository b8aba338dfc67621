// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.maintenance.upkeep;

import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.ferrohsm.core.admin.Maintenance.Outcome;
import org.ferrohsm.core.admin.Maintenance.Step;
import org.ferrohsm.core.backup.continuous.StateEntries;
import org.ferrohsm.store.api.StoreReader;
import org.ferrohsm.store.api.StoreWriter;
import org.ferrohsm.store.entry.EntryKind;
import org.ferrohsm.store.entry.StoreEntry;

/**
 * What the store remembers of maintenance, for its findings. Times are in milliseconds since 1970.
 *
 * @param millis when it last ran
 * @param verifiedMillis when the log last agreed with all anchors; 0 for never
 * @param unfinished the steps of the last run that failed, or were left to a person
 */
public record LastRun(long millis, long verifiedMillis, List<Step> unfinished) {
    private static final StoreEntry<LastRun> ENTRY =
            EntryKind.LAST_MAINTENANCE.inStore().as(StateEntries.codec(run -> run::write, LastRun::read));
    private static final int LONGEST_TEXT = 2000;

    static Optional<LastRun> load(StateEntries entries, StoreReader tx) {
        return entries.load(tx, ENTRY);
    }

    private static LastRun read(DataInput in) throws IOException {
        return new LastRun(in.readLong(), in.readLong(), StateEntries.list(in, LastRun::step));
    }

    private static Step step(DataInput in) throws IOException {
        return new Step(in.readUTF(), in.readBoolean() ? Outcome.FAILED : Outcome.DUE, in.readUTF());
    }

    void save(StateEntries entries, StoreWriter tx) {
        entries.save(tx, ENTRY, this);
    }

    private void write(DataOutput out) throws IOException {
        out.writeLong(millis);
        out.writeLong(verifiedMillis);
        out.writeInt(unfinished.size());
        for (Step step : unfinished) {
            out.writeUTF(step.name());
            out.writeBoolean(step.outcome() == Outcome.FAILED);
            out.writeUTF(step.text().substring(0, Math.min(step.text().length(), LONGEST_TEXT)));
        }
    }
}
