// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.governance.ledger;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.UUID;
import java.util.function.Consumer;
import org.ferrohsm.core.token.StateRoot;
import org.ferrohsm.store.api.AuditRow;
import org.ferrohsm.store.api.IndexColumn;
import org.ferrohsm.store.api.ObjectPosition;
import org.ferrohsm.store.api.ObjectRow;
import org.ferrohsm.store.api.StoreReader;
import org.ferrohsm.store.api.TokenRow;

/**
 * A transaction that reads the book, the state root and the end of the log only once. That saves queries, and what is used is then
 * what was checked.
 */
final class RepeatedReads implements StoreReader {
    private static final Set<String> NAMES = Set.of(Ledger.BOOK_ENTRY, StateRoot.ENTRY, "audit.head");

    private final StoreReader raw;
    private final Map<String, Map<UUID, Optional<byte[]>>> values = new HashMap<>();
    private List<AuditRow> lastPage = List.of();

    RepeatedReads(StoreReader raw) {
        this.raw = raw;
    }

    /** Takes note of what the transaction has written. */
    void written(UUID scope, String name, Optional<byte[]> value) {
        if (NAMES.contains(name)) {
            values.computeIfAbsent(name, first -> new HashMap<>()).put(scope, value.map(byte[]::clone));
        }
    }

    @Override
    public Optional<byte[]> entry(UUID scope, String name) {
        return NAMES.contains(name)
                ? values.computeIfAbsent(name, first -> new HashMap<>())
                        .computeIfAbsent(scope, first -> raw.entry(scope, name))
                        .map(byte[]::clone)
                : raw.entry(scope, name);
    }

    @Override
    public List<String> entryNames(UUID scope) {
        return raw.entryNames(scope);
    }

    @Override
    public List<TokenRow> tokens() {
        return raw.tokens();
    }

    @Override
    public Optional<TokenRow> token(UUID token) {
        return raw.token(token);
    }

    @Override
    public Optional<ObjectRow> object(UUID token, UUID object) {
        return raw.object(token, object);
    }

    @Override
    public OptionalLong objectVersion(UUID token, UUID object) {
        return raw.objectVersion(token, object);
    }

    @Override
    public List<ObjectPosition> findObjects(UUID token, Map<IndexColumn, byte[]> equals, long after, int limit) {
        return raw.findObjects(token, equals, after, limit);
    }

    @Override
    public void forEachObject(UUID token, Consumer<ObjectRow> visitor) {
        raw.forEachObject(token, visitor);
    }

    @Override
    public long countObjects(UUID token) {
        return raw.countObjects(token);
    }

    @Override
    public OptionalLong lastAudit() {
        return raw.lastAudit();
    }

    @Override
    public List<AuditRow> audit(long fromSeq, int limit) {
        if (lastPage.size() != limit || lastPage.get(0).seq() != fromSeq) {
            lastPage = raw.audit(fromSeq, limit);
        }
        return lastPage;
    }
}
