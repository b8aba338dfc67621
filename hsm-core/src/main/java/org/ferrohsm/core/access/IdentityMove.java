// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.access;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * The other clients of a token from which a new credential takes an identity, or with which it shares one.
 *
 * @param former those that have lost it, or whose name another client has now
 * @param hasUnknown whether there was another, whose name release 1.0.0 has not kept
 */
record IdentityMove(SortedSet<String> clients, SortedSet<String> former, boolean hasUnknown) {
    /** Empty unless one of these claims, which overlap the identity, is another client's. */
    static Optional<IdentityMove> to(String client, List<Claim> overlapping) {
        IdentityMove move = new IdentityMove(
                new TreeSet<>(), new TreeSet<>(), overlapping.stream().anyMatch(claim -> !claim.namesClients()));
        for (Claim claim : overlapping) {
            move.clients.addAll(claim.clients());
            if (!claim.clients().contains(client)) {
                move.former.addAll(claim.former());
            }
        }
        move.clients.remove(client);
        return Optional.of(move).filter(any -> !move.clients.isEmpty() || !move.former.isEmpty() || move.hasUnknown);
    }

    /** For example {@code the client db1}. */
    String from() {
        List<String> all = new ArrayList<>();
        clients.forEach(name -> all.add("the client " + name));
        former.forEach(name -> all.add("an earlier client " + name));
        if (hasUnknown) {
            all.add("a client whose name is not on record");
        }
        return String.join(" and ", all);
    }
}
