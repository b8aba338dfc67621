// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.store;

import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.ferrohsm.store.api.AuditRow;
import org.ferrohsm.store.api.IndexColumn;
import org.ferrohsm.store.api.ObjectPosition;
import org.ferrohsm.store.api.ObjectRow;
import org.ferrohsm.store.api.RowKey;
import org.ferrohsm.store.api.StoreConflictException;
import org.ferrohsm.store.api.StoreReader;
import org.ferrohsm.store.api.StoreWriter;
import org.ferrohsm.store.api.TokenRow;
import org.ferrohsm.store.support.Rows;

/**
 * A writer that keeps its changes in memory, in front of a snapshot. It shows what a change would do without holding the store's lock.
 * It can change entries and single objects, but neither tokens nor the audit log.
 */
public final class DryRun implements StoreWriter {
    /** New objects come after all that a store can have. */
    private static final long FIRST_NEW_POSITION = Long.MAX_VALUE / 2;

    /** An object that has been written. Without a row, it has been deleted. */
    private record Changed(long position, Optional<ObjectRow> row) {}

    private final StoreReader snapshot;
    private final Map<RowKey, Optional<byte[]>> entries = new HashMap<>();
    private final Map<UUID, Map<UUID, Changed>> objects = new HashMap<>();
    private final Set<RowKey> touched = new LinkedHashSet<>();
    private long nextPosition = FIRST_NEW_POSITION;

    public DryRun(StoreReader snapshot) {
        this.snapshot = snapshot;
    }

    /** The rows that have been read or written. The real write will need the same. */
    public List<RowKey> touched() {
        return List.copyOf(touched);
    }

    private RowKey touch(RowKey key) {
        touched.add(key);
        return key;
    }

    @Override
    public void prefetch(Supplier<List<RowKey>> rows) {
        snapshot.prefetch(() ->
                rows.get().stream().filter(key -> !entries.containsKey(key)).toList());
    }

    @Override
    public Optional<byte[]> entry(UUID scope, String name) {
        Optional<byte[]> written = entries.get(touch(RowKey.entry(scope, name)));
        return written != null ? written.map(byte[]::clone) : snapshot.entry(scope, name);
    }

    @Override
    public List<String> entryNames(UUID scope) {
        Set<String> names = new TreeSet<>(snapshot.entryNames(scope));
        entries.forEach((key, value) -> {
            if (key.scope().equals(scope)) {
                value.ifPresentOrElse(any -> names.add(key.name()), () -> names.remove(key.name()));
            }
        });
        return List.copyOf(names);
    }

    @Override
    public void putEntry(UUID scope, String name, byte[] value) {
        entries.put(touch(RowKey.entry(scope, name)), Optional.of(value.clone()));
    }

    @Override
    public void removeEntry(UUID scope, String name) {
        entries.put(touch(RowKey.entry(scope, name)), Optional.empty());
    }

    @Override
    public List<TokenRow> tokens() {
        return snapshot.tokens();
    }

    @Override
    public Optional<TokenRow> token(UUID token) {
        touch(RowKey.token(token));
        return snapshot.token(token);
    }

    private Map<UUID, Changed> changed(UUID token) {
        return objects.computeIfAbsent(token, first -> new LinkedHashMap<>());
    }

    @Override
    public Optional<ObjectRow> object(UUID token, UUID object) {
        Changed changed = changed(token).get(object);
        return changed != null ? changed.row.map(Rows::copy) : snapshot.object(token, object);
    }

    @Override
    public OptionalLong objectVersion(UUID token, UUID object) {
        touch(RowKey.version(token, object));
        Changed changed = changed(token).get(object);
        return changed != null
                ? changed.row.stream().mapToLong(ObjectRow::version).findFirst()
                : snapshot.objectVersion(token, object);
    }

