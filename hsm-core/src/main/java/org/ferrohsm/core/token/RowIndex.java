// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.token;

import java.util.Arrays;
import java.util.Optional;
import java.util.SortedMap;
import java.util.UUID;
import org.ferrohsm.audit.cbor.RecordFields;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.seal.RootKey;
import org.ferrohsm.crypto.primitive.Binding;
import org.ferrohsm.crypto.primitive.HostJce;
import org.ferrohsm.store.api.ObjectRow;
import org.ferrohsm.store.api.StoreReader;
import org.ferrohsm.store.api.StoreWriter;
import org.ferrohsm.store.entry.EntryKind;
import org.ferrohsm.store.entry.Sealer;

/**
 * An index that tells whether a row is the newest of its object, at a cost that does not grow with the token. It is not part of the
 * state root: it is valid for one number of changes, and is rebuilt from all rows for any other.
 */
final class RowIndex {
    private static final HashTree TREE = new HashTree(EntryKind.ROW_INDEX_PAGE);

    private final RootKey root;

    RowIndex(RootKey root) {
        this.root = root;
    }

    /** Whether a row is the last one of its object; empty where there is no index for the state after so many changes. */
    Optional<Boolean> isLast(StoreReader tx, ObjectRow row, long changes) {
        return digest(tx, row.token(), changes).flatMap(digest -> {
            try {
                return Optional.of(TREE.get(tx, row.token(), digest, name(row.id()))
                        .filter(known -> Arrays.equals(known, value(row)))
                        .isPresent());
            } catch (HsmException damaged) {
                return Optional.empty();
            }
        });
    }

    /** Makes one of all rows of a token, which have been verified. */
    void build(StoreWriter tx, UUID token, long changes, SortedMap<byte[], byte[]> rows) {
        TREE.clear(tx, token);
        write(tx, token, changes, TREE.put(tx, token, new byte[0], rows));
    }

    /** Brings it from one state to the next, if there is one; a damaged one goes. */
    void follow(StoreWriter tx, UUID token, long before, long changes, SortedMap<byte[], byte[]> rows) {
        digest(tx, token, before).ifPresent(digest -> {
            try {
                write(tx, token, changes, TREE.put(tx, token, digest, rows));
            } catch (HsmException damaged) {
                EntryKind.ROW_INDEX.in(token).remove(tx);
            }
        });
    }

    /** Adds a row to what {@link #build} and {@link #follow} take; it may replace another. */
    static void enter(SortedMap<byte[], byte[]> rows, ObjectRow row) {
        rows.put(name(row.id()), value(row));
    }

    /** Like {@link #enter}, for an object that is gone. */
    static void leave(SortedMap<byte[], byte[]> rows, UUID object) {
        rows.put(name(object), new byte[0]);
    }

    private Optional<byte[]> digest(StoreReader tx, UUID token, long changes) {
        return EntryKind.ROW_INDEX.in(token).get(tx, sealer(token, changes));
    }

    private void write(StoreWriter tx, UUID token, long changes, byte[] digest) {
        EntryKind.ROW_INDEX.in(token).put(tx, sealer(token, changes), digest);
    }

    /** Binds the digest of the tree to the number of changes. */
    private Sealer sealer(UUID token, long changes) {
        return new MacSealer(digest -> root.stateMac(Binding.of("ferrohsm rows")
                .with(token)
                .with(changes)
                .with(digest)
                .bytes()));
    }

    private static byte[] name(UUID object) {
        return Arrays.copyOf(HostJce.sha256().digest(RecordFields.bytes(object)), HashTree.NAME);
    }

    private static byte[] value(ObjectRow row) {
        return Arrays.copyOf(HostJce.sha256().digest(row.sealed()), HashTree.DIGEST);
    }
}
