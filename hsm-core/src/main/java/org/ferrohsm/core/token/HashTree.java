// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.token;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.crypto.primitive.HostJce;
import org.ferrohsm.store.api.RowKey;
import org.ferrohsm.store.api.StoreReader;
import org.ferrohsm.store.api.StoreWriter;
import org.ferrohsm.store.entry.EntryKind;
import org.ferrohsm.store.entry.StoreEntry;
import org.jspecify.annotations.Nullable;

/**
 * A hash tree of small named values, stored among a token's entries. Whoever keeps its digest notices any value that is changed,
 * removed or put back. One value costs at most five pages, however many there are.
 *
 * <p>Nothing in a page is secret. Names are to be digests, so that pages fill evenly (docs/spec/seal.md).
 */
public final class HashTree {
    /** Bytes of a name. */
    public static final int NAME = 16;

    /** Bytes of a digest; that of a tree without values has none. */
    public static final int DIGEST = 16;

    private static final int MOST_LEVELS = 4;

    private static final byte[] NOTHING = new byte[0];

    private static final int MOST_REMEMBERED_BYTES = 8 << 20;

    /** What a remembered page costs besides its bytes. */
    private static final int OVERHEAD = 128;

    /** Names the entry of a token's page, which is found by the first digits of its values' names. */
    interface Pages {
        StoreEntry<byte[]> at(UUID token, String digits);
    }

    /** A tree that {@linkplain #remembering remembers} has met a page that is not the one its digest speaks of. */
    public static final class Broken extends RuntimeException {
        private static final long serialVersionUID = 1;
    }

    private final Pages pages;

    /** Levels of pages above those that have the values; each leads on by four bits of the name. */
    private final int levels;

    /** Pages by their digests, which makes them right in every transaction; null if none are kept. */
    private final @Nullable Map<ByteBuffer, byte[]> remembered;

    private final AtomicLong rememberedBytes = new AtomicLong();

    /** A tree whose pages are entries of this kind. */
    public HashTree(EntryKind kind) {
        this(kind::in, MOST_LEVELS);
    }

    /** A tree with fewer and larger pages. */
    HashTree(Pages pages, int levels) {
        this(pages, levels, null);
    }

    private HashTree(Pages pages, int levels, @Nullable Map<ByteBuffer, byte[]> remembered) {
        this.pages = pages;
        this.levels = levels;
        this.remembered = remembered;
    }

    /** A tree that is read at every call, and keeps pages in memory for that. Its owner can build it again, so it throws {@link Broken}. */
    public static HashTree remembering(EntryKind kind) {
        return new HashTree(kind::in, MOST_LEVELS, new ConcurrentHashMap<>());
    }

    /** Values by name, for {@link #put}. */
    public static SortedMap<byte[], byte[]> values() {
        return new TreeMap<>(Arrays::compareUnsigned);
    }

    /**
     * A value, empty if there is none.
     *
     * @throws org.ferrohsm.core.fault.HsmException DEVICE_ERROR if a page is not the one that the digest speaks of
     */
    public Optional<byte[]> get(StoreReader tx, UUID token, byte[] digest, byte[] name) {
        return reader(tx, token, digest).get(name);
    }

    /** All values, which takes a read for each page. */
    public SortedMap<byte[], byte[]> all(StoreReader tx, UUID token, byte[] digest) {
        SortedMap<byte[], byte[]> all = values();
        collect(tx, token, "", digest, all);
        return all;
    }

    private void collect(StoreReader tx, UUID token, String place, byte[] digest, SortedMap<byte[], byte[]> all) {
        SortedMap<byte[], byte[]> page = decode(page(tx, token, place, digest, List::of));
        if (place.length() == levels) {
            all.putAll(page);
        } else {
            page.forEach((key, below) -> collect(tx, token, place + Character.forDigit(key[0], 16), below, all));
        }
    }

    /** Gets values as {@link HashTree#get} does. */
    interface Reader {
        Optional<byte[]> get(byte[] name);
    }

    /** For many values in one transaction: it reads each page once. */
    Reader reader(StoreReader tx, UUID token, byte[] digest) {
        Map<String, byte[]> read = new HashMap<>();
        return name -> {
            byte[] value = digest;
            for (int level = 0; level <= levels; level++) {
                byte[] expected = value;
                byte[] page = read.computeIfAbsent(
                        place(name, level),
                        place -> page(tx, token, place, expected, () -> path(token, name, place.length())));
                value = find(page, level == levels ? name : key(name, level));
            }
            return value.length == 0 ? Optional.empty() : Optional.of(value);
        };
    }

    /**
     * Puts or replaces values; one without bytes is removed.
     *
     * @return the digest from then on
     * @throws org.ferrohsm.core.fault.HsmException DEVICE_ERROR if a page is not the one that the digest speaks of
     */
    public byte[] put(StoreWriter tx, UUID token, byte[] digest, SortedMap<byte[], byte[]> values) {
        return values.isEmpty() ? digest : put(tx, token, digest, values, 0);
    }

    private byte[] put(StoreWriter tx, UUID token, byte[] digest, SortedMap<byte[], byte[]> values, int level) {
        String place = place(values.firstKey(), level);
        SortedMap<byte[], byte[]> page =
                decode(page(tx, token, place, digest, () -> path(token, values.firstKey(), level)));
        SortedMap<byte[], byte[]> changes = level == levels ? values : values();
        if (level < levels) {
            parts(values, level)
                    .forEach((key, part) ->
                            changes.put(key, put(tx, token, page.getOrDefault(key, NOTHING), part, level + 1)));
        }
        forget(digest);
        page.putAll(changes);
        page.values().removeIf(value -> value.length == 0);
        if (page.isEmpty()) {
            pages.at(token, place).remove(tx);
            return NOTHING;
        }
        byte[] bytes = encode(page);
        pages.at(token, place).put(tx, bytes);
        byte[] next = digest(bytes);
        remember(next, bytes);
        return next;
    }

