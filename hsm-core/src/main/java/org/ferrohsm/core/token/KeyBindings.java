// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.token;

import java.math.BigInteger;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.UUID;
import org.ferrohsm.core.attribute.AttributeSet;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.ck.Ckk;
import org.ferrohsm.core.ck.Cko;
import org.ferrohsm.core.seal.RootKey;
import org.ferrohsm.core.seal.RootLabel;
import org.ferrohsm.core.secret.SecretBytes;
import org.ferrohsm.crypto.object.HsmObject;
import org.ferrohsm.crypto.object.KeyState;
import org.ferrohsm.crypto.object.KeyStatus;
import org.ferrohsm.crypto.object.SharedKey;
import org.ferrohsm.crypto.primitive.Binding;
import org.ferrohsm.crypto.primitive.Hkdf;
import org.ferrohsm.crypto.primitive.HmacSha256;
import org.ferrohsm.store.api.StoreReader;
import org.ferrohsm.store.api.StoreWriter;
import org.ferrohsm.store.entry.EntryCodec;
import org.ferrohsm.store.entry.EntryKind;
import org.ferrohsm.store.entry.Sealer;
import org.ferrohsm.store.entry.StoreEntry;

/**
 * The attributes that apply to a key's value, whichever object has it. They are in one sealed entry, found by a keyed digest of the
 * value (docs/spec/seal.md), so they also apply to copies in other programs' memory.
 */
public final class KeyBindings {

    private static final int NAME = 16;
    private static final List<KeyState> STRICTER = List.of(KeyState.RETIRED, KeyState.SUSPENDED, KeyState.COMPROMISED);

    private final RootKey root;
    private final Sealer sealer;

    /** Keyed by {@code root}, with nonces from {@code random}. */
    public KeyBindings(RootKey root, SecureRandom random) {
        this.root = root;
        this.sealer = new StateSealer(root, "ferrohsm key binding", random);
    }

    /**
     * What binds a key, whichever object has it.
     *
     * @throws org.ferrohsm.core.fault.HsmException DEVICE_ERROR if the entry has been changed or damaged
     */
    public AttributeSet of(StoreReader tx, UUID token, HsmObject key) {
        return entry(token, key).get(tx, sealer).orElse(AttributeSet.EMPTY);
    }

    /** Puts what binds the value from now on in place of what did. */
    void put(StoreWriter tx, UUID token, HsmObject key, AttributeSet binding) {
        entry(token, key).put(tx, sealer, binding);
    }

    /** Adds what an earlier copy of the store knew, except for the state: that would change the key's copies. */
    public void addEarlier(StoreWriter tx, UUID token, HsmObject key, AttributeSet earlier) {
        AttributeSet known = of(tx, token, key);
        AttributeSet both = KeyStatus.ofValue(known)
                .appliedTo(earlier.toBuilder().putAll(known).build());
        if (!earlier.asMap().isEmpty()) {
            put(tx, token, key, both);
        }
    }

    /**
     * Adds what binds a value in another history, and gives it the stricter of both states.
     *
     * @param mayLoosen whether only the other history has changed it, so that its state counts in any case
     */
    void merge(StoreWriter tx, StoreReader other, UUID token, String valueName, boolean mayLoosen) {
        StoreEntry<AttributeSet> entry =
                EntryKind.KEY_BINDING.in(token, valueName).as(ObjectCodec.attributes(token));
        AttributeSet ours = entry.get(tx, sealer).orElse(AttributeSet.EMPTY);
        AttributeSet theirs = entry.get(other, sealer).orElse(ours);
        AttributeSet.Builder both =
                mayLoosen ? ours.toBuilder().putAll(theirs) : theirs.toBuilder().putAll(ours);
        if (theirs.contains(Cka.CKA_TRUSTED) && !theirs.flag(Cka.CKA_TRUSTED)) {
            both.put(Cka.CKA_TRUSTED, false);
        }
        KeyStatus here = KeyStatus.ofValue(ours);
        KeyStatus there = KeyStatus.ofValue(theirs);
        KeyStatus stricter = STRICTER.indexOf(there.state()) > STRICTER.indexOf(here.state()) ? there : here;
        // The state must be newer than those in the key's rows, which can come from either history.
        entry.put(
                tx,
                sealer,
                mayLoosen || here.equals(there)
                        ? both.build()
                        : here.orNewer(there).next(stricter.state(), 0).appliedTo(both.build()));
    }

    /** Fails with DEVICE_ERROR unless the entry with this {@link #valueName} opens. */
    public void check(StoreReader tx, UUID token, String value) {
        entry(token, value).get(tx, sealer);
    }

    /** Replaces a damaged entry. It may have stopped the value or withdrawn its trust, so the new one does both. */
    public void replaceDamaged(StoreWriter tx, UUID token, String value, long now) {
        AttributeSet untrusted =
                AttributeSet.EMPTY.toBuilder().put(Cka.CKA_TRUSTED, false).build();
        entry(token, value).put(tx, sealer, new KeyStatus(KeyState.SUSPENDED, now).appliedTo(untrusted));
        EntryKind.KEY_STATE_STAMP.in(token).as(EntryCodec.NUMBER).put(tx, now | 1);
    }

    /** Forgets all values of a token, whose objects have been removed. */
    static void clear(StoreWriter tx, UUID token) {
        EntryKind.KEY_BINDING.removeAll(tx, token);
    }

    private StoreEntry<AttributeSet> entry(UUID token, HsmObject key) {
        return entry(token, valueName(root, token, key));
    }

    private static StoreEntry<AttributeSet> entry(UUID token, String value) {
        return EntryKind.KEY_BINDING.in(token, value).as(ObjectCodec.attributes(token));
    }

    /**
     * A name for the value of a key, which its copies share and from which nobody learns it. Both halves of an
     * RSA pair have one, by their modulus. A shared key has that of its public key, which stays in every epoch.
     */
    public static String valueName(RootKey root, UUID token, HsmObject key) {
        try (SecretBytes naming = Hkdf.key(
                root.key(RootLabel.STATE), Binding.of("ferrohsm key value").with(token))) {
            byte[] digest = key.keyType() == Ckk.CKK_RSA
                    ? HmacSha256.of(naming, new BigInteger(1, key.attributes().bytes(Cka.CKA_MODULUS)).toByteArray())
                    : SharedKey.is(key.attributes()) || key.objectClass() == Cko.CKO_PUBLIC_KEY
                            ? HmacSha256.of(
                                    naming,
                                    Binding.of("ferrohsm shared key")
                                            .with(key.attributes().bytes(Cka.CKA_PUBLIC_KEY_INFO))
                                            .bytes())
                            : HmacSha256.ofSecret(naming, key.firstSecret());
            return HexFormat.of().formatHex(Arrays.copyOf(digest, NAME));
        }
    }
}
