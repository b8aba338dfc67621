// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.store.postgres;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.ferrohsm.store.api.AuditRow;
import org.jspecify.annotations.Nullable;

/** Entries and audit records that have not been sent yet. They cannot conflict, so they can travel with the commit. */
final class WriteBuffer {
    private static final int MAX_BYTES = 1 << 20;
    private static final int ROW_BYTES = 128;
    private static final String PUT_ENTRIES = """
            INSERT INTO entry (scope, name, value) SELECT * FROM unnest(?::uuid[], ?::text[], ?::bytea[])
            ON CONFLICT (scope, name) DO UPDATE SET value = excluded.value;""";
    private static final String APPEND_RECORDS =
            "INSERT INTO audit (seq, record, mac) SELECT * FROM unnest(?::bigint[], ?::bytea[], ?::bytea[]);";

    private record Key(UUID scope, String name) {}

    private final Map<Key, byte[]> entries = new HashMap<>();
    private final List<AuditRow> records = new ArrayList<>();
    private long bytes;

    void put(UUID scope, String name, byte[] value) {
        entries.put(new Key(scope, name), value.clone());
        bytes += ROW_BYTES + value.length;
    }

    Optional<byte[]> entry(UUID scope, String name) {
        return Optional.ofNullable(entries.get(new Key(scope, name))).map(byte[]::clone);
    }

    void append(AuditRow row) {
        records.add(new AuditRow(row.seq(), row.record().clone(), row.mac().clone()));
        bytes += ROW_BYTES + row.record().length;
    }

    boolean isFull() {
        return bytes > MAX_BYTES;
    }

    /** Sends everything, and then {@code sql}, in one round trip. */
    <T> List<T> sendWith(
            Session session,
            Duration timeout,
            String sql,
            Session.RowMapper<T> mapper,
            @Nullable Object... parameters) {
        String before = "";
        List<@Nullable Object> all = new ArrayList<>();
        if (!entries.isEmpty()) {
            before += PUT_ENTRIES;
            all.add(entries.keySet().stream().map(key -> key.scope.toString()).toArray(String[]::new));
            all.add(entries.keySet().stream().map(Key::name).toArray(String[]::new));
            all.add(entries.values().toArray(byte[][]::new));
        }
        if (!records.isEmpty()) {
            before += APPEND_RECORDS;
            all.add(records.stream().mapToLong(AuditRow::seq).toArray());
            all.add(records.stream().map(AuditRow::record).toArray(byte[][]::new));
            all.add(records.stream().map(AuditRow::mac).toArray(byte[][]::new));
        }
        Collections.addAll(all, parameters);
        clear();
        return session.query(timeout, before + sql, mapper, all.toArray());
    }

    void clear() {
        entries.clear();
        records.clear();
        bytes = 0;
    }
}
