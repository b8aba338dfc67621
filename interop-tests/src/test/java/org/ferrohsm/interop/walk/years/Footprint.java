// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.interop.walk.years;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Locale;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.ferrohsm.core.backup.ChainFile;
import org.ferrohsm.core.backup.place.FolderPlace;
import org.ferrohsm.core.backup.place.Place;
import org.ferrohsm.store.api.Scopes;
import org.ferrohsm.store.api.TokenRow;
import org.ferrohsm.store.entry.EntryKind;

/** What a server has kept in one year, on average. */
final class Footprint {
    private static final double MOST_GROWTH = 1.2;

    /** What people add in ten years, such as certificates, and far less than one row for each visit. */
    private static final int MOST_NEW_ROWS_OF_A_KIND = 40;

    /** These have an entry for every full backup and every archive, so they grow by design (docs/spec/backup.md). */
    private static final Set<String> LISTS = Set.of("backups/packed", "audit.backup.archives");

    private final Map<String, LongSummaryStatistics> measures = new TreeMap<>();

    /** The rows at the last measurement, which tell what has grown. */
    private final Map<String, LongSummaryStatistics> kinds = new TreeMap<>();

    /** The year's peak for each kind, because most kinds fill up between two archives. */
    private final Map<String, Long> mostRows = new TreeMap<>();

    void measure(Server server) throws IOException {
        kinds.clear();
        server.runtime().store().read(tx -> {
            for (UUID scope : Stream.concat(
                            Stream.of(Scopes.STORE), tx.tokens().stream().map(TokenRow::id))
                    .toList()) {
                for (String name : tx.entryNames(scope)) {
                    if (!LISTS.contains(name)) {
                        add(
                                EntryKind.of(scope, name).orElseThrow().pattern(),
                                tx.entry(scope, name).orElseThrow());
                    }
                }
                tx.forEachObject(scope, row -> add("objects", row.sealed()));
            }
            tx.audit(0, Integer.MAX_VALUE).forEach(row -> add("records", row.record()));
            return kinds;
        });
        kinds.forEach((kind, rows) -> mostRows.merge(kind, rows.getCount(), Math::max));
        note(
                "rows",
                kinds.values().stream()
                        .mapToLong(LongSummaryStatistics::getCount)
                        .sum());
        note(
                "bytes of rows",
                kinds.values().stream().mapToLong(LongSummaryStatistics::getSum).sum());
        // The daily check verifies this log's checkpoints in this file, and not the closed ones beside it.
        String log = server.runtime().auditLog().id().toString();
        note(
                "checkpoints to verify",
                Files.readAllLines(server.anchor).stream()
                        .filter(line -> line.endsWith(log))
                        .count());
        // A chain's size follows from the rows, and from how the sender's thread happened to group the changes.
        List<Place.Item> files = new FolderPlace(server.place).list(log + "/");
        note(
                "chains of backups",
                files.stream()
                        .flatMap(file -> ChainFile.parse(file.name()).stream())
                        .map(ChainFile::prefix)
                        .distinct()
                        .count());
    }

    private void add(String kind, byte[] row) {
        kinds.computeIfAbsent(kind, absent -> new LongSummaryStatistics()).accept(row.length);
    }

    private String inDetail() {
        return this
                + kinds.entrySet().stream()
                        .map(kind ->
                                "\n  " + kind.getKey() + ": " + kind.getValue().getCount() + " rows, "
                                        + kind.getValue().getSum() + " bytes")
                        .collect(Collectors.joining());
    }

    private void note(String what, long value) {
        measures.computeIfAbsent(what, absent -> new LongSummaryStatistics()).accept(value);
    }

    private double mean(String what) {
        return Objects.requireNonNull(measures.get(what)).getAverage();
    }

    private long peak(String kind) {
        return mostRows.getOrDefault(kind, 0L);
    }

    void requireAbout(Footprint first) {
        mostRows.forEach((kind, rows) -> assertTrue(
                rows <= first.peak(kind) + MOST_NEW_ROWS_OF_A_KIND,
                () -> "the yearly peak of the rows " + kind + " has grown from " + first.peak(kind) + " to " + rows));
        measures.keySet()
                .forEach(what -> assertTrue(
                        first.mean(what) > 0 && mean(what) <= MOST_GROWTH * first.mean(what),
                        () -> what + " have grown from " + first.inDetail() + "\nto " + inDetail()));
    }

    @Override
    public String toString() {
        return measures.keySet().stream()
                .map(what -> String.format(Locale.ROOT, "%.1f %s", mean(what), what))
                .collect(Collectors.joining(", "));
    }
}
