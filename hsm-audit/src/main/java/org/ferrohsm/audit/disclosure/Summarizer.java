// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.audit.disclosure;

import java.io.Writer;
import java.math.BigInteger;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.ferrohsm.audit.record.AuditAction;
import org.ferrohsm.audit.tally.Counter;
import org.ferrohsm.audit.tally.Line;
import org.ferrohsm.audit.tally.Totals;
import org.ferrohsm.audit.tlog.TreeHash;
import org.ferrohsm.audit.verify.CheckpointFile;
import org.ferrohsm.core.fault.Fault;

/** Adds up a period, and writes summaries of it. */
public final class Summarizer {
    /** The number of lines with tags is rounded up to a multiple of this. */
    private static final int PADDING = 32;

    private final LogReading log;
    private final long[] sizes;
    private final ProofScan scan;
    private final Period period;
    private final SecureRandom random;
    private final Map<Counter, Long> counts = new HashMap<>();
    private BigInteger blinding = BigInteger.ZERO;

    /** The times are widened to those of tallies. It has proofs for the checkpoints in {@code anchors}. */
    public Summarizer(
            LogReading log,
            Optional<Instant> since,
            Optional<Instant> until,
            List<CheckpointFile> anchors,
            SecureRandom random) {
        this.log = log;
        this.scan = Period.proofScan(log);
        this.period = Period.of(scan, since, until);
        this.sizes = PastRoots.sizes(scan, period, anchors);
        this.random = random;
        period.scan(log, scan.log(), (record, leaf, mac) -> {}, this::add);
    }

    private void add(Totals totals) {
        totals.counts().forEach((counter, count) -> counts.merge(counter, count, Long::sum));
        blinding = blinding.add(totals.blinding());
    }

    /** Whether the period has any record of this line. A misspelt tag has none. */
    public boolean has(Line line) {
        return counts.keySet().stream().anyMatch(counter -> counter.line().equals(line));
    }

    /** Also shows the totals that must accompany those that are asked for. */
    public Summary write(List<Counter> shown, Map<Counter, Long> bounds, Writer text) {
        Map<Counter, Long> totals = new LinkedHashMap<>();
        shown.forEach(counter -> totals.put(counter, count(counter)));
        Stream.concat(shown.stream(), bounds.keySet().stream())
                .flatMap(counter -> Claims.companions(counter).stream())
                .forEach(counter -> totals.put(counter, count(counter)));
        Claims claims = new Claims(totals, bounds);
        claims.objection().ifPresent(why -> {
            throw Fault.ARGUMENTS_BAD.because("this summary cannot be made: " + why);
        });
        bounds.forEach((counter, most) -> {
            if (count(counter) > most) {
                throw Fault.ARGUMENTS_BAD.because(counter + " is " + count(counter) + ", which is more than " + most);
            }
        });
        List<byte[]> lines = lines(claims);
        write(claims, lines, Summary.hidden(scan.log(), claims, lines), counts, text);
        return new Summary(period, claims);
    }

    /** Proves whatever it is given. */
    void write(
            Claims claims, List<byte[]> lines, List<Summary.Hidden> hidden, Map<Counter, Long> secrets, Writer text) {
        Map<Summary.Hidden, Long> known = new HashMap<>();
        secrets.forEach((counter, count) -> known.put(Summary.Hidden.of(scan.log(), counter), count));
        List<BigInteger> multiples = new ArrayList<>(List.of(blinding));
        hidden.forEach(each -> multiples.add(BigInteger.valueOf(known.getOrDefault(each, 0L))));
        SumProof.Prover prover =
                new SumProof.Prover(Summary.proof(scan.log(), period, claims, hidden), multiples, random);

        ProofWriter out = period.begin(text, Summary.KIND, scan, log, sizes);
        claims.totals().forEach((counter, total) -> out.line("total", counter + " " + total));
        claims.bounds().forEach((counter, most) -> out.line("at-most", counter + " " + most));
        lines.forEach(line -> out.line("line", ProofWriter.base64(line)));
        prover.bits().forEach(bit -> out.line("bit", ProofWriter.base64(bit.encoded())));
        List<BigInteger> scalars = prover.finish(out.hash());
        out.line("challenge", scalar(scalars.get(0)));
        scalars.stream().skip(1).forEach(response -> out.line("response", scalar(response)));
        out.end();
    }

    Map<Counter, Long> counts() {
        return counts;
    }

    private long count(Counter counter) {
        return counts.getOrDefault(counter, 0L);
    }

    /** Every operation is listed and the other lines are padded, so that the list does not tell what has happened. */
    List<byte[]> lines(Claims claims) {
        Set<Line> lines = new HashSet<>();
        Stream.of(AuditAction.values()).forEach(action -> lines.add(new Line(action.name(), "")));
        int always = lines.size();
        Stream.of(counts, claims.totals(), claims.bounds())
                .flatMap(map -> map.keySet().stream())
                .forEach(counter -> lines.add(counter.line()));
        List<byte[]> ids = new ArrayList<>();
        lines.forEach(line -> ids.add(line.id(scan.log())));
        while (ids.size() == always || (ids.size() - always) % PADDING != 0) {
            byte[] id = new byte[TreeHash.LENGTH];
            random.nextBytes(id);
            ids.add(id);
        }
        if (ids.size() > Summary.MOST_LINES) {
            throw Fault.ARGUMENTS_BAD.because(
                    "the period has too many different tags for a summary: choose a shorter one");
        }
        ids.sort(Arrays::compareUnsigned);
        return ids;
    }

    private static String scalar(BigInteger scalar) {
        return ProofWriter.base64(HexFormat.of().parseHex(String.format(Locale.ROOT, "%064x", scalar)));
    }
}
