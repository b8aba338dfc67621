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

/** The reads of one transaction of a {@link CheckedStore}. Each fails with DEVICE_ERROR where the store's answer is not the true one. */
class CheckedReader extends ForwardingReader {
    /** Pages that are derived from the rows are missing, and this transaction cannot write them. */
    static final class NeedsRepair extends RuntimeException {
        private static final long serialVersionUID = 1;
    }

    /** The two trees of a covered token. */
    enum Tree {
        ENTRIES,
        OBJECTS
    }

    final Coverage coverage;

    /** The tokens about which this transaction has asked the log. */
    final Map<UUID, Confirmed> confirmed = new HashMap<>();

    final RepeatedReads unchecked;

    private final CheckedStore store;

    CheckedReader(CheckedStore store, RepeatedReads unchecked) {
        super(unchecked);
        this.store = store;
        this.coverage = store.coverage;
        this.unchecked = unchecked;
    }

    /** What the log says of a token, perhaps from another snapshot of the same revision. */
    Confirmed assumed(UUID token) {
        Confirmed known = confirmed.get(token);
        if (known == null) {
            // A remote store has just been asked by whoever depends on the answer.
            long recent = store.recentRevision();
            known = store.recall(token, recent == TokenStore.NO_REVISION ? store.revision() : recent);
        }
        return known == null ? exact(token) : known;
    }

    /** What the log says of a token in this very snapshot. */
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

    /** Makes a tree fit for reading after one of its pages was found missing. */
    void repair(UUID token, Tree tree) {
        throw new NeedsRepair();
    }

    /** The state root for which the token's objects are listed. */
    byte[] listedState(UUID token, Confirmed state) {
        return state.objects();
    }

    /** The answer to a question that is empty where the store disagrees with a tree. A doubt is settled with this snapshot's log. */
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

    /** For the entries that are compared with the log itself. A reader's cache must not take a missing book for no policy. */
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
