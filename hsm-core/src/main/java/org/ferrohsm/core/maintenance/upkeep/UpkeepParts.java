// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.maintenance.upkeep;

import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;
import org.ferrohsm.audit.failure.FailureLog;
import org.ferrohsm.audit.log.Anchoring;
import org.ferrohsm.audit.log.AuditLog;
import org.ferrohsm.audit.log.Checkpoints;
import org.ferrohsm.audit.log.Pruning;
import org.ferrohsm.core.anchor.AnchorCopies;
import org.ferrohsm.core.backup.continuous.ContinuousBackups;
import org.ferrohsm.core.governance.EndedRequests;
import org.ferrohsm.core.governance.StorePolicyEnforcer;
import org.ferrohsm.core.maintenance.AuditService;
import org.ferrohsm.core.token.UncheckedStore;
import org.ferrohsm.store.api.TokenStore;

/**
 * What the daily work on one store needs.
 *
 * @param anchors opens the configured anchors for one comparison
 * @param anchorFolder has the anchors' receipts
 * @param approvals those for pruning
 * @param unsentSince the time of the oldest event that a webhook has yet to send
 * @param storeFile empty for a store that is in none
 * @param mayDelete false for a node of a cluster, whose role cannot delete records
 * @param archiveAge after which the log is due to be archived; zero for never
 * @param archiveRecords how many records make it due; 0 for no limit
 */
public record UpkeepParts(
        TokenStore store,
        AuditLog audit,
        AuditService log,
        Checkpoints checkpoints,
        Anchoring anchoring,
        Supplier<AnchorCopies> anchors,
        Pruning pruning,
        EndedRequests endedRequests,
        Path anchorFolder,
        StorePolicyEnforcer approvals,
        ContinuousBackups backups,
        Supplier<Optional<Long>> unsentSince,
        Optional<Path> storeFile,
        boolean mayDelete,
        Duration archiveAge,
        long archiveRecords,
        Clock clock,
        FailureLog failures) {

    UncheckedStore transactions() {
        return new UncheckedStore(store);
    }
}
