// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.governance;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.ferrohsm.core.governance.ledger.GovernanceState;
import org.ferrohsm.core.governance.ledger.Ledger;
import org.ferrohsm.core.token.Sides;
import org.ferrohsm.store.api.StoreWriter;
import org.ferrohsm.store.entry.EntryKind;

/**
 * Plans which rows of a token's governance book {@code store resume} takes from another history of the store, that is,
 * from a copy that has diverged. Requests are never taken.
 */
public final class BookMerge {
    /**
     * The kinds of row that are taken together or not at all, because a policy needs its modules and enough approvers.
     */
    private static final Set<EntryKind> RULES = Set.of(EntryKind.POLICY, EntryKind.POLICY_MODULE, EntryKind.PEOPLE);

    private static final Set<EntryKind> OTHERS =
            Set.of(EntryKind.SERVICE_ROW, EntryKind.LASTING_ROW, EntryKind.PERSON_ROW);

    private final Sides sides;
    private final List<String> taken = new ArrayList<>();
    private final List<String> left = new ArrayList<>();
    private boolean leavesRules;

    /**
     * Compares the two histories, and plans the merge.
     *
     * @param hasOwnKeys whether this history has objects that the other history's policy has never examined
     * @param onlyRemoves whether to take only the other history's removals of clients and issuers, and not its
     *     additions or changes
     */
    public BookMerge(Sides sides, boolean hasOwnKeys, boolean onlyRemoves) {
        this.sides = sides;
        boolean keepsRules = hasOwnRules(sides) || (hasOwnKeys && hasOwnPolicy(sides.swapped()));
        for (String name : sides.entryNames()) {
            EntryKind kind = EntryKind.of(sides.token(), name)
                    .filter(found -> RULES.contains(found) || OTHERS.contains(found))
                    .orElse(null);
            Sides.Choice choice =
                    kind == null || name.endsWith(Restoration.TIME) ? Sides.Choice.KEEP : sides.choose(name);
            if (choice == Sides.Choice.KEEP
                    || (kind == EntryKind.PERSON_ROW && (keepsRules || choice == Sides.Choice.CONFLICT))) {
                continue;
            }
            if (keepsRules && RULES.contains(kind)) {
                leavesRules = true;
            } else {
                boolean isRemoved = sides.theirs().entry(sides.token(), name).isEmpty();
                // The removal of a client wins a conflict, because it is stricter than any change of the client.
                boolean endsClient = sides.base().isPresent()
                        && name.startsWith(EntryKind.SERVICE_ROW.entryName(StoredClients.KIND))
                        && isRemoved;
                boolean isOnlyTheirs =
                        choice == Sides.Choice.TAKE && (isRemoved || !onlyRemoves || kind != EntryKind.SERVICE_ROW);
                (isOnlyTheirs || endsClient ? taken : left).add(name);
            }
        }
    }

    /** Whether this history has a policy that the other history has never had. */
    public static boolean hasOwnPolicy(Sides sides) {
        return sides.swapped().choose(EntryKind.POLICY.entryName()) != Sides.Choice.KEEP;
    }

    /** Whether this history has a policy or a list of approvers that the other history has never had. */
    public static boolean hasOwnRules(Sides sides) {
        return hasOwnPolicy(sides) || sides.swapped().choose(EntryKind.PEOPLE.entryName()) != Sides.Choice.KEEP;
    }

    /** Whether the merge leaves out the other history's changes to the policy, its modules or the approvers. */
    public boolean leavesRules() {
        return leavesRules;
    }

    /**
     * Returns the names of the remaining rows that the merge leaves out, such as {@code client/app}. Usually both
     * histories have changed them.
     */
    public List<String> left() {
        return left.stream().map(name -> name.split("/", 3)[2]).toList();
    }

    /** Returns the token's governance book in the other history, or empty if it has none there. */
    Optional<GovernanceState> theirs(Ledger ledger) {
        return ledger.restored(sides.theirs(), sides.token());
    }

    void apply(StoreWriter tx, GovernanceState ours, GovernanceState theirs) {
        taken.forEach(name -> ours.take(tx, name, theirs, sides.theirs()));
        Counters.merge(tx, ours, theirs.counts(sides.theirs()));
    }
}
