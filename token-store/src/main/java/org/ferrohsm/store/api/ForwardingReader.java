// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.store.api;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** A transaction that passes every read to another. A subclass overrides those that it changes. */
public abstract class ForwardingReader implements StoreReader {
    private final StoreReader tx;

    protected ForwardingReader(StoreReader tx) {
        this.tx = tx;
    }

    @Override
    public Optional<byte[]> entry(UUID scope, String name) {
        return tx.entry(scope, name);
    }

    @Override
    public void prefetch(Supplier<List<RowKey>> rows) {
        tx.prefetch(rows);
    }

    @Override
    public List<String> entryNames(UUID scope) {
        return tx.entryNames(scope);
    }

    @Override
    public List<TokenRow> tokens() {
        return tx.tokens();
    }

    @Override
    public Optional<TokenRow> token(UUID token) {
        return tx.token(token);
    }

    @Override
    public Optional<ObjectRow> object(UUID token, UUID object) {
        return tx.object(token, object);
    }

    @Override
    public OptionalLong objectVersion(UUID token, UUID object) {
        return tx.objectVersion(token, object);
    }

    @Override
    public List<ObjectPosition> findObjects(UUID token, Map<IndexColumn, byte[]> equals, long after, int limit) {
        return tx.findObjects(token, equals, after, limit);
    }

    @Override
    public void forEachObject(UUID token, Consumer<ObjectRow> visitor) {
        tx.forEachObject(token, visitor);
    }

    @Override
    public long countObjects(UUID token) {
        return tx.countObjects(token);
    }

    @Override
    public OptionalLong lastAudit() {
        return tx.lastAudit();
    }

    @Override
    public List<AuditRow> audit(long fromSeq, int limit) {
        return tx.audit(fromSeq, limit);
    }
}
