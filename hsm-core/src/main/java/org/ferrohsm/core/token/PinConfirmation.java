// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.token;

import java.util.UUID;
import org.ferrohsm.core.secret.SecretBytes;
import org.ferrohsm.crypto.primitive.Binding;
import org.ferrohsm.crypto.primitive.HmacSha256;
import org.ferrohsm.store.api.StoreReader;
import org.ferrohsm.store.api.StoreWriter;
import org.ferrohsm.store.entry.EntryKind;
import org.ferrohsm.store.entry.Sealer;
import org.ferrohsm.store.entry.StoreEntry;

/**
 * The entry which says that only its person knows a PIN. It is a code over the wrapped key, so it fits no other PIN, whichever
 * release sets that. Whoever hides or replaces it only makes the PIN count as one that the SO may know.
 */
record PinConfirmation(UUID token, Holder holder) {
    boolean covers(StoreReader tx, SecretBytes key, byte[] wrapped) {
        return entry().get(tx, sealer(key, wrapped))
                .filter(content -> content.length == 0)
                .isPresent();
    }

    void put(StoreWriter tx, SecretBytes key, byte[] wrapped) {
        entry().put(tx, sealer(key, wrapped), new byte[0]);
    }

    void remove(StoreWriter tx) {
        entry().remove(tx);
    }

    private StoreEntry<byte[]> entry() {
        return EntryKind.OWN_PIN.in(token, LoginMark.id(holder));
    }

    private Sealer sealer(SecretBytes key, byte[] wrapped) {
        return new MacSealer(empty -> HmacSha256.of(
                key, Binding.of("ferrohsm own pin").with(token).with(wrapped).bytes()));
    }
}
