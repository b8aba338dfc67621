// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.rest.http;

import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/** Lets requests wait for a change. Only so many may do that, so that they cannot take all connections, and none holds up a shutdown. */
public final class Waits {
    private final CountDownLatch stopping = new CountDownLatch(1);

    /** Whether the request may wait. It keeps its permit until it has been answered. */
    public boolean admit(Exchange call) {
        SharedPool.Share waits = call.memory().account().waits;
        boolean admitted = waits.tryTake(1);
        if (admitted) {
            call.whenAnswered(() -> waits.giveBack(1));
        }
        return admitted;
    }

    /** Waits for a second. False if the request must end: the service is stopping or busy, or its certificate or JWT no longer counts. */
    public boolean pause(Exchange call) {
        call.memory().rest();
        try {
            if (stopping.await(1, TimeUnit.SECONDS)) {
                return false;
            }
            call.memory().work(0);
            call.admission().checkProof();
            return true;
        } catch (Problem e) {
            return false;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    public void stop() {
        stopping.countDown();
    }
}
