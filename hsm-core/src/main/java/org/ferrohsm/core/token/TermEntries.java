// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.token;

import java.nio.ByteBuffer;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import org.ferrohsm.audit.cbor.RecordFields;
import org.ferrohsm.core.secret.SecretBytes;
import org.ferrohsm.crypto.primitive.Binding;
import org.ferrohsm.crypto.primitive.Envelope;
import org.ferrohsm.crypto.primitive.Hkdf;
import org.ferrohsm.crypto.primitive.HmacSha256;
import org.ferrohsm.store.api.ObjectPosition;
import org.ferrohsm.store.api.StoreReader;
import org.ferrohsm.store.api.StoreWriter;
import org.ferrohsm.store.entry.EntryKind;
import org.ferrohsm.store.entry.StoreEntry;

/**
 * The entries of a {@link TermIndex}, for a token's public or its private objects (docs/spec/seal.md). The objects with one term
 * are numbered, and each is an item of its own, so the store cannot see which have something in common.
 */
final class TermEntries implements AutoCloseable {

    private static final int SALT = 16;
    private static final int MARK_BYTES = 1 + 3 * Long.BYTES;
    private static final byte[] NOTHING = new byte[0];

    /** How many rows may have been indexed beyond twice those that exist, and how often that is checked. */
    private static final int SLACK = 1024;

    /** A row that was indexed. While it is where it was, so were all before it: a copy of a store keeps their order. */
    private record Mark(long position, UUID id) {}

    /** The index at one moment. */
    static final class Head {
        /** Every row up to this position has been indexed. */
        long cursor;

        private byte[] stored = NOTHING;
        private byte[] salt = NOTHING;
        private byte[] digest = NOTHING;
        private long rows;

        /** By the trailing zeros of the row's number. So if the newest rows are destroyed, a mark is not far behind them. */
        private final Map<Integer, Mark> marks = new TreeMap<>();
    }

    private final UUID token;
    private final StoreEntry<byte[]> entry;
    private final HashTree tree;
    private final SecretBytes sealing;
    private final SecretBytes naming;
    private final SecretBytes hashing;

    /** {@code name} tells a token's indexes apart. */
    TermEntries(TokenKeys keys, String name, int levels, boolean isPrivate) {
        token = keys.token();
        String id = name + (isPrivate ? "private" : "public");
        entry = EntryKind.TERM_INDEX.in(token, id);
        tree = new HashTree((scope, digits) -> EntryKind.TERM_PAGE.in(scope, id, digits), levels);
        sealing = derive(keys, isPrivate, "ferrohsm term sealing" + name);
        naming = derive(keys, isPrivate, "ferrohsm term names");
        hashing = derive(keys, isPrivate, "ferrohsm term values");
    }

    private static SecretBytes derive(TokenKeys keys, boolean isPrivate, String purpose) {
        return Hkdf.key(
                keys.forObjects(isPrivate),
                Binding.of(purpose).with(keys.initialisation().number()));
    }

    /** Removes all indexes of a token. */
    static void clear(StoreWriter tx, UUID token) {
        EntryKind.TERM_INDEX.removeAll(tx, token);
    }

    ByteBuffer digest(Term term) {
        return ByteBuffer.wrap(term.digest(hashing));
    }

    /** That of an empty index if the entry is missing or damaged, or none of its marks holds. */
    Head head(StoreReader tx) {
        byte[] stored = entry.get(tx).orElse(NOTHING);
        Head head = decode(stored).filter(each -> findCursor(tx, each)).orElseGet(Head::new);
        head.stored = stored;
        return head;
    }

    /** That of an empty index, which {@link #append} puts in the place of the stored one. */
    Head emptyHead(StoreReader tx) {
        Head head = new Head();
        head.stored = entry.get(tx).orElse(NOTHING);
        return head;
    }

    private boolean findCursor(StoreReader tx, Head head) {
        head.cursor = head.marks.values().stream()
                .sorted(Comparator.comparingLong(Mark::position).reversed())
                .filter(mark -> tx.findObjects(token, Map.of(), mark.position - 1, 1).stream()
                        .anyMatch(row ->
                                row.position() == mark.position && row.id().equals(mark.id)))
                .findFirst()
                .map(Mark::position)
                .orElse(0L);
        return head.cursor > 0;
    }

    /**
     * For each term, the last objects that were indexed with it, up to its limit and oldest first. They may have been destroyed since.
     *
     * @throws org.ferrohsm.core.fault.HsmException DEVICE_ERROR if a page is missing, damaged or an older one
     */
    Map<ByteBuffer, List<UUID>> find(StoreReader tx, Head head, Map<ByteBuffer, Integer> limits) {
        HashTree.Reader items = tree.reader(tx, token, head.digest);
        Map<ByteBuffer, List<UUID>> found = new HashMap<>();
        limits.forEach((term, most) -> {
            List<UUID> ids = new ArrayList<>();
            long count = count(items, head, term);
            for (long number = Math.max(0, count - most); number < count; number++) {
                ids.add(id(items, name(head, term, number)));
            }
            found.put(term, ids);
        });
        return found;
    }

