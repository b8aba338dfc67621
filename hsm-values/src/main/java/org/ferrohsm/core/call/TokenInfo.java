// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.call;

import org.ferrohsm.core.ck.Ckf;

/** CK_TOKEN_INFO; texts without padding, and whether there is a token at all. */
public record TokenInfo(
        String label,
        String manufacturer,
        String model,
        String serial,
        long flags,
        long maxSessions,
        long sessions,
        long maxRwSessions,
        long rwSessions,
        long maxPinLength,
        long minPinLength,
        long totalPublicMemory,
        long freePublicMemory,
        long totalPrivateMemory,
        long freePrivateMemory,
        Version hardware,
        Version firmware,
        String utcTime,
        boolean initialized) {
    /** The state of the user's PIN, in a word or two. */
    public String userPin() {
        if (has(Ckf.CKF_USER_PIN_LOCKED)) {
            return "locked";
        }
        if (!has(Ckf.CKF_USER_PIN_INITIALIZED)) {
            return "not set";
        }
        return tries(Ckf.CKF_USER_PIN_FINAL_TRY, Ckf.CKF_USER_PIN_COUNT_LOW);
    }

    /** The state of the security officer's PIN, in a word or two. */
    public String soPin() {
        return has(Ckf.CKF_SO_PIN_LOCKED) ? "locked" : tries(Ckf.CKF_SO_PIN_FINAL_TRY, Ckf.CKF_SO_PIN_COUNT_LOW);
    }

    private String tries(long finalTry, long low) {
        if (has(finalTry)) {
            return "set, one try left";
        }
        return has(low) ? "set, wrong tries" : "set";
    }

    private boolean has(long flag) {
        return (flags & flag) != 0;
    }
}
