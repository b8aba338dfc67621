// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.token;

import java.util.UUID;
import org.ferrohsm.store.api.StoreReader;

/** Gives the state of a token, for a verifier to compare with the log. */
@FunctionalInterface
public interface TokenStates {
    /**
     * The token's state root.
     *
     * @throws org.ferrohsm.core.fault.HsmException DEVICE_ERROR if a row of it has been changed, removed or put back
     */
    byte[] current(StoreReader reader, UUID token);
}
