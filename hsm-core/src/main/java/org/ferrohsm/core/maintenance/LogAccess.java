// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.maintenance;

import java.nio.file.Path;
import java.util.Optional;
import java.util.OptionalLong;
import org.ferrohsm.audit.log.AuditSource;

/** Read access to an audit log, in a store or behind a daemon. */
public interface LogAccess {
    /** The number of the first record that has not been archived. */
    long first();

    /** The number of the newest record, empty if there is none. */
    OptionalLong last();

    /** The log's verification key, unless the auditor has taken it away or this user has no access to it. */
    Optional<Path> keyFile();

    /** The records from {@code seq} on; {@code withStates} asks for the tokens' state roots at their end. */
    AuditSource open(long seq, boolean withStates);
}
