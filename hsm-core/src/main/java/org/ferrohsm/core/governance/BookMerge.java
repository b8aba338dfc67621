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

/** Plans which rows of another history's governance book a token takes. Requests are never taken. */
public final class BookMerge {
    /** A policy needs its modules and enough people, so these are taken together or not at all. */
    private static final Set<EntryKind> RULES = Set.of(EntryKind.POLICY, EntryKind.POLICY_MODULE, EntryKind.PEOPLE);

    private static final Set<EntryKind> OTHERS =
            Set.of(EntryKind.SERVICE_ROW, EntryKind.LASTING_ROW, EntryKind.PERSON_ROW);

    private final Sides sides;
    private final List<String> taken = new ArrayList<>();
    private final List<String> left = new ArrayList<>();
    private boolean leavesRules;

    /**
     * @param hasOwnKeys whether this history has objects that the other's policy has never examined
     * @param onlyRemoves whether a client or an issuer that the other history has added or changed is left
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
                // The end of a client is stricter than any change of it.
                boolean endsClient = sides.base().isPresent()
                        && name.startsWith(EntryKind.SERVICE_ROW.entryName(StoredClients.KIND))
                        && isRemoved;
                boolean isOnlyTheirs =
                        choice == Sides.Choice.TAKE && (isRemoved || !onlyRemoves || kind != EntryKind.SERVICE_ROW);
                (isOnlyTheirs || endsClient ? taken : left).add(name);
            }
        }
    }

    /** Whether this history has got a policy that the other has never had. */
    public static boolean hasOwnPolicy(Sides sides) {
        return sides.swapped().choose(EntryKind.POLICY.entryName()) != Sides.Choice.KEEP;
    }

    /** The same for a policy or people. */
    public static boolean hasOwnRules(Sides sides) {
        return hasOwnPolicy(sides) || sides.swapped().choose(EntryKind.PEOPLE.entryName()) != Sides.Choice.KEEP;
    }

    /** Whether the other history's policy or people are not taken. */
    public boolean leavesRules() {
        return leavesRules;
    }

    /** The other rows that both have changed, such as {@code client/app}. */
    public List<String> left() {
        return left.stream().map(name -> name.split("/", 3)[2]).toList();
    }

    /** Empty if the other history has no book. */
    Optional<GovernanceState> theirs(Ledger ledger) {
        return ledger.restored(sides.theirs(), sides.token());
    }

    void apply(StoreWriter tx, GovernanceState ours, GovernanceState theirs) {
        taken.forEach(name -> ours.take(tx, name, theirs, sides.theirs()));
        Counters.merge(tx, ours, theirs.counts(sides.theirs()));
    }
}
