// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.governance.policy;

import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;

/** The cause of a refusal that names a line of a file. It has the explanation alone, for a caller whose user never sees the file. */
public final class WrongLine extends Exception {
    private static final long serialVersionUID = 1L;

    private WrongLine(String why) {
        super(why, null, false, false);
    }

    /** Refuses a line. {@code verdict} is about the whole file, such as "the policy is invalid". */
    public static HsmException refusal(String verdict, int line, String why) {
        return Fault.ARGUMENTS_BAD.because(verdict + ": line " + line + ": " + why, new WrongLine(why));
    }

    /** Why something was refused, without the file and the line. */
    public static String why(HsmException refusal) {
        return String.valueOf((refusal.getCause() instanceof WrongLine line ? line : refusal).getMessage());
    }
}
