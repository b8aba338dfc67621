// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.governance.approval;

/** The rules by which votes are counted. A test can leave one out, to show which attack it prevents. */
public enum ApprovalRule {
    /** Whoever asks does not count. */
    REQUESTER_APART,
    /** Persons count, not keys. */
    PERSONS_COUNT,
    /** A vote counts for the request that it was signed for, a request for the operation that it describes. */
    BINDING
}
