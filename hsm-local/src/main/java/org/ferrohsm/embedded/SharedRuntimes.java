// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.embedded;

import java.util.EnumMap;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.ferrohsm.core.boot.HsmConfig;
import org.ferrohsm.core.boot.HsmRuntime;
import org.ferrohsm.core.config.ConfigKey;

/**
 * The cores that run in this process: one for each configuration, whoever uses it. It is closed with its last user. The
 * end of the process only completes its audit log, because Java runs the application's shutdown hooks at the same time.
 */
final class SharedRuntimes {
    private static final Map<Map<ConfigKey, String>, Shared> OPEN = new ConcurrentHashMap<>();

    private SharedRuntimes() {}

    /** A core and how many use it. */
    private record Shared(HsmRuntime runtime, Thread atExit, int users) {
        Shared(HsmRuntime runtime) {
            this(runtime, new Thread(() -> prepareForExit(runtime), "ferrohsm-exit"), 1);
        }

        Shared with(int more) {
            return new Shared(runtime, atExit, users + more);
        }
    }

    /**
     * The core of a configuration, for one more user.
     *
     * @throws org.ferrohsm.core.fault.HsmException if the configuration or the store are not usable
     */
    static HsmRuntime open(HsmConfig config) {
        return OPEN.compute(values(config), (values, open) -> open != null ? open.with(1) : start(config)).runtime;
    }

    /** Takes one user off a core that {@link #open} gave. */
    static void release(HsmRuntime runtime) {
        Map<ConfigKey, String> values = values(runtime.config());
        Shared left = OPEN.computeIfPresent(values, (key, open) -> open.with(-1));
        if (left != null && left.users == 0 && OPEN.remove(values, left)) {
            forget(left.atExit);
            runtime.close();
        }
    }

    private static Shared start(HsmConfig config) {
        Shared shared = new Shared(HsmRuntime.open(config));
        try {
            Runtime.getRuntime().addShutdownHook(shared.atExit);
        } catch (IllegalStateException e) {
            // The process is ending already.
            prepareForExit(shared.runtime);
        }
        return shared;
    }

    /** Whoever held on to the hook would hold on to a stopped application in its server. */
    private static void forget(Thread atExit) {
        try {
            Runtime.getRuntime().removeShutdownHook(atExit);
        } catch (IllegalStateException e) {
            // The process is ending, and the hook finds the core closed.
            return;
        }
    }

    /** A program that ends says nothing of ours: what could not be written, such as to a deleted store, shows in the log. */
    @SuppressWarnings("EmptyCatch")
    private static void prepareForExit(HsmRuntime runtime) {
        try {
            runtime.prepareForExit();
        } catch (RuntimeException | Error e) {
            // Nobody is left who could act on it.
        }
    }

    private static Map<ConfigKey, String> values(HsmConfig config) {
        Map<ConfigKey, String> values = new EnumMap<>(ConfigKey.class);
        for (ConfigKey key : ConfigKey.values()) {
            values.put(key, config.values().refuses(key) ? "" : config.value(key));
        }
        return values;
    }
}
