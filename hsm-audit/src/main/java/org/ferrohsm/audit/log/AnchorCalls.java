// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.audit.log;

import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.ferrohsm.audit.failure.UnexpectedFailure;

/** Calls one anchor on its own thread with a time limit, which holds even if the call is stuck in the kernel. */
final class AnchorCalls {
    private static final long CLEANUP_MILLIS = 200;

    private final ThreadPoolExecutor thread;

    AnchorCalls(String name) {
        thread = singleThread(name);
    }

    /** A thread that exists only while there is work, and never keeps a program from ending. */
    static ThreadPoolExecutor singleThread(String name) {
        return new ThreadPoolExecutor(0, 1, 5, TimeUnit.SECONDS, new LinkedBlockingQueue<>(), work -> {
            Thread thread = new Thread(work, name);
            thread.setDaemon(true);
            return thread;
        });
    }

    /** Whatever the call throws becomes an {@link AnchorException}. */
    <T> T call(Duration limit, Callable<T> call) throws AnchorException {
        Future<T> result = thread.submit(call);
        try {
            return result.get(limit.toMillis(), TimeUnit.MILLISECONDS);
        } catch (ExecutionException e) {
            if (e.getCause() instanceof AnchorException known) {
                throw known;
            }
            // A LinkageError's message is safe to show: it only names the class or library that is missing.
            String message = UnexpectedFailure.in(e)
                    .filter(unexpected -> !(e.getCause() instanceof LinkageError))
                    .map(UnexpectedFailure::message)
                    .orElse(String.valueOf(e.getCause()));
            throw new AnchorException(message, e);
        } catch (TimeoutException e) {
            throw new AnchorException("it did not finish within " + limit.toSeconds() + " s", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new AnchorException("interrupted", e);
        } finally {
            result.cancel(true);
            thread.purge();
        }
    }

    /** Interrupts the current call, and gives it a moment to end its child processes. */
    void close() {
        thread.shutdownNow();
        try {
            thread.awaitTermination(CLEANUP_MILLIS, TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
