// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.backup.restore;

import java.util.Collection;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Stream;
import org.ferrohsm.audit.log.LogHistory;
import org.ferrohsm.audit.log.LogPoint;
import org.ferrohsm.core.backup.ChainEnd;
import org.ferrohsm.core.backup.RestoredFrom;

/**
 * The history with which the backup chains in a backup place are compared: that of a running store, or that of the
 * chain to be restored.
 *
 * @param origin the audit log from which this one was restored, if any
 * @param known the chains that this history has accounted for, by name
 * @param settled the last log states of the other histories that it has merged or set aside
 * @param copies the ids of the audit logs of restored stores that it has set aside
 */
public record Baseline(
        UUID log,
        Function<LogPoint, LogHistory.Presence> has,
        Optional<RestoredFrom> origin,
        NavigableMap<String, ChainEnd> known,
        Collection<LogPoint> settled,
        Set<UUID> copies) {
    /** How another audit log is related to the baseline's log. */
    public enum Relation {
        SAME,
        /** The other log is older: a restore has replaced it with the baseline's log. */
        REPLACED,
        /** The other log is newer: a restore has replaced the baseline's log with it. */
        REPLACEMENT
    }

    /**
     * Returns how another audit log is related to this one; empty if it has no known relation or has been set aside. If
     * one log descends from the other through restores, that decides which is newer. The times of the restores decide
     * only between logs of which neither descends from the other.
     *
     * @param origins for each log that has a lineage file, the origin that the file names
     */
    Optional<Relation> relationOf(UUID other, Map<UUID, Optional<RestoredFrom>> origins) {
        if (other.equals(log)) {
            return Optional.of(Relation.SAME);
        }
        if (restoreOf(other, origin, origins).isPresent()) {
            return Optional.of(Relation.REPLACED);
        }
        return Optional.ofNullable(origins.get(other))
                .flatMap(its -> its)
                .filter(any -> !copies.contains(other))
                .map(its -> restoreOf(log, Optional.of(its), origins).isPresent()
                                || origin.filter(own -> own.millis() >= its.millis())
                                        .isEmpty()
                        ? Relation.REPLACEMENT
                        : Relation.REPLACED);
    }

    /** Follows the origins back from {@code first}, and returns the restore that replaced the log {@code ancestor}. */
    private static Optional<RestoredFrom> restoreOf(
            UUID ancestor, Optional<RestoredFrom> first, Map<UUID, Optional<RestoredFrom>> origins) {
        return Stream.iterate(
                        first,
                        Optional::isPresent,
                        from -> origins.getOrDefault(from.orElseThrow().log(), Optional.empty()))
                .limit(origins.size() + 1L)
                .flatMap(Optional::stream)
                .filter(from -> from.log().equals(ancestor))
                .findFirst();
    }

    /**
     * Returns whether this history has passed through a state of a related audit log. Of a log that a restore has
     * replaced, the store knows only the restored state, so earlier states are reported as {@code ARCHIVED}.
     */
    LogHistory.Presence shares(UUID other, LogPoint point, Map<UUID, Optional<RestoredFrom>> origins) {
        if (other.equals(log)) {
            return has.apply(point);
        }
        LogPoint restored =
                restoreOf(other, origin, origins).map(RestoredFrom::point).orElse(LogPoint.START);
        if (point.count() == 0 || point.equals(restored)) {
            return LogHistory.Presence.YES;
        }
        return point.count() < restored.count() ? LogHistory.Presence.ARCHIVED : LogHistory.Presence.NO;
    }

    /**
     * Whether a file of a replaced audit log already existed when the restore ran. The restore then reported what it
     * left out, so the file is no new history. The record count is compared as well as the time, because the replaced
     * machine's clock may be slow.
     *
     * @param records the length of the audit log at the end of the file
     */
    boolean hasPassedOver(Relation relation, UUID other, long records, long millis) {
        return relation == Relation.REPLACED
                && origin.filter(from ->
                                millis <= from.millis() && (records <= from.inPlace() || !other.equals(from.log())))
                        .isPresent();
    }
}
