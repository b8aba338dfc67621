// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.interop.walk.keys;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.function.Supplier;
import org.ferrohsm.interop.walk.Answer;
import org.ferrohsm.store.api.StoreException;
import org.ferrohsm.store.api.StoreWriter;
import org.ferrohsm.store.api.TokenStore;

/** Stands between the core and its store, and disturbs the transactions of one call. They are counted from 1. */
final class Writes {
    private static final Set<String> OBJECT_WRITES =
            Set.of("insertObject", "insertObjects", "updateObject", "rewriteObject", "deleteObject");

    /** What a call answered, and the transaction that was disturbed: 0 if the call had no such transaction. */
    record Disturbed(Answer answer, int write) {}

    private static final class Plan {
        final AtomicInteger count = new AtomicInteger();
        volatile int reached;
        int failing;
        boolean failsChange;
        int delayed;
        Runnable meanwhile = () -> {};
    }

    private final AtomicReference<Plan> plan = new AtomicReference<>();

    /** The disk is full when this transaction commits. */
    Disturbed failing(int write, Supplier<Answer> call) {
        Plan next = new Plan();
        next.failing = write;
        return follow(next, call);
    }

    /** The same for the first transaction that changes an object. */
    Disturbed failingTheChange(Supplier<Answer> call) {
        Plan next = new Plan();
        next.failsChange = true;
        return follow(next, call);
    }

    /** Something else happens just before this transaction begins. */
    Disturbed delaying(int write, Runnable meanwhile, Supplier<Answer> call) {
        Plan next = new Plan();
        next.delayed = write;
        next.meanwhile = meanwhile;
        return follow(next, call);
    }

    private Disturbed follow(Plan next, Supplier<Answer> call) {
        plan.set(next);
        try {
            return new Disturbed(call.get(), next.reached);
        } finally {
            plan.set(null);
        }
    }

    TokenStore around(TokenStore store) {
        return (TokenStore) Proxy.newProxyInstance(
                TokenStore.class.getClassLoader(), new Class<?>[] {TokenStore.class}, (proxy, method, arguments) -> {
                    Plan now = plan.get();
                    // The threads of the log and of backups write when they like, and are no part of the call.
                    boolean counts = method.getName().equals("write")
                            && !Thread.currentThread().getName().matches("ferrohsm-(audit|backup.*)");
                    return now != null && counts
                            ? write(store, now, work(arguments[0]))
                            : invoke(store, method, arguments);
                });
    }

    @SuppressWarnings("unchecked")
    private static Function<StoreWriter, Object> work(Object argument) {
        return (Function<StoreWriter, Object>) argument;
    }

    private Object write(TokenStore store, Plan now, Function<StoreWriter, Object> work) {
        int write = now.count.incrementAndGet();
        if (write == now.delayed) {
            reach(now, write);
            // On a thread of its own, which inherits none of this call's locks.
            CompletableFuture.runAsync(now.meanwhile)
                    .orTimeout(2, TimeUnit.MINUTES)
                    .join();
        }
        return store.write(tx -> {
            AtomicBoolean changes = new AtomicBoolean();
            Object result = work.apply(watched(tx, changes));
            if (write == now.failing || (now.failsChange && changes.get())) {
                reach(now, write);
                throw new StoreException(StoreException.Kind.FULL, "the disk is full", null);
            }
            return result;
        });
    }

    private void reach(Plan now, int write) {
        now.reached = write;
        plan.set(null);
    }

    private static StoreWriter watched(StoreWriter tx, AtomicBoolean changes) {
        return (StoreWriter) Proxy.newProxyInstance(
                StoreWriter.class.getClassLoader(), new Class<?>[] {StoreWriter.class}, (proxy, method, arguments) -> {
                    changes.compareAndSet(false, OBJECT_WRITES.contains(method.getName()));
                    return invoke(tx, method, arguments);
                });
    }

    private static Object invoke(Object target, Method method, Object[] arguments) throws Throwable {
        try {
            return method.invoke(target, arguments);
        } catch (InvocationTargetException e) {
            throw Objects.requireNonNullElse(e.getCause(), e);
        }
    }
}
