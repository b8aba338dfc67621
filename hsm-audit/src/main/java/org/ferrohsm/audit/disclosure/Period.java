// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.audit.disclosure;

import java.io.Writer;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.ferrohsm.audit.record.AuditAction;
import org.ferrohsm.audit.record.AuditRecord;
import org.ferrohsm.audit.record.RecordedFork;
import org.ferrohsm.audit.tally.Counter;
import org.ferrohsm.audit.tally.Tally;
import org.ferrohsm.audit.tally.Totals;
import org.ferrohsm.audit.tlog.TreeHash;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.crypto.primitive.P256Point;
import org.ferrohsm.store.api.AuditRow;

/** Tallies that join without a gap, each with the proof that it is in the log. */
public final class Period {
    private static final int MOST_TALLIES = 50_000;
    private static final int MOST_FORKS = 50_000;
    private static final int FORMAT = 3;

    /** A tally, and the record that it is. */
    record Part(Tally tally, ProvenRecord proven) {
        long seq() {
            return proven.record().seq();
        }

        /** For messages. */
        String name() {
            return "the tally from " + time(tally.since()) + " to " + time(tally.until());
        }
    }

    /** Takes a record of the period. */
    @FunctionalInterface
    interface Rows {
        void add(AuditRecord record, byte[] leaf, byte[] mac);
    }

    private final List<Part> parts;
    private final PastRoots roots;
    private final List<RecordedFork> forks;

    private Period(List<Part> parts) {
        this(parts, PastRoots.NONE, List.of());
    }

    private Period(List<Part> parts, PastRoots roots, List<RecordedFork> forks) {
        this.parts = parts;
        this.roots = roots;
        this.forks = forks;
    }

    static ProofScan proofScan(LogReading log) {
        return new ProofScan(
                log,
                record -> record.event().is(AuditAction.TALLY) || fork(record).isPresent());
    }

    /** Empty unless it records another history of its own log. */
    private static Optional<RecordedFork> fork(AuditRecord record) {
        return RecordedFork.of(record).filter(recorded -> recorded.fork().log().equals(record.log()));
    }

    /** The shortest run of tallies that spans the times, as far as the log does. */
    static Period of(ProofScan scan, Optional<Instant> since, Optional<Instant> until) {
        List<Part> all = scan.found().stream()
                .filter(proven -> proven.record().event().is(AuditAction.TALLY))
                .map(proven -> new Part(Tally.of(proven.record()).orElseThrow(ProofScan::damaged), proven))
                .toList();
        if (all.isEmpty()) {
            throw Fault.ARGUMENTS_BAD.because("the log has no tally yet: use the store, and not an export of it");
        }
        Period whole = new Period(all);
        if (scan.first() > 0 && since.filter(whole.since()::isAfter).isPresent()) {
            throw Fault.ARGUMENTS_BAD.because(
                    "the records before " + time(whole.since().toEpochMilli())
                            + " have been archived: add --archive for each archive, oldest first");
        }
        List<Part> parts = new Timeline(all).run(since, until);
        if (parts.isEmpty()) {
            throw Fault.ARGUMENTS_BAD.because("the log has no tally of that period: its tallies are from "
                    + time(whole.since().toEpochMilli()) + " to "
                    + time(whole.until().toEpochMilli()));
        }
        List<RecordedFork> forks = scan.found().stream()
                .flatMap(proven -> fork(proven.record()).stream())
                .toList();
        if (forks.size() > MOST_FORKS) {
            throw Fault.ARGUMENTS_BAD.because("the log has over " + MOST_FORKS
                    + " records of other histories: give fewer archives, or run `ferrohsm audit prune`");
        }
        Period period = new Period(parts, PastRoots.NONE, forks);
        if (parts.size() > MOST_TALLIES) {
            throw Fault.ARGUMENTS_BAD.because("the period has over " + MOST_TALLIES + " tallies: choose a shorter one");
        }
        period.gap().ifPresent(after -> {
            throw Fault.ARGUMENTS_BAD.because("an earlier release has written to the log before "
                    + time(after.tally.since()) + ", without tallies: choose a period that does not include that time");
        });
        return period;
    }

