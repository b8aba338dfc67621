// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.token;

import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * A hash table of handles and their objects, with linear probing. It is one array of numbers, because a map of a million small objects
 * keeps the garbage collector busy at every search.
 *
 * <p>Not thread-safe. A lookup during a change may return nonsense, but it ends and does not throw.
 */
final class HandleTable {
    /** What a table's rows are looked up by. */
    enum Key {
        HANDLE,
        OBJECT
    }

    /** Not a handle, and the start of a free row. */
    static final long NONE = 0;

    /** A row is the handle with two flags above it, and both halves of the object's id. */
    private static final int WIDTH = 3;

    private static final long ON_TOKEN = 1L << 62;
    private static final long PRIVATE = 1L << 61;
    private static final long HANDLE = PRIVATE - 1;

    /** A power of two, as every capacity is. */
    private static final int LEAST_CAPACITY = 16;

    private final Key key;
    private long[] rows = new long[WIDTH * LEAST_CAPACITY];
    private int size;

    HandleTable(Key key) {
        this.key = key;
    }

    int size() {
        return size;
    }

    /** Needs {@link Key#HANDLE}. */
    @Nullable
    ObjectRef object(long handle) {
        long[] table = rows;
        int row = find(table, handle, 0, 0);
        return table[row] == NONE ? null : objectAt(table, row);
    }

    /** The object's handle, or {@link #NONE}. Needs {@link Key#OBJECT}. */
    long handle(UUID object) {
        long[] table = rows;
        return table[find(table, NONE, object.getMostSignificantBits(), object.getLeastSignificantBits())] & HANDLE;
    }

    List<UUID> privateObjects() {
        List<UUID> ids = new ArrayList<>();
        for (int row = 0; row < rows.length; row += WIDTH) {
            if ((rows[row] & PRIVATE) != 0) {
                ids.add(objectAt(rows, row).id());
            }
        }
        return ids;
    }

    /** Both must be new. */
    void add(long handle, ObjectRef object) {
        if (size >= capacity(rows) / 4 * 3) {
            resize(2 * capacity(rows));
        }
        size++;
        long flags = (object.onToken() ? ON_TOKEN : 0) | (object.isPrivate() ? PRIVATE : 0);
        put(
                rows,
                handle | flags,
                object.id().getMostSignificantBits(),
                object.id().getLeastSignificantBits());
    }

    /** Removes what {@link #add} added. */
    void remove(long handle, UUID object) {
        int row = find(rows, handle, object.getMostSignificantBits(), object.getLeastSignificantBits());
        rows[row] = NONE;
        // A lookup stops at a free row, so the rows that follow are placed again.
        for (row = next(rows, row); rows[row] != NONE; row = next(rows, row)) {
            long first = rows[row];
            rows[row] = NONE;
            put(rows, first, rows[row + 1], rows[row + 2]);
        }
        if (--size < capacity(rows) / 8 && capacity(rows) > LEAST_CAPACITY) {
            resize(capacity(rows) / 2);
        }
    }

    private void resize(int capacity) {
        long[] table = new long[WIDTH * capacity];
        for (int row = 0; row < rows.length; row += WIDTH) {
            if (rows[row] != NONE) {
                put(table, rows[row], rows[row + 1], rows[row + 2]);
            }
        }
        rows = table;
    }

    private void put(long[] table, long first, long high, long low) {
        int row = find(table, first & HANDLE, high, low);
        table[row] = first;
        table[row + 1] = high;
        table[row + 2] = low;
    }

    /** The index of the row with this key, or of the free row where it belongs. */
    private int find(long[] table, long handle, long high, long low) {
        int row = WIDTH * (int) (mix(key == Key.HANDLE ? handle : mix(high) ^ low) & (capacity(table) - 1));
        for (int left = capacity(table); left > 0 && table[row] != NONE; left--) {
            if (key == Key.HANDLE ? (table[row] & HANDLE) == handle : table[row + 1] == high && table[row + 2] == low) {
                break;
            }
            row = next(table, row);
        }
        return row;
    }

    private static long mix(long value) {
        long product = value * 0x9E3779B97F4A7C15L;
        return product ^ (product >>> Integer.SIZE);
    }

    private static int next(long[] table, int row) {
        return row + WIDTH == table.length ? 0 : row + WIDTH;
    }

    private static int capacity(long[] table) {
        return table.length / WIDTH;
    }

    private static ObjectRef objectAt(long[] table, int row) {
        return new ObjectRef(
                new UUID(table[row + 1], table[row + 2]), (table[row] & ON_TOKEN) != 0, (table[row] & PRIVATE) != 0);
    }
}
