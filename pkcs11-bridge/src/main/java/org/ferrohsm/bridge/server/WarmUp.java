// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.bridge.server;

import java.util.Arrays;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.ferrohsm.core.boot.HsmRuntime;
import org.ferrohsm.core.fault.HsmException;

/**
 * Prepares a private daemon for the next programs. It loads the signature engine, and reads a public key as ssh does until Java
 * has compiled that code: the daemon serves too few programs to get there by itself, and the interpreter is several times slower.
 */
final class WarmUp {
    /** HotSpot compiles a method after 256 calls, or a few times as many while its compiler is busy. */
    private static final int ROUNDS = 800;
    /** The program that started the daemon goes first. */
    private static final long DELAY_MILLIS = 150;

    /** A daemon that exits sooner serves too few programs to win the time of the rounds back. */
    private static final long LEAST_LINGER_SECONDS = 60;

    private static final long LIMIT_SECONDS = 3;
    private static final long STOP_SECONDS = 20;

    private final PrivateStore store;
    private final Connection.Surroundings around;
    private final long uid;
    private final long lingerSeconds;
    private final CountDownLatch stopped = new CountDownLatch(1);
    private final Thread thread = new Thread(this::run, "warm-up");

    WarmUp(PrivateStore store, Connection.Surroundings around, long uid) {
        this.store = store;
        this.around = around;
        this.uid = uid;
        this.lingerSeconds = around.host().config().daemon().lingerSeconds();
    }

    /** Does nothing in a daemon that exits with its first program. */
    void start() {
        if (lingerSeconds > 0) {
            thread.setDaemon(true);
            thread.start();
        }
    }

    /** Waits for the current round, so that the store can be closed. */
    void stop() {
        stopped.countDown();
        try {
            thread.join(TimeUnit.SECONDS.toMillis(STOP_SECONDS));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void run() {
        try {
            if (stopped.await(DELAY_MILLIS, TimeUnit.MILLISECONDS)) {
                return;
            }
            if (store.use(WarmUp::loadEngine) && lingerSeconds >= LEAST_LINGER_SECONDS) {
                rehearse();
            }
        } catch (HsmException e) {
            around.debug().dropped("the warm-up", e);
            around.log().detail("skipped the warm-up: " + e.getMessage());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void rehearse() {
        SampleClient client = new SampleClient(around, uid);
        long end = around.nanoTime().getAsLong() + TimeUnit.SECONDS.toNanos(LIMIT_SECONDS);
        for (int i = 0;
                i < ROUNDS && stopped.getCount() > 0 && around.nanoTime().getAsLong() - end < 0;
                i++) {
            if (!store.use(runtime -> client.readPublicKey())) {
                return;
            }
        }
    }

    /** This takes longer than hashing a PIN, so it is best done meanwhile. */
    private static void loadEngine(HsmRuntime runtime) {
        runtime.engines().keyFactory("EC");
        Arrays.stream(runtime.slots().slotIds(true)).findFirst().ifPresent(runtime.slots()::mechanisms);
    }
}
