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
 * A token's governance as it stands in one transaction: which rows there are, with the digest of each, so that none can be
 * put back, exchanged, added or taken away alone; and the digest of all that is counted. Good until the transaction ends.
 */
public final class GovernanceState {
    /** Had its counts among the rows. */
    private static final long FIRST_FORMAT = 1;

    private static final long FORMAT = 2;
    private static final HashTree COUNTS = new HashTree(EntryKind.COUNT_PAGE);
    private static final int DIGEST = 32;

    private final UUID token;
    private final RowSealer sealer;

    /** Kept as they are encoded, so that saving does not sort them. */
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

    /** A copy for a new transaction, at the present time. */
    GovernanceState reopened(GovernanceTime clock) {
        GovernanceState copy =
                new GovernanceState(token, sealer, new TreeMap<>(rows), changes, recorded, clock.now(time), counts);
        copy.ahead = Math.max(0, copy.now() - clock.clock().millis());
        return copy;
    }

    /** A copy with one more change, whose last audit record has this number. */
    GovernanceState changed(long recordedAt) {
        return new GovernanceState(token, sealer, new TreeMap<>(rows), changes + 1, recordedAt, time, counts);
    }

    /** A copy of these rows as the beginning of another log's history. */
    GovernanceState renumbered() {
        return new GovernanceState(token, sealer, rows, 0, 0, time, counts);
    }

    public UUID token() {
        return token;
    }

    /** Milliseconds since 1970-01-01T00:00Z, which no step of the clock has turned back. */
    public long now() {
        return time.millis();
    }

    /** The moment of which {@link #now} is the time of day. */
    public GovernanceTime.Mark moment() {
        return time;
    }

    /** By how many milliseconds {@link #now} is ahead of the clock. */
    public long ahead() {
        return ahead;
    }

    /** What the clock shows, or {@link #now} if that is earlier. */
    public long byClock() {
        return now() - ahead;
    }

    /** Gives up what the time is ahead. This is the only way in which it goes back. */
    public void takeTimeOfClock() {
        time = time.notAfter(byClock());
        ahead = 0;
    }

    /** How often governance has changed. */
    long changes() {
        return changes;
    }

    /** The number of the audit record of the last change. */
    long recorded() {
        return recorded;
    }

    /** The entry with the text of the policy. */
    public StoreEntry<byte[]> policy() {
        return entry(EntryKind.POLICY).as(EntryCodec.EXACT_TEXT);
    }

    /** One of this token's entries. {@code ids} stand for the stars in its name. */
    public StoreEntry<byte[]> entry(EntryKind kind, Object... ids) {
        return kind.in(token, ids);
    }

    /**
     * A row of the book, empty if the book has none with that name.
     *
     * @throws org.ferrohsm.core.fault.HsmException DEVICE_ERROR if it is gone or is not as it was written
     */
    public <T> Optional<T> row(StoreReader tx, StoreEntry<T> entry) {
        String name = RowSealer.rowName(entry.name());
        return Optional.ofNullable(mark(name)).flatMap(mark -> entry.open(verified(tx, name, mark), sealer));
    }

    /** Reads every row of the book, also those that only a later release knows. It fails as {@link #row} does. */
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

    /** The hint of a row, empty if there is no such row. */
    public Optional<byte[]> hint(StoreEntry<?> entry) {
        return Optional.ofNullable(mark(RowSealer.rowName(entry.name()))).map(GovernanceState::hintIn);
    }

    private static byte[] hintIn(byte[] mark) {
        return Arrays.copyOfRange(mark, DIGEST, mark.length);
    }

    private byte @Nullable [] mark(String name) {
        return rows.get(new CborValue.Text(name)) instanceof CborValue.Bytes mark ? mark.value() : null;
    }

    /** Visits the id and the digest of each row of a kind. No other row has that digest, in any token. */
    public void forEachDigest(EntryKind kind, BiConsumer<String, ByteBuffer> visitor) {
        forEachMark(
                RowSealer.rowName(kind.entryName("")),
                (id, mark) -> visitor.accept(id, ByteBuffer.wrap(mark, 0, DIGEST)));
    }

    /** The rows of a kind: their hints, by the ids that stand for the star in their names. It is a copy. */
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
     * Puts or replaces a row of the book.
     *
     * @param hint short bytes to find it by
     */
    public <T> void put(StoreWriter tx, StoreEntry<T> entry, T content, byte[] hint) {
        byte[] mark = Arrays.copyOf(HostJce.sha256().digest(entry.put(tx, sealer, content)), DIGEST + hint.length);
        System.arraycopy(hint, 0, mark, DIGEST, hint.length);
        rows.put(key(entry), new CborValue.Bytes(mark));
    }

    /** Makes a row of the book what it is in the book of another history, which may lack it. */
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

    /** Takes a row away; nothing happens if there is none. */
    public void remove(StoreWriter tx, StoreEntry<?> entry) {
        if (rows.remove(key(entry)) != null) {
            entry.remove(tx);
        }
    }

    private static CborValue.Text key(StoreEntry<?> entry) {
        return new CborValue.Text(RowSealer.rowName(entry.name()));
    }

    /** What stands for a key's value in the names of counts. */
    public String valueOf(HsmObject key) {
        return sealer.valueOf(token, key);
    }

    /** A count by its name of {@link HashTree#NAME} bytes, empty if there is none. */
    public Optional<byte[]> count(StoreReader tx, byte[] name) {
        return COUNTS.get(tx, token, counts, name);
    }

    /** All counts by their names. */
    public SortedMap<byte[], byte[]> counts(StoreReader tx) {
        return COUNTS.all(tx, token, counts);
    }

    /** Puts or replaces counts. */
    public void count(StoreWriter tx, SortedMap<byte[], byte[]> changed) {
        counts = COUNTS.put(tx, token, counts, changed);
    }

    /** Puts a row's last version, which nothing depends on any more. */
    public <T> void retire(StoreWriter tx, StoreEntry<T> entry, T content) {
        entry.put(tx, sealer, content);
        rows.remove(key(entry));
    }

    /** Puts an entry that is sealed like a row, but is not in the book. Its kind says what else protects it. */
    public <T> void putBeside(StoreWriter tx, StoreEntry<T> entry, T content) {
        if (entry.kind().trust() == EntryKind.Trust.IN_BOOK) {
            throw new IllegalArgumentException(entry.kind() + " is declared to be in the book");
        }
        entry.put(tx, sealer, content);
    }

    /** An entry of {@link #putBeside} or {@link #retire}, empty if there is none. Nothing here shows that it is the last one. */
    public <T> Optional<T> beside(StoreReader tx, StoreEntry<T> entry) {
        return entry.get(tx, sealer);
    }
}
