// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.boot;

import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.ferrohsm.core.named.NamedKeys;
import org.ferrohsm.core.protection.Deployment;
import org.ferrohsm.core.protection.Protection;
import org.ferrohsm.core.seal.SealType;
import org.ferrohsm.core.session.Application;
import org.ferrohsm.core.session.Caller;
import org.ferrohsm.platform.Accounts;
import org.jspecify.annotations.Nullable;

/** What the verdict on protected keys learns from an open store, its configuration and the process that serves it. */
final class ProtectionParts implements Protection.Sources {
    /** What a daemon calls {@code ferrohsm serve}. */
    private static final String SERVICE = "pkcs11 serve";

    private final String account;
    private final HsmRuntime runtime;
    private final Clock clock;
    private final Protection protection;

    /** Null unless this is the machine's daemon. A reload changes the settings. */
    private volatile @Nullable Supplier<DaemonSettings> daemon;

    ProtectionParts(HsmRuntime runtime, NamedKeys named, Clock clock) {
        this.runtime = runtime;
        this.clock = clock;
        account = runtime.config().surroundings().account();
        protection = new Protection(named, runtime.store(), this);
    }

    Protection protection() {
        return protection;
    }

    void servedBy(Supplier<DaemonSettings> settings) {
        daemon = settings;
    }

    @Override
    public Optional<Protection.TokenFacts> token(long slot, UUID token) {
        return runtime.governance().activePolicy(token).map(active -> {
            runtime.store().read(tx -> {
                runtime.anchoring().requireRunning(tx);
                return runtime.stateRoot().current(tx, token);
            });
            ClientServices services = runtime.clientServices();
            return new Protection.TokenFacts(
                    active,
                    runtime.slots().profile(slot),
                    services.review().pinHolders(token),
                    services.clients().list(token),
                    services.review().unconfirmedOwners(token).keySet(),
                    services.review().unapprovedCredentials(token));
        });
    }

    @Override
    public Deployment deployment() {
        HsmConfig config = runtime.config();
        Optional<DaemonSettings> served = Optional.ofNullable(daemon).map(Supplier::get);
        Map<String, Optional<Instant>> anchors = new TreeMap<>();
        config.anchorsElsewhere()
                .forEach(name -> anchors.put(name, runtime.anchoring().lastCompared(name)));
        return new Deployment(
                account,
                served.filter(settings -> admitsOthers(settings.allow() + " " + settings.officers()))
                        .isPresent(),
                config.values().isStoreInMemory()
                        || !config.values()
                                .environment()
                                .getOrDefault("FERROHSM_STORE", "")
                                .isEmpty(),
                served.filter(settings -> admitsOthers(settings.officers())).isPresent()
                        && runtime.governance().officersApplyFirst(),
                serviceAccounts(),
                Stream.concat(
                                config.storeFile().stream(),
                                runtime.seals().secretFiles(type -> type == SealType.FILE).stream())
                        .toList(),
                runtime.seals().secretFiles(type -> type != SealType.FILE),
                runtime.storedLog().keyFile(),
                anchors,
                clock.instant());
    }

    Set<String> serviceAccounts() {
        return runtime.applications().stream()
                .map(Application::caller)
                .filter(caller -> caller.program().equals(SERVICE))
                .map(Caller::account)
                .collect(Collectors.toSet());
    }

    /** Whether a list of users and groups has more than root and the daemon's own user. */
    private boolean admitsOthers(String names) {
        List<String> owners = List.of("uid:0", account);
        return Stream.of(names.split("[ \t,]+", -1))
                .filter(name -> !name.isEmpty())
                .anyMatch(name -> name.startsWith("@")
                        || !owners.contains(Accounts.ofUser(name).orElse("uid:" + name)));
    }
}
