// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.audit.log;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.ferrohsm.audit.cbor.RecordFields;
import org.ferrohsm.audit.record.AuditEvent;
import org.ferrohsm.audit.record.AuditRecord;
import org.ferrohsm.audit.tally.Tallier;
import org.ferrohsm.audit.tally.Tally;
import org.ferrohsm.audit.tlog.TreeHash;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.store.api.AuditRow;
import org.ferrohsm.store.api.StoreReader;
import org.ferrohsm.store.api.StoreWriter;
import org.ferrohsm.store.entry.EntryKind;
import org.ferrohsm.store.entry.StoreEntry;

/**
 * The records since the last tally. Each checkpoint goes on from where the one before stopped, so that no tally has to read a whole
 * day. What it saves is only a cache.
 */
final class OpenTally {
    private static final StoreEntry<RecordFields> ENTRY = LogSealer.withFields(EntryKind.OPEN_TALLY.inStore());
    private static final int PAGE = 512;

    private final Tallier.Start loaded;
    private final Tallier tallier;
    private final List<Tally> ended = new ArrayList<>();

    /** The leaf hash of the record before the next; empty if that belongs to no tally. */
    private byte[] last;

    private OpenTally(Tallier tallier, byte[] last) {
        this.loaded = tallier.start();
        this.tallier = tallier;
        this.last = last;
    }

    static OpenTally load(StoreReader tx, LogSealer sealer, Tallier.Start start) {
        Optional<OpenTally> saved;
        try {
            saved = ENTRY.get(tx, sealer)
                    .filter(fields -> fields.number(1) == 1 && fields.number(2) == start.from())
                    .map(fields -> new OpenTally(Tallier.decode(sealer.log(), start, fields), fields.anyBytes(3)));
        } catch (HsmException e) {
            // The log has everything that a damaged entry had.
            saved = Optional.empty();
        }
        return saved.orElseGet(() -> new OpenTally(new Tallier(sealer.log(), start), new byte[0]));
    }

    /** For a log that has had no tallies: the first covers nothing, since earlier records lack the tags of keys. */
    static OpenTally first(UUID log, long seq, long millis) {
        return new OpenTally(new Tallier(log, Tallier.Start.at(seq, millis)), new byte[0]);
    }

    void save(StoreWriter tx, LogSealer sealer) {
        RecordFields fields = new RecordFields();
        fields.put(1, 1);
        fields.put(2, start().from());
        fields.put(3, last);
        tallier.encode(fields);
        ENTRY.put(tx, sealer, fields);
    }

    Tallier.Start start() {
        return tallier.start();
    }

    /** False once another process has written a tally. */
    boolean continues(Tallier.Start stored) {
        return loaded.equals(stored);
    }

    /** Takes the next records, and returns whether there may be more. */
    boolean readMore(StoreReader tx) {
        List<AuditRow> page = tx.audit(tallier.next(), PAGE);
        page.forEach(this::add);
        return page.size() == PAGE;
    }

    private void add(AuditRow row) {
        AuditRecord record = AuditRecord.of(row)
                .filter(parsed -> parsed.seq() == tallier.next())
                .filter(parsed -> last.length == 0 || Arrays.equals(parsed.previous(), last))
                .orElseThrow(this::damaged);
        last = TreeHash.leaf(row.record());
        tallier.add(record, last, row.mac()).ifPresent(ended::add);
    }

    /** For outside the write transaction. */
    void prepare(long millis, boolean onDemand) {
        if (onDemand || start().endsBy(millis)) {
            tallier.prepare();
        }
    }

    /** Writes the tallies of the days that are over and, {@code onDemand}, one of all other records. */
    void write(StoreWriter tx, AuditLog log, long millis, boolean onDemand, long leasesEndSince) {
        catchUp(tx, log);
        while (!ended.isEmpty()) {
            log.append(
                    tx,
                    ended.stream().map(tally -> event(tally, leasesEndSince)).toList());
            ended.clear();
            catchUp(tx, log);
        }
        if (start().endsBy(millis)) {
            endHere(tx, log, Tallier.midnight(millis), leasesEndSince);
        }
        if (onDemand) {
            endHere(tx, log, millis, leasesEndSince);
        }
    }

    private void catchUp(StoreWriter tx, AuditLog log) {
        boolean more = true;
        while (more) {
            more = readMore(tx);
        }
        AuditHead head = log.head(tx);
        if (tallier.next() != head.count() || (last.length > 0 && !Arrays.equals(last, head.last()))) {
            throw damaged();
        }
    }

    private void endHere(StoreWriter tx, AuditLog log, long until, long leasesEndSince) {
        Tally tally = tallier.endHere(until);
        last = new byte[0];
        if (log.append(tx, event(tally, leasesEndSince)) != tally.before()) {
            throw Fault.FUNCTION_FAILED.because("the clock has just been set back: try again");
        }
    }

    private static AuditEvent event(Tally tally, long leasesEndSince) {
        return tally.since() > leasesEndSince ? tally.event().with(Tally.VERSION, Tally.ENDS_LEASES) : tally.event();
    }

    /** Whether {@link #write} would add a record. */
    boolean isDue(long millis) {
        return !ended.isEmpty() || start().endsBy(millis);
    }

    private HsmException damaged() {
        return Fault.DEVICE_ERROR.because(
                "record " + tallier.next() + " of the audit log has been changed: run `ferrohsm audit verify`");
    }
}
