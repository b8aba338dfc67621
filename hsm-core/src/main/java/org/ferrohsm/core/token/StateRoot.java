// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.token;

import java.security.SecureRandom;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.seal.RootKey;
import org.ferrohsm.crypto.primitive.Binding;
import org.ferrohsm.crypto.primitive.HmacSha256;
import org.ferrohsm.store.api.IndexColumn;
import org.ferrohsm.store.api.ObjectRow;
import org.ferrohsm.store.api.StoreReader;
import org.ferrohsm.store.api.StoreWriter;
import org.ferrohsm.store.entry.EntryKind;

/**
 * The entry that authenticates a token's objects as a whole: a keyed hash of the set of rows, their count, and the number of
 * changes. Each change of an object updates it in the same transaction, at a constant cost.
 *
 * <p>Each row has a code under the root's state key; the codes are added modulo 2^256. Their sum is sealed, because who
 * saw sums could look for another set of old rows with the same one (docs/adr/0004-state-root.md).
 */
public final class StateRoot implements TokenStates {

    /** Its name among a token's entries. */
    public static final String ENTRY = EntryKind.STATE_ROOT.entryName();

    private final RootKey root;
    private final SecureRandom random;
    private final RowIndex index;

    /** Keyed by {@code root}, with nonces from {@code random}. */
    public StateRoot(RootKey root, SecureRandom random) {
        this.root = root;
        this.random = random;
        this.index = new RowIndex(root);
    }

    /** Bytes that change whenever one of the token's objects does. They are not verified. */
    public static byte[] stamp(StoreReader reader, UUID token) {
        return EntryKind.STATE_ROOT.in(token).stored(reader).orElse(new byte[0]);
    }

    /** Starts a new token's root, with no objects. */
    public void start(StoreWriter tx, UUID token) {
        StateRow.EMPTY.write(tx, token, root, random);
    }

    /** Takes up a token's rows that have been inserted, and gives what {@link #current} is from then on. */
    public byte[] added(StoreWriter tx, UUID token, ObjectRow... rows) {
        StateRow before = read(tx, token);
        StateRow state = before;
        SortedMap<byte[], byte[]> changed = HashTree.values();
        for (ObjectRow row : rows) {
            state = state.plus(code(row)).next(1);
            RowIndex.enter(changed, row);
        }
        return write(tx, token, before, state, changed);
    }

    /** Takes up a row that has replaced {@code before}, and gives what {@link #current} is from then on. */
    public byte[] changed(StoreWriter tx, ObjectRow before, ObjectRow after) {
        StateRow state = read(tx, after.token());
        SortedMap<byte[], byte[]> changed = HashTree.values();
        RowIndex.enter(changed, after);
        StateRow next = state.minus(code(before)).plus(code(after)).next(0);
        return write(tx, after.token(), state, next, changed);
    }

    /** Lets go of a row that has been removed, and gives what {@link #current} is from then on. */
    public byte[] removed(StoreWriter tx, ObjectRow row) {
        StateRow state = read(tx, row.token());
        SortedMap<byte[], byte[]> changed = HashTree.values();
        RowIndex.leave(changed, row.id());
        return write(tx, row.token(), state, state.minus(code(row)).next(-1), changed);
    }

    /** Changes the {@link #stamp} alone: an object that did not open has been repaired. */
    void repaired(StoreWriter tx, UUID token) {
        read(tx, token).write(tx, token, root, random);
    }

    /** Lets go of all rows: the token's objects have been removed. */
    public void cleared(StoreWriter tx, UUID token) {
        read(tx, token).cleared().write(tx, token, root, random);
    }

    /**
     * Thirty-two bytes that stand for the token's objects and their history, for audit records: another state, another
     * value; nothing can be learned from it.
     *
     * @throws HsmException DEVICE_ERROR if the entry has been changed, damaged or removed
     */
    @Override
    public byte[] current(StoreReader reader, UUID token) {
        return value(token, read(reader, token));
    }

    /**
     * Reads every object of the token and compares.
     *
     * @return how many objects there are
     * @throws HsmException DEVICE_ERROR if a row has been changed, swapped, added, removed or rolled back, or the entry
     *     has
     */
    public long verify(StoreReader reader, UUID token) {
        return verify(reader, token, row -> {});
    }

    /** Like {@link #verify(StoreReader, UUID)}, and shows each row to {@code visitor} before it is known to be right. */
    public long verify(StoreReader reader, UUID token, Consumer<ObjectRow> visitor) {
        StateRow found = sum(reader, token, visitor);
        if (!found.sameObjects(read(reader, token))) {
            throw differs(token);
        }
        return found.objects();
    }

    /** Makes the state that of the rows as they are, and returns whether it was another. */
    public boolean acceptRows(StoreWriter tx, UUID token) {
        StateRow found = sum(tx, token, row -> {});
        StateRow recorded = read(tx, token);
        if (found.sameObjects(recorded)) {
            return false;
        }
        new StateRow(recorded.changes() + 1, found.objects(), found.sum()).write(tx, token, root, random);
        return true;
    }

    private StateRow sum(StoreReader reader, UUID token, Consumer<ObjectRow> visitor) {
        AtomicReference<StateRow> sum = new AtomicReference<>(StateRow.EMPTY);
        try (HmacSha256 mac = root.stateMacs()) {
            reader.forEachObject(token, row -> {
                sum.updateAndGet(before -> before.plus(mac.of(fields(row))).next(1));
                visitor.accept(row);
            });
        }
        return Objects.requireNonNull(sum.get());
    }

    /** Whether a row is the last one of its object; empty where nothing tells before {@link #index}. */
    Optional<Boolean> isLast(StoreReader reader, ObjectRow row) {
        return index.isLast(reader, row, read(reader, row.token()).changes());
    }

    /**
     * Verifies the token, from when on {@link #isLast} can tell of its objects.
     *
     * @throws HsmException DEVICE_ERROR as {@link #verify}
     */
    void index(StoreWriter tx, UUID token) {
        SortedMap<byte[], byte[]> rows = HashTree.values();
        verify(tx, token, row -> RowIndex.enter(rows, row));
        index.build(tx, token, read(tx, token).changes(), rows);
    }

    private StateRow read(StoreReader reader, UUID token) {
        return StateRow.read(reader, token, root);
    }

    private byte[] write(
            StoreWriter tx, UUID token, StateRow before, StateRow state, SortedMap<byte[], byte[]> changed) {
        state.write(tx, token, root, random);
        index.follow(tx, token, before.changes(), state.changes(), changed);
        return value(token, state);
    }

    private byte[] value(UUID token, StateRow state) {
        return root.stateMac(state.bytes(Binding.of("ferrohsm state root").with(token)));
    }

    private byte[] code(ObjectRow row) {
        return root.stateMac(fields(row));
    }

    private static byte[] fields(ObjectRow row) {
        Binding fields = Binding.of("ferrohsm state of object")
                .with(row.token())
                .with(row.id())
                .with(row.version())
                .with(row.isPrivate())
                .with(row.sealed());
        for (IndexColumn column : IndexColumn.values()) {
            byte[] value = row.indexes().get(column);
            fields.with(value != null).with(value == null ? new byte[0] : value);
        }
        return fields.bytes();
    }

    private static HsmException differs(UUID token) {
        return Fault.DEVICE_ERROR.because("the objects of token " + token
                + " do not match its recorded state: an object has been changed, removed or put back;"
                + " restore the store from a backup, or keep the other objects with `ferrohsm store salvage`");
    }
}
