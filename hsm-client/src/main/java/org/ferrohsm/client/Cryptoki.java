// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.client;

import java.util.List;
import java.util.function.Consumer;
import org.ferrohsm.core.admin.Administration;
import org.ferrohsm.core.call.TokenInfo;
import org.ferrohsm.core.fault.HsmException;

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

    /** The same, where {@code skipped} is told why each token is left out that does not open. */
    default List<TokenInSlot> tokens(Consumer<HsmException> skipped) {
        return tokens();
    }

    /** C_GetTokenInfo. */
    TokenInfo tokenInfo(long slot);

    /** C_GetMechanismList. */
    long[] mechanisms(long slot);

    /** What operators can do beyond PKCS#11. It can be used until {@link #close}. */
    Administration administration();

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
