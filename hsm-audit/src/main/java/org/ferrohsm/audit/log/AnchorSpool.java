// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.audit.log;

import java.util.Optional;
import java.util.function.Predicate;
import org.ferrohsm.audit.cbor.CborException;
import org.ferrohsm.audit.cbor.RecordFields;
import org.ferrohsm.audit.tlog.Frontier;
import org.ferrohsm.audit.tlog.NoteException;
import org.ferrohsm.audit.tlog.SignedNote;
import org.ferrohsm.store.api.StoreReader;
import org.ferrohsm.store.api.StoreWriter;
import org.ferrohsm.store.entry.EntryCodec;
import org.ferrohsm.store.entry.EntryKind;
import org.ferrohsm.store.entry.StoreEntry;

/**
 * The checkpoints that one anchor has not kept yet, in the store and so across restarts. It holds no more than it may: where
 * work goes on without the anchor the oldest make room, each later one still covering their records.
 */
final class AnchorSpool {
    /** A checkpoint as an entry has it. A damaged one counts as missing. */
    static final EntryCodec<SignedNote> NOTE = EntryCodec.TEXT.map(SignedNote::format, text -> {
        try {
            return Optional.of(SignedNote.parse(text));
        } catch (NoteException e) {
            return Optional.empty();
        }
    });

    /** The largest {@code audit.anchor.spool}. */
    private static final long MOST_PENDING = 1_000_000;

    private static final long HIGHEST_NUMBER = 1L << 60;

    private final String name;
    private final int capacity;
    private final StoreEntry<State> stored;
    private final StoreEntry<Long> lastTry;

    /**
     * What is known of an anchor.
     *
     * @param first the number of the oldest checkpoint in the spool
     * @param next the number of the next one to come
     * @param dropped how many made room
     * @param kept the tree of the newest checkpoint that the anchor has
     * @param awaySince when it first failed, in milliseconds since 1970, 0 if it did not
     */
    record State(long first, long next, long dropped, Frontier kept, long awaySince) {
        static final State NEW = new State(0, 0, 0, new Frontier(), 0);

        long pending() {
            return next - first;
        }

        private boolean isPossible() {
            return first >= 0 && first <= next && next <= HIGHEST_NUMBER && pending() <= MOST_PENDING;
        }

        private RecordFields fields() {
            RecordFields fields = new RecordFields();
            fields.put(1, first);
            fields.put(2, next);
            fields.put(3, dropped);
            fields.put(4, kept.size());
            fields.put(5, kept.encoded());
            fields.put(6, awaySince);
            return fields;
        }

        /** A damaged or impossible state counts as missing. */
        private static Optional<State> decode(byte[] bytes) {
            try {
                return Optional.of(of(RecordFields.parse(bytes))).filter(State::isPossible);
            } catch (CborException | IllegalArgumentException e) {
                return Optional.empty();
            }
        }

        private static State of(RecordFields fields) {
            return new State(
                    fields.number(1),
                    fields.number(2),
                    fields.number(3),
                    new Frontier(fields.number(4), fields.anyBytes(5)),
                    fields.number(6));
        }
    }

    AnchorSpool(String name, int capacity) {
        this.name = name;
        this.capacity = capacity;
        this.stored = EntryKind.ANCHOR_STATE
                .inStore(name)
                .as(new EntryCodec<>(
                        EntryKind.Encoding.CBOR, state -> state.fields().encode(), State::decode));
        this.lastTry = EntryKind.ANCHOR_TRIED.inStore(name).as(EntryCodec.NUMBER);
    }

    String name() {
        return name;
    }

    /** Whoever writes to the store can forge it, so it only orders the work. {@link AnchorSender} knows what the anchor has. */
    State state(StoreReader tx) {
        return stored.get(tx).orElse(State.NEW);
    }

    boolean isFull(StoreReader tx) {
        return state(tx).pending() >= capacity;
    }

    /** Adds a checkpoint; the oldest makes room if need be. */
    void add(StoreWriter tx, SignedNote note) {
        if (isFull(tx)) {
            drop(tx, state(tx).first());
        }
        State state = state(tx);
        pending(state.next()).put(tx, note);
        stored.put(tx, new State(state.first(), state.next() + 1, state.dropped(), state.kept(), state.awaySince()));
    }

    /** Gives up checkpoint {@code number}; returns false if it is no longer the oldest. */
    boolean drop(StoreWriter tx, long number) {
        State state = state(tx);
        if (state.first() != number) {
            return false;
        }
        pending(number).remove(tx);
        stored.put(tx, new State(number + 1, state.next(), state.dropped() + 1, state.kept(), state.awaySince()));
        return true;
    }

    /** Checkpoint {@code number}; empty if it is gone or damaged. */
    Optional<SignedNote> note(StoreReader tx, long number) {
        return pending(number).get(tx);
    }

    /** The oldest checkpoint that is not {@code stale}, or else the newest. Later ones are taken to be no staler. */
    long firstFresh(StoreReader tx, State state, Predicate<SignedNote> stale) {
        long low = state.first();
        long high = state.next() - 1;
        for (long probe = low; low < high; probe = (low + high) / 2) {
            if (note(tx, probe).filter(stale).isPresent()) {
                low = probe + 1;
            } else {
                high = probe;
            }
        }
        return low;
    }

    /** When a delivery last failed or was abandoned, in any process; empty if one has succeeded since. */
    Optional<Long> lastTry(StoreReader tx) {
        return lastTry.get(tx);
    }

    void tried(StoreWriter tx, long nowMillis) {
        lastTry.put(tx, nowMillis);
    }

    /** The anchor has checkpoint {@code number}, whose tree is {@code kept}, and needs no earlier one. */
    void kept(StoreWriter tx, long number, Frontier kept) {
        State state = state(tx);
        long first = Math.max(state.first(), number + 1);
        for (long each = state.first(); each <= number; each++) {
            pending(each).remove(tx);
        }
        lastTry.remove(tx);
        Frontier newest = state.kept().size() > kept.size() ? state.kept() : kept;
        stored.put(
                tx, new State(first, state.next(), state.dropped() + Math.max(0, number - state.first()), newest, 0));
    }

    /** The anchor has none of the checkpoints that it kept. */
    void lost(StoreWriter tx) {
        State state = state(tx);
        stored.put(tx, new State(state.first(), state.next(), state.dropped(), new Frontier(), state.awaySince()));
    }

    /** The anchor could not be reached; true if it could before. */
    boolean failed(StoreWriter tx, long nowMillis) {
        tried(tx, nowMillis);
        State state = state(tx);
        if (state.awaySince() != 0) {
            return false;
        }
        stored.put(tx, new State(state.first(), state.next(), state.dropped(), state.kept(), nowMillis));
        return true;
    }

    private StoreEntry<SignedNote> pending(long number) {
        return EntryKind.ANCHOR_PENDING.inStore(name, number).as(NOTE);
    }
}
