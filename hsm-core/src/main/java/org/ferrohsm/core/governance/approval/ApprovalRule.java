// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.governance.approval;

/** The rules by which votes are counted. A test can leave one out, to show which attack it prevents. */
public enum ApprovalRule {
    /** The requester's own vote does not count. */
    REQUESTER_APART,
    /** A person counts once, however many keys they vote with. */
    PERSONS_COUNT,
    /**
     * A vote counts only for the request that it was signed for, and a request only for the operation that it
     * describes.
     */
    BINDING
}
