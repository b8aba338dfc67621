// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.backup.continuous;

import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.ferrohsm.audit.record.AuditAction;
import org.ferrohsm.audit.record.AuditEvent;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.token.BackupHistory;
import org.ferrohsm.store.api.StoreReader;
import org.ferrohsm.store.api.StoreWriter;
import org.ferrohsm.store.entry.EntryKind;
import org.ferrohsm.store.entry.StoreEntry;

/**
 * The transactions that update the store's state of one backup place. Each rereads the state first, because another
 * process may have changed it.
 */
final class PlaceRows {
    /**
     * Change notes that have been sent are removed once per this many increments, which writes fewer database pages.
     */
    private static final int REMOVED_EVERY = 8;

    private static final int NOTES_REMOVED_AT_ONCE = 2 * ChangeNotes.MOST_WAITING;

    /**
     * A backup chain that is not the current one, and that retention may delete.
     *
     * @param endedMillis when it was replaced; 0 if the upload of its full backup was never confirmed
     * @param ageMillis how long it has been kept since then
     * @param agedMillis the clock's time when {@code ageMillis} was last updated
     */
    record Earlier(Chain chain, long endedMillis, long ageMillis, long agedMillis) implements StateEntries.Encodable {
        private static final long LONGEST_STEP = Duration.ofDays(1).toMillis();

        Earlier(Chain chain, long endedMillis) {
            this(chain, endedMillis, 0, endedMillis);
        }

        /**
         * Returns a copy whose age includes the time since the last update, limited to one day in either direction. A
         * clock that jumps ahead cannot be told from a long downtime, so both add at most one day. Setting the clock
         * back subtracts that day again.
         */
        Earlier agedAt(long now) {
            long step = Math.max(-LONGEST_STEP, Math.min(now - agedMillis, LONGEST_STEP));
            return new Earlier(chain, endedMillis, Math.max(0, ageMillis + step), now);
        }

        @Override
        public void write(DataOutput out) throws IOException {
            chain.write(out);
            out.writeLong(endedMillis);
            out.writeLong(ageMillis);
            out.writeLong(agedMillis);
        }

        static Earlier read(DataInput in) throws IOException {
            return new Earlier(Chain.read(in), in.readLong(), in.readLong(), in.readLong());
        }
    }

    private final SenderParts parts;
    private final StateEntries entries;
    private final String place;
    private final List<String> allPlaces;

    PlaceRows(SenderParts parts, String place, List<String> allPlaces) {
        this.parts = parts;
        this.entries = parts.entries();
        this.place = place;
        this.allPlaces = allPlaces;
    }

    PlaceState load(StoreReader tx) {
        return PlaceState.load(entries, tx, place);
    }

    PlaceState update(BiConsumer<StoreWriter, PlaceState> change) {
        return parts.store().write(tx -> {
            PlaceState state = load(tx);
            change.accept(tx, state);
            state.save(entries, tx);
            return state;
        });
    }

    /** Applies {@code change} only if {@code chain} is still the place's current chain, even if it has grown since. */
    void updateWith(Chain chain, BiConsumer<StoreWriter, PlaceState> change) {
        update((tx, state) -> {
            if (state.chain != null && state.chain.isSame(chain)) {
                change.accept(tx, state);
            }
        });
    }

    /** Returns the place's earlier backup chains, oldest first. */
    List<Earlier> earlier(StoreReader tx) {
        return entries.load(tx, earlierEntry()).orElseGet(ArrayList::new);
    }

    void changeEarlier(StoreWriter tx, Consumer<List<Earlier>> change) {
        List<Earlier> earlier = earlier(tx);
        change.accept(earlier);
        entries.save(tx, earlierEntry(), earlier);
    }

    private StoreEntry<List<Earlier>> earlierEntry() {
        return EntryKind.EARLIER_CHAINS
                .inStore(PlaceState.id(place))
                .as(StateEntries.listCodec(earlier -> earlier, Earlier::read));
    }

