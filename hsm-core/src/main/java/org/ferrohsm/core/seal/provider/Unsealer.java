// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.seal.provider;

import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.seal.RootEntry;
import org.ferrohsm.core.seal.RootKey;
import org.ferrohsm.core.seal.SealKey;
import org.ferrohsm.core.seal.SealKeySource;
import org.ferrohsm.core.seal.SealProvider;
import org.ferrohsm.core.seal.SealSlot;
import org.ferrohsm.core.seal.SealType;
import org.jspecify.annotations.Nullable;

/** Opens a store or a backup with any one of its seals. */
public final class Unsealer implements SealKeySource {
    private final SealProviders providers;
    private final SealKeySource defaultKey;
    private final @Nullable Function<List<SealSlot>, Optional<RootKey>> manual;
    private volatile @Nullable String attested;

    /** Uses the seals that need no people. */
    public Unsealer(SealProviders providers) {
        this(providers, null);
    }

    Unsealer(SealProviders providers, @Nullable Function<List<SealSlot>, Optional<RootKey>> manual) {
        this.providers = providers;
        this.defaultKey = providers.defaultKey();
        this.manual = manual;
    }

    /** The seals, if {@code failure} only says that none of them has opened yet. */
    public static Optional<RootEntry> stillSealed(HsmException failure) {
        return failure.getCause() instanceof SealedException sealed ? Optional.of(sealed.entry) : Optional.empty();
    }

    @Override
    public RootKey open(RootEntry entry, String location) {
        requireAllowed(entry, location);
        if (manual == null && entry.hasOnlyDefaultSeal()) {
            try {
                return SealKeySource.super.open(entry, location);
            } catch (HsmException e) {
                throw e.fault() == Fault.GENERAL_ERROR ? sealed(entry, String.valueOf(e.getMessage())) : e;
            }
        }
        RootKey root = manual == null
                ? openAutomatically(entry, location)
                : manual.apply(entry.slots()).orElseThrow(() -> sealed(entry, location + " needs more shares"));
        return root.verifying(entry, location);
    }

    private void requireAllowed(RootEntry entry, String location) {
        AllowedSeals allowed = providers.settings().allowed();
        for (SealSlot slot : entry.slots()) {
            if (!allowed.allows(slot)) {
                throw Fault.GENERAL_ERROR.because(location + " has the " + slot.type() + " seal " + slot.name()
                        + ", which " + allowed + " does not allow: lift that setting until you have removed the seal");
            }
        }
    }

    private RootKey openAutomatically(RootEntry entry, String location) {
        List<String> reasons = new ArrayList<>();
        String advice = "Repair one of its seals";
        for (SealSlot slot : entry.slots().stream()
                .sorted(Comparator.comparing(SealSlot::type))
                .toList()) {
            if (slot.type().isManual()) {
                reasons.add(slot.name() + " " + SealProviders.needs(slot));
                advice = isStore(location)
                        ? "Add --secret to the command. If a daemon is waiting to be unsealed, run `ferrohsm seal unseal`"
                        : "Add --secret to the command, once for each share or passphrase";
                continue;
            }
            try {
                return open(slot);
            } catch (HsmException e) {
                reasons.add(slot.name() + ": " + e.getMessage());
            }
        }
        throw sealed(entry, location + " is sealed (" + String.join("; ", reasons) + "). " + advice);
    }

    /** A backup's location is a path or a bucket. Unsealing a daemon does not open it. */
    private static boolean isStore(String location) {
        return location.matches("(?s)(sqlite:|postgres|memory).*");
    }

    private RootKey open(SealSlot slot) {
        SealProvider provider = providers.automatic(slot.name(), slot.type());
        RootKey root = slot.open(provider);
        if (provider instanceof AttestedProvider attesting) {
            providers.attested().remember(slot, attesting);
            attested = slot.name() + " (" + provider.location() + ")";
        }
        return root;
    }

    @Override
    public Optional<String> attestedSeal() {
        return Optional.ofNullable(attested);
    }

    private static HsmException sealed(RootEntry entry, String message) {
        return Fault.GENERAL_ERROR.because(message, new SealedException(entry));
    }

    @Override
    public SealKey load() {
        return defaultKey.load();
    }

    @Override
    public SealKey loadOrCreate(SecureRandom random) {
        AllowedSeals allowed = providers.settings().allowed();
        if (!allowed.allows(SealType.FILE)) {
            throw Fault.GENERAL_ERROR.because(
                    "the store is empty, and " + allowed + " does not allow a key file: run `ferrohsm seal init`");
        }
        return defaultKey.loadOrCreate(random);
    }

    @Override
    public String location() {
        return defaultKey.location();
    }

    private static final class SealedException extends Exception {
        private static final long serialVersionUID = 1L;
        private final transient RootEntry entry;

        SealedException(RootEntry entry) {
            this.entry = entry;
        }
    }
}
