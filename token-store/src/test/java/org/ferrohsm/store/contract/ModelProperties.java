// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.store.contract;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.PropertyDefaults;
import net.jqwik.api.Provide;
import net.jqwik.api.Tuple;
import org.ferrohsm.store.DryRun;
import org.ferrohsm.store.api.RowKey;
import org.ferrohsm.store.api.StoreConflictException;
import org.ferrohsm.store.api.StoreReader;
import org.ferrohsm.store.api.TokenStore;

/** Random transactions on a store and on its {@link StoreModel}: both must take them alike and then hold the same. */
@PropertyDefaults(tries = 200)
public abstract class ModelProperties {
    /** Some changes, whether an exception ends them, and whether all rows are prefetched. */
    record Transaction(List<Change> changes, boolean abort, boolean prefetches) {}

    private static final Set<Change.Kind> IN_DRY_RUNS = EnumSet.of(
            Change.Kind.PUT_ENTRY,
            Change.Kind.REMOVE_ENTRY,
            Change.Kind.INSERT_OBJECT,
            Change.Kind.UPDATE_OBJECT,
            Change.Kind.DELETE_OBJECT);

    private static final class Abort extends RuntimeException {
        private static final long serialVersionUID = 1L;
    }

    /** A store to begin with, empty; the property closes it. */
    protected abstract TokenStore open() throws IOException;

    @Property(seed = "20261225")
    void a_store_behaves_as_its_model(@ForAll("transactions") List<Transaction> transactions) throws IOException {
        try (TokenStore store = open()) {
            StoreModel model = new StoreModel();
            for (Transaction transaction : transactions) {
                dryRun(store, new StoreModel(model), transaction);
                StoreModel next = new StoreModel(model);
                boolean commits = transaction.changes().stream().allMatch(next::apply) && !transaction.abort();
                long before = store.revision();
                assertEquals(commits, run(store, transaction));
                boolean changes = commits && next.changes() != model.changes();
                if (changes || !commits || next.records() == model.records()) {
                    assertEquals(changes, store.revision() != before);
                }
                model = commits ? next : model;
                StoreModel expected = model;
                store.read(reader -> {
                    prefetch(reader, transaction);
                    expected.assertHeldBy(reader);
                    return true;
                });
            }
        }
    }

    private static void dryRun(TokenStore store, StoreModel model, Transaction transaction) {
        store.read(reader -> {
            DryRun writer = new DryRun(reader);
            for (Change change : transaction.changes()) {
                if (!IN_DRY_RUNS.contains(change.kind())) {
                    continue;
                }
                if (!model.apply(change)) {
                    assertThrows(StoreConflictException.class, () -> change.applyTo(writer));
                    return false;
                }
                change.applyTo(writer);
            }
            model.assertHeldBy(writer);
            return true;
        });
    }

    private static void prefetch(StoreReader tx, Transaction transaction) {
        List<RowKey> rows = new ArrayList<>();
        for (int token = 0; token < Change.TOKENS && transaction.prefetches(); token++) {
            rows.add(RowKey.token(Change.id(token)));
            for (int number = 0; number < Change.NUMBERS; number++) {
                rows.add(RowKey.entry(Change.scope(token), Change.name(number)));
                rows.add(RowKey.version(Change.id(token), Change.id(number)));
            }
        }
        tx.prefetch(() -> rows);
    }

    @Provide
    Arbitrary<List<Transaction>> transactions() {
        Arbitrary<Change> change = Combinators.combine(
                        Arbitraries.of(Change.Kind.class),
                        below(Change.TOKENS),
                        below(Change.NUMBERS),
                        below(Change.VALUES))
                .as(Change::new);
        Arbitrary<Boolean> abort = Arbitraries.frequency(Tuple.of(5, false), Tuple.of(1, true));
        return Combinators.combine(change.list().ofMinSize(1).ofMaxSize(6), abort, Arbitraries.of(true, false))
                .as(Transaction::new)
                .list()
                .ofMaxSize(30);
    }

    private static Arbitrary<Integer> below(int bound) {
        return Arbitraries.integers().between(0, bound - 1);
    }

    /** Whether the transaction was committed. */
    private static boolean run(TokenStore store, Transaction transaction) {
        try {
            return store.write(writer -> {
                prefetch(writer, transaction);
                transaction.changes().forEach(change -> change.applyTo(writer));
                if (transaction.abort()) {
                    throw new Abort();
                }
                return true;
            });
        } catch (StoreConflictException | Abort e) {
            return false;
        }
    }
}