    /**
     * Records that an increment was added to a chain. Returns whether it is now the end of the place's current chain.
     */
    boolean extended(Chain longer) {
        PlaceState after = update((tx, state) -> {
            Chain known = state.chain;
            if (known == null || !known.isSame(longer)) {
                changeEarlier(
                        tx,
                        all -> all.replaceAll(old -> old.chain.isSame(longer)
                                        && old.chain.end().number()
                                                < longer.end().number()
                                ? new Earlier(longer, old.endedMillis, old.ageMillis, old.agedMillis)
                                : old));
            } else if (known.end().number() < longer.end().number()) {
                state.chain = longer;
                saved(tx, state, longer);
            }
        });
        return longer.equals(after.chain);
    }

    /** Records a full backup before it is uploaded, so that retention can delete its files after a crash. */
    void beginning(Chain chain) {
        update((tx, state) -> {
            state.isSetUp = true;
            changeEarlier(tx, all -> {
                all.removeIf(old -> old.chain.isSame(chain));
                all.add(new Earlier(chain, 0));
            });
        });
    }

    /** Records that a full backup has been uploaded, and makes its chain the place's current one. */
    void begun(Chain chain) {
        update((tx, state) -> {
            changeEarlier(tx, all -> all.removeIf(old -> old.chain.isSame(chain)));
            retire(tx, state);
            state.chain = chain;
            BackupHistory.add(tx, chain.start().backup(), chain.start().millis());
            saved(tx, state, chain);
        });
    }

    /**
     * Abandons a backup chain that cannot be restored to its end. Its first files may still be useful, so retention
     * keeps it as long as any other earlier chain.
     */
    void damaged(Chain chain, String what) {
        updateWith(chain, (tx, state) -> {
            retire(tx, state);
            record(tx, Fault.DATA_INVALID, what + ", so a new chain begins");
        });
    }

    /** Abandons a backup chain that another copy of the store has continued. Retention never deletes such a chain. */
    void forked(Chain chain) {
        updateWith(chain, (tx, state) -> {
            state.chain = null;
            leave(tx, state, chain);
        });
    }

    void leave(StoreWriter tx, PlaceState state, Chain chain) {
        state.foreign = chain.prefix();
        parts.histories().get().lookSoon();
        record(tx, Fault.DATA_INVALID, "another history of this store has continued the chain " + chain.prefix());
    }

    void record(StoreWriter tx, Fault fault, String reason) {
        parts.audit()
                .append(
                        tx,
                        AuditEvent.of(AuditAction.BACKUP_PLACE)
                                .failed(fault)
                                .detail("place", place)
                                .detail("reason", reason)
                                .build());
    }

    private void retire(StoreWriter tx, PlaceState state) {
        Chain old = state.chain;
        if (old != null) {
            changeEarlier(tx, all -> all.add(new Earlier(old, parts.clock().millis())));
        }
        state.chain = null;
        state.closed = "";
        state.readBackMillis = 0;
        FailedChore.Kind.CHECKING.succeeded(tx, place);
    }

    private void saved(StoreWriter tx, PlaceState state, Chain chain) {
        parts.onSaved().accept(tx, chain.end().records());
        if (chain.end().number() % REMOVED_EVERY != 0) {
            return;
        }
        Journal.load(entries, tx)
                .filter(journal -> journal.id.equals(chain.start().journal()))
                .ifPresent(
                        journal -> removeNotes(tx, journal, state, chain.end().change()));
    }

    /**
     * Removes the change notes that all backup places have received. It keeps none for a place that is so far behind
     * that it needs a full backup anyway.
     */
    private void removeNotes(StoreWriter tx, Journal journal, PlaceState own, long sent) {
        long now = parts.clock().millis();
        long needed = Stream.concat(
                        Stream.of(own),
                        allPlaces.stream()
                                .filter(name -> !name.equals(place))
                                .map(name -> PlaceState.load(entries, tx, name)))
                .flatMap(state -> Stream.concat(
                        Optional.ofNullable(state.chain).stream()
                                .map(chain -> chain.end().change()),
                        state.hasWorker(now) ? Stream.of(state.workerChange) : Stream.empty()))
                .filter(change -> change >= journal.removed && sent - change < ChangeNotes.MOST_WAITING)
                .reduce(sent, Math::min);
        long end = Math.min(Math.min(needed, journal.last), journal.removed + NOTES_REMOVED_AT_ONCE);
        if (end > journal.removed) {
            while (journal.removed < end) {
                Note.remove(tx, ++journal.removed);
            }
            journal.save(entries, tx);
        }
    }
}
