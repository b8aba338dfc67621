// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.client;

import java.util.List;

/**
 * A way to tokens, and one application there, which has a login of its own. Nothing is opened before it is needed. Safe for
 * many threads.
 */
public interface Cryptoki extends AutoCloseable {
    /**
     * The tokens that are initialised.
     *
     * @throws org.ferrohsm.core.fault.HsmException if they cannot be reached
     */
    List<TokenInSlot> tokens();

    /**
     * Opens a read-write session.
     *
     * @throws org.ferrohsm.core.fault.HsmException SLOT_ID_INVALID, SESSION_COUNT, or what keeps the token from being
     *     reached
     */
    Session open(long slot);

    /**
     * Whether this process may live longer than its application, which takes sessions, handles, session objects and the
     * login with it when it ends.
     */
    boolean outlivesApplication();

    /**
     * Ends the application with its sessions, session objects and login, and gives back what it took. Another one begins
     * when it is needed.
     */
    @Override
    void close();
}
