// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.seal.rotation;

import java.security.SecureRandom;
import java.util.List;
import org.ferrohsm.core.seal.RootKey;
import org.ferrohsm.core.seal.RootKeys;
import org.ferrohsm.core.seal.SealKeySource;
import org.ferrohsm.core.seal.SealSlot;
import org.ferrohsm.core.seal.SealType;
import org.ferrohsm.core.seal.provider.SealProviders;
import org.ferrohsm.core.secret.SecretBytes;
import org.ferrohsm.store.api.TokenStore;

/** Rotates the root key of a store with only a key file, without approvals or records. */
public final class Rotations {
    private static final SecureRandom RANDOM = new SecureRandom();

    private Rotations() {}

    public static LayeredStore open(TokenStore raw, SealKeySource seal) {
        return new LayeredStore(raw, RootKeys.open(raw, seal, RANDOM), seal, () -> 0, RANDOM);
    }

    public static void start(LayeredStore store, SealProviders providers) {
        RootKeys keys = store.keys();
        try (RootKey next = keys.current().successor(RANDOM)) {
            SealSlot slot = providers
                    .create(SealSlot.DEFAULT, SealType.FILE, SecretBytes.adopt(new byte[0]), next)
                    .slot();
            store.offer(next);
            store.write(tx -> keys.startRotation(List.of(slot), next, RANDOM).replace(tx, keys.entry()));
        }
    }

    /** Makes a new pass of at most so many batches; returns whether the rotation has ended. */
    public static boolean advance(LayeredStore store, int batches) {
        Reencryption pass = new Reencryption(store, store.keys());
        for (int i = 0; i < batches && store.keys().isRotating(); i++) {
            pass.step((tx, keys) -> keys.endRotation(RANDOM).replace(tx, keys.entry()));
        }
        return !store.keys().isRotating();
    }

    public static void rotate(LayeredStore store, SealProviders providers) {
        start(store, providers);
        advance(store, Integer.MAX_VALUE);
    }
}
