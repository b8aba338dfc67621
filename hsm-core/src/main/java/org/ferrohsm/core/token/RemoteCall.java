// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.token;

import org.ferrohsm.core.fault.Fault;

/**
 * The requirements that failover puts on the call which this thread runs for a network client (docs/spec/remote.md). Elsewhere it
 * does nothing.
 */
public final class RemoteCall {
    /** One connection's side of it. */
    public interface Observer {
        /** Whether the running call was sent before, and may have taken effect then. */
        boolean isRepeat();

        /** The client gets this handle. */
        void gave(long handle, ObjectRef object);
    }

    private static final ThreadLocal<Observer> CURRENT = new ThreadLocal<>();

    private RemoteCall() {}

    public static void bind(Observer observer) {
        CURRENT.set(observer);
    }

    public static void unbind() {
        CURRENT.remove();
    }

    /** Throws DEVICE_ERROR in a repeat. {@code what} must not happen twice, and completes "it would ...". */
    public static void refuseRepeat(String what) {
        Observer observer = CURRENT.get();
        if (observer != null && observer.isRepeat()) {
            throw Fault.DEVICE_ERROR.because("the node failed during this call, which is not repeated because it would "
                    + what + ": look whether it has taken effect, and call again if not");
        }
    }

    static void gave(long handle, ObjectRef object) {
        Observer observer = CURRENT.get();
        if (observer != null) {
            observer.gave(handle, object);
        }
    }
}
