// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.seal;

import java.security.SecureRandom;
import java.util.Objects;
import java.util.stream.Stream;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.secret.SecretBytes;

/**
 * Opens the root key of a backup or an old copy of a running store. The store's own root keys need no seal, so a change of seals does
 * not matter. Any other needs one of the seals of its time.
 *
 * @param secrets what people have entered. The text of a seal key's file is tried here, and all else by {@code seals}
 */
public record EarlierRoots(RootKeys running, SecretBytes secrets, SealKeySource seals) implements SealKeySource {
    /** For work that nobody enters a secret for. */
    public EarlierRoots(RootKeys running, SealKeySource seals) {
        this(running, SecretBytes.adopt(new byte[0]), seals);
    }

    @Override
    public RootKey open(RootEntry entry, String location) {
        if (!entry.slots().get(0).root().storeId().equals(running.first().storeId())) {
            throw Fault.DATA_INVALID.because(
                    location
                            + " is from another store, and keys come back only to their own: restore it elsewhere, and use `ferrohsm key wrap`");
        }
        // A restore from before a rotation, and a second rotation, give two keys one version.
        return Stream.of(running.current(), running.previous(), running.first())
                .filter(Objects::nonNull)
                .filter(entry::isOf)
                .findFirst()
                .map(RootKey::copy)
                .orElseGet(() -> unseal(entry, location));
    }

    private RootKey unseal(RootEntry entry, String location) {
        try {
            return GivenSealKey.open(secrets, entry, location).orElseGet(() -> seals.open(entry, location));
        } catch (HsmException e) {
            throw Fault.DEVICE_ERROR.because(
                    location + " has version " + entry.version()
                            + " of the root key, which this store does not have. Give a seal of that time with --secret:"
                            + " its passphrase, its shares, or file:PATH for its key file (" + e.getMessage() + ")",
                    e);
        }
    }

    @Override
    public SealKey load() {
        return seals.load();
    }

    @Override
    public SealKey loadOrCreate(SecureRandom random) {
        return load();
    }

    @Override
    public String location() {
        return seals.location();
    }
}
