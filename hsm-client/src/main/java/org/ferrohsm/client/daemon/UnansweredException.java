// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.client.daemon;

import java.nio.channels.ClosedByInterruptException;

/** An interrupt has ended the wait for an answer, and the daemon may still be working on the call. */
final class UnansweredException extends ClosedByInterruptException {
    private static final long serialVersionUID = 1L;
}
