// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.backup.history;

import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import org.ferrohsm.audit.failure.FailureLog;
import org.ferrohsm.core.backup.place.PlaceException;
import org.ferrohsm.core.backup.restore.Baseline;
import org.ferrohsm.core.backup.restore.HistoryReader;
import org.ferrohsm.store.api.StoreException;

/**
 * Searches one backup place for other histories, and keeps the last result. It reads on a separate thread, so that a
 * place that hangs delays nothing else.
 */
final class PlaceLook {
    final HistoryReader reader;

    private final Executor executor;
    private final FailureLog failures;
    private final Runnable onEnd;
    private CompletableFuture<?> running = CompletableFuture.completedFuture(true);
    private CompletableFuture<?> next = running;
    private volatile boolean hasRead;
    private volatile boolean isBlind;
    private volatile HistoryReader.Found found = HistoryReader.Found.nothing();
    private volatile Optional<String> problem = Optional.of("it has not answered yet");

    PlaceLook(HistoryReader reader, Executor executor, FailureLog failures, Runnable onEnd) {
        this.reader = reader;
        this.executor = executor;
        this.failures = failures;
        this.onEnd = onEnd;
    }

    /**
     * Schedules a reading of the place, and returns the future of one that begins after this call. At most one reading
     * waits behind the running one, and further callers share it.
     */
    synchronized CompletableFuture<?> start(Supplier<Baseline> baseline, Supplier<HistoryReader.Depth> depth) {
        if (running.isDone()) {
            running = next;
            next = running.thenRunAsync(() -> read(baseline, depth), executor);
        }
        return next;
    }

    private void read(Supplier<Baseline> baseline, Supplier<HistoryReader.Depth> depth) {
        String work = "comparing the store with " + reader.place().name();
        try {
            found = reader.read(baseline.get(), depth.get());
            problem = Optional.empty();
            hasRead = true;
            isBlind = false;
            failures.succeeded(work);
        } catch (PlaceException e) {
            isBlind = false;
            // This is not logged, because the place's sender reports the same failure.
            problem = Optional.of(String.valueOf(e.getMessage()));
        } catch (IOException | RuntimeException | Error e) {
            problem = Optional.of(failures.failed(work, e));
            isBlind = !hasRead && (e instanceof StoreException || e.getCause() instanceof StoreException);
        } finally {
            onEnd.run();
        }
    }

    HistoryReader.Found found() {
        return found;
    }

    /** Returns why the last reading failed or that none has ended yet; empty after a successful reading. */
    Optional<String> problem() {
        return problem;
    }

    /** Whether the place has never been compared with the store, and the last attempt failed in reading the store. */
    boolean isBlind() {
        return isBlind;
    }
}
