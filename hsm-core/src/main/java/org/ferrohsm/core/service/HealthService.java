// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.service;

import java.util.ArrayList;
import java.util.List;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.governance.ledger.Coverage;
import org.ferrohsm.core.session.Session;
import org.ferrohsm.core.token.Slots;
import org.ferrohsm.core.token.StateRoot;
import org.ferrohsm.core.token.TokenDescription;
import org.ferrohsm.core.token.UncheckedStore;
import org.jspecify.annotations.Nullable;

/** Checks that the store still has what was written to it. */
public final class HealthService {
    /**
     * A token's state.
     *
     * @param slot its slot
     * @param label its label, empty if that cannot be read
     * @param objects how many objects it holds, all of them read; 0 if there is a problem
     * @param problem what is wrong, null if nothing is
     */
    public record TokenHealth(
            long slot, String label, long objects, @Nullable String problem) {}

    private final UncheckedStore store;
    private final Slots slots;
    private final StateRoot stateRoot;
    private final Coverage coverage;

    /** {@code store} is the one that nothing checks. */
    public HealthService(UncheckedStore store, Slots slots, StateRoot stateRoot, Coverage coverage) {
        this.coverage = coverage;
        this.store = store;
        this.slots = slots;
        this.stateRoot = stateRoot;
    }

    /** Reads every token and every row of its objects, which takes seconds for a million. */
    public List<TokenHealth> tokens() {
        List<TokenHealth> all = new ArrayList<>();
        for (long slot : slots.ids(true)) {
            all.add(token(slot));
        }
        return store.read(tx -> {
            coverage.requireTokens(tx);
            return all;
        });
    }

    /**
     * Stored keys that were made under fewer rules than hold now, each with what its owner should know.
     *
     * @param session sees the keys that are looked at: private ones after the user's login
     */
    public List<KeyConcern> keys(Session session) {
        return new KeyReview(session).concerns();
    }

    private TokenHealth token(long slot) {
        String label = "";
        try {
            TokenDescription token = slots.token(slot).orElseThrow();
            label = token.label();
            long objects = store.read(tx -> {
                coverage.verify(tx, token.id());
                return stateRoot.verify(tx, token.id());
            });
            return new TokenHealth(slot, label, objects, null);
        } catch (HsmException e) {
            return new TokenHealth(slot, label, 0, String.valueOf(e.getMessage()));
        }
    }
}