    private UUID id(HashTree.Reader items, byte[] name) {
        try (SecretBytes key = key("ferrohsm term item", name)) {
            ByteBuffer id = ByteBuffer.wrap(Envelope.open(
                    key, NOTHING, items.get(name).orElse(NOTHING), "an item of the entries " + entry.name()));
            return new UUID(id.getLong(), id.getLong());
        }
    }

    /** Items are numbered without gaps, so a binary search finds the first that is missing. */
    private long count(HashTree.Reader items, Head head, ByteBuffer term) {
        long present = -1;
        long missing = 0;
        while (items.get(name(head, term, missing)).isPresent()) {
            present = missing;
            missing = 2 * missing + 1;
        }
        while (missing - present > 1) {
            long middle = (present + missing) / 2;
            if (items.get(name(head, term, middle)).isPresent()) {
                present = middle;
            } else {
                missing = middle;
            }
        }
        return missing;
    }

    /**
     * Adds the rows that follow the cursor, unless somebody else has changed the index since {@code head} was read.
     * If most of its objects are gone, it discards the index instead: the next call begins again, and removes the pages.
     *
     * @throws org.ferrohsm.core.fault.HsmException DEVICE_ERROR as {@link #find}
     */
    void append(
            StoreWriter tx,
            Head head,
            List<ObjectPosition> rows,
            Map<ByteBuffer, List<UUID>> ids,
            SecureRandom random) {
        if (!Arrays.equals(entry.get(tx).orElse(NOTHING), head.stored)) {
            return;
        }
        if (head.cursor == 0) {
            tree.clear(tx, token);
            head.salt = new byte[SALT];
            random.nextBytes(head.salt);
        } else if (head.rows % SLACK + rows.size() >= SLACK && head.rows > 2 * tx.countObjects(token) + SLACK) {
            entry.remove(tx);
            return;
        }
        HashTree.Reader items = tree.reader(tx, token, head.digest);
        SortedMap<byte[], byte[]> added = HashTree.values();
        ids.forEach((term, objects) -> {
            long number = count(items, head, term);
            for (UUID id : objects) {
                byte[] name = name(head, term, number++);
                try (SecretBytes key = key("ferrohsm term item", name)) {
                    added.put(name, Envelope.seal(key, NOTHING, RecordFields.bytes(id), random));
                }
            }
        });
        head.digest = tree.put(tx, token, head.digest, added);
        head.marks.values().removeIf(mark -> mark.position > head.cursor);
        for (ObjectPosition row : rows) {
            head.marks.put(Long.numberOfTrailingZeros(++head.rows), new Mark(row.position(), row.id()));
        }
        entry.put(tx, encode(head, random));
    }

    /** Adds terms to an object that may have been indexed. That changes the entry, so nobody appends what they have read before. */
    void amend(StoreWriter tx, UUID id, List<Term> terms, SecureRandom random) {
        Head head = head(tx);
        if (head.cursor > 0) {
            Map<ByteBuffer, List<UUID>> ids = new HashMap<>();
            terms.forEach(term -> ids.put(digest(term), List.of(id)));
            append(tx, head, List.of(), ids, random);
        } else {
            entry.put(tx, RecordFields.bytes(Identities.next(random)));
        }
    }

    private byte[] name(Head head, ByteBuffer term, long number) {
        byte[] digest = new byte[term.remaining()];
        term.get(0, digest);
        byte[] fields = Binding.of("ferrohsm term")
                .with(head.salt)
                .with(digest)
                .with(number)
                .bytes();
        return Arrays.copyOf(HmacSha256.of(naming, fields), HashTree.NAME);
    }

    private SecretBytes key(String purpose, byte[] of) {
        return Hkdf.key(sealing, Binding.of(purpose).with(of));
    }

    private byte[] encode(Head head, SecureRandom random) {
        ByteBuffer plain = ByteBuffer.allocate(Long.BYTES + 1 + head.digest.length + MARK_BYTES * head.marks.size());
        plain.putLong(head.rows).put((byte) head.digest.length).put(head.digest);
        head.marks.forEach((zeros, mark) ->
                plain.put(zeros.byteValue()).putLong(mark.position).put(RecordFields.bytes(mark.id)));
        try (SecretBytes key = key("ferrohsm term head 1", head.salt)) {
            byte[] sealed = Envelope.seal(key, NOTHING, plain.array(), random);
            return ByteBuffer.allocate(SALT + sealed.length)
                    .put(head.salt)
                    .put(sealed)
                    .array();
        }
    }

    private Optional<Head> decode(byte[] stored) {
        if (stored.length < SALT + Envelope.OVERHEAD) {
            return Optional.empty();
        }
        Head head = new Head();
        head.salt = Arrays.copyOf(stored, SALT);
        try (SecretBytes key = key("ferrohsm term head 1", head.salt)) {
            return Envelope.tryOpen(key, NOTHING, Arrays.copyOfRange(stored, SALT, stored.length))
                    .map(ByteBuffer::wrap)
                    .map(plain -> {
                        head.rows = plain.getLong();
                        head.digest = new byte[plain.get()];
                        plain.get(head.digest);
                        while (plain.hasRemaining()) {
                            head.marks.put(
                                    (int) plain.get(),
                                    new Mark(plain.getLong(), new UUID(plain.getLong(), plain.getLong())));
                        }
                        return head;
                    });
        }
    }

    @Override
    public void close() {
        sealing.close();
        naming.close();
        hashing.close();
    }
}
