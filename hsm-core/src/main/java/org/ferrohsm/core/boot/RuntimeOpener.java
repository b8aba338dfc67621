// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.boot;

import java.time.Clock;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.ferrohsm.core.profile.Profile;
import org.ferrohsm.core.profile.ProfileRules;
import org.ferrohsm.core.seal.RootKey;
import org.ferrohsm.core.seal.SealKeySource;
import org.ferrohsm.core.seal.rotation.LayeredStore;
import org.ferrohsm.core.token.Transactions;
import org.ferrohsm.store.api.StoreException;
import org.ferrohsm.store.api.TokenStore;

/** Unseals a store and builds its runtime. If that fails, the store is closed again. */
final class RuntimeOpener {
    private RuntimeOpener() {}

    static HsmRuntime open(HsmConfig config, SealKeySource seals, Clock clock, LongSupplier nanos) {
        TokenStore raw = StoreOpener.open(config, clock, nanos);
        if (raw.needsMigration()) {
            raw.close();
            new StoreMigration(config, clock, nanos).begin(seals);
            raw = StoreOpener.open(config, clock, nanos);
        }
        return open(config, raw, seals, clock, nanos, ProfileRules::of);
    }

    /** Empty for a store without a root key, such as one that a restore has yet to fill. It stays as it is. */
    static Optional<HsmRuntime> openIfFilled(HsmConfig config) {
        TokenStore raw = config.openStore();
        boolean isFilled = false;
        try {
            isFilled = raw.read(RootKey::find).isPresent();
            return isFilled ? Optional.of(open(config, raw)) : Optional.empty();
        } finally {
            if (!isFilled) {
                raw.close();
            }
        }
    }

    /** Takes {@code raw} over, with the configuration's seals and clocks. */
    static HsmRuntime open(HsmConfig config, TokenStore raw) {
        Surroundings around = config.surroundings();
        return open(config, raw, config.unsealer(), around.clock(), around::nanos, ProfileRules::of);
    }

    /** Takes {@code raw} over. Tests give it a store of their own, or other rules for each profile. */
    static HsmRuntime open(
            HsmConfig config,
            TokenStore raw,
            SealKeySource seals,
            Clock clock,
            LongSupplier nanos,
            Function<Profile, ProfileRules> policies) {
        TokenStore store = raw;
        boolean opened = false;
        try {
            FailedSelfTests failures = new FailedSelfTests(config, clock);
            EngineParts computing = EngineParts.of(config, failures);
            LayeredStore unsealed = StoreOpener.unseal(config, store, seals, nanos);
            store = unsealed;
            HsmConfig effective =
                    TrialCopy.configOf(unsealed, config, computing.engines().random());
            HsmRuntime runtime = new HsmRuntime(effective, computing, unsealed, clock, nanos, policies);
            opened = true;
            failures.recordIn(runtime.auditLog());
            seals.enteredSeal().ifPresent(seal -> StoreOpener.recordUnsealing(runtime, Machine.actor("cli"), seal));
            return runtime;
        } catch (StoreException e) {
            throw Transactions.fault(e);
        } finally {
            if (!opened) {
                store.close();
            }
        }
    }
}
