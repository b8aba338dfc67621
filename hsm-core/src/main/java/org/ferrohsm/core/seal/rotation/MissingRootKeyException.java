// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.seal.rotation;

import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.seal.RootEntry;
import org.ferrohsm.store.api.StoreException;

/** Another process has rotated the root key, and none of the seals opens here. */
final class MissingRootKeyException extends StoreException {
    private static final long serialVersionUID = 1L;

    final transient RootEntry entry;

    MissingRootKeyException(RootEntry entry, HsmException cause) {
        super(
                Kind.INACCESSIBLE,
                "the root key has been rotated, and this process cannot get the new one: " + cause.getMessage(),
                cause);
        this.entry = entry;
    }
}
