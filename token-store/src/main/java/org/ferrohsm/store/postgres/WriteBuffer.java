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
import org.jspecify.annotations.Nullable;

/**
 * Entries and audit records that have not been sent yet, in front of the rows that the transaction has read. They cannot conflict,
 * so they can travel with the commit, and an entry that many writers replace is sent once.
 */
final class WriteBuffer {
    private static final int MAX_BYTES = 1 << 20;
    private static final int ROW_BYTES = 128;
    private static final String PUT_ENTRIES = """
            INSERT INTO entry (scope, name, value) SELECT * FROM unnest(?::uuid[], ?::text[], ?::bytea[])
            ON CONFLICT (scope, name) DO UPDATE SET value = excluded.value;""";
    private static final String APPEND_RECORDS =
            "INSERT INTO audit (seq, record, mac) SELECT * FROM unnest(?::bigint[], ?::bytea[], ?::bytea[]);";

    private final Map<RowKey, byte[]> entries = new HashMap<>();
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
        copy.records.addAll(records);
        copy.bytes = bytes;
        return copy;
    }

    void put(RowKey entry, byte[] value) {
        entries.put(entry, value.clone());
        bytes += ROW_BYTES + value.length;
    }

    Optional<byte[]> entry(RowKey key) {
        return Optional.ofNullable(entries.get(key)).map(byte[]::clone);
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

        if (!entries.isEmpty()) {
            sql += PUT_ENTRIES;
            entries.keySet().forEach(stored::forget);
            all.add(entries.keySet().stream().map(key -> key.scope().toString()).toArray(String[]::new));
            all.add(entries.keySet().stream().map(RowKey::name).toArray(String[]::new));
            all.add(entries.values().toArray(byte[][]::new));
        }
        if (!records.isEmpty()) {
            sql += APPEND_RECORDS;
            stored.forget(RowKey.LAST_AUDIT);
            all.add(records.stream().mapToLong(AuditRow::seq).toArray());
            all.add(records.stream().map(AuditRow::record).toArray(byte[][]::new));
            all.add(records.stream().map(AuditRow::mac).toArray(byte[][]::new));
        }
        entries.clear();
        records.clear();
        bytes = 0;
        return sql;
    }
}
