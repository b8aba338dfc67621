// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.rest.http;

import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/** Lets requests wait for a change. Only so many may do that, so that they cannot take all connections, and none holds up a shutdown. */
public final class Waits {
    private final Semaphore permits;
    private final CountDownLatch stopping = new CountDownLatch(1);

    public Waits(int permits) {
        this.permits = new Semaphore(permits);
    }

    /** Whether the request may wait. It keeps its permit until it has been answered. */
    public boolean admit(Exchange call) {
        boolean admitted = permits.tryAcquire();
        if (admitted) {
            call.whenAnswered(permits::release);
        }
        return admitted;
    }

    /** Waits for a second; false if the service is stopping. */
    public boolean pause() {
        try {
            return !stopping.await(1, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    public void stop() {
        stopping.countDown();
    }
}
