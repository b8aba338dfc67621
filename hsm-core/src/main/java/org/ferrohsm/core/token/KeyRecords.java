// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.token;

import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.Optional;
import java.util.UUID;
import org.ferrohsm.core.attribute.AttributeSet;
import org.ferrohsm.core.seal.RootKey;
import org.ferrohsm.core.seal.RootLabel;
import org.ferrohsm.core.secret.SecretBytes;
import org.ferrohsm.crypto.object.HsmObject;
import org.ferrohsm.crypto.primitive.Binding;
import org.ferrohsm.crypto.primitive.Hkdf;
import org.ferrohsm.crypto.primitive.HmacSha256;
import org.ferrohsm.store.api.StoreReader;
import org.ferrohsm.store.api.StoreWriter;
import org.ferrohsm.store.entry.EntryKind;
import org.ferrohsm.store.entry.Sealer;
import org.ferrohsm.store.entry.StoreEntry;

/**
 * The token's records of governed keys, by which their protection outlasts them (docs/spec/seal.md). Like the policy, these entries
 * stay when the token is initialised again.
 */
public final class KeyRecords {

    private static final int NAME = 16;

    /** What a record is found by. */
    public enum By {
        NAME,
        ID,
        VALUE
    }

    private final RootKey root;
    private final Sealer sealer;

    public KeyRecords(RootKey root, SecureRandom random) {
        this.root = root;
        this.sealer = new StateSealer(root, "ferrohsm key record", random);
    }

    /**
     * A record, empty if there is none.
     *
     * @throws org.ferrohsm.core.fault.HsmException DEVICE_ERROR if the entry has been changed or damaged
     */
    public Optional<AttributeSet> get(StoreReader tx, UUID token, By by, byte[] subject) {
        return entry(token, by, subject).get(tx, sealer);
    }

    public void put(StoreWriter tx, UUID token, By by, byte[] subject, AttributeSet record) {
        entry(token, by, subject).put(tx, sealer, record);
    }

    public void remove(StoreWriter tx, UUID token, By by, byte[] subject) {
        entry(token, by, subject).remove(tx);
    }

    /** What stands for the value of a private or secret key. Its copies have the same. */
    public byte[] valueOf(UUID token, HsmObject key) {
        return HexFormat.of().parseHex(KeyBindings.valueName(root, token, key));
    }

    private StoreEntry<AttributeSet> entry(UUID token, By by, byte[] subject) {
        try (SecretBytes naming = Hkdf.key(
                root.key(RootLabel.STATE),
                Binding.of("ferrohsm key record name").with(token))) {
            byte[] digest =
                    HmacSha256.of(naming, Binding.of(by.name()).with(subject).bytes());
            return EntryKind.KEY_RECORD
                    .in(token, HexFormat.of().formatHex(digest, 0, NAME))
                    .as(ObjectCodec.attributes(token));
        }
    }
}
