// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.governance.ledger;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.BiConsumer;
import org.ferrohsm.audit.cbor.CborException;
import org.ferrohsm.audit.cbor.CborValue;
import org.ferrohsm.audit.cbor.CborWriter;
import org.ferrohsm.audit.cbor.RecordFields;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.token.HashTree;
import org.ferrohsm.crypto.object.HsmObject;
import org.ferrohsm.crypto.primitive.HostJce;
import org.ferrohsm.store.api.StoreReader;
import org.ferrohsm.store.api.StoreWriter;
import org.ferrohsm.store.entry.EntryCodec;
import org.ferrohsm.store.entry.EntryKind;
import org.ferrohsm.store.entry.StoreEntry;
import org.jspecify.annotations.Nullable;

/**
 * A token's governance book, as one transaction sees it. The book lists the token's governance rows, such as its policy
 * and its open requests, with the digest of each. It also has the digest of the token's usage counters. So no single
 * row can be rolled back, replaced, added or removed unnoticed.
 *
 * <p>An instance is valid only until its transaction ends.
 */
public final class GovernanceState {
    /** The first stored format of the book, which kept the usage counters among the rows. It is still read. */
    private static final long FIRST_FORMAT = 1;

    private static final long FORMAT = 2;
    private static final HashTree COUNTS = new HashTree(EntryKind.COUNT_PAGE);
    private static final int DIGEST = 32;

    private final UUID token;
    private final RowSealer sealer;

    /**
     * The digest and hint of each row, by row name. They are kept as CBOR values in the order of their encoding, so
     * that saving need not sort them.
     */
    private final SortedMap<CborValue.Key, CborValue> rows;

    private final long changes;
    private final long recorded;
    private GovernanceTime.Mark time;
    private long ahead;
    private byte[] counts;

    private GovernanceState(
            UUID token,
            RowSealer sealer,
            SortedMap<CborValue.Key, CborValue> rows,
            long changes,
            long recorded,
            GovernanceTime.Mark time,
            byte[] counts) {
        this.token = token;
        this.sealer = sealer;
        this.rows = rows;
        this.changes = changes;
        this.recorded = recorded;
        this.time = time;
        this.counts = counts;
    }

    static GovernanceState empty(UUID token, RowSealer sealer, GovernanceTime time) {
        return new GovernanceState(
                token, sealer, new TreeMap<>(), 0, 0, time.now(GovernanceTime.Mark.NEVER), new byte[0]);
    }

    static GovernanceState decode(UUID token, RowSealer sealer, byte[] plain) {
        RecordFields fields = RecordFields.parseSealed(plain);
        long format = fields.number(1);
        if (format != FORMAT && format != FIRST_FORMAT) {
            throw new CborException("unsupported format version");
        }
        SortedMap<CborValue.Key, CborValue> rows = fields.optionalDictionary(3).entries();
        rows.forEach((key, value) -> {
            if (!(key instanceof CborValue.Text) || !(value instanceof CborValue.Bytes)) {
                throw new CborException("a row is malformed");
            }
        });
        GovernanceState state = new GovernanceState(
                token,
                sealer,
                rows,
                fields.number(2),
                fields.number(4),
                new GovernanceTime.Mark(fields.number(5), fields.number(6), fields.text(7)),
                Objects.requireNonNullElseGet(fields.optionalBytes(8, HashTree.DIGEST), () -> new byte[0]));
        fields.requireNoMore();
        return state;
    }

    byte[] encode() {

        RecordFields fields = new RecordFields();
        fields.put(1, FORMAT);
        fields.put(2, changes);
        if (!rows.isEmpty()) {
            fields.put(3, new CborValue.Dictionary(rows));
        }
        fields.put(4, recorded);
        fields.put(5, time.millis());
        fields.put(6, time.nanos());
        fields.put(7, time.boot());
        fields.put(8, counts.length == 0 ? null : counts);
        return CborWriter.encode(fields.dictionary());
    }

    /** Returns a copy for a new transaction, with its time advanced to the present. */
    GovernanceState reopened(GovernanceTime clock) {
        GovernanceState copy =
                new GovernanceState(token, sealer, new TreeMap<>(rows), changes, recorded, clock.now(time), counts);
        copy.ahead = Math.max(0, copy.now() - clock.clock().millis());
        return copy;
    }

