// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.token;

import java.security.MessageDigest;
import java.util.Locale;
import java.util.UUID;
import org.ferrohsm.core.secret.SecretBytes;
import org.ferrohsm.crypto.primitive.Binding;
import org.ferrohsm.crypto.primitive.HmacSha256;
import org.ferrohsm.store.api.StoreReader;
import org.ferrohsm.store.api.StoreWriter;

/**
 * The entry which says that only its person knows a PIN. It is a code over the wrapped key, so it fits no other PIN, whichever
 * release sets that. Whoever hides or replaces it only makes the PIN count as one that the SO may know.
 */
record PinConfirmation(UUID token, Holder holder) {
    boolean covers(StoreReader tx, SecretBytes key, byte[] wrapped) {
        return tx.entry(token, name())
                .filter(stored -> MessageDigest.isEqual(stored, code(key, wrapped)))
                .isPresent();
    }

    void put(StoreWriter tx, SecretBytes key, byte[] wrapped) {
        tx.putEntry(token, name(), code(key, wrapped));
    }

    void remove(StoreWriter tx) {
        tx.removeEntry(token, name());
    }

    private String name() {
        return "own-pin/" + holder.role().name().toLowerCase(Locale.ROOT) + "/" + holder.name();
    }

    private byte[] code(SecretBytes key, byte[] wrapped) {
        return HmacSha256.of(
                key, Binding.of("ferrohsm own pin").with(token).with(wrapped).bytes());
    }
}
