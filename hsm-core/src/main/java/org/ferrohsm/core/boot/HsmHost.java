// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.boot;

import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.ferrohsm.audit.failure.RateLimit;
import org.ferrohsm.core.admin.SealOperations;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.seal.RootEntry;
import org.ferrohsm.core.seal.SealKeySource;
import org.ferrohsm.core.seal.provider.Ceremony;
import org.ferrohsm.core.seal.provider.Unsealer;
import org.ferrohsm.core.secret.SecretBytes;
import org.ferrohsm.core.session.Caller;
import org.jspecify.annotations.Nullable;

/** A store that may still be sealed, and its runtime once one of the seals has opened. For many threads. */
public final class HsmHost implements AutoCloseable {
    private static final String OPENING = "opening the store";

    private final HsmConfig config;
    private final Consumer<String> log;
    private final Ceremony ceremony;

    /** Clients can cause as many refusals as they like. */
    private final RateLimit refusals;

    private final List<Consumer<HsmRuntime>> listeners = new ArrayList<>();

    private volatile @Nullable HsmRuntime runtime;

    /** The seals as the last attempt found them. */
    private volatile @Nullable RootEntry seals;

    private boolean closed;

    private HsmHost(HsmConfig config, Consumer<String> log, LongSupplier nanos) {
        this.config = config;
        this.log = log;
        this.refusals = new RateLimit(1, Duration.ofSeconds(1), nanos);
        this.ceremony = new Ceremony(config.seals(), nanos);
    }

    /**
     * Opens the store if one of its automatic seals works, and otherwise logs why not.
     *
     * @throws HsmException for any other problem, and if a store with only the default seal lacks its key
     */
    public static HsmHost start(HsmConfig config, Consumer<String> log, LongSupplier nanos) {
        HsmHost host = new HsmHost(config, log, nanos);
        boolean hadKey = Files.exists(config.sealKeyFile());
        host.attempt(config.unsealer(), why -> log.accept(String.valueOf(why.getMessage())))
                .ifPresent(host::publish);
        if (!hadKey && Files.exists(config.sealKeyFile())) {
            log.accept("created the seal key " + config.sealKeyFile()
                    + ": copy it to a safe place, because neither the store nor its backups open without it");
        }
        return host;
    }

    /** Opens the store or fails, for a process that nobody could unseal. */
    public static HsmHost open(HsmConfig config) {
        HsmHost host = new HsmHost(config, line -> {}, System::nanoTime);
        host.publish(HsmRuntime.open(config));
        return host;
    }

    /** What calls fail with until the store is open. */
    public static HsmException sealed() {
        return Fault.DEVICE_ERROR.because(
                "the daemon is sealed: see `ferrohsm seal status`, and open it with `ferrohsm seal unseal`");
    }

    public HsmConfig config() {
        return config;
    }

    /** Also true for an open store whose root key was rotated elsewhere, while no seal opens here. */
    public boolean isSealed() {
        HsmRuntime open = runtime;
        return open == null || open.seals().isKeyMissing();
    }

    /** The runtime, or the failure {@link #sealed}. */
    public HsmRuntime runtime() {
        HsmRuntime open = runtime;
        if (open == null) {
            throw sealed();
        }
        return open;
    }

    /** Calls {@code listener} now if the store is open, and just before clients get to use it each time that it opens. */
    public synchronized void whenOpen(Consumer<HsmRuntime> listener) {
        listeners.add(listener);
        ifOpen(listener);
    }

    /** Runs {@code action} if the store is open, and keeps it open meanwhile. */
    public synchronized void ifOpen(Consumer<HsmRuntime> action) {
        if (runtime != null) {
            action.accept(runtime());
        }
    }

    /** Closes the store until {@link #reopen}. Nobody may be using it. */
    public synchronized void closeStore() {
        HsmRuntime open = runtime;
        runtime = null;
        if (open != null) {
            open.close();
        }
    }

    /** Opens the store if it is closed, or fails as {@link #open} does. */
    public synchronized void reopen() {
        if (runtime == null) {
            publish(HsmRuntime.open(config));
        }
    }

    public SealOperations.Status status() {
        return runtime == null
                ? new SealOperations.Status(true, ceremony.progress(Objects.requireNonNull(seals)))
                : runtime().seals().status();
    }

    /** See {@link SealOperations#check}. */
    public List<SealOperations.Check> check() {
        return runtime == null
                ? Objects.requireNonNull(seals).slots().stream()
                        .map(config.seals()::check)
                        .toList()
                : runtime().seals().check();
    }

    /** See {@link SealOperations#unseal}. */
    public SealOperations.Status unseal(Caller caller, SecretBytes secret) {
        if (secret.length() == 0) {
            throw Fault.ARGUMENTS_BAD.because("enter a passphrase or a share");
        }
        synchronized (ceremony) {
            try {
                if (runtime == null) {
                    attempt(
                                    ceremony.with(secret, caller.account()),
                                    reason -> log.accept("accepted a share from " + caller.account()))
                            .ifPresent(opened -> recordAndPublish(opened, caller));
                } else {
                    return runtime().seals().unseal(caller, secret);
                }
            } catch (HsmException e) {
                if (refusals.tryAcquire()) {
                    log.accept(caller.account() + " could not unseal: " + e.getMessage());
                }
                throw e;
            }
        }
        return status();
    }

    private void recordAndPublish(HsmRuntime opened, Caller caller) {
        StoreOpener.recordUnsealing(opened, caller.actor(), ceremony.outcome());
        publish(opened);
        ceremony.close();
    }

    /** Tries the automatic seals again. Holds no lock meanwhile, so a server that hangs does not keep people waiting. */
    void retry() {
        if (runtime != null) {
            runtime().seals().status();
            return;
        }
        ceremony.forgetExpired();
        attempt(config.unsealer(), why -> config.failures().failed(OPENING, why))
                .ifPresent(opened -> {
                    config.failures().succeeded(OPENING);
                    publish(opened);
                    ceremony.close();
                });
    }

    private Optional<HsmRuntime> attempt(SealKeySource source, Consumer<HsmException> whySealed) {
        if (seals != null && new HsmSeals(config).peek().isEmpty()) {
            // Opening it would create an empty store with a key file, and serve that.
            throw Fault.DEVICE_ERROR.because("the store has disappeared while the daemon was sealed: restore it");
        }
        try {
            Surroundings surroundings = config.surroundings();
            HsmRuntime opened = RuntimeOpener.open(config, source, surroundings.clock(), surroundings::nanos);
            source.attestedSeal().ifPresent(seal -> {
                StoreOpener.recordUnsealing(opened, Machine.actor("attestation"), seal);
                log.accept("opened the seal " + seal);
            });
            return Optional.of(opened);
        } catch (HsmException e) {
            seals = Unsealer.stillSealed(e).orElseThrow(() -> e);
            whySealed.accept(e);
            return Optional.empty();
        }
    }

    private synchronized void publish(HsmRuntime opened) {
        if (closed || runtime != null) {
            opened.close();
            return;
        }
        for (Consumer<HsmRuntime> listener : listeners) {
            listener.accept(opened);
        }
        runtime = opened;
    }

    @Override
    public void close() {
        ceremony.close();
        synchronized (this) {
            closed = true;
            ifOpen(HsmRuntime::close);
        }
    }
}
