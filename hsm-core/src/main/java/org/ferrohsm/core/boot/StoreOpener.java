// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.boot;

import java.io.IOException;
import java.nio.file.Files;
import java.security.SecureRandom;
import java.time.Clock;
import java.util.Optional;
import java.util.function.LongSupplier;
import org.ferrohsm.audit.record.Actor;
import org.ferrohsm.audit.record.AuditAction;
import org.ferrohsm.audit.record.AuditEvent;
import org.ferrohsm.core.config.DropInStore;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.seal.RootKey;
import org.ferrohsm.core.seal.RootKeys;
import org.ferrohsm.core.seal.SealKeySource;
import org.ferrohsm.core.seal.provider.RootPin;
import org.ferrohsm.core.seal.rotation.LayeredStore;
import org.ferrohsm.core.token.Transactions;
import org.ferrohsm.core.token.UncheckedStore;
import org.ferrohsm.crypto.engine.Engines;
import org.ferrohsm.store.StoreCopy;
import org.ferrohsm.store.Stores;
import org.ferrohsm.store.api.Node;
import org.ferrohsm.store.api.StoreException;
import org.ferrohsm.store.api.TokenStore;

/** Opens the store that a configuration names, with the core's faults. */
final class StoreOpener {
    private StoreOpener() {}

    static Optional<String> refusal(TokenStore store) {
        return new UncheckedStore(store)
                .read(tx -> StoreCopy.movedTo(tx)
                        .map(successor ->
                                "the store " + store.location() + " was retired when it was copied to " + successor
                                        + ": set store to that, or repeat `ferrohsm store copy` if it did not finish")
                        .or(() -> StoreCopy.pendingFrom(tx)
                                .map(original -> "the store " + store.location() + " is an unfinished copy of "
                                        + original + ": repeat `ferrohsm store copy` with that as the store")));
    }

    /** Refuses a store that {@code ferrohsm store copy} has retired, or has not finished. */
    static TokenStore open(HsmConfig config, Clock clock, LongSupplier nanos) {
        TokenStore store = openAny(config, clock, nanos);
        try {
            refusal(store).ifPresent(reason -> {
                throw Fault.ARGUMENTS_BAD.because(reason);
            });
            return store;
        } catch (RuntimeException e) {
            store.close();
            throw e;
        }
    }

    /** Opens the root key with {@code seals}. The result takes {@code raw} over. */
    static LayeredStore unseal(HsmConfig config, TokenStore raw, SealKeySource seals, LongSupplier nanos) {
        SecureRandom random = new Engines().random();
        RootPin pin = config.seals().pin();
        if (pin.isSet() && raw.read(RootKey::find).isEmpty()) {
            pin.refuseNewStore(raw.location());
        }
        RootKeys keys = RootKeys.open(raw, seals, random);
        if (!pin.accepts(keys.current())) {
            try (keys) {
                throw pin.refusal(keys.current(), raw.location());
            }
        }
        return new LayeredStore(raw, keys, config.unsealer(), nanos, random);
    }

    /** Records that people or evidence have opened the store. If that fails, the store is closed again. */
    static void recordUnsealing(HsmRuntime opened, Actor actor, String seal) {
        AuditEvent event = AuditEvent.of(AuditAction.UNSEAL)
                .actor(actor)
                .detail("seal", seal)
                .build();
        try {
            opened.store().write(tx -> opened.auditLog().append(tx, event));
        } catch (HsmException e) {
            opened.close();
            throw e;
        }
    }

    /** Fails for a token folder with several tokens. */
    static void requireOneStore(HsmConfig config) {
        Optional<DropInStore> dropIn = config.values().dropIn();
        if (dropIn.isPresent() && config.store().equals(dropIn.get().url())) {
            throw dropIn.get().needsOneToken();
        }
    }

    /** Opens a store that is to be filled. A token's subfolder gets its file only now. */
    static TokenStore openToFill(HsmConfig config) {
        DropInStore dropIn = config.values().dropIn().orElse(null);
        if (dropIn != null && !dropIn.isWhole() && Files.notExists(dropIn.database())) {
            try {
                Stores.createTokenFile(dropIn.database());
            } catch (IOException e) {
                throw Fault.DEVICE_ERROR.because(
                        "cannot create " + dropIn.database() + " (" + e
                                + "): check the space and the permissions of its folder",
                        e);
            }
        }
        return config.openStore();
    }

    static TokenStore openAny(HsmConfig config, Clock clock, LongSupplier nanos) {
        requireOneStore(config);
        try {
            return config.isStoreRemote()
                    ? config.surroundings()
                            .connectStore(config.store(), new Node(config.node(), clock, nanos, config::nodeFolder))
                    : config.surroundings().openStore(config.store());
        } catch (IllegalArgumentException | StoreException e) {
            throw fault(e);
        }
    }

    /** For a StoreException, or the IllegalArgumentException of a URL that cannot be used. */
    static HsmException fault(RuntimeException failure) {
        return failure instanceof StoreException store
                ? Transactions.fault(store)
                : Fault.ARGUMENTS_BAD.because(String.valueOf(failure.getMessage()), failure);
    }

    static boolean lacksTables(HsmConfig config) {
        try {
            return config.isStoreRemote() && !Stores.hasTables(config.store());
        } catch (IllegalArgumentException | StoreException e) {
            throw fault(e);
        }
    }
}
