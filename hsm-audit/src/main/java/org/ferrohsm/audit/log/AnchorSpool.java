// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.audit.log;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.function.Predicate;
import org.ferrohsm.audit.cbor.CborException;
import org.ferrohsm.audit.cbor.CborWriter;
import org.ferrohsm.audit.cbor.RecordFields;
import org.ferrohsm.audit.tlog.Frontier;
import org.ferrohsm.audit.tlog.NoteException;
import org.ferrohsm.audit.tlog.SignedNote;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.store.api.Scopes;
import org.ferrohsm.store.api.StoreReader;
import org.ferrohsm.store.api.StoreWriter;

/**
 * The checkpoints that one anchor has not kept yet, in the store and so across restarts. It holds no more than it may: where
 * work goes on without the anchor the oldest make room, each later one still covering their records.
 */
final class AnchorSpool {
    private final String name;
    private final int capacity;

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
    }

    AnchorSpool(String name, int capacity) {
        this.name = name;
        this.capacity = capacity;
    }

    String name() {
        return name;
    }

    State state(StoreReader tx) {
        return tx.entry(Scopes.STORE, entry())
                .map(bytes -> {
                    try {
                        RecordFields fields = RecordFields.parse(bytes);
                        return new State(
                                fields.number(1),
                                fields.number(2),
                                fields.number(3),
                                new Frontier(fields.number(4), fields.anyBytes(5)),
                                fields.number(6));
                    } catch (CborException | IllegalArgumentException e) {
                        throw Fault.DEVICE_ERROR.because("the stored status of anchor " + name + " is damaged", e);
                    }
                })
                .orElse(State.NEW);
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
        tx.putEntry(Scopes.STORE, entry(state.next()), note.format().getBytes(UTF_8));
        save(tx, new State(state.first(), state.next() + 1, state.dropped(), state.kept(), state.awaySince()));
    }

    /** Gives up checkpoint {@code number}; returns false if it is no longer the oldest. */
    boolean drop(StoreWriter tx, long number) {
        State state = state(tx);
        if (state.first() != number) {
            return false;
        }
        tx.removeEntry(Scopes.STORE, entry(number));
        save(tx, new State(number + 1, state.next(), state.dropped() + 1, state.kept(), state.awaySince()));
        return true;
    }

    /** Checkpoint {@code number}; empty if it is gone or damaged. */
    Optional<SignedNote> note(StoreReader tx, long number) {
        try {
            return Optional.of(SignedNote.parse(
                    new String(tx.entry(Scopes.STORE, entry(number)).orElse(new byte[0]), UTF_8)));
        } catch (NoteException e) {
            return Optional.empty();
        }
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
        return tx.entry(Scopes.STORE, triedEntry())
                .filter(value -> value.length == Long.BYTES)
                .map(value -> ByteBuffer.wrap(value).getLong());
    }

    void tried(StoreWriter tx, long nowMillis) {
        tx.putEntry(
                Scopes.STORE,
                triedEntry(),
                ByteBuffer.allocate(Long.BYTES).putLong(nowMillis).array());
    }

    /** The anchor has checkpoint {@code number}, whose tree is {@code kept}, and needs no earlier one. */
    void kept(StoreWriter tx, long number, Frontier kept) {
        State state = state(tx);
        long first = Math.max(state.first(), number + 1);
        for (long each = state.first(); each <= number; each++) {
            tx.removeEntry(Scopes.STORE, entry(each));
        }
        tx.removeEntry(Scopes.STORE, triedEntry());
        Frontier newest = state.kept().size() > kept.size() ? state.kept() : kept;
        save(tx, new State(first, state.next(), state.dropped() + Math.max(0, number - state.first()), newest, 0));
    }

    /** The anchor has none of the checkpoints that it kept. */
    void lost(StoreWriter tx) {
        State state = state(tx);
        save(tx, new State(state.first(), state.next(), state.dropped(), new Frontier(), state.awaySince()));
    }

    /** The anchor could not be reached; true if it could before. */
    boolean failed(StoreWriter tx, long nowMillis) {
        tried(tx, nowMillis);
        State state = state(tx);
        if (state.awaySince() != 0) {
            return false;
        }
        save(tx, new State(state.first(), state.next(), state.dropped(), state.kept(), nowMillis));
        return true;
    }

    private void save(StoreWriter tx, State state) {
        RecordFields fields = new RecordFields();
        fields.put(1, state.first());
        fields.put(2, state.next());
        fields.put(3, state.dropped());
        fields.put(4, state.kept().size());
        fields.put(5, state.kept().encoded());
        fields.put(6, state.awaySince());
        tx.putEntry(Scopes.STORE, entry(), CborWriter.encode(fields.dictionary()));
    }

    private String triedEntry() {
        return entry() + ".tried";
    }

    private String entry() {
        return "audit.anchor." + name;
    }

    private String entry(long number) {
        return entry() + "." + number;
    }
}
