// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.governance.ledger;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.ferrohsm.core.token.StateRoot;
import org.ferrohsm.store.api.AuditRow;
import org.ferrohsm.store.api.ForwardingReader;
import org.ferrohsm.store.api.StoreReader;
import org.ferrohsm.store.entry.EntryKind;

/**
 * Wraps a transaction, and caches each token's governance book and state root, the head of the audit log, and the last
 * page of audit records that was read. That saves queries, and ensures that the value which is used is the one that was
 * checked.
 */
final class RepeatedReads extends ForwardingReader {
    private static final Set<String> NAMES = Set.of(Ledger.BOOK_ENTRY, StateRoot.ENTRY, EntryKind.LOG_HEAD.entryName());

    private final Map<String, Map<UUID, Optional<byte[]>>> values = new HashMap<>();
    private List<AuditRow> lastPage = List.of();

    RepeatedReads(StoreReader raw) {
        super(raw);
    }

    /** Updates the cache after the transaction has written or removed an entry. */
    void written(UUID scope, String name, Optional<byte[]> value) {
        if (NAMES.contains(name)) {
            values.computeIfAbsent(name, first -> new HashMap<>()).put(scope, value.map(byte[]::clone));
        }
    }

    @Override
    public Optional<byte[]> entry(UUID scope, String name) {
        return NAMES.contains(name)
                ? values.computeIfAbsent(name, first -> new HashMap<>())
                        .computeIfAbsent(scope, first -> super.entry(scope, name))
                        .map(byte[]::clone)
                : super.entry(scope, name);
    }

    @Override
    public List<AuditRow> audit(long fromSeq, int limit) {
        if (lastPage.size() != limit || lastPage.get(0).seq() != fromSeq) {
            lastPage = super.audit(fromSeq, limit);
        }
        return lastPage;
    }
}
