// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.crypto.engine;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;
import org.jspecify.annotations.Nullable;

/** Whether a self-test has failed. Nothing clears it: the tokens are not served again until the process restarts. */
public final class ErrorState {
    private volatile @Nullable String first;
    private final List<Consumer<String>> listeners = new ArrayList<>();

    /** Throws DEVICE_ERROR once a self-test has failed. */
    public void requireNone() {
        String known = first;
        if (known != null) {
            throw Fault.DEVICE_ERROR.because(withConsequence(known));
        }
    }

    /** What every call is told; empty while no self-test has failed. */
    public Optional<String> reason() {
        return Optional.ofNullable(first).map(ErrorState::withConsequence);
    }

    /** Enters the error state, and returns the fault to throw. Later calls are told of the first failure. */
    public synchronized HsmException enter(String algorithm) {
        String failure = algorithm + " gave a wrong result in a self-test";
        if (first == null) {
            first = failure;
            listeners.forEach(listener -> listener.accept(failure));
        }
        return Fault.DEVICE_ERROR.because(withConsequence(failure));
    }

    /** Tells {@code log} of the first failure, also if it has happened already. */
    public void reportTo(Consumer<String> log) {
        onFailure(failure -> log.accept(withConsequence(failure)));
    }

    /** Like {@link #reportTo}, but tells only what has failed, and not what follows from it. */
    public synchronized void onFailure(Consumer<String> listener) {
        listeners.add(listener);
        Optional.ofNullable(first).ifPresent(listener);
    }

    private static String withConsequence(String failure) {
        return failure + ", so FerroHSM refuses every call until it restarts: check this machine and its Java, and run"
                + " `ferrohsm selftest`";
    }
}