    static Period read(ProofReader in) {
        Period period = new Period(in.takeAll("tally", MOST_TALLIES, text -> {
            String[] words = in.words(text, 2);
            ProvenRecord proven = ProvenRecord.read(in, words[0], words[1]);
            return new Part(Tally.of(proven.record()).orElseThrow(() -> in.wrong("is not a tally")), proven);
        }));
        if (period.parts.isEmpty()) {
            in.take("tally");
        }
        period.gap().ifPresent(after -> {
            throw new ProofException("a tally is missing before " + after.name());
        });
        if (in.format() < FORMAT) {
            return in.format() == 1 ? period : new Period(period.parts, PastRoots.read(in), List.of());
        }
        List<RecordedFork> forks = in.takeAll("fork", MOST_FORKS, text -> {
            String[] words = in.words(text, 2);
            return fork(ProvenRecord.read(in, words[0], words[1]).record())
                    .orElseThrow(() -> in.wrong("is not a fork of this log"));
        });
        return new Period(period.parts, in.has(PastRoots.KEYWORD) ? PastRoots.read(in) : PastRoots.NONE, forks);
    }

    /** The first tally that does not continue the one before it. */
    private Optional<Part> gap() {
        return IntStream.range(1, parts.size())
                .filter(i -> {
                    Part before = parts.get(i - 1);
                    Part part = parts.get(i);
                    return part.seq() <= before.seq() || part.tally.from() != before.tally.next(before.seq());
                })
                .mapToObj(parts::get)
                .findFirst();
    }

    /** Begins a file with the tallies, the forks and the past roots. */
    ProofWriter begin(Writer text, String kind, ProofScan scan, LogReading log, long[] sizes) {
        ProofWriter out = scan.begin(text, kind, FORMAT);
        parts.forEach(part -> out.line("tally", part.proven.text()));
        scan.found().stream()
                .filter(proven -> fork(proven.record()).isPresent())
                .forEach(proven -> out.line("fork", proven.text()));
        PastRoots.write(scan, log, sizes, out);
        return out;
    }

    /** Reads the period's records, and hands over each tally's totals once they are seen to be right. */
    void scan(LogReading log, UUID id, Rows rows, Consumer<Totals> done) {
        Map<Counter, P256Point> generators = new HashMap<>();
        log.read(parts.get(0).tally.from(), source -> {
            for (Part part : parts) {
                Totals totals = new Totals();
                while (totals.size() < part.tally.before() - part.tally.from()) {
                    AuditRow row = Optional.ofNullable(source.next()).orElseThrow(ProofScan::damaged);
                    if (row.seq() >= part.tally.from()) {
                        AuditRecord record = ProofScan.parse(row);
                        byte[] leaf = TreeHash.leaf(row.record());
                        totals.add(record, leaf, row.mac());
                        rows.add(record, leaf, row.mac());
                    }
                }
                if (!part.tally.commitsTo(
                        totals, counter -> generators.computeIfAbsent(counter, each -> each.generator(id)))) {
                    throw ProofScan.damaged();
                }
                done.accept(totals);
            }
        });
    }

    List<Part> parts() {
        return parts;
    }

    PastRoots roots() {
        return roots;
    }

    /** The log's records of its other histories, of any time. */
    public List<RecordedFork> forks() {
        return forks;
    }

    /** Why the period is not complete: another history has parted before its end, and was recorded after its beginning. */
    public Optional<String> lostRecords() {
        return forks.stream()
                .filter(each ->
                        each.fork().from() <= parts.get(parts.size() - 1).seq())
                .filter(each -> !each.recorded().isBefore(since())
                        || (!each.isRepeated()
                                && each.seq() >= parts.get(0).tally.from()))
                .map(each -> "Records of the period can be lost, and the file neither shows nor counts them. "
                        + each.sentence())
                .findFirst();
    }

    /** Whether the log has no record before it. */
    public boolean beginsLog() {
        return parts.get(0).tally.from() == 0;
    }

    /** Why a lease from before the period could cover uses in it, which nothing in the file would count. */
    public Optional<String> earlierLeases() {
        Part first = parts.get(0);
        if (beginsLog()) {
            return Optional.empty();
        }
        String why = "A lease from before the period can cover any number of uses in it, because ";
        if (first.proven.record().event().number(Tally.VERSION).orElse(1) < Tally.ENDS_LEASES) {
            return Optional.of(why + "an earlier release, which did not end leases at midnight, ran when it began.");
        }
        return first.tally.since() == Tally.start(Tally.day(first.tally.since()))
                ? Optional.empty()
                : Optional.of(why + "it does not begin at midnight.");
    }

    public int tallies() {
        return parts.size();
    }

    /** How many records the tallies cover. */
    public long records() {
        return parts.stream()
                .mapToLong(part -> part.tally.before() - part.tally.from())
                .sum();
    }

    public Instant since() {
        return Instant.ofEpochMilli(parts.get(0).tally.since());
    }

    public Instant until() {
        return Instant.ofEpochMilli(parts.get(parts.size() - 1).tally.until());
    }

    /** As people read it: "2026-10-01 00:00:00 UTC". */
    public static String time(long millis) {
        return Tally.time(millis);
    }
}
