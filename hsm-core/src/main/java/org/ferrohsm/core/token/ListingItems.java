// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.token;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Optional;
import java.util.SortedMap;
import java.util.UUID;
import org.ferrohsm.crypto.primitive.Binding;
import org.ferrohsm.crypto.primitive.HostJce;
import org.ferrohsm.store.api.IndexColumn;
import org.ferrohsm.store.api.ObjectRow;

/**
 * The items of an {@link ObjectListing}, with the changes that are not yet stored. Each object has one item by its id and one by its
 * position. The positions form a ring through {@link #ENDS}, so that destroyed objects leave nothing to step over.
 */
final class ListingItems {
    /** The position before the first object and after the last. */
    static final long ENDS = 0;

    private static final byte[] NOTHING = new byte[0];
    private static final byte[] NEWEST = name(Binding.of("newest position"));

    /** The object at a position, and the positions of its neighbours. */
    record Link(long previous, long next, UUID id) {}

    final SortedMap<byte[], byte[]> changed = HashTree.values();
    private final HashTree.Reader stored;

    ListingItems(HashTree.Reader stored) {
        this.stored = stored;
    }

    /** The items of a token without objects, whose next one comes after this position. */
    static ListingItems startingAfter(long position) {
        ListingItems items = new ListingItems(name -> Optional.empty());
        items.put(ENDS, new Link(ENDS, ENDS, new UUID(0, 0)));
        items.putNumber(NEWEST, position);
        return items;
    }

    Optional<ListedObject> object(UUID id) {
        return get(name(id)).map(bytes -> ListedObject.decode(id, bytes));
    }

    Optional<Link> findLink(long position) {
        return get(name(position))
                .map(ByteBuffer::wrap)
                .map(in -> new Link(in.getLong(), in.getLong(), new UUID(in.getLong(), in.getLong())));
    }

    Link link(long position) {
        return findLink(position).orElseThrow();
    }

    /** How many objects have a value in a column. */
    long count(IndexColumn column, byte[] value) {
        return number(name(column, value));
    }

    /** Adds an object at the end, or replaces it where it is. */
    void enter(ObjectRow row) {
        Optional<ListedObject> before = object(row.id());
        before.ifPresent(old -> count(old, -1));
        ListedObject after =
                ListedObject.of(before.map(old -> old.place().position()).orElseGet(() -> append(row.id())), row);
        count(after, 1);
        changed.put(name(row.id()), after.encode());
    }

    void leave(UUID id) {
        object(id).ifPresent(old -> {
            Link link = link(old.place().position());
            join(link.previous, link.next);
            count(old, -1);
            changed.put(name(old.place().position()), NOTHING);
            changed.put(name(id), NOTHING);
        });
    }

    private long append(UUID id) {
        long position = number(NEWEST) + 1;
        putNumber(NEWEST, position);
        put(position, new Link(ENDS, ENDS, id));
        join(link(ENDS).previous, position);
        join(position, ENDS);
        return position;
    }

    private void join(long first, long second) {
        Link before = link(first);
        put(first, new Link(before.previous, second, before.id));
        Link after = link(second);
        put(second, new Link(first, after.next, after.id));
    }

    private void count(ListedObject object, int more) {
        object.columns().forEach((column, value) -> putNumber(name(column, value), count(column, value) + more));
    }

    private void put(long position, Link link) {
        changed.put(
                name(position),
                ByteBuffer.allocate(4 * Long.BYTES)
                        .putLong(link.previous)
                        .putLong(link.next)
                        .putLong(link.id.getMostSignificantBits())
                        .putLong(link.id.getLeastSignificantBits())
                        .array());
    }

    private long number(byte[] name) {
        return get(name).map(bytes -> ByteBuffer.wrap(bytes).getLong()).orElse(0L);
    }

    private void putNumber(byte[] name, long number) {
        changed.put(
                name,
                number == 0
                        ? NOTHING
                        : ByteBuffer.allocate(Long.BYTES).putLong(number).array());
    }

    private Optional<byte[]> get(byte[] name) {
        byte[] value = changed.get(name);
        return value == null ? stored.get(name) : Optional.of(value).filter(bytes -> bytes.length > 0);
    }

    private static byte[] name(UUID id) {
        return name(Binding.of("object").with(id));
    }

    private static byte[] name(long position) {
        return name(Binding.of("position").with(position));
    }

    private static byte[] name(IndexColumn column, byte[] value) {
        return name(Binding.of(column.name()).with(value));
    }

    private static byte[] name(Binding of) {
        return Arrays.copyOf(HostJce.sha256().digest(of.bytes()), HashTree.NAME);
    }
}
