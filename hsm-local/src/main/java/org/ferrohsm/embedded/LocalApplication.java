// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.embedded;

import org.ferrohsm.core.boot.HsmRuntime;
import org.ferrohsm.core.session.Application;

/** One application of a core that others in this process may use too. */
final class LocalApplication {
    private final HsmRuntime runtime;
    private final Application core;
    private volatile boolean open = true;

    /** Takes over one use of {@code runtime}. */
    LocalApplication(HsmRuntime runtime, String name) {
        this.runtime = runtime;
        this.core = runtime.newApplication(name);
    }

    HsmRuntime runtime() {
        return runtime;
    }

    Application core() {
        return core;
    }

    boolean isOpen() {
        return open;
    }

    void close() {
        open = false;
        try {
            runtime.closeApplication(core);
        } finally {
            // Even if a full disk keeps its leases from being closed.
            SharedRuntimes.release(runtime);
        }
    }
}
