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

/** The state of one backup place. It is a store entry, so all processes of the store share it. */
final class PlaceState implements StateEntries.Encodable {
    /** How long the worker's lease lasts without renewal. After that, another process may take over its work. */
    static final long LEASE_MILLIS = 15_000;

    private final String place;

    /** Whether the place has been set up. From then on, an empty folder means that its disk is not mounted. */
    boolean isSetUp;

    /** The current backup chain, which has the newest state; null if no chain is known to be intact. */
    @Nullable
    Chain chain;

    /** Why the current chain must be replaced, as the text of a {@link ChainReason}; empty if it need not be. */
    String closed = "";

    /** When all files of the current chain were last read back and checked. */
    long readBackMillis;

    /** When a trial restore from this place last succeeded; 0 for never. */
    long restoredMillis;

    /**
     * The process that has the lease for full backups and retention; {@code Scopes.STORE} if none has it.
     * {@code workerMillis} is the time of its last renewal.
     */
    UUID worker = Scopes.STORE;

    long workerMillis;

    /**
     * The number of the last change note when the lease was taken. Later change notes must be kept, because the first
     * increment after the worker's full backup needs them.
     */
    long workerChange;

    String problem = "";
    long failingSince;

    /** The folder of the last chain that was abandoned because another copy of the store continued it; or empty. */
    String foreign = "";

    /**
     * The folder of the newest chain that retention keeps because it is the last that a former seal opens; or empty.
     */
    String keptForSeals = "";

    /** Why the last trial restore failed; empty if it did not fail. */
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

    /** Returns the short hash of a place's name that identifies the place in the names of store entries. */
    static String id(String place) {
        return Digest.of(place.getBytes(UTF_8)).hex().substring(0, 32);
    }

    boolean hasWorker(long now) {
        return !worker.equals(Scopes.STORE) && Math.abs(now - workerMillis) < LEASE_MILLIS;
    }

    /** Returns the end of the current chain, provided that this store's audit log contains its last record. */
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
