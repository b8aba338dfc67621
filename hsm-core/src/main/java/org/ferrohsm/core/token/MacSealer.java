// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.token;

import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.ferrohsm.crypto.primitive.HmacSha256;
import org.ferrohsm.store.entry.EntryKind;
import org.ferrohsm.store.entry.Sealer;
import org.ferrohsm.store.entry.StoreEntry;

/**
 * Appends an HMAC to an entry's content. An entry with a wrong one counts as missing.
 *
 * @param mac computes the HMAC of the content, bound to whatever else it is valid for
 */
public record MacSealer(UnaryOperator<byte[]> mac) implements Sealer {
    @Override
    public EntryKind.Sealing sealing() {
        return EntryKind.Sealing.MAC;
    }

    @Override
    public byte[] seal(StoreEntry<?> entry, byte[] plain) {
        return ByteBuffer.allocate(plain.length + HmacSha256.LENGTH)
                .put(plain)
                .put(mac.apply(plain))
                .array();
    }

    @Override
    public Optional<byte[]> open(StoreEntry<?> entry, byte[] stored) {
        byte[] plain = Arrays.copyOf(stored, Math.max(0, stored.length - HmacSha256.LENGTH));
        return MessageDigest.isEqual(stored, seal(entry, plain)) ? Optional.of(plain) : Optional.empty();
    }
}
