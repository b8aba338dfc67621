// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.store.memory;

import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import org.ferrohsm.store.api.AuditRow;
import org.ferrohsm.store.api.IndexColumn;
import org.ferrohsm.store.api.ObjectRow;
import org.ferrohsm.store.api.TokenRow;

/** Encodes what turns one snapshot into another, and applies that (docs/spec/token-file.md). */
final class Differences {
    private static final int ENTRY = 1;
    private static final int NO_ENTRY = 2;
    private static final int TOKEN = 3;
    private static final int NO_TOKEN = 4;
    private static final int OBJECT = 5;
    private static final int NO_OBJECT = 6;
    private static final int LOG_START = 7;
    private static final int RECORD = 8;
    private static final int LAST_POSITION = 9;

    /** The order is part of the format. */
    private static final List<IndexColumn> COLUMNS = List.of(
            IndexColumn.OBJECT_CLASS, IndexColumn.KEY_TYPE, IndexColumn.LABEL, IndexColumn.ID, IndexColumn.SUBJECT);

    private final Snapshot base;
    private final Map<UUID, Map<String, byte[]>> entries = new HashMap<>();
    private final Map<UUID, TokenObjects> objects = new HashMap<>();
    private final Map<UUID, TokenRow> tokens;
    private AuditLog audit;
    private long lastPosition;

    /** Begins to change a copy of {@code base}. */
    Differences(Snapshot base) {
        this.base = base;
        tokens = new HashMap<>(base.tokens());
        audit = base.audit();
        lastPosition = base.lastPosition();
    }

