// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.governance.policy;

import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;

/**
 * The cause of an error that names a line of a file. Its message is the explanation alone, for callers whose users
 * never see the file.
 */
public final class WrongLine extends Exception {
    private static final long serialVersionUID = 1L;

    private WrongLine(String why) {
        super(why, null, false, false);
    }

    /**
     * Returns an ARGUMENTS_BAD error for a line. {@code verdict} is about the whole file, such as "the policy is
     * invalid".
     */
    public static HsmException refusal(String verdict, int line, String why) {
        return Fault.ARGUMENTS_BAD.because(verdict + ": line " + line + ": " + why, new WrongLine(why));
    }

    /** Returns an error's explanation, without the file and the line. */
    public static String why(HsmException refusal) {
        return String.valueOf((refusal.getCause() instanceof WrongLine line ? line : refusal).getMessage());
    }
}
