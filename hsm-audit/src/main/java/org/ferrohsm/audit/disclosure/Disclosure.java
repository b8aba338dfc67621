// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.audit.disclosure;

import java.io.ByteArrayOutputStream;
import java.io.Writer;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.ferrohsm.audit.record.AuditRecord;
import org.ferrohsm.audit.tally.Column;
import org.ferrohsm.audit.tlog.Frontier;
import org.ferrohsm.audit.tlog.TreeHash;
import org.ferrohsm.audit.verify.CheckpointFile;

/**
 * Chosen columns of every record of a period.
 *
 * @param drawn rows that the checker has drawn at random, in the log's order
 */
public record Disclosure(Period period, Set<Column> columns, List<Row> drawn) {
    public static final String KIND = "disclosure";

    private static final String BETWEEN = " | ";
    private static final Pattern VALUE = Pattern.compile("[ -{]{1,4096}");

    /** The shown values of one record, and the hash of its whole row. */
    public record Row(long seq, Map<Column, String> values, byte[] hash) {}

    /** The times are widened to those of tallies. It has proofs for the checkpoints in {@code anchors}. */
    public static Period write(
            LogReading log,
            Optional<Instant> since,
            Optional<Instant> until,
            Set<Column> columns,
            List<CheckpointFile> anchors,
            Writer text) {
        ProofScan scan = Period.proofScan(log);
        Period period = Period.of(scan, since, until);
        ProofWriter out = period.begin(text, KIND, scan, log, PastRoots.sizes(scan, period, anchors));
        out.line("columns", columns.stream().sorted().map(Column::toString).collect(Collectors.joining(",")));
        period.scan(
                log, scan.log(), (record, leaf, mac) -> out.line("row", row(columns, record, leaf, mac)), totals -> {});
        out.end();
        return period;
    }

    private static String row(Set<Column> columns, AuditRecord record, byte[] leaf, byte[] mac) {
        ByteArrayOutputStream hidden = new ByteArrayOutputStream();
        StringBuilder shown = new StringBuilder();
        for (Column column : Column.values()) {
            String value = column.value(record, leaf);
            if (columns.contains(column)) {
                hidden.writeBytes(column.salt(mac));
                shown.append(BETWEEN).append(value);
            } else {
                hidden.writeBytes(Column.hash(column.salt(mac), value));
            }
        }
        return ProofWriter.base64(hidden.toByteArray()) + shown;
    }

    /** Checks the rest of a file and that the samples fit it, and draws {@code count} rows. */
    public static Disclosure check(ProofReader in, List<Samples.Sample> samples, int count, Random random) {
        Map<Long, byte[]> sampled = new HashMap<>();
        samples.forEach(sample -> sampled.put(sample.record().seq(), new byte[0]));
        Period period = Period.read(in);
        Set<Column> columns = columns(in);
        List<Row> drawn = new ArrayList<>();
        long seen = 0;
        for (Period.Part part : period.parts()) {
            Frontier tree = new Frontier();
            for (long seq = part.tally().from(); seq < part.tally().before() && in.has("row"); seq++) {
                Row row = read(in, columns, seq);
                tree.add(row.hash);
                sampled.replace(seq, row.hash);
                long place = random.nextLong(++seen);
                if (drawn.size() < count) {
                    drawn.add(row);
                } else if (place < count) {
                    drawn.set((int) place, row);
                }
            }
            if (tree.size() != part.tally().before() - part.tally().from()) {
                throw new ProofException("rows of " + part.name() + " are missing");
            }
            if (!ProofWriter.base64(tree.root()).equals(part.tally().rows())) {
                throw new ProofException("a row of " + part.name() + " has been changed, moved or left out");
            }
        }
        in.end();
        for (Samples.Sample sample : samples) {
            byte[] row = sampled.getOrDefault(sample.record().seq(), new byte[0]);
            if (!Arrays.equals(row, sample.row())) {
                throw new ProofException("record " + sample.record().seq()
                        + (row.length == 0 ? " is not in the disclosure" : " does not fit its row of the disclosure"));
            }
        }
        drawn.sort(Comparator.comparingLong(Row::seq));
        return new Disclosure(period, columns, drawn);
    }

    private static Set<Column> columns(ProofReader in) {
        String names = in.take("columns");
        Set<Column> columns = EnumSet.allOf(Column.class);
        columns.removeIf(column -> !List.of(names.split(",", -1)).contains(column.toString()));
        if (columns.isEmpty()
                || !columns.stream()
                        .map(Column::toString)
                        .collect(Collectors.joining(","))
                        .equals(names)) {
            throw in.wrong("does not name columns in their order");
        }
        return columns;
    }

    private static Row read(ProofReader in, Set<Column> columns, long seq) {
        String[] parts = in.take("row").split(Pattern.quote(BETWEEN), -1);
        if (parts.length != columns.size() + 1) {
            throw in.wrong("does not have a value for each column");
        }
        int others = Column.values().length - columns.size();
        ByteBuffer hidden =
                ByteBuffer.wrap(in.bytes(parts[0], columns.size() * Column.SALT + others * TreeHash.LENGTH));
        Map<Column, String> values = new EnumMap<>(Column.class);
        byte[] hash = Column.row(column -> {
            byte[] bytes = new byte[columns.contains(column) ? Column.SALT : TreeHash.LENGTH];
            hidden.get(bytes);
            if (!columns.contains(column)) {
                return bytes;
            }
            String value = parts[values.size() + 1];
            if (!VALUE.matcher(value).matches()) {
                throw in.wrong("has a value that no record can have");
            }
            values.put(column, value);
            return Column.hash(bytes, value);
        });
        return new Row(seq, values, hash);
    }
}