    /** Writes the steps from one snapshot to a later one. A writer copies what it changes, so what is the same object is unchanged. */
    static byte[] encode(Snapshot from, Snapshot to) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        DataOutputStream out = new DataOutputStream(bytes);
        for (UUID scope : changedKeys(from.entries(), to.entries())) {
            Map<String, byte[]> now = to.entries().getOrDefault(scope, Map.of());
            for (String name : changedKeys(from.entries().getOrDefault(scope, Map.of()), now)) {
                byte[] value = now.get(name);
                begin(out, value == null ? NO_ENTRY : ENTRY, scope);
                put(out, name.getBytes(StandardCharsets.UTF_8));
                if (value != null) {
                    put(out, value);
                }
            }
        }
        for (UUID id : changedKeys(from.tokens(), to.tokens())) {
            TokenRow row = to.tokens().get(id);
            begin(out, row == null ? NO_TOKEN : TOKEN, id);
            if (row != null) {
                out.writeInt(row.slot());
                put(out, row.sealed());
            }
        }
        for (UUID token : changedKeys(from.objects(), to.objects())) {
            putObjects(out, rows(from, token), rows(to, token));
        }
        putLog(out, from.audit(), to.audit());
        out.write(LAST_POSITION);
        out.writeLong(to.lastPosition());
        return bytes.toByteArray();
    }

    /** The keys that only one map has, or whose values are not the same object. */
    @SuppressWarnings("ReferenceEquality")
    static <K extends Comparable<K>, V> Set<K> changedKeys(Map<K, V> from, Map<K, V> to) {
        Set<K> changed = new TreeSet<>();
        to.forEach((key, value) -> {
            if (from.get(key) != value) {
                changed.add(key);
            }
        });
        from.keySet().stream().filter(key -> !to.containsKey(key)).forEach(changed::add);
        return changed;
    }

    private static Map<Long, ObjectRow> rows(Snapshot snapshot, UUID token) {
        TokenObjects found = snapshot.objects().get(token);
        return found == null ? Map.of() : found.after(0);
    }

    private static void putObjects(DataOutputStream out, Map<Long, ObjectRow> from, Map<Long, ObjectRow> to)
            throws IOException {
        for (long position : changedKeys(from, to)) {
            boolean stays = to.containsKey(position);
            ObjectRow row = Objects.requireNonNull((stays ? to : from).get(position));
            begin(out, stays ? OBJECT : NO_OBJECT, row.token());
            put(out, row.id());
            if (stays) {
                out.writeLong(position);
                out.writeLong(row.version());
                out.writeBoolean(row.isPrivate());
                put(out, row.sealed());
                for (IndexColumn column : COLUMNS) {
                    byte[] value = row.indexes().get(column);
                    out.writeBoolean(value != null);
                    if (value != null) {
                        put(out, value);
                    }
                }
            }
        }
    }

    private static void putLog(DataOutputStream out, AuditLog from, AuditLog to) throws IOException {
        if (to.first() != from.first()) {
            out.write(LOG_START);
            out.writeLong(to.first());
        }
        for (AuditRow row : to.page(from.next(), Integer.MAX_VALUE)) {
            out.write(RECORD);
            put(out, Objects.requireNonNull(row).record());
            put(out, row.mac());
        }
    }

    private static void begin(DataOutputStream out, int step, UUID id) throws IOException {
        out.write(step);
        put(out, id);
    }

    private static void put(DataOutputStream out, UUID id) throws IOException {
        out.writeLong(id.getMostSignificantBits());
        out.writeLong(id.getLeastSignificantBits());
    }

    private static void put(DataOutputStream out, byte[] value) throws IOException {
        out.writeInt(value.length);
        out.write(value);
    }

    /**
     * Applies what {@link #encode} has written.
     *
     * @throws BufferUnderflowException if the bytes are anything else
     */
    void apply(ByteBuffer in) {
        while (in.hasRemaining()) {
            switch (in.get()) {
                case ENTRY -> entriesOf(id(in)).put(name(in), bytes(in));
                case NO_ENTRY -> entriesOf(id(in)).remove(name(in));
                case TOKEN -> {
                    UUID id = id(in);
                    tokens.put(id, new TokenRow(id, in.getInt(), bytes(in)));
                }
                case NO_TOKEN -> tokens.remove(id(in));
                case OBJECT -> takeObject(in);
                case NO_OBJECT -> objectsOf(id(in)).remove(id(in));
                case LOG_START -> startLog(in.getLong());
                case RECORD -> audit = audit.append(new AuditRow(audit.next(), bytes(in), bytes(in)));
                case LAST_POSITION -> lastPosition = in.getLong();
                default -> throw new BufferUnderflowException();
            }
        }
    }

    private void takeObject(ByteBuffer in) {
        UUID token = id(in);
        UUID id = id(in);
        long position = in.getLong();
        Map<IndexColumn, byte[]> indexes = new EnumMap<>(IndexColumn.class);
        ObjectRow row = new ObjectRow(token, id, in.getLong(), in.get() != 0, bytes(in), indexes);
        for (IndexColumn column : COLUMNS) {
            if (in.get() != 0) {
                indexes.put(column, bytes(in));
            }
        }
        objectsOf(token).remove(id);
        objectsOf(token).add(position, row);
    }

    private void startLog(long first) {
        if (first < audit.first()) {
            throw new BufferUnderflowException();
        }
        audit = first < audit.next() ? audit.from(first) : new AuditLog(new AuditRow[0], first, 0);
    }

    private Map<String, byte[]> entriesOf(UUID scope) {
        return entries.computeIfAbsent(scope, id -> new HashMap<>(base.entries().getOrDefault(id, Map.of())));
    }

    private TokenObjects objectsOf(UUID token) {
        return objects.computeIfAbsent(
                token, id -> new TokenObjects(base.objects().getOrDefault(id, new TokenObjects())));
    }

    private static UUID id(ByteBuffer in) {
        return new UUID(in.getLong(), in.getLong());
    }

    private static String name(ByteBuffer in) {
        return new String(bytes(in), StandardCharsets.UTF_8);
    }

    private static byte[] bytes(ByteBuffer in) {
        int length = in.getInt();
        if (length < 0 || length > in.remaining()) {
            throw new BufferUnderflowException();
        }
        byte[] value = new byte[length];
        in.get(value);
        return value;
    }

    /** The snapshot with all that was applied. Nothing may be applied afterwards. */
    Snapshot result(long revision) {
        base.entries().forEach(entries::putIfAbsent);
        base.objects().forEach(objects::putIfAbsent);
        return new Snapshot(revision, lastPosition, entries, tokens, objects, audit);
    }
}
