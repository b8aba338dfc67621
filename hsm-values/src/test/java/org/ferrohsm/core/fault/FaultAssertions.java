// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.fault;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.function.Executable;

/** Asserts what a call is refused with. */
public final class FaultAssertions {
    private FaultAssertions() {}

    /** The call ends with {@code fault} and a detail that has all {@code parts} in it. */
    public static void assertFault(Fault fault, Executable call, String... parts) {
        HsmException refused = assertThrows(HsmException.class, call);
        assertEquals(fault, refused.fault(), refused.getMessage());
        String detail = String.valueOf(refused.getMessage());
        for (String part : parts) {
            assertTrue(detail.contains(part), detail);
        }
    }

    /** The call throws a {@code type}, among whose causes is {@code fault}. */
    public static void assertCausedBy(Class<? extends Exception> type, Fault fault, Executable call) {
        Exception thrown = assertThrows(type, call);
        for (Throwable cause = thrown; cause != null; cause = cause.getCause()) {
            if (cause instanceof HsmException refused) {
                assertEquals(fault, refused.fault(), refused.getMessage());
                return;
            }
        }
        throw new AssertionError("no fault among the causes", thrown);
    }
}
