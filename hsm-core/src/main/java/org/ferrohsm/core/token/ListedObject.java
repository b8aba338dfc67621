// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.token;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.Map;
import java.util.UUID;
import org.ferrohsm.crypto.primitive.HostJce;
import org.ferrohsm.store.api.IndexColumn;
import org.ferrohsm.store.api.ObjectPosition;
import org.ferrohsm.store.api.ObjectRow;

/**
 * The entry of one object in an {@link ObjectListing}.
 *
 * @param digest of the row's sealed bytes
 */
public record ListedObject(ObjectPosition place, byte[] digest, Map<IndexColumn, byte[]> columns) {
    static ListedObject of(long position, ObjectRow row) {
        return new ListedObject(
                new ObjectPosition(position, row.id(), row.version(), row.isPrivate()),
                Arrays.copyOf(HostJce.sha256().digest(row.sealed()), HashTree.DIGEST),
                row.indexes());
    }

    /** Whether this is the row that was listed, in every column. */
    public boolean isOf(ObjectRow row) {
        return Arrays.equals(encode(), of(place.position(), row).encode());
    }

    /** Whether a row has this version but other contents, which nobody has ever written. */
    public boolean isDamagedIn(ObjectRow row) {
        return row.version() == place.version() && !Arrays.equals(digest, of(place.position(), row).digest);
    }

    boolean has(Map<IndexColumn, byte[]> wanted) {
        return wanted.entrySet().stream().allMatch(each -> Arrays.equals(each.getValue(), columns.get(each.getKey())));
    }

    byte[] encode() {
        int size = 2 * Long.BYTES + 1 + HashTree.DIGEST + IndexColumn.values().length;
        ByteBuffer out = ByteBuffer.allocate(
                size + columns.values().stream().mapToInt(value -> value.length).sum());
        out.putLong(place.position())
                .putLong(place.version())
                .put((byte) (place.isPrivate() ? 1 : 0))
                .put(digest);
        for (IndexColumn column : IndexColumn.values()) {
            byte[] value = columns.getOrDefault(column, new byte[0]);
            out.put((byte) value.length).put(value);
        }
        return out.array();
    }

    static ListedObject decode(UUID id, byte[] bytes) {
        ByteBuffer in = ByteBuffer.wrap(bytes);
        ObjectPosition place = new ObjectPosition(in.getLong(), id, in.getLong(), in.get() == 1);
        byte[] digest = new byte[HashTree.DIGEST];
        in.get(digest);
        Map<IndexColumn, byte[]> columns = new EnumMap<>(IndexColumn.class);
        for (IndexColumn column : IndexColumn.values()) {
            byte[] value = new byte[in.get()];
            in.get(value);
            if (value.length > 0) {
                columns.put(column, value);
            }
        }
        return new ListedObject(place, digest, columns);
    }
}