    /** The digest of a tree with these values and no others. */
    public byte[] digestOf(SortedMap<byte[], byte[]> values) {
        return digestOf(values, 0);
    }

    private byte[] digestOf(SortedMap<byte[], byte[]> values, int level) {
        SortedMap<byte[], byte[]> page = values();
        if (level == levels) {
            page.putAll(values);
        } else {
            parts(values, level).forEach((key, part) -> page.put(key, digestOf(part, level + 1)));
        }
        page.values().removeIf(value -> value.length == 0);
        return page.isEmpty() ? NOTHING : digest(encode(page));
    }

    private static Map<byte[], SortedMap<byte[], byte[]>> parts(SortedMap<byte[], byte[]> values, int level) {
        Map<byte[], SortedMap<byte[], byte[]>> parts = new TreeMap<>(Arrays::compareUnsigned);
        values.forEach((name, value) ->
                parts.computeIfAbsent(key(name, level), key -> values()).put(name, value));
        return parts;
    }

    /** Removes all pages. */
    public void clear(StoreWriter tx, UUID token) {
        pages.at(token, "").removeByPrefix(tx);
    }

    /** The pages that lead to a name, from a level on. */
    private List<RowKey> path(UUID token, byte[] name, int from) {
        return IntStream.rangeClosed(from, levels)
                .mapToObj(level -> pages.at(token, place(name, level)).key())
                .toList();
    }

    /** A page that has this digest. If the store has to be asked, it is also told the {@code path} that will be read. */
    private byte[] page(StoreReader tx, UUID token, String place, byte[] digest, Supplier<List<RowKey>> path) {
        byte[] known =
                digest.length == 0 ? NOTHING : remembered == null ? null : remembered.get(ByteBuffer.wrap(digest));
        if (known != null) {
            return known;
        }
        tx.prefetch(path);
        byte[] page = pages.at(token, place).get(tx).orElse(NOTHING);
        if (!Arrays.equals(digest(page), digest)) {
            throw remembered != null
                    ? new Broken()
                    : Fault.DEVICE_ERROR.because(
                            "entry " + pages.at(token, place).name() + " of token " + token
                                    + " is not the one that was written last: the store has been changed or damaged; restore it"
                                    + " from a backup");
        }
        remember(digest, page);
        return page;
    }

    private void remember(byte[] digest, byte[] page) {
        if (remembered != null
                && remembered.put(ByteBuffer.wrap(digest), page) == null
                && rememberedBytes.addAndGet(OVERHEAD + page.length) > MOST_REMEMBERED_BYTES) {
            rememberedBytes.set(0);
            remembered.clear();
        }
    }

    /** Drops a page that is being replaced, so that a long change does not push out the pages that it has yet to read. */
    private void forget(byte[] digest) {
        byte[] page = remembered == null ? null : remembered.remove(ByteBuffer.wrap(digest));
        if (page != null) {
            rememberedBytes.addAndGet(-OVERHEAD - page.length);
        }
    }

    /** The digits of the page that has {@code name} on a level. */
    private static String place(byte[] name, int level) {
        return HexFormat.of().formatHex(name, 0, MOST_LEVELS / 2).substring(0, level);
    }

    private static byte[] key(byte[] name, int level) {
        int two = name[level / 2];
        return new byte[] {(byte) ((level % 2 == 0 ? two >> 4 : two) & 0xf)};
    }

    private static byte[] digest(byte[] page) {
        return Arrays.copyOf(HostJce.sha256().digest(page), DIGEST);
    }

    private static byte[] encode(SortedMap<byte[], byte[]> page) {
        int size = 0;
        for (Map.Entry<byte[], byte[]> each : page.entrySet()) {
            size += 3 + each.getKey().length + each.getValue().length;
        }
        ByteBuffer out = ByteBuffer.allocate(size);
        page.forEach((key, value) -> out.put((byte) key.length)
                .put(key)
                .putShort((short) value.length)
                .put(value));
        return out.array();
    }

    /** A key's value, or no bytes. Decoding the whole page for one value would cost more than reading it. */
    private static byte[] find(byte[] page, byte[] key) {
        ByteBuffer in = ByteBuffer.wrap(page);
        for (int start = 0; start < page.length; ) {
            int keyEnd = start + 1 + page[start];
            int end = keyEnd + Short.BYTES + Short.toUnsignedInt(in.getShort(keyEnd));
            if (Arrays.equals(page, start + 1, keyEnd, key, 0, key.length)) {
                return Arrays.copyOfRange(page, keyEnd + Short.BYTES, end);
            }
            start = end;
        }
        return NOTHING;
    }

    private static SortedMap<byte[], byte[]> decode(byte[] page) {
        SortedMap<byte[], byte[]> values = values();
        ByteBuffer in = ByteBuffer.wrap(page);
        while (in.hasRemaining()) {
            byte[] key = new byte[in.get()];
            in.get(key);
            byte[] value = new byte[Short.toUnsignedInt(in.getShort())];
            in.get(value);
            values.put(key, value);
        }
        return values;
    }
}
