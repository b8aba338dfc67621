// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.boot;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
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
     * @throws org.ferrohsm.core.fault.HsmException DEVICE_ERROR if a token's governance is missing or older, so that its keys would
     *     lose their rules; ARGUMENTS_BAD if the target is not empty
     */
    public static Salvaged salvage(HsmConfig damaged, HsmConfig target, SealKeySource seals, String actor) {
        new StoreMaintenance(damaged, damaged.surroundings().clock()).requireExisting();
        NewLog log = new NewLog(target, actor);
        try (TokenStore raw = damaged.openStore()) {
            if (raw.read(RootKey::find).isEmpty()) {
                throw Fault.ARGUMENTS_BAD.because("the store " + raw.location() + " has no root key: restore a backup");
            }
            try (LayeredStore store = StoreOpener.unseal(damaged, raw, seals, damaged.surroundings()::nanos)) {
                return store.read(from -> {
                    Rows rows = new Rows(store, from);
                    RootKeys keys = store.keys();
                    NewLog.Begun begun = log.begin(
                            () -> RootKeys.of(RootEntry.parse(RootKey.wrapped(from), raw.location()), keys.current()),
                            seals,
                            rows);
                    return new Salvaged(from.tokens().size(), rows.differences, begun.oldLog(), begun.newKey());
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

        Rows(TokenStore store, StoreReader from) {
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
            for (TokenRow token : tx.tokens()) {
                coverage.salvage(tx, token.id(), log.lastChange(token.id()), log.of(token.id()))
                        .forEach(part -> differences.add("In the token in slot " + token.slot() + ", " + part + "."));
            }
        }

        @Override
        public AuditEvent.Builder name(AuditEvent.Builder event) {
            return event.detail("salvaged", 1);
        }

        @Override
        public String description() {
            return "a damaged store, whose rows were taken as they were";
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