    @Override
    public List<ObjectPosition> findObjects(UUID token, Map<IndexColumn, byte[]> equals, long after, int limit) {
        Map<UUID, Changed> changed = changed(token);
        long replaced = changed.values().stream()
                .filter(each -> each.position < FIRST_NEW_POSITION)
                .count();
        Stream<ObjectPosition> stored =
                snapshot.findObjects(token, equals, after, (int) Math.min(Integer.MAX_VALUE, limit + replaced)).stream()
                        .filter(found -> !changed.containsKey(found.id()));
        Stream<ObjectPosition> written = changed.values().stream()
                .filter(each -> each.position > after && each.row.isPresent() && matches(each.row.get(), equals))
                .map(each -> new ObjectPosition(
                        each.position,
                        each.row.get().id(),
                        each.row.get().version(),
                        each.row.get().isPrivate()));
        return Stream.concat(stored, written)
                .sorted(Comparator.comparingLong(ObjectPosition::position))
                .limit(limit)
                .toList();
    }

    private static boolean matches(ObjectRow row, Map<IndexColumn, byte[]> equals) {
        for (Map.Entry<IndexColumn, byte[]> column : equals.entrySet()) {
            if (!Arrays.equals(row.indexes().get(column.getKey()), column.getValue())) {
                return false;
            }
        }
        return true;
    }

    @Override
    public long countObjects(UUID token) {
        return snapshot.countObjects(token)
                + changed(token).values().stream()
                        .mapToLong(
                                each -> (each.row.isPresent() ? 1 : 0) - (each.position < FIRST_NEW_POSITION ? 1 : 0))
                        .sum();
    }

    @Override
    public void insertObject(ObjectRow row) {
        Rows.check(row, 1);
        if (token(row.token()).isEmpty() || objectVersion(row.token(), row.id()).isPresent()) {
            throw new StoreConflictException(
                    "Object " + row.id() + " exists or there is no token " + row.token() + ".");
        }
        changed(row.token()).put(row.id(), new Changed(nextPosition++, Optional.of(Rows.copy(row))));
    }

    @Override
    public void updateObject(ObjectRow row) {
        Rows.check(row, 2);
        replace(row, row.version() - 1);
    }

    @Override
    public void rewriteObject(ObjectRow row) {
        Rows.check(row, 1);
        replace(row, row.version());
    }

    private void replace(ObjectRow row, long version) {
        ObjectRow before = object(row.token(), row.id())
                .filter(stored -> stored.version() == version)
                .orElseThrow(() ->
                        new StoreConflictException("There is no object " + row.id() + " of version " + version + "."));
        changed(row.token()).put(row.id(), new Changed(position(before), Optional.of(Rows.copy(row))));
    }

    @Override
    public boolean deleteObject(UUID token, UUID object) {
        Optional<ObjectRow> before = object(token, object);
        before.ifPresent(row -> changed(token).put(object, new Changed(position(row), Optional.empty())));
        return before.isPresent();
    }

    private long position(ObjectRow row) {
        return findObjects(row.token(), row.indexes(), 0, Integer.MAX_VALUE).stream()
                .filter(found -> found.id().equals(row.id()))
                .findFirst()
                .orElseThrow()
                .position();
    }

    @Override
    public OptionalLong lastAudit() {
        return snapshot.lastAudit();
    }

    @Override
    public List<AuditRow> audit(long fromSeq, int limit) {
        return snapshot.audit(fromSeq, limit);
    }

    @Override
    public void insertToken(TokenRow row) {
        throw unsupported();
    }

    @Override
    public void updateToken(TokenRow row) {
        throw unsupported();
    }

    @Override
    public void deleteToken(UUID token) {
        throw unsupported();
    }

    @Override
    public void deleteObjects(UUID token) {
        throw unsupported();
    }

    @Override
    public void appendAudit(AuditRow row) {
        throw unsupported();
    }

    @Override
    public void startAudit(AuditRow first) {
        throw unsupported();
    }

    @Override
    public void dropAudit(long before) {
        throw unsupported();
    }

    private static UnsupportedOperationException unsupported() {
        return new UnsupportedOperationException("A dry run changes only entries and single objects.");
    }
}
