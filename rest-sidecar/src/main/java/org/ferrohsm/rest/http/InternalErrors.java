// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.rest.http;

import java.util.Arrays;
import java.util.HexFormat;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;

/** Reads the id of an internal error of the daemon (docs/spec/wire.md), and gives the service's own errors the same form. */
public final class InternalErrors {
    private static final Pattern ID = Pattern.compile("internal error [0-9a-f]{8}(?= \\()");
    private static final int MOST_FRAMES = 12;

    private InternalErrors() {}

    /** Returns an expected failure as it is. Of any other it keeps the class and frames, because the message could quote the request. */
    public static RuntimeException withId(Throwable failure) {
        if (failure instanceof HsmException || failure instanceof Problem) {
            return (RuntimeException) failure;
        }
        String trace = "(" + failure.getClass().getName() + ") at "
                + Arrays.stream(failure.getStackTrace()).limit(MOST_FRAMES).toList();
        return Fault.GENERAL_ERROR.because(
                "internal error " + HexFormat.of().toHexDigits(trace.hashCode()) + " " + trace);
    }

    /** Returns the words that name the id in a failure's message, to append to a detail. They are empty if it has none. */
    static String idIn(String detail) {
        Matcher found = ID.matcher(detail);
        return found.find() ? " (" + found.group() + ")" : "";
    }
}
