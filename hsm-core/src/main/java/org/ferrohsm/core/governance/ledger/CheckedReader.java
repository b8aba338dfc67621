// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.governance.ledger;

import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Function;
import org.ferrohsm.core.token.HashTree;
import org.ferrohsm.core.token.ListedObject;
import org.ferrohsm.store.api.ForwardingReader;
import org.ferrohsm.store.api.IndexColumn;
import org.ferrohsm.store.api.ObjectPosition;
import org.ferrohsm.store.api.ObjectRow;
import org.ferrohsm.store.api.Scopes;
import org.ferrohsm.store.api.TokenRow;
import org.ferrohsm.store.api.TokenStore;
import org.ferrohsm.store.entry.EntryKind;

/**
 * A read transaction of a {@link CheckedStore}. It checks what the database returns for a token against the state that
 * the audit log confirms, and fails with DEVICE_ERROR on a mismatch.
 */
class CheckedReader extends ForwardingReader {
    /**
     * Signals that pages of a hash tree are missing. They can be rebuilt from the rows, but only in a write
     * transaction.
     */
    static final class NeedsRepair extends RuntimeException {
        private static final long serialVersionUID = 1;
    }

    /** The two hash trees of a token that has a policy: one of its entries, and one of its objects. */
    enum Tree {
        ENTRIES,
        OBJECTS
    }

    final Coverage coverage;

    /** The state of each token that this transaction has already confirmed with the audit log. */
    final Map<UUID, Confirmed> confirmed = new HashMap<>();

    final RepeatedReads unchecked;

    private final CheckedStore store;

    CheckedReader(CheckedStore store, RepeatedReads unchecked) {
        super(unchecked);
        this.store = store;
        this.coverage = store.coverage;
        this.unchecked = unchecked;
    }

    /**
     * Returns the token's confirmed state, from the store's cache if possible. A cached state may come from another
     * snapshot, so a mismatch with it must be checked again with {@link #exact}.
     */
    Confirmed assumed(UUID token) {
        Confirmed known = confirmed.get(token);
        if (known == null) {
            // Reuse a remote store's recent revision to save a round trip. A caller that depends on the current
            // revision has just asked for it.
            long recent = store.recentRevision();
            known = store.recall(token, recent == TokenStore.NO_REVISION ? store.revision() : recent);
        }
        return known == null ? exact(token) : known;
    }

    /** Returns the token's state as the audit log confirms it in this transaction's own snapshot, and caches it. */
    Confirmed exact(UUID token) {
        Confirmed known = confirmed.get(token);
        if (known == null) {
            long revision = store.revision();
            known = coverage.ledger.confirm(unchecked, token);
            confirmed.put(token, known);
            store.remember(token, revision, known);
            coverage.ledger.tail().answeredAt(revision);
        }
        return known;
    }

    /**
     * Rebuilds a hash tree that has a missing page. A read transaction cannot write, so it throws {@code NeedsRepair},
     * and the store repeats the work in a write transaction.
     */
    void repair(UUID token, Tree tree) {
        throw new NeedsRepair();
    }

    /** Returns the state root with which the token's object listing must be read. */
    byte[] listedState(UUID token, Confirmed state) {
        return state.objects();
    }

    /**
     * Checks a read against one of the token's hash trees, and returns its result. It first uses the cached root of the
     * tree. On a mismatch, it gets the root from this snapshot's audit log, and a second mismatch is tampering. A tree
     * with missing pages is repaired.
     *
     * @param question returns the result for a confirmed state, or empty if the store disagrees with the tree
     */
    private <T> T settled(UUID token, Tree tree, String what, Function<Confirmed, Optional<T>> question) {
        try {
            return question.apply(assumed(token))
                    .or(() -> question.apply(exact(token)))
                    .orElseThrow(() -> Coverage.tampered(token, what));
        } catch (HashTree.Broken e) {
            if (confirmed.containsKey(token)) {
                repair(token, tree);
                return question.apply(exact(token)).orElseThrow(() -> Coverage.tampered(token, what));
            }
            exact(token);
            return settled(token, tree, what, question);
        }
    }

