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
        Commit commit = change.apply(committed);
        if (commit.erasesSecret() || !isOnlyUse(committed, commit.snapshot())) {
            throw new StoreException(
                    StoreException.Kind.INACCESSIBLE,
                    "The store " + location
                            + " is read-only for this user: its keys can be used, but a change needs write access",
                    null);
        }
        committed = commit.snapshot();
    }

    private static boolean isOnlyUse(Snapshot from, Snapshot to) {
        return Differences.changedKeys(from.tokens(), to.tokens()).isEmpty()
                && Differences.changedKeys(from.objects(), to.objects()).isEmpty()
                && to.audit().first() == from.audit().first()
                && Differences.changedKeys(from.entries(), to.entries()).stream()
                        .allMatch(scope -> isOnlyUse(
                                scope,
                                from.entries().getOrDefault(scope, Map.of()),
                                to.entries().getOrDefault(scope, Map.of())));
    }

    private static boolean isOnlyUse(UUID scope, Map<String, byte[]> from, Map<String, byte[]> to) {
        // A login counts its try in the row of the PINs. A first PIN makes that row longer, and any other erases a
        // secret.
        String pins = EntryKind.PINS.entryName();
        boolean keepsPins = from.getOrDefault(pins, new byte[0]).length == to.getOrDefault(pins, new byte[0]).length;
        return Differences.changedKeys(from, to).stream()
                .allMatch(name -> name.equals(pins) ? keepsPins : isOfUse(scope, name));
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
    public boolean isReadOnly() {
        return true;
    }

    @Override
    public String location() {
        return location;
    }
}
