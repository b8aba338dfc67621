// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.boot;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.ferrohsm.audit.log.StoreSource;
import org.ferrohsm.audit.record.AuditEvent;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.governance.ledger.Coverage;
import org.ferrohsm.core.seal.RootEntry;
import org.ferrohsm.core.seal.RootKey;
import org.ferrohsm.core.seal.RootKeys;
import org.ferrohsm.core.seal.SealKeySource;
import org.ferrohsm.core.seal.rotation.LayeredStore;
import org.ferrohsm.core.token.Transactions;
import org.ferrohsm.store.api.Scopes;
import org.ferrohsm.store.api.StoreException;
import org.ferrohsm.store.api.StoreReader;
import org.ferrohsm.store.api.StoreWriter;
import org.ferrohsm.store.api.TokenRow;
import org.ferrohsm.store.api.TokenStore;
import org.ferrohsm.store.entry.EntryKind;

/**
 * Fills an empty store with the rows of one that its log no longer vouches for, and begins a new log (ADR 79). It changes nothing in
 * the damaged store. Only who has a seal and can open both stores can do this: the daemon does not offer it.
 */
public final class HsmSalvage {
    /**
     * What has been salvaged.
     *
     * @param differences a sentence for each part of a token that was not as recorded
     * @param oldLog the file of the damaged store's log
     * @param newKey the file of the new log's verification key
     */
    public record Salvaged(int tokens, List<String> differences, Path oldLog, Path newKey) {}

    private HsmSalvage() {}

    /**
     * Copies the store of {@code damaged} to that of {@code target}.
     *
     * @param isPartial whether it goes on if a token cannot be salvaged whole
     * @throws org.ferrohsm.core.fault.HsmException DEVICE_ERROR if a token's governance is missing or older, so that its keys would
     *     lose their rules, or if a token would not work; ARGUMENTS_BAD if the target is not empty
     */
    public static Salvaged salvage(
            HsmConfig damaged, HsmConfig target, SealKeySource seals, String actor, boolean isPartial) {
        new StoreMaintenance(damaged, damaged.surroundings().clock()).requireExisting();
        NewLog log = new NewLog(target, actor);
        try (TokenStore raw = damaged.openStore()) {
            if (raw.read(RootKey::find).isEmpty()) {
                throw Fault.ARGUMENTS_BAD.because("the store " + raw.location() + " has no root key: restore a backup");
            }
            try (LayeredStore store = StoreOpener.unseal(damaged, raw, seals, damaged.surroundings()::nanos)) {
                return store.read(from -> {
                    Rows rows = new Rows(
                            store,
                            from,
                            isPartial,
                            damaged.surroundings().clock().millis());
                    RootKeys keys = store.keys();
                    NewLog.Begun begun = log.begin(
                            () -> RootKeys.of(RootEntry.parse(RootKey.wrapped(from), raw.location()), keys.current()),
                            seals,
                            rows);
                    return new Salvaged(rows.tokens, rows.differences, begun.oldLog(), begun.newKey());
                });
            }
        } catch (StoreException e) {
            throw Transactions.fault(e);
        }
    }

    private static final class Rows implements NewLog.Source {
        private final StoreReader from;
        private final LastStates log;
        private final List<String> differences = new ArrayList<>();
        private final boolean isPartial;
        private final long now;
        private int tokens;

        Rows(TokenStore store, StoreReader from, boolean isPartial, long now) {
            this.isPartial = isPartial;
            this.now = now;
            this.from = from;
            this.log = new LastStates(new StoreSource(store, null));
        }

        @Override
        public LastStates copy(StoreWriter tx) {
            copyEntries(tx, Scopes.STORE);
            for (TokenRow token : from.tokens()) {
                tx.insertToken(token);
                copyEntries(tx, token.id());
                from.forEachObject(token.id(), tx::insertObject);
            }
            return log;
        }

        private void copyEntries(StoreWriter tx, UUID scope) {
            for (String name : from.entryNames(scope)) {
                if (!EntryKind.belongsToLog(scope, name)) {
                    tx.putEntry(scope, name, from.entry(scope, name).orElseThrow());
                }
            }
        }

        @Override
        public void examine(StoreWriter tx, Coverage coverage) {
            log.summaries().keySet().stream()
                    .filter(token -> tx.token(token).isEmpty())
                    .forEach(token -> lose("token " + token, "its row is missing", "It has been left out"));
            for (TokenRow token : tx.tokens()) {
                UUID id = token.id();
                String name = "token in slot " + token.slot();
                Optional<String> unusable = coverage.rows().whyUnusable(tx, token);
                if (unusable.isPresent()) {
                    lose(name, unusable.get(), "It has been left out");
                    tx.deleteToken(id);
                    continue;
                }
                List<String> parts = new ArrayList<>(coverage.salvage(tx, id, log.lastChange(id), log.of(id)));
                parts.addAll(coverage.rows().mend(tx, id, now));
                parts.forEach(part -> differences.add("In the " + name + ", " + part + "."));
                coverage.rows().damageInBook(tx, id).ifPresent(why -> lose(name, why, "That damage stays"));
                tokens++;
            }
        }

        /** Notes what only a backup has, or refuses to go on without it. */
        private void lose(String token, String why, String effect) {
            String what = token + " cannot be salvaged whole (" + why + ")";
            if (!isPartial) {
                throw Fault.DEVICE_ERROR.because(
                        "the " + what + ": restore its rows in the database, run `ferrohsm backup restore`, or"
                                + " add --partial to salvage the rest (docs/runbooks/damaged-store.md)");
            }
            differences.add("The " + what + ". " + effect + ".");
        }

        @Override
        public AuditEvent.Builder name(AuditEvent.Builder event) {
            return event.detail("salvaged", 1);
        }

        @Override
        public RestoreFacts facts() {
            return RestoreFacts.ofSalvage();
        }

        @Override
        public byte[] digest() {
            return log.last();
        }

        @Override
        public String optionForStore() {
            return "";
        }
    }
}
