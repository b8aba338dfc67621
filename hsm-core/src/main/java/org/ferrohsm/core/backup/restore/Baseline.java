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
 * The history with which the chains of a place are compared: that of a running store, or of the chain that is to be restored.
 *
 * @param origin where its log came from, if a restore began it
 * @param known the chains that it has accounted for
 * @param settled the ends of the other histories that it has taken or set aside
 * @param copies the logs of the restored stores that it has set aside
 */
public record Baseline(
        UUID log,
        Function<LogPoint, LogHistory.Presence> has,
        Optional<RestoredFrom> origin,
        NavigableMap<String, ChainEnd> known,
        Collection<LogPoint> settled,
        Set<UUID> copies) {
    /** How a log is related to this one. */
    public enum Relation {
        SAME,
        /** A restore has replaced it by this log. */
        REPLACED,
        /** A restore has replaced this log by it. */
        REPLACEMENT
    }

    /**
     * How the logs of one store are related to this one. Restores order them, and only for two restores of one log does the clock.
     *
     * @param origins for each log that has a lineage, the origin that it names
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

    /** The restore that has replaced {@code ancestor}, if it is {@code first} or one that has led to it. */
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

    /** Whether a state of a related log is part of this history. Of a replaced log, the store knows only the state that was restored. */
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
     * Whether a file was there when the restore ran, which has said that it passes over it. Its time alone does not show that, because
     * the replaced machine's clock may be slow.
     *
     * @param records how many records its log has at its end
     */
    boolean hasPassedOver(Relation relation, UUID other, long records, long millis) {
        return relation == Relation.REPLACED
                && origin.filter(from ->
                                millis <= from.millis() && (records <= from.inPlace() || !other.equals(from.log())))
                        .isPresent();
    }
}
