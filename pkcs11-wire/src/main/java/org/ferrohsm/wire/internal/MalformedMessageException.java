// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.wire.internal;

import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;

/** The cause of a DEVICE_ERROR that is about a message which does not follow the format, and not about the store. */
public final class MalformedMessageException extends Exception {
    private static final long serialVersionUID = 1L;

    private MalformedMessageException(String message) {
        super(message, null, false, false);
    }

    /** Returns the failure to throw for such a message. */
    public static HsmException because(String detail) {
        String message = "malformed message: " + detail;
        return Fault.DEVICE_ERROR.because(message, new MalformedMessageException(message));
    }
}
