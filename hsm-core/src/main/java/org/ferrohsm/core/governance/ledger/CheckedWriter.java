// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.governance.ledger;

import java.util.Arrays;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.ferrohsm.core.token.HashTree;
import org.ferrohsm.core.token.StateRoot;
import org.ferrohsm.store.api.AuditRow;
import org.ferrohsm.store.api.ObjectRow;
import org.ferrohsm.store.api.StoreWriter;
import org.ferrohsm.store.api.TokenRow;
import org.ferrohsm.store.entry.EntryKind;

/**
 * The writes of one transaction of a {@link CheckedStore}. The trees of a covered token follow what is written, never what is read
 * back, which the store could have changed meanwhile.
 */
final class CheckedWriter extends CheckedReader implements StoreWriter {
    private final StoreWriter raw;

    /** The digest of each covered token's entries when the transaction began. {@link #confirmed} has the present one. */
    private final Map<UUID, byte[]> recorded = new LinkedHashMap<>();

    /** The objects that are not yet in their token's listing, because the state root follows a row only after it was written. */
    private final Map<UUID, Map<UUID, Optional<ObjectRow>>> unlisted = new LinkedHashMap<>();

    private final Set<UUID> newPolicies = new HashSet<>();
    private final Set<UUID> checkedStates = new HashSet<>();

    CheckedWriter(CheckedStore store, StoreWriter raw) {
        super(store, new RepeatedReads(raw));
        this.raw = raw;
    }

    @Override
    Confirmed assumed(UUID token) {
        return exact(token);
    }

    /** Nothing is remembered for other transactions, because this one may be undone. */
    @Override
    Confirmed exact(UUID token) {
        Confirmed known = confirmed.get(token);
        if (known == null) {
            known = coverage.ledger.confirm(unchecked, token);
            if (known.isCovered()) {

                recorded.put(token, Objects.requireNonNull(known.entries()));
            }
            confirmed.put(token, known);
        }
        return known;
    }

    /** The ledger checks the book that it reads. */
    @Override
    void checkRecorded(UUID token, String name, Optional<byte[]> value) {
        if (name.equals(StateRoot.ENTRY)) {
            checkState(token);
        }
    }

    /** A change records the state root that it finds, and would so make an older one that was put back the true one. */
    private void checkState(UUID token) {
        if (!checkedStates.contains(token) && exact(token).knowsObjects()) {
            coverage.requireObjects(unchecked, token, exact(token).objects());
        }
        checkedStates.add(token);
    }

    @Override
    void repair(UUID token, Tree tree) {
        if (tree == Tree.ENTRIES) {
            coverage.repairEntries(raw, token, exact(token));
        } else {
            checkState(token);
            coverage.objects.build(raw, token);
        }
    }

    @Override
    byte[] listedState(UUID token, Confirmed state) {
        list(token);
        return exact(token).objects();
    }

    private void list(UUID token) {
        Map<UUID, Optional<ObjectRow>> rows = unlisted.remove(token);
        if (rows != null) {
            Confirmed before = exact(token);
            try {
                coverage.objects.follow(raw, token, before.objects(), rows);
            } catch (HashTree.Broken e) {
                coverage.objects.build(raw, token);
            }
            confirmed.put(token, before.withObjects(coverage.stateRoot.current(raw, token)));
        }
    }

    /** Records the new state of the tokens that this transaction has changed. */
    void finish() {
        List.copyOf(unlisted.keySet()).forEach(this::list);
        recorded.forEach((token, before) -> {
            byte[] after = Objects.requireNonNull(exact(token).entries());
            if (!Arrays.equals(before, after)) {
                checkState(token);
                coverage.record(raw, token, after);
            }
        });
        newPolicies.stream().filter(token -> !exact(token).isCovered()).forEach(token -> coverage.begin(raw, token));
    }

    /** To be called before the entry is written, while the tree can still be built again from the entries. */
    private void cover(UUID token, String name, Optional<byte[]> value) {
        Confirmed before = exact(token);
        byte[] digest = before.entries();
        if (digest == null) {
            return;
        }
        try {
            digest = coverage.entries.put(raw, token, digest, name, value);
        } catch (HashTree.Broken e) {
            repair(token, Tree.ENTRIES);
            digest = coverage.entries.put(raw, token, digest, name, value);
        }
        confirmed.put(token, before.withEntries(digest));
    }

    private void list(UUID token, UUID object, Optional<ObjectRow> row) {
        if (exact(token).isCovered()) {
            unlisted.computeIfAbsent(token, first -> new LinkedHashMap<>()).put(object, row);
        }
    }

    @Override
    public void putEntry(UUID scope, String name, byte[] value) {
        assert EntryKind.of(scope, name).isPresent() : "EntryKind has no row for the entry " + name;
        if (EntryKind.isCovered(scope, name)) {
            cover(scope, name, Optional.of(value));
        } else if (name.equals(Coverage.POLICY_ENTRY)) {
            exact(scope);
            newPolicies.add(scope);
        }
        raw.putEntry(scope, name, value);
        unchecked.written(scope, name, Optional.of(value));
    }

    @Override
    public void removeEntry(UUID scope, String name) {
        if (EntryKind.isCovered(scope, name)) {
            cover(scope, name, Optional.empty());
        }
        raw.removeEntry(scope, name);
        unchecked.written(scope, name, Optional.empty());
    }

    @Override
    public void erasesSecret() {
        raw.erasesSecret();
    }

    @Override
    public void insertToken(TokenRow row) {
        raw.insertToken(row);
        confirmed.put(row.id(), Confirmed.NEW);
    }

    @Override
    public void updateToken(TokenRow row) {
        TokenRow stored = exact(row.id()).isCovered() ? coverage.marked(row) : row;
        cover(row.id(), EntryTree.TOKEN_ROW, Optional.of(stored.sealed()));
        raw.updateToken(stored);
    }

    @Override
    public void deleteToken(UUID token) {
        recorded.remove(token);
        unlisted.remove(token);
        confirmed.remove(token);
        raw.deleteToken(token);
    }

    @Override
    public void insertObject(ObjectRow row) {
        insertObjects(List.of(row));
    }

    @Override
    public void insertObjects(List<ObjectRow> rows) {
        rows.forEach(row -> list(row.token(), row.id(), Optional.of(row)));
        raw.insertObjects(rows);
    }

    @Override
    public void updateObject(ObjectRow row) {
        list(row.token(), row.id(), Optional.of(row));
        raw.updateObject(row);
    }

    /** It only puts back what the listing has. */
    @Override
    public void rewriteObject(ObjectRow row) {
        raw.rewriteObject(row);
    }

    @Override
    public boolean deleteObject(UUID token, UUID object) {
        list(token, object, Optional.empty());
        return raw.deleteObject(token, object);
    }

    @Override
    public void deleteObjects(UUID token) {
        if (exact(token).isCovered()) {
            // Without its entry, the listing is built again.
            coverage.objects.discard(raw, token);
            unlisted.put(token, new LinkedHashMap<>());
        }
        raw.deleteObjects(token);
    }

    @Override
    public void appendAudit(AuditRow row) {
        raw.appendAudit(row);
    }

    @Override
    public void startAudit(AuditRow first) {
        raw.startAudit(first);
    }

    @Override
    public void dropAudit(long before) {
        raw.dropAudit(before);
    }
}
