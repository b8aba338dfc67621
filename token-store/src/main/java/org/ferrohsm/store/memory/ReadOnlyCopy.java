// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.store.memory;

import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import org.ferrohsm.store.api.StoreException;
import org.ferrohsm.store.entry.EntryKind;

/**
 * A private copy of a store that this process cannot write to. Using a key is recorded in the copy, and ends with it. Any other change is
 * refused, because it would be lost.
 */
public final class ReadOnlyCopy extends SnapshotStore {
    /** What a login or the use of a key changes, beside the log and the entries that decide nothing. */
    private static final Set<EntryKind> OF_USE =
            Set.of(EntryKind.PIN_TRIES, EntryKind.ENCRYPTION_COUNT, EntryKind.STATE_ROOT);

    private final String location;

    ReadOnlyCopy(String location, Snapshot rows) {
        this.location = location;
        committed = rows;
    }

    /** Has the rows that {@code rows} has now. */
    public ReadOnlyCopy(String location, MemoryStore rows) {
        this(location, rows.committed);
    }

    @Override
    void commit(Function<Snapshot, Commit> change) {
        Snapshot next = change.apply(committed).snapshot();
        if (!isOnlyUse(committed, next)) {
            throw new StoreException(
                    StoreException.Kind.INACCESSIBLE,
                    "The store " + location
                            + " is read-only for this user: its keys can be used, but a change needs write access",
                    null);
        }
        committed = next;
    }

    private static boolean isOnlyUse(Snapshot from, Snapshot to) {
        return Differences.changedKeys(from.tokens(), to.tokens()).isEmpty()
                && Differences.changedKeys(from.objects(), to.objects()).isEmpty()
                && to.audit().first() == from.audit().first()
                && Differences.changedKeys(from.entries(), to.entries()).stream()
                        .allMatch(scope -> Differences.changedKeys(
                                        from.entries().getOrDefault(scope, Map.of()),
                                        to.entries().getOrDefault(scope, Map.of()))
                                .stream()
                                .allMatch(name -> isOfUse(scope, name)));
    }

    private static boolean isOfUse(UUID scope, String name) {
        return EntryKind.belongsToLog(scope, name)
                || EntryKind.of(scope, name)
                        .filter(kind -> OF_USE.contains(kind)
                                || kind.trust() == EntryKind.Trust.DERIVED
                                || kind.trust() == EntryKind.Trust.ADVICE)
                        .isPresent();
    }

    @Override
    public String location() {
        return location;
    }
}
