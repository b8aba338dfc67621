// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.token;

import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.util.Optional;
import org.ferrohsm.core.seal.RootKey;
import org.ferrohsm.core.seal.RootLabel;
import org.ferrohsm.core.secret.SecretBytes;
import org.ferrohsm.crypto.primitive.Binding;
import org.ferrohsm.crypto.primitive.Envelope;
import org.ferrohsm.crypto.primitive.Hkdf;
import org.ferrohsm.store.entry.EntryKind;
import org.ferrohsm.store.entry.Sealer;
import org.ferrohsm.store.entry.StoreEntry;

/** Seals each entry under a key of its own, derived from the root key for one purpose. An entry that does not open is DEVICE_ERROR. */
record StateSealer(RootKey root, String purpose, SecureRandom random) implements Sealer {
    @Override
    public EntryKind.Sealing sealing() {
        return EntryKind.Sealing.STATE_KEY;
    }

    @Override
    public byte[] seal(StoreEntry<?> entry, byte[] plain) {
        try (SecretBytes key = key(entry)) {
            return Envelope.seal(key, new byte[0], plain, random);
        }
    }

    @Override
    public Optional<byte[]> open(StoreEntry<?> entry, byte[] stored) {
        try (SecretBytes key = key(entry)) {
            return Optional.of(
                    Envelope.open(key, new byte[0], stored, "entry " + entry.name() + " of token " + entry.scope()));
        }
    }

    private SecretBytes key(StoreEntry<?> entry) {
        return Hkdf.key(
                root.key(RootLabel.STATE),
                Binding.of(purpose).with(entry.scope()).with(entry.name().getBytes(StandardCharsets.US_ASCII)));
    }
}
