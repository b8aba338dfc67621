// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.store.postgres;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import org.ferrohsm.store.api.AuditRow;
import org.ferrohsm.store.api.ObjectRow;
import org.ferrohsm.store.api.RowKey;
import org.ferrohsm.store.support.Rows;
import org.jspecify.annotations.Nullable;

/**
 * Entries, new objects and audit records that have not been sent yet, in front of the rows that the transaction has read. They cannot conflict,
 * so they can travel with the commit, and an entry that many writers replace is sent once.
 */
final class WriteBuffer {
    private static final int MAX_BYTES = 1 << 20;
    private static final int ROW_BYTES = 128;
    private static final String PUT_ENTRIES = """
            INSERT INTO entry (scope, name, value) SELECT * FROM unnest(?::uuid[], ?::text[], ?::bytea[])
            ON CONFLICT (scope, name) DO UPDATE SET value = excluded.value;""";

    /** The planner could read the whole table for a join. */
    private static final String REMOVE_ENTRIES = """
            DELETE FROM entry WHERE ctid = ANY (ARRAY (
                SELECT (SELECT ctid FROM entry WHERE scope = k.scope AND name = k.name)
                FROM unnest(?::uuid[], ?::text[]) AS k (scope, name)));""";

    private static final String APPEND_RECORDS =
            "INSERT INTO audit (seq, record, mac) SELECT * FROM unnest(?::bigint[], ?::bytea[], ?::bytea[]);";

    private final Map<RowKey, Optional<byte[]>> entries = new HashMap<>();
    private final List<ObjectRow> objects = new ArrayList<>();
    private final List<AuditRow> records = new ArrayList<>();
    private final RowCache stored;
    private long bytes;

    WriteBuffer(RowCache stored) {
        this.stored = stored;
    }

    /** What the database has, without the changes that are waiting here. */
    RowCache stored() {
        return stored;
    }

    /** For going back to a savepoint: what was sent after it has to be sent again. */
    WriteBuffer copy() {
        WriteBuffer copy = new WriteBuffer(stored);
        copy.entries.putAll(entries);
        copy.objects.addAll(objects);
        copy.records.addAll(records);
        copy.bytes = bytes;
        return copy;
    }

    /** Takes an entry's new value, which is empty if the entry is removed. */
    void put(RowKey entry, Optional<byte[]> value) {
        entries.put(entry, value.map(byte[]::clone));
        bytes += ROW_BYTES + value.map(each -> each.length).orElse(0);
    }

    boolean has(RowKey entry) {
        return entries.containsKey(entry);
    }

    /** The new value of an entry that it {@link #has}. */
    Optional<byte[]> entry(RowKey key) {
        return waiting(key).map(byte[]::clone);
    }

    private Optional<byte[]> waiting(RowKey key) {
        return entries.getOrDefault(key, Optional.empty());
    }

    /** Takes a new object, which is known not to conflict. */
    void insert(ObjectRow row) {
        objects.add(Rows.copy(row));
        bytes += ROW_BYTES + row.sealed().length;
    }

    boolean hasObjects() {
        return !objects.isEmpty();
    }

    OptionalLong lastRecord() {
        return records.isEmpty()
                ? OptionalLong.empty()
                : OptionalLong.of(records.get(records.size() - 1).seq());
    }

    void append(AuditRow row) {
        records.add(new AuditRow(row.seq(), row.record().clone(), row.mac().clone()));
        bytes += ROW_BYTES + row.record().length;
    }

    boolean isFull() {
        return bytes > MAX_BYTES;
    }

    /** Empties the buffer into statements, and adds their parameters to {@code all}. */
    String drain(List<@Nullable Object> all) {
        String sql = "";
        List<RowKey> put = entries.keySet().stream()
                .filter(key -> waiting(key).isPresent())
                .toList();
        List<RowKey> removed =
                entries.keySet().stream().filter(key -> waiting(key).isEmpty()).toList();
        entries.forEach(stored::written);
        if (!put.isEmpty()) {
            sql += PUT_ENTRIES;
            addKeys(put, all);
            all.add(put.stream().map(key -> waiting(key).orElseThrow()).toArray(byte[][]::new));
        }
        if (!removed.isEmpty()) {
            sql += REMOVE_ENTRIES;
            addKeys(removed, all);
        }
        if (!objects.isEmpty()) {
            sql += PostgresWriter.INSERT_OBJECTS + ";";
            all.addAll(PostgresWriter.columns(objects));
        }
        if (!records.isEmpty()) {
            sql += APPEND_RECORDS;
            stored.forget(RowKey.LAST_AUDIT);
            all.add(records.stream().mapToLong(AuditRow::seq).toArray());
            all.add(records.stream().map(AuditRow::record).toArray(byte[][]::new));
            all.add(records.stream().map(AuditRow::mac).toArray(byte[][]::new));
        }
        entries.clear();
        objects.clear();
        records.clear();
        bytes = 0;
        return sql;
    }

    private static void addKeys(List<RowKey> keys, List<@Nullable Object> all) {
        all.add(keys.stream().map(key -> key.scope().toString()).toArray(String[]::new));
        all.add(keys.stream().map(RowKey::name).toArray(String[]::new));
    }
}
