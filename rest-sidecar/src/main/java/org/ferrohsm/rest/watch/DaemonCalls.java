// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.rest.watch;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import org.ferrohsm.core.fault.Fault;
import org.jspecify.annotations.Nullable;

/** Measures the calls to the daemon, and ends those that take too long. An interrupt closes the connection that a thread is waiting on. */
public final class DaemonCalls {
    private final Map<Thread, Long> running = new ConcurrentHashMap<>();
    private final Duration timeout;
    private final OperationMetrics metrics;
    private final LongSupplier nanos;

    public DaemonCalls(Duration timeout, OperationMetrics metrics, LongSupplier nanos) {
        this.timeout = timeout;
        this.metrics = metrics;
        this.nanos = nanos;
    }

    public <T> T watch(Class<T> type, T daemon) {
        return type.cast(Proxy.newProxyInstance(
                type.getClassLoader(),
                new Class<?>[] {type},
                (proxy, method, arguments) -> call(daemon, method, arguments == null ? new Object[0] : arguments)));
    }

    public void interruptOverdue() {
        // Under the map's lock, so that no interrupt arrives after its call has ended.
        running.keySet()
                .forEach(each -> running.computeIfPresent(each, (thread, began) -> {
                    if (isOverdue(began)) {
                        thread.interrupt();
                    }
                    return began;
                }));
    }

    private boolean isOverdue(long began) {
        return nanos.getAsLong() - began >= timeout.toNanos();
    }

    private @Nullable Object call(Object daemon, Method method, Object[] arguments) throws Throwable {
        long began = nanos.getAsLong();
        Object result = null;
        running.put(Thread.currentThread(), began);
        try {
            result = method.invoke(daemon, arguments);
            return result;
        } catch (InvocationTargetException e) {
            throw Thread.currentThread().isInterrupted() && isOverdue(began)
                    ? Fault.DEVICE_REMOVED.because(
                            "the daemon did not answer within " + timeout.toSeconds() + " seconds (serve.timeout)", e)
                    : e.getTargetException();
        } finally {
            running.remove(Thread.currentThread());
            if (isOverdue(began)) {
                Thread.interrupted();
            }
            metrics.observe(arguments, result, nanos.getAsLong() - began);
        }
    }
}
