// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.service;

import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.UUID;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.governance.ledger.Coverage;
import org.ferrohsm.core.session.Session;
import org.ferrohsm.core.token.PrivateRows;
import org.ferrohsm.core.token.Slots;
import org.ferrohsm.core.token.TokenDescription;
import org.ferrohsm.core.token.UncheckedStore;
import org.ferrohsm.store.entry.EntryKind;
import org.ferrohsm.store.entry.StoreEntry;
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
    private final Coverage coverage;
    private final SecureRandom random;

    /** {@code store} is the one that nothing checks. */
    public HealthService(UncheckedStore store, Slots slots, Coverage coverage, SecureRandom random) {
        this.random = random;
        this.coverage = coverage;
        this.store = store;
        this.slots = slots;
    }

    /** Reads every token and every row that needs no PIN, which takes seconds for a million. */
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

    /** Opens the entries that need a user's login, and fails with DEVICE_ERROR for a damaged one. */
    public void checkPrivateEntries(Session session) {
        PrivateRows rows = new PrivateRows(session.access().keys(), random);
        UUID token = rows.keys().token();
        long initialisation = rows.keys().initialisation().number();
        store.read(tx -> {
            List<StoreEntry<byte[]>> entries = new ArrayList<>(List.of(EntryKind.JOBS.in(token, initialisation)));
            // An earlier initialisation leaves entries under its own token key, which cannot be told from damaged ones.
            if (initialisation == 0) {
                for (EntryKind kind : List.of(EntryKind.OPENPGP, EntryKind.KEPT_CALL, EntryKind.LAST_FETCH)) {
                    kind.in(token, "").suffixes(tx).forEach(id -> entries.add(kind.in(token, id)));
                }
                entries.removeIf(entry -> entry.name().equals(EntryKind.OPENPGP_EXPIRIES.entryName()));
            }
            entries.forEach(entry ->
                    entry.stored(tx).ifPresent(stored -> Arrays.fill(rows.open(entry.name(), stored), (byte) 0)));
            return true;
        });
    }

    private TokenHealth token(long slot) {
        String label = "";
        try {
            TokenDescription token = slots.token(slot).orElseThrow();
            label = token.label();
            long objects = store.read(tx -> {
                long count = coverage.requireRestorable(tx, token.id());
                coverage.rows().requireIntact(tx, token.id());
                return count;
            });
            return new TokenHealth(slot, label, objects, null);
        } catch (HsmException e) {
            return new TokenHealth(slot, label, 0, String.valueOf(e.getMessage()));
        }
    }
}
