// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.governance.module;

import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.text.Printable;
import org.ferrohsm.sandbox.Limits;
import org.ferrohsm.sandbox.Order;
import org.ferrohsm.sandbox.Outcome;
import org.ferrohsm.sandbox.Outcome.Kind;
import org.jspecify.annotations.Nullable;

/**
 * Runs modules in a child process, one at a time. The process starts when it is first needed, and again after it has
 * failed.
 */
public final class Sandbox implements AutoCloseable {
    private static final Duration TO_DECIDE = Duration.ofSeconds(5);

    /**
     * The timeout for starting the JVM and parsing a module. It also limits the wait for earlier callers' decisions.
     */
    private static final Duration TO_GET_READY = Duration.ofSeconds(30);

    private static final byte[] NOTHING = new byte[0];

    private final ReentrantLock turn = new ReentrantLock(true);
    private final Duration toDecide;
    private volatile @Nullable SandboxProcess process;
    private volatile boolean closed;

    public Sandbox() {
        this(TO_DECIDE);
    }

    Sandbox(Duration toDecide) {
        this.toDecide = toDecide;
    }

    /** Validates a module. Throws ARGUMENTS_BAD with the cause if the module could never make a decision. */
    public void check(ModuleCode module, String name) {
        Outcome outcome = ask(new Order(false, module.sha256(), NOTHING, NOTHING, NOTHING), module::bytes);
        if (outcome.kind() != Kind.VALID) {
            throw Fault.ARGUMENTS_BAD.because(name + " cannot be a module: " + Printable.line(outcome.text()));
        }
    }

    /**
     * Runs a module for one decision.
     *
     * @param code supplies the module's code; it is called only if the process has not loaded the module yet
     * @throws org.ferrohsm.core.fault.HsmException DEVICE_ERROR if the process dies or does not answer in time
     */
    public Outcome decide(String sha256, Supplier<byte[]> code, ModuleInput input) {
        if (input.facts().length > Limits.FACTS_BYTES) {
            return new Outcome(Kind.FAILED, 0, "the key's label and tags are longer than 16 KiB");
        }
        Outcome outcome = ask(new Order(true, sha256, NOTHING, input.facts(), input.data()), code);
        return new Outcome(outcome.kind(), outcome.steps(), Printable.line(outcome.text()));
    }

    private Outcome ask(Order order, Supplier<byte[]> code) {
        awaitTurn();
        try {
            SandboxProcess running = process;
            if (running != null && running.isAlive()) {
                Outcome outcome = running.ask(order, toDecide);
                if (outcome.kind() != Kind.UNKNOWN) {
                    return outcome;
                }
            }
            Order whole = order.with(code.get());
            return running().ask(whole, TO_GET_READY);
        } finally {
            turn.unlock();
        }
    }

    private void awaitTurn() {
        try {
            if (!turn.tryLock(TO_GET_READY.toSeconds(), TimeUnit.SECONDS)) {
                throw Fault.DEVICE_ERROR.because("too many calls are waiting for the policy's modules: try again");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw Fault.FUNCTION_CANCELED.because("interrupted while waiting for the policy's module", e);
        }
    }

    private synchronized SandboxProcess running() {
        if (closed) {
            throw Fault.CRYPTOKI_NOT_INITIALIZED.because("the store has been closed");
        }
        SandboxProcess running = process;
        if (running == null || !running.isAlive()) {
            stop();
            running = SandboxProcess.start();
            process = running;
        }
        return running;
    }

    private void stop() {
        SandboxProcess running = process;
        if (running != null) {
            running.close();
        }
    }

    @Override
    public synchronized void close() {
        closed = true;
        stop();
    }
}
