// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.findings;

import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;

/** Asks a file system that may hang. Each subject has one thread at most, and once that is overdue nobody waits for it. */
final class BoundedQuestions {
    private final Map<Object, CompletableFuture<Boolean>> running = new ConcurrentHashMap<>();
    private final Duration patience;

    BoundedQuestions(Duration patience) {
        this.patience = patience;
    }

    /** Returns false if the answer does not come in time. */
    boolean ask(Object subject, BooleanSupplier question) {
        CompletableFuture<Boolean> answer = running.computeIfAbsent(subject, absent -> start(subject, question));
        try {
            return answer.get(patience.toMillis(), TimeUnit.MILLISECONDS);
        } catch (TimeoutException | ExecutionException e) {
            answer.complete(false);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return false;
    }

    private CompletableFuture<Boolean> start(Object subject, BooleanSupplier question) {
        CompletableFuture<Boolean> answer = new CompletableFuture<>();
        Thread thread = new Thread(
                () -> {
                    try {
                        answer.complete(question.getAsBoolean());
                    } finally {
                        running.remove(subject, answer);
                    }
                },
                "ferrohsm-place-question");
        thread.setDaemon(true);
        thread.start();
        return answer;
    }
}
