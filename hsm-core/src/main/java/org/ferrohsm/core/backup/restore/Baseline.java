// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.backup.restore;

import java.util.Collection;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import org.ferrohsm.audit.log.LogHistory;
import org.ferrohsm.audit.log.LogPoint;
import org.ferrohsm.core.backup.ChainEnd;
import org.ferrohsm.core.backup.RestoredFrom;

/**
 * The history with which the chains of a place are compared: that of a running store, or of the chain that is to be restored.
 *
 * @param origin where its log came from, if a restore began it
 * @param known the chains that it has accounted for
 * @param settled the ends of the other histories that it has taken or set aside
 * @param copies the logs of the restored stores that it has set aside
 */
public record Baseline(UUID log, Function<LogPoint, LogHistory.Presence> has, Optional<RestoredFrom> origin,
    NavigableMap<String, ChainEnd> known, Collection<LogPoint> settled, Set<UUID> copies) {
    /** How a log is related to this one. */
    public enum Relation {
        SAME,
        /** A restore has replaced it by this log. */
        REPLACED,
        /** A restore has replaced this log by it. */
        REPLACEMENT
    }

    /** Whether a state of a related log is part of this history. */
    LogHistory.Presence shares(Relation relation, LogPoint point) {
        return relation == Relation.SAME ? has.apply(point)
            : point.count() <= (relation == Relation.REPLACED ? origin.orElseThrow().point().count() : 0) ? LogHistory.Presence.YES : LogHistory.Presence.NO;
    }

    /** Whether these records were there when the restore ran, which has said that it passes over them. */
    boolean hasPassedOver(Relation relation, Stretch records) {
        return relation == Relation.REPLACED && records.millis() <= origin.orElseThrow().millis();
    }
}
