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
import org.ferrohsm.core.token.Transactions;
import org.ferrohsm.store.api.StoreException;
import org.jspecify.annotations.Nullable;

/** A store that may still be away or sealed, and its runtime once it has opened. For many threads. */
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

    /** Why the last attempt failed, unless it only lacked a seal. */
    private volatile @Nullable HsmException obstacle;

    private boolean closed;

    private HsmHost(HsmConfig config, Consumer<String> log, LongSupplier nanos) {
        this.config = config;
        this.log = log;
        this.refusals = new RateLimit(1, Duration.ofSeconds(1), nanos);
        this.ceremony = new Ceremony(config.seals(), nanos);
    }

    /**
     * Opens the store if it can be reached and one of its automatic seals works, and otherwise logs why not.
     *
     * @throws HsmException for what waiting cannot mend, such as a wrong setting or a damaged file
     */
    public static HsmHost start(HsmConfig config, Consumer<String> log, LongSupplier nanos) {
        return start(config, log, nanos, !ServerMark.appliesToThisAccount(config));
    }

    static HsmHost start(HsmConfig config, Consumer<String> log, LongSupplier nanos, boolean mayCreate) {
        HsmHost host = new HsmHost(config, log, nanos);
        boolean hadKey = Files.exists(config.sealKeyFile());
        try {
            if (!mayCreate) {
                host.requireStore();
            }
            host.attempt(config.unsealer(), why -> log.accept(String.valueOf(why.getMessage())))
                    .ifPresent(host::publish);
        } catch (HsmException e) {
            // A file that could not be created is a wrong path, since no later attempt would create it.
            boolean isUncreated = mayCreate
                    && config.storeFile().filter(file -> !Files.exists(file)).isPresent();
            if (isUncreated || !host.canPass(e)) {
                throw e;
            }
            host.obstacle = e;
            log.accept(String.valueOf(e.getMessage()));
        }
        if (!hadKey && Files.exists(config.sealKeyFile())) {
            log.accept("created the seal key " + config.sealKeyFile()
                    + ": copy it to a safe place, because neither the store nor its backups open without it");
        }
        return host;
    }

    /** Whether a failure can end without a restart. All that a database server says can, even a refused password. */
    private boolean canPass(HsmException failure) {
        return Transactions.isUnreachable(failure)
                || failure.fault() == Fault.DEVICE_MEMORY
                || (config.isStoreRemote() && failure.getCause() instanceof StoreException);
    }

    /** Opens the store or fails, for a process that nobody could unseal. */
    public static HsmHost open(HsmConfig config) {
        HsmHost host = new HsmHost(config, line -> {}, System::nanoTime);
        host.publish(HsmRuntime.open(config));
        return host;
    }

    /** What calls fail with until the store is open. */
    public HsmException whyClosed() {
        HsmException cause = obstacle;
        return cause == null || runtime != null
                ? sealed()
                : Fault.DEVICE_ERROR.because(
                        "the daemon cannot open its store, and keeps trying: " + cause.getMessage(),
                        Objects.requireNonNullElse(cause.getCause(), cause));
    }

    /** Whether the store is closed for a reason that no share or passphrase would mend. */
    public boolean awaitsStore() {
        return runtime == null && obstacle != null;
    }

    /** What calls fail with until a seal opens. */
    public static HsmException sealed() {
        return Fault.DEVICE_ERROR.because(
                "the daemon is sealed: see `ferrohsm seal status`, and open it with `ferrohsm seal unseal`");
    }

    public HsmConfig config() {
        return config;
    }

    /** Also true while it {@link #awaitsStore}, and for an open store whose root key was rotated elsewhere, while no seal opens here. */
    public boolean isSealed() {
        HsmRuntime open = runtime;
        return open == null || open.seals().isKeyMissing();
    }

    /** The runtime, or the failure {@link #whyClosed}. */
    public HsmRuntime runtime() {
        HsmRuntime open = runtime;
        if (open == null) {
            throw whyClosed();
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
                ? new SealOperations.Status(true, ceremony.progress(knownSeals()))
                : runtime().seals().status();
    }

    /** See {@link SealOperations#check}. */
    public List<SealOperations.Check> check() {
        return runtime == null
                ? knownSeals().slots().stream().map(config.seals()::check).toList()
                : runtime().seals().check();
    }

    private RootEntry knownSeals() {
        if (obstacle != null) {
            throw whyClosed();
        }
        return Objects.requireNonNull(seals);
    }

    /** See {@link SealOperations#unseal}. */
    public SealOperations.Status unseal(Caller caller, SecretBytes secret) {
        if (secret.length() == 0) {
            throw Fault.ARGUMENTS_BAD.because("enter a passphrase or a share");
        }
        synchronized (ceremony) {
            try {
                if (runtime == null) {
                    requireStore();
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

    /** Tries the store and its automatic seals again. Holds no lock meanwhile, so a server that hangs does not keep people waiting. */
    void retry() {
        if (runtime != null) {
            runtime().seals().status();
            return;
        }
        ceremony.forgetExpired();
        try {
            requireStore();
            attempt(config.unsealer(), why -> config.failures().failed(OPENING, why))
                    .ifPresent(opened -> {
                        publish(opened);
                        config.failures().succeeded(OPENING);
                        ceremony.close();
                    });
        } catch (HsmException e) {
            obstacle = e;
            config.failures().failed(OPENING, e);
        }
    }

    /** Fails if opening would create an empty store with a key file, and serve that. */
    private void requireStore() {
        if (StoreOpener.lacksTables(config) || new HsmSeals(config).peek().isEmpty()) {
            throw Transactions.fault(new StoreException(
                    StoreException.Kind.INACCESSIBLE,
                    "the store " + config.store() + " is missing or empty: bring back its disk or database, or restore"
                            + " it (docs/runbooks/backup.md). If it never had keys, create it with `ferrohsm seal init`",
                    null));
        }
    }

    private Optional<HsmRuntime> attempt(SealKeySource source, Consumer<HsmException> whySealed) {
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
            obstacle = null;
            whySealed.accept(e);
            return Optional.empty();
        }
    }

    private synchronized void publish(HsmRuntime opened) {
        if (closed || runtime != null) {
            opened.close();
            return;
        }
        try {
            for (Consumer<HsmRuntime> listener : listeners) {
                listener.accept(opened);
            }
        } catch (RuntimeException e) {
            opened.close();
            throw e;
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
