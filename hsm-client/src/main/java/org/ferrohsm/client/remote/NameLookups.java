// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.client.remote;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Finds the addresses of hosts. The system's resolver cannot be interrupted, so a lookup with a time limit gets a thread of its own. */
final class NameLookups {
    @FunctionalInterface
    interface Resolver {
        InetAddress[] resolve(String host) throws UnknownHostException;
    }

    private final Resolver resolver;
    private final Map<String, List<InetAddress>> known = new ConcurrentHashMap<>();

    /** A lookup that was too slow stays here, so that the next caller waits for the same one. Each ends with no addresses if it fails. */
    private final Map<String, CompletableFuture<List<InetAddress>>> begun = new ConcurrentHashMap<>();

    NameLookups(Resolver resolver) {
        this.resolver = resolver;
    }

    /** Lets a lookup run beside others that {@link #addresses} will wait for first. */
    void prepare(String host, Deadline limit) {
        if (!limit.isNever()) {
            begun.computeIfAbsent(host, this::begin);
        }
    }

    /** A host's addresses, or its last ones if the name cannot be resolved by {@code limit}. */
    List<InetAddress> addresses(String host, Deadline limit) throws UnknownHostException {
        boolean isLate = false;
        List<InetAddress> found;
        if (limit.isNever()) {
            found = resolve(host);
        } else {
            CompletableFuture<List<InetAddress>> lookup = begun.computeIfAbsent(host, this::begin);
            isLate = !ends(lookup, limit.left());
            if (!isLate) {
                begun.remove(host, lookup);
            }
            found = isLate ? List.of() : lookup.join();
        }
        if (!found.isEmpty()) {
            known.put(host, found);
            return found;
        }
        List<InetAddress> last = known.get(host);
        if (last == null) {
            throw new UnknownHostException(
                    isLate ? "the name server does not answer in time" : "the name cannot be resolved");
        }
        return last;
    }

    private static boolean ends(CompletableFuture<?> lookup, Duration within) {
        try {
            lookup.get(within.toNanos(), TimeUnit.NANOSECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (ExecutionException | TimeoutException e) {
            // The caller learns both from the lookup itself.
        }
        return lookup.isDone();
    }

    private CompletableFuture<List<InetAddress>> begin(String host) {
        Executor apart = task -> {
            Thread thread = new Thread(task, "ferrohsm-lookup");
            thread.setDaemon(true);
            thread.start();
        };
        return CompletableFuture.supplyAsync(() -> resolve(host), apart);
    }

    private List<InetAddress> resolve(String host) {
        try {
            return List.of(resolver.resolve(host));
        } catch (UnknownHostException e) {
            return List.of();
        }
    }
}
