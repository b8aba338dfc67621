// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.admin;

import java.util.List;
import java.util.Optional;

/** The audit log, for the daemon's officers. */
public interface AuditOperations {
    /** A signed checkpoint, and the public keys that verify it. */
    record SignedCheckpoint(String note, List<String> keys) {}

    /**
     * How far an anchor is.
     *
     * @param records how many records its newest checkpoint covers
     * @param awaySince when the problem began, in milliseconds since 1970
     */
    record AnchorStatus(
            String name, long records, long pending, long dropped, long awaySince, Optional<String> problem) {}

    /** Signs a checkpoint of the log as it is now. */
    SignedCheckpoint checkpoint();

    /** Signs a checkpoint and sends each anchor those that it lacks; empty if no anchor is configured. */
    List<AnchorStatus> anchor();
}
