// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.token;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.function.Consumer;
import org.ferrohsm.store.api.StoreWriter;
import org.ferrohsm.store.entry.EntryKind;

/** Plans which entries of another history a token takes, apart from those of its governance book. What is derived follows by itself. */
public final class EntryMerge {
    private final Sides sides;
    private final UUID token;
    private final KeyBindings bindings;
    private final boolean onlyRestricts;
    private final List<Consumer<StoreWriter>> writes = new ArrayList<>();
    private final Set<EntryKind> left = EnumSet.noneOf(EntryKind.class);

    /** @param onlyRestricts whether a key keeps its state here unless the other history has a stricter one */
    public EntryMerge(Sides sides, KeyBindings bindings, boolean onlyRestricts) {
        this.sides = sides;
        this.token = sides.token();
        this.bindings = bindings;
        this.onlyRestricts = onlyRestricts;
        for (String name : sides.entryNames()) {
            EntryKind.of(token, name)
                    .filter(kind -> kind.trust() == EntryKind.Trust.DECIDES)
                    .ifPresent(kind -> {
                        Sides.Choice choice = sides.choose(name);
                        if (choice != Sides.Choice.KEEP) {
                            plan(kind, name, choice == Sides.Choice.TAKE);
                        }
                    });
        }
    }

    private void plan(EntryKind kind, String name, boolean isOnlyTheirs) {
        byte[] ours = sides.ours().entry(token, name).orElse(null);
        byte[] theirs = sides.theirs().entry(token, name).orElse(null);
        Consumer<StoreWriter> take =
                theirs == null ? tx -> tx.removeEntry(token, name) : tx -> tx.putEntry(token, name, theirs);
        switch (kind) {
            case KEY_BINDING ->
                writes.add(tx -> bindings.merge(
                        tx, sides.theirs(), token, afterPrefix(kind, name), isOnlyTheirs && !onlyRestricts));
            case ENCRYPTION_COUNT -> takeIf(Arrays.compareUnsigned(theirs, ours) > 0, take);
            // Another mark only ends logins.
            case LOGIN_MARK -> {
                if (theirs != null && ours != null && !isOnlyTheirs) {
                    writes.add(tx -> tx.putEntry(token, name, LoginMark.after(ours, theirs)));
                } else {
                    takeIf(theirs != null, take);
                }
            }
            // A job that both have run is this history's.
            case JOBS, OPENPGP_EXPIRIES -> takeIf(isOnlyTheirs, take);
            case KEY_STATE_STAMP, OLD_COUNT -> {}
            case DESTROYED_KEY ->
                writes.add(tx -> {
                    if (hasObject(tx, afterPrefix(kind, name)) == (theirs == null)) {
                        take.accept(tx);
                    }
                });
            default -> {
                // These describe a key, which stays if the other history has destroyed it.
                boolean isOfKey = kind == EntryKind.OPENPGP || kind == EntryKind.KEY_RECORD;
                if (isOfKey && (theirs == null || ours == null)) {
                    takeIf(theirs != null, take);
                } else if (isOnlyTheirs && !(kind == EntryKind.PINS && haveBothChangedOneHolder())) {
                    writes.add(take);
                } else {
                    left.add(kind);
                }
            }
        }
    }

    /**
     * Returns all of an entry's name that follows its kind's prefix. A salvage also copies planted entries, so that text can have
     * slashes, and need not be an id. {@code key/x/NAME} must not be taken for {@code key/NAME}.
     */
    private static String afterPrefix(EntryKind kind, String name) {
        return name.substring(kind.entryName("").length());
    }

    private boolean hasObject(StoreWriter tx, String id) {
        return Identities.parse(id)
                .filter(object -> tx.objectVersion(token, object).isPresent())
                .isPresent();
    }

    /** A user who was added and removed here leaves the PINs as they were. Only the login mark, which is never removed, shows that. */
    private boolean haveBothChangedOneHolder() {
        return sides.entryNames().stream()
                .filter(name -> LoginMark.isOfPin(token, name))
                .anyMatch(sides::haveBothChanged);
    }

    private void takeIf(boolean condition, Consumer<StoreWriter> take) {
        if (condition) {
            writes.add(take);
        }
    }

    /** The kinds of entry that both histories have changed. This one's stay. */
    public Set<EntryKind> left() {
        return left;
    }

    /** To be called after the objects have been written. */
    public void apply(StoreWriter tx) {
        writes.forEach(write -> write.accept(tx));
    }
}
