// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.revocation;

import org.ferrohsm.core.governance.TimeCorrection;

/** What setting a token's time back means for CAs. A signed list cannot be corrected, so the officer is told to replace it. */
public final class ListTimes {
    private ListTimes() {}

    public static void correct(TimeCorrection plan) {
        for (AuthorityRow row : plan.rows().all(CaRows.SUMMARY).stream()
                .map(AuthorityRow::decode)
                .toList()) {
            row.list()
                    .filter(list -> plan.isFuture(list.thisUpdate()))
                    .ifPresent(list -> plan.leave("verifiers reject the revocation list of " + row.subject() + " until "
                            + TimeCorrection.time(list.thisUpdate()) + ": sign a new one with `ferrohsm cert crl`"));
        }
    }
}
