// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.admin;

import java.util.Optional;
import org.ferrohsm.core.fault.Fault;

/**
 * The check of releases on connecting (docs/spec/wire.md, "Releases"). A daemon and its Java clients name their major release in the
 * first byte of a connection, and refuse an older one. No code behind this check has to know another release.
 */
public final class Release {
    /** The major number of this release. */
    public static final int CURRENT = 2;

    /** The HTTP header in which an approver's command names its major release as it signs in. */
    public static final String HEADER = "FerroHSM-Release";

    /** Tells a release from a version of p11-kit's protocol, which the same byte otherwise has. */
    private static final int FLAG = 0x80;

    /** The first byte that this release sends. */
    public static final byte GREETING = (byte) (FLAG | CURRENT);

    private Release() {}

    /** Returns whether a first byte names a release. That of a PKCS#11 library does not. */
    public static boolean isNamedBy(byte greeting) {
        return (greeting & FLAG) != 0;
    }

    /** Returns the major release of a daemon or a Java client from its first byte. Release 1 does not name itself. */
    public static int of(byte greeting) {
        return isNamedBy(greeting) ? greeting & (FLAG - 1) : 1;
    }

    /** Refuses a daemon that is older than this program, with FUNCTION_NOT_SUPPORTED. */
    public static void requireOfDaemon(int release) {
        if (release < CURRENT) {
            throw Fault.FUNCTION_NOT_SUPPORTED.because(both(CURRENT, release) + ": upgrade the daemon, and restart it");
        }
    }

    /** Refuses a command or an HTTP service that is older than this daemon. Such a program would ignore FUNCTION_NOT_SUPPORTED. */
    public static void requireOfProgram(int release) {
        if (release < CURRENT) {
            throw Fault.DEVICE_ERROR.because(both(release, CURRENT) + ": upgrade this program, and start it again");
        }
    }

    /** Refuses an approver's command that is older than this service, and so could not read its requests. Release 1 sends no header. */
    public static void requireOfApprover(Optional<String> header) {
        int release = header.filter(text -> text.matches("[0-9]{1,3}"))
                .map(Integer::parseInt)
                .orElse(1);
        if (release < CURRENT) {
            throw Fault.ARGUMENTS_BAD.because("this command is FerroHSM " + release + ".x, and the service is FerroHSM "
                    + CURRENT + ".x: upgrade the command. A program of your own must send the header " + HEADER + ": "
                    + CURRENT);
        }
    }

    private static String both(int program, int daemon) {
        return "this program is FerroHSM " + program + ".x, and the daemon is FerroHSM " + daemon + ".x";
    }
}
