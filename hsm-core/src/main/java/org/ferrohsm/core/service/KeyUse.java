// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.service;

import java.util.function.Supplier;
import org.ferrohsm.audit.log.Lease;
import org.ferrohsm.core.fault.HsmException;

/** Runs one computation with a key, and tells its lease how that ended. */
final class KeyUse {
    private KeyUse() {}

    /** Computes; the lease is still to be settled unless that fails. */
    static <T> T computed(Lease lease, Supplier<T> work) {
        try {
            return work.get();
        } catch (HsmException e) {
            lease.failed(e.fault());
            throw e;
        }
    }
}
