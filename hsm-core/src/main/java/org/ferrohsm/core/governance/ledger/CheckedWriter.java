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
 * A write transaction of a {@link CheckedStore}. It keeps the hash trees of tokens with a policy up to date.
 * It updates them from the values that are written, and never from values that are read back, which the database could
 * have changed meanwhile.
 */
final class CheckedWriter extends CheckedReader implements StoreWriter {
    private final StoreWriter raw;

    /**
     * For each token with an entry tree, the tree's digest when the transaction began. {@link #confirmed} has the
     * current digest.
     */
    private final Map<UUID, byte[]> recorded = new LinkedHashMap<>();

    /**
     * The changed objects that are not yet in their token's object listing; an empty value means a deletion. The
     * listing is updated later, because it is bound to the state root, which is updated only after the row has been
     * written.
     */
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

    /**
     * Returns the token's state as the audit log confirms it in this transaction. It is not cached for other
     * transactions, because this one may be rolled back.
     */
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

    /** Checks the state root against the audit log when it is read. The {@link Ledger} checks the book itself. */
    @Override
    void checkRecorded(UUID token, String name, Optional<byte[]> value) {
        if (name.equals(StateRoot.ENTRY)) {
            checkState(token);
        }
    }

    /**
     * Checks once per transaction that the token's stored state root is the one in the audit log. A change records the
     * state root that it finds, so without this check it would make a rolled-back state root the valid one.
     */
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

    /**
     * Completes the transaction before its commit. It updates the object listings, records each changed entry digest in
     * the book and the audit log, and builds the hash trees of tokens that have got their first policy.
     */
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

    /**
     * Updates the token's entry tree for an entry's new value, if the token has such a tree. Call it before the entry
     * is written, while a broken tree can still be rebuilt from the unchanged entries.
     */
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
        cover(row.id(), EntryTree.TOKEN_ROW, Optional.of(row.sealed()));
        raw.updateToken(row);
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

    /**
     * Rewrites an object's row without updating the object listing. A rewrite only repairs the row's index columns, to
     * the values that the listing already has.
     */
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
            // Discarding the listing makes the next update rebuild it.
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
