// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.boot;

import java.time.Duration;
import org.ferrohsm.audit.failure.FailureLog;
import org.ferrohsm.audit.log.Anchoring;
import org.ferrohsm.audit.log.AuditLog;
import org.ferrohsm.audit.log.AuditSettings;
import org.ferrohsm.audit.log.Checkpoints;
import org.ferrohsm.audit.log.LogEntries;
import org.ferrohsm.audit.log.Pruning;
import org.ferrohsm.audit.log.UsageLeases;
import org.ferrohsm.audit.search.EventLog;
import org.ferrohsm.core.anchor.Anchors;
import org.ferrohsm.core.backup.history.HistoryWatch;
import org.ferrohsm.core.config.ConfigKey;
import org.ferrohsm.core.config.NamedCode;
import org.ferrohsm.core.seal.rotation.LayeredStore;
import org.ferrohsm.crypto.engine.Engines;
import org.ferrohsm.store.api.TokenStore;

/** The audit log of an open store, with its anchors, checkpoints and usage leases. */
record AuditParts(
        AuditLog log,
        Anchoring anchoring,
        Checkpoints checkpoints,
        UsageLeases leases,
        LogEntries entries,
        EventLog events,
        Duration checkpointInterval) {

    static AuditParts open(HsmConfig config, LayeredStore store, AuditSettings settings, Engines engines) {
        NamedCode.checkAnchors(config.values());
        AuditLog log = AuditLog.open(store, settings, store.longestHead());
        Anchoring anchoring = new Anchoring(
                store,
                log,
                settings,
                engines,
                Anchors.of(
                        config.values().words(ConfigKey.AUDIT_ANCHORS),
                        config.anchorSettings(engines, settings.clock())),
                config.anchorSpool(),
                config.anchorWhenAway());

        Checkpoints checkpoints = new Checkpoints(store, log, settings, engines, anchoring);

        LogEntries entries = new LogEntries(settings.key(), settings.random());
        return new AuditParts(
                log,
                anchoring,
                checkpoints,
                new UsageLeases(log, config.leaseTerms(), settings.nanos()),
                entries,
                EventLog.of(store, entries),
                Duration.ofSeconds(config.values().number(ConfigKey.AUDIT_CHECKPOINT_SECONDS)));
    }

    /** Compares the store with its places and anchors, before the first client is served. */
    void compare(HistoryWatch watch) {
        watch.start();
        anchoring.compareNewest();
        if (!anchoring.senders().isEmpty()) {
            checkpoints.createKeys();
        }
    }

    AuditWorker worker(HistoryWatch watch, FailureLog failures) {
        return new AuditWorker(watch::step, checkpoints, checkpointInterval, anchoring, log, leases, events, failures);
    }

    Pruning pruning(TokenStore store) {
        return new Pruning(store, log, checkpoints, anchoring);
    }

    /** Records the exact counts of open leases and repeated refusals. */
    void recordCounts() {
        leases.closeAll();
        log.refusals().closeAll();
    }

    /** The same, and keeps no more counts in memory. */
    void stopCounting() {
        leases.recordEachUse();
        log.refusals().recordEach();
    }
}
