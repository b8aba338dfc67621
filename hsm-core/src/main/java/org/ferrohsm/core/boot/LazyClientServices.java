// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.boot;

import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Wires the parts behind the HTTP service on first use, so that other programs do not load them. */
final class LazyClientServices {
    private final Supplier<ClientServices> wiring;
    private volatile @Nullable ClientServices wired;

    LazyClientServices(Supplier<ClientServices> wiring) {
        this.wiring = wiring;
    }

    ClientServices get() {
        ClientServices services = wired;
        return services != null ? services : wire();
    }

    /** Ends the logins of the clients whose service has disconnected, and the recoveries whose command has. */
    void endLogins() {
        ClientServices services = wired;
        if (services != null) {
            services.logins().endOrphaned();
            services.recovery().discardOrphaned();
        }
    }

    private synchronized ClientServices wire() {
        if (wired == null) {
            wired = wiring.get();
        }
        return wired;
    }
}
