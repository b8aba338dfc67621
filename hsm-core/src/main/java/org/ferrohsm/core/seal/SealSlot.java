// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.seal;

import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.Optional;
import java.util.UUID;
import org.ferrohsm.core.fault.Fault;

/**
 * One seal as it is stored.
 *
 * @param wrappedKey the seal key, as its provider wrapped it
 * @param wrappedRoot the root key under the seal key: a {@link WrappedRoot}
 */
public record SealSlot(String name, SealType type, byte[] wrappedKey, byte[] wrappedRoot) {
    /** The seal whose key is in {@code seal.key.file}. */
    public static final String DEFAULT = "default";

    static final int MAX_WRAPPED_KEY = 4096;

    /** Returns the default seal, whose file has the seal key itself. */
    static SealSlot ofDefault(byte[] wrappedRoot) {
        return new SealSlot(DEFAULT, SealType.FILE, new byte[0], wrappedRoot);
    }

    /** Names become file names, so they can contain neither dots nor slashes. */
    public static String requireName(String name) {
        if (!name.matches("[a-z0-9][a-z0-9-]{0,31}")) {
            throw Fault.ARGUMENTS_BAD.because(
                    "a seal's name must have 1 to 32 lower-case letters, digits and hyphens, and cannot start with a hyphen");
        }
        return name;
    }

    /** Makes a seal for {@code root}, and checks that the provider can open it again. */
    public static SealSlot create(
            String name, SealType type, SealProvider provider, RootKey root, SecureRandom random) {
        SealSlot slot = wrap(name, type, provider, root, random);
        slot.open(provider).close();
        return slot;
    }

    /** The same without the check, for a seal that only other machines can open. */
    public static SealSlot wrap(String name, SealType type, SealProvider provider, RootKey root, SecureRandom random) {
        try (SealKey key = new SealKey(provider.newKey(random), provider.location())) {
            byte[] wrapped = provider.wrap(key.bytes(), context(root.storeId(), name));
            if (wrapped.length > MAX_WRAPPED_KEY) {
                throw Fault.DEVICE_ERROR.because(provider.location() + " returned a ciphertext of more than 4 KiB");
            }
            return new SealSlot(name, type, wrapped, root.wrap(key, random));
        }
    }

    /** The root key in this seal, with which the caller still has to {@linkplain RootEntry#verify verify} the entry. */
    public RootKey open(SealProvider provider) {
        WrappedRoot root = root();
        try (SealKey key =
                new SealKey(provider.unwrap(wrappedKey, context(root.storeId(), name)), provider.location())) {
            if (!root.isSealedWith(key)) {
                throw Fault.DEVICE_ERROR.because(
                        "the key from " + provider.location() + " is not the one that the seal was made with");
            }
            RootKey opened = RootKey.unwrap(wrappedRoot, key, "the seal " + name);
            return type.isManual() ? opened.remembering(key) : opened;
        }
    }

    /** The root key in this seal, if people entered its passphrase or shares to get {@code earlier}. */
    public Optional<RootKey> reopen(RootKey earlier) {
        return earlier.enteredKey()
                .filter(root()::isSealedWith)
                .map(key -> RootKey.unwrap(wrappedRoot, key, "the seal " + name));
    }

    /** This seal with another root key, and the passphrase or shares that were entered to get {@code opened}. */
    public SealSlot rewrap(RootKey opened, RootKey next, SecureRandom random) {
        SealKey key = opened.enteredKey().filter(root()::isSealedWith).orElseThrow();
        return new SealSlot(name, type, wrappedKey, next.wrap(key, random));
    }

    /** Identifies the seal key without revealing it. */
    public String fingerprint() {
        return HexFormat.of().formatHex(root().fingerprint());
    }

    WrappedRoot root() {
        return WrappedRoot.parse(wrappedRoot, "the seal " + name);
    }

    /** What the provider has bound the wrapped key to. */
    public String context() {
        return context(root().storeId(), name);
    }

    private static String context(UUID store, String name) {
        return store + "/" + name;
    }
}