    /**
     * Returns a copy that counts one more change. {@code recordedAt} is the number of that change's last audit record.
     */
    GovernanceState changed(long recordedAt) {
        return new GovernanceState(token, sealer, new TreeMap<>(rows), changes + 1, recordedAt, time, counts);
    }

    /** Returns a copy whose count of changes is 0, for a restored token that begins again in a new audit log. */
    GovernanceState renumbered() {
        return new GovernanceState(token, sealer, rows, 0, 0, time, counts);
    }

    public UUID token() {
        return token;
    }

    /**
     * Returns the governance time in milliseconds since 1970-01-01T00:00Z. Setting the system clock back does not turn
     * it back.
     */
    public long now() {
        return time.millis();
    }

    /** Returns {@link #now} together with the reading of the monotonic clock at that moment. */
    public GovernanceTime.Mark moment() {
        return time;
    }

    /** Returns by how many milliseconds {@link #now} is ahead of the system clock, or 0 if it is not. */
    public long ahead() {
        return ahead;
    }

    /** Returns the time of the system clock, or {@link #now} if that is earlier. */
    public long byClock() {
        return now() - ahead;
    }

    /** Sets the governance time back to the system clock, if it is ahead. Nothing else turns it back. */
    public void takeTimeOfClock() {
        time = time.notAfter(byClock());
        ahead = 0;
    }

    /** Returns the number of changes to this token's governance that the current audit log has recorded. */
    long changes() {
        return changes;
    }

    /** The number of the audit record of the last change. */
    long recorded() {
        return recorded;
    }

    /** Returns the entry that contains the text of the policy. */
    public StoreEntry<byte[]> policy() {
        return entry(EntryKind.POLICY).as(EntryCodec.EXACT_TEXT);
    }

    /** Returns one of this token's entries. {@code ids} replace the asterisks in the kind's name pattern. */
    public StoreEntry<byte[]> entry(EntryKind kind, Object... ids) {
        return kind.in(token, ids);
    }

    /**
     * Reads a governance row and checks it against its digest. Returns empty if the book does not list the row.
     *
     * @throws org.ferrohsm.core.fault.HsmException DEVICE_ERROR if the row is missing from the store or has been
     *     changed
     */
    public <T> Optional<T> row(StoreReader tx, StoreEntry<T> entry) {
        String name = RowSealer.rowName(entry.name());
        return Optional.ofNullable(mark(name)).flatMap(mark -> entry.open(verified(tx, name, mark), sealer));
    }

    /**
     * Checks every row that the book lists, including kinds that only a later release knows. Fails like {@link #row}.
     */
    public void verify(StoreReader tx) {
        forEachMark("", (name, mark) -> sealer.open(token, name, verified(tx, name, mark)));
    }

    /** Whether the book has the digest of the entry with this name. */
    boolean lists(String entry) {
        return mark(RowSealer.rowName(entry)) != null;
    }

    private byte[] verified(StoreReader tx, String name, byte[] mark) {
        byte[] sealed = tx.entry(token, RowSealer.entryName(name))
                .orElseThrow(() -> Fault.DEVICE_ERROR.because("governance of token " + token + " has lost its row "
                        + name + ": the store has been changed or damaged"));
        if (!Arrays.equals(HostJce.sha256().digest(sealed), Arrays.copyOf(mark, DIGEST))) {
            throw Fault.DEVICE_ERROR.because("row " + name + " of the governance of token " + token
                    + " is not the one that was written last: the store has been changed or damaged");
        }
        return sealed;
    }

    /**
     * Returns a row's hint: the few bytes that the book keeps beside the digest, so that a row can be found without
     * reading it. Returns empty if the book does not list the row.
     */
    public Optional<byte[]> hint(StoreEntry<?> entry) {
        return Optional.ofNullable(mark(RowSealer.rowName(entry.name()))).map(GovernanceState::hintIn);
    }

    private static byte[] hintIn(byte[] mark) {
        return Arrays.copyOfRange(mark, DIGEST, mark.length);
    }

    private byte @Nullable [] mark(String name) {
        return rows.get(new CborValue.Text(name)) instanceof CborValue.Bytes mark ? mark.value() : null;
    }

    /** Visits the id and the digest of each row of a kind. Each digest is unique among the rows of all tokens. */
    public void forEachDigest(EntryKind kind, BiConsumer<String, ByteBuffer> visitor) {
        forEachMark(
                RowSealer.rowName(kind.entryName("")),
                (id, mark) -> visitor.accept(id, ByteBuffer.wrap(mark, 0, DIGEST)));
    }

