// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.backup.continuous;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.ferrohsm.store.api.Scopes;
import org.ferrohsm.store.api.StoreReader;
import org.ferrohsm.store.api.StoreWriter;
import org.ferrohsm.store.entry.EntryKind;
import org.ferrohsm.store.entry.StoreEntry;
import org.jspecify.annotations.Nullable;

/** What all processes of a store know of one place. */
final class PlaceState implements StateEntries.Encodable {
    /** How soon another process takes over a full backup. */
    static final long LEASE_MILLIS = 15_000;

    private final String place;

    /** Once it is, an empty folder means a disk that is not mounted. */
    boolean isSetUp;

    /** The chain that has the newest state, if one is known to be whole. */
    @Nullable
    Chain chain;

    /** Why that chain has to be replaced; empty if it can go on. */
    String closed = "";

    /** When that chain was last read back in full. */
    long readBackMillis;

    /** When a trial restore from this place last succeeded; 0 for never. */
    long restoredMillis;

    /** The process that writes a full backup or deletes chains, and when it last said so. */
    UUID worker = Scopes.STORE;

    long workerMillis;

    /** The notes after this one have to be kept for that full backup. */
    long workerChange;

    String problem = "";
    long failingSince;

    /** The last chain that was left to another store; empty if there is none. */
    String foreign = "";

    /** The newest chain that retention keeps for its seals; empty if there is none. */
    String keptForSeals = "";

    /** Why the last trial restore failed; empty if it did not. */
    String failedTrial = "";

    private PlaceState(String place) {
        this.place = place;
    }

    static PlaceState load(StateEntries entries, StoreReader tx, String place) {
        return entries.load(tx, entry(place)).orElseGet(() -> new PlaceState(place));
    }

    void save(StateEntries entries, StoreWriter tx) {
        entries.save(tx, entry(place), this);
    }

    private static StoreEntry<PlaceState> entry(String place) {
        return EntryKind.PLACE_STATE
                .inStore(id(place))
                .as(StateEntries.codec(state -> state, in -> new PlaceState(place).read(in)));
    }

    /** What stands for a place in the names of entries. */
    static String id(String place) {
        return Digest.of(place.getBytes(UTF_8)).hex().substring(0, 32);
    }

    boolean hasWorker(long now) {
        return !worker.equals(Scopes.STORE) && Math.abs(now - workerMillis) < LEASE_MILLIS;
    }

    /** How much of this store's log the place has. */
    Optional<Chain.End> saved(StoreReader tx) {
        return Optional.ofNullable(chain).map(Chain::end).filter(end -> end.isIn(tx));
    }

    @Override
    public void write(DataOutput out) throws IOException {
        out.writeBoolean(isSetUp);
        StateEntries.write(out, chain == null ? List.of() : List.of(chain));
        out.writeUTF(closed);
        out.writeLong(readBackMillis);
        StateEntries.write(out, worker);
        out.writeLong(workerMillis);
        out.writeLong(workerChange);
        out.writeUTF(problem);
        out.writeLong(failingSince);
        out.writeUTF(foreign);
        out.writeUTF(keptForSeals);
        out.writeUTF(failedTrial);
        out.writeLong(restoredMillis);
    }

    private PlaceState read(DataInput in) throws IOException {
        isSetUp = in.readBoolean();
        chain = StateEntries.list(in, Chain::read).stream().findFirst().orElse(null);
        closed = in.readUTF();
        readBackMillis = in.readLong();
        worker = StateEntries.uuid(in);
        workerMillis = in.readLong();
        workerChange = in.readLong();
        problem = in.readUTF();
        failingSince = in.readLong();
        foreign = in.readUTF();
        keptForSeals = in.readUTF();
        failedTrial = in.readUTF();
        restoredMillis = in.readLong();
        return this;
    }
}