    private void check(UUID token, String name, Optional<byte[]> value) {
        if (assumed(token).isCovered()) {
            String what = name.equals(EntryTree.TOKEN_ROW) ? "its row" : "its entry " + name;
            settled(
                    token,
                    Tree.ENTRIES,
                    what,
                    state -> Optional.ofNullable(state.entries())
                            .filter(digest -> coverage.entries.has(unchecked, token, digest, name, value)));
        }
    }

    @Override
    public Optional<byte[]> entry(UUID scope, String name) {
        Optional<byte[]> value = unchecked.entry(scope, name);
        if (EntryKind.isCovered(scope, name)) {
            check(scope, name, value);
        } else {
            checkRecorded(scope, name, value);
        }
        return value;
    }

    /**
     * Checks an entry that is compared directly with the audit log, and not with a hash tree. If the book differs from
     * the cached one, it is confirmed again, so that no reader takes a missing book to mean that the token has no
     * policy.
     */
    void checkRecorded(UUID token, String name, Optional<byte[]> value) {
        if (name.equals(Ledger.BOOK_ENTRY)
                && !Arrays.equals(value.orElse(new byte[0]), assumed(token).book())) {
            exact(token);
        }
    }

    @Override
    public List<String> entryNames(UUID scope) {
        List<String> names = unchecked.entryNames(scope);
        if (!scope.equals(Scopes.STORE) && assumed(scope).isCovered()) {
            coverage.verifiedItems(unchecked, scope, names, exact(scope));
        }
        return names;
    }

    @Override
    public List<TokenRow> tokens() {
        List<TokenRow> rows = unchecked.tokens();
        Set<UUID> missing = new HashSet<>(coverage.ledger.governed(unchecked));
        for (TokenRow row : rows) {
            if (missing.remove(row.id())) {
                check(row.id(), EntryTree.TOKEN_ROW, Optional.of(row.sealed()));
            }
        }
        if (!missing.isEmpty()) {
            throw Coverage.tampered(missing.iterator().next(), "its row");
        }
        return rows;
    }

    @Override
    public Optional<TokenRow> token(UUID token) {
        Optional<TokenRow> row = unchecked.token(token);
        if (row.isEmpty() && assumed(token).isGoverned()) {
            throw Coverage.tampered(token, "its row");
        }
        check(token, EntryTree.TOKEN_ROW, row.map(TokenRow::sealed));
        return row;
    }

    private Optional<ListedObject> listed(UUID token, Confirmed state, UUID object) {
        return coverage.objects.get(unchecked, token, listedState(token, state), object);
    }

    @Override
    public Optional<ObjectRow> object(UUID token, UUID object) {
        Optional<ObjectRow> row = unchecked.object(token, object);
        if (!assumed(token).isCovered()) {
            return row;
        }
        return settled(token, Tree.OBJECTS, "its object " + object, state -> {
            Optional<ListedObject> listed = listed(token, state, object);
            boolean isTrue =
                    listed.map(each -> row.filter(each::isOf).isPresent()).orElse(row.isEmpty());
            return isTrue ? Optional.of(row) : Optional.empty();
        });
    }

    @Override
    public OptionalLong objectVersion(UUID token, UUID object) {
        if (!assumed(token).isCovered()) {
            return unchecked.objectVersion(token, object);
        }
        return settled(
                token,
                Tree.OBJECTS,
                "its object " + object,
                state -> Optional.of(listed(token, state, object)
                        .map(each -> OptionalLong.of(each.place().version()))
                        .orElse(OptionalLong.empty())));
    }

    @Override
    public List<ObjectPosition> findObjects(UUID token, Map<IndexColumn, byte[]> equals, long after, int limit) {
        if (!assumed(token).isCovered()) {
            return unchecked.findObjects(token, equals, after, limit);
        }
        return settled(
                token,
                Tree.OBJECTS,
                "an object that was searched for",
                state -> coverage.objects.find(unchecked, token, listedState(token, state), equals, after, limit));
    }

    @Override
    public void forEachObject(UUID token, Consumer<ObjectRow> visitor) {
        if (assumed(token).isCovered()) {
            coverage.requireObjects(unchecked, token, listedState(token, exact(token)));
            coverage.stateRoot.verify(unchecked, token, visitor);
        } else {
            unchecked.forEachObject(token, visitor);
        }
    }
}