    /**
     * Returns a new map with the hint of each row of a kind. Its keys are the ids that replace the asterisk in the
     * kind's name pattern.
     */
    public SortedMap<String, byte[]> hints(EntryKind kind) {
        SortedMap<String, byte[]> hints = new TreeMap<>();
        forEachMark(RowSealer.rowName(kind.entryName("")), (id, mark) -> hints.put(id, hintIn(mark)));
        return hints;
    }

    private void forEachMark(String prefix, BiConsumer<String, byte[]> visitor) {
        rows.forEach((key, mark) -> {
            String name = ((CborValue.Text) key).value();
            if (name.startsWith(prefix)) {
                visitor.accept(name.substring(prefix.length()), ((CborValue.Bytes) mark).value());
            }
        });
    }

    /**
     * Writes a governance row, and puts its digest into the book.
     *
     * @param hint a few bytes that the book keeps beside the digest, so that the row can be found without reading it
     */
    public <T> void put(StoreWriter tx, StoreEntry<T> entry, T content, byte[] hint) {
        byte[] mark = Arrays.copyOf(HostJce.sha256().digest(entry.put(tx, sealer, content)), DIGEST + hint.length);
        System.arraycopy(hint, 0, mark, DIGEST, hint.length);
        rows.put(key(entry), new CborValue.Bytes(mark));
    }

    /**
     * Copies a governance row from the book of another history of the store, or removes the row if that book lacks it.
     */
    public void take(StoreWriter tx, String entry, GovernanceState other, StoreReader otherRows) {
        String name = RowSealer.rowName(entry);
        byte[] mark = other.mark(name);
        if (mark == null) {
            rows.remove(new CborValue.Text(name));
            tx.removeEntry(token, entry);
        } else {
            rows.put(new CborValue.Text(name), new CborValue.Bytes(mark));
            tx.putEntry(token, entry, other.verified(otherRows, name, mark));
        }
    }

    /** Removes a row from the book and the store. Does nothing if the book does not list it. */
    public void remove(StoreWriter tx, StoreEntry<?> entry) {
        if (rows.remove(key(entry)) != null) {
            entry.remove(tx);
        }
    }

    private static CborValue.Text key(StoreEntry<?> entry) {
        return new CborValue.Text(RowSealer.rowName(entry.name()));
    }

    /**
     * Returns the name under which a key's uses are counted. Copies of a secret or private key share it, and it does
     * not reveal the key.
     */
    public String valueOf(HsmObject key) {
        return sealer.valueOf(token, key);
    }

    /** Returns the usage counter with this name, which has {@link HashTree#NAME} bytes; empty if there is none. */
    public Optional<byte[]> count(StoreReader tx, byte[] name) {
        return COUNTS.get(tx, token, counts, name);
    }

    /** Returns all usage counters, by name. */
    public SortedMap<byte[], byte[]> counts(StoreReader tx) {
        return COUNTS.all(tx, token, counts);
    }

    /** Adds or replaces usage counters. */
    public void count(StoreWriter tx, SortedMap<byte[], byte[]> changed) {
        counts = COUNTS.put(tx, token, counts, changed);
    }

    /**
     * Writes the final version of a row, such as a request that has ended, and removes its digest from the book. The
     * entry stays in the store, but no decision depends on it any more.
     */
    public <T> void retire(StoreWriter tx, StoreEntry<T> entry, T content) {
        entry.put(tx, sealer, content);
        rows.remove(key(entry));
    }

    /**
     * Writes an entry that is sealed like a governance row, but is not listed in the book. Its {@link EntryKind} says
     * what else protects it.
     */
    public <T> void putBeside(StoreWriter tx, StoreEntry<T> entry, T content) {
        if (entry.kind().trust() == EntryKind.Trust.IN_BOOK) {
            throw new IllegalArgumentException(entry.kind() + " is declared to be in the book");
        }
        entry.put(tx, sealer, content);
    }

    /**
     * Reads an entry that {@link #putBeside} or {@link #retire} wrote; empty if there is none. This method does not
     * detect an older version that was put back.
     */
    public <T> Optional<T> beside(StoreReader tx, StoreEntry<T> entry) {
        return entry.get(tx, sealer);
    }
}
