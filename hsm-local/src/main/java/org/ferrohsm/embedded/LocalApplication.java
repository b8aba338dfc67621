// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.embedded;

import org.ferrohsm.core.boot.HsmRuntime;
import org.ferrohsm.core.ck.Ckf;
import org.ferrohsm.core.session.Application;

/** One application of a core that others in this process may use too. */
final class LocalApplication {
    private final HsmRuntime runtime;
    private final Application core;

    /** Takes over one use of {@code runtime}. */
    LocalApplication(HsmRuntime runtime, String name) {
        this(runtime, runtime.newApplication(name));
    }

    /** For an application that its maker ends. */
    LocalApplication(HsmRuntime runtime, Application core) {
        this.runtime = runtime;
        this.core = core;
    }

    /** Opens a read-write session. */
    LocalSession open(long slot) {
        return new LocalSession(this, runtime.sessions().open(core, slot, Ckf.CKF_SERIAL_SESSION | Ckf.CKF_RW_SESSION));
    }

    HsmRuntime runtime() {
        return runtime;
    }

    Application core() {
        return core;
    }

    boolean isOpen() {
        return !core.isClosed();
    }

    void close() {
        try {
            runtime.closeApplication(core);
        } finally {
            // Even if a full disk keeps its leases from being closed.
            SharedRuntimes.release(runtime);
        }
    }
}
