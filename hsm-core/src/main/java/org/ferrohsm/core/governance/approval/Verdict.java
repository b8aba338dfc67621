// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.governance.approval;

import java.util.Arrays;
import org.ferrohsm.audit.cbor.CborException;

/** An approver's decision on a request. */
public enum Verdict {
    APPROVE(1),
    DENY(2),
    /** Withdraws the approval of a request, so that it can no longer be used. */
    REVOKE(3);

    private final int code;

    Verdict(int code) {
        this.code = code;
    }

    /** Returns the number that encodes the verdict in a signed vote. */
    int code() {
        return code;
    }

    static Verdict of(long code) {
        return Arrays.stream(values())
                .filter(verdict -> verdict.code == code)
                .findFirst()
                .orElseThrow(() -> new CborException("unknown verdict: " + code));
    }
}
