// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.audit.verify;

import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.UUID;
import org.ferrohsm.audit.cbor.CborException;
import org.ferrohsm.audit.log.AuditHead;
import org.ferrohsm.audit.log.AuditSource;
import org.ferrohsm.audit.log.Segments;
import org.ferrohsm.audit.log.VerificationKey;
import org.ferrohsm.audit.record.AuditAction;
import org.ferrohsm.audit.record.AuditEvent;
import org.ferrohsm.audit.record.AuditRecord;
import org.ferrohsm.audit.tlog.TreeHash;
import org.ferrohsm.audit.verify.VerifyReport.Defect;
import org.ferrohsm.store.api.AuditRow;
import org.jspecify.annotations.Nullable;

/**
 * One pass over one log. It stops at the first record that breaks the chain, and reads on from there only as far as it
 * takes to say in which way.
 */
final class Verification {
    /** The MAC key is ratcheted up to the first record, so a forged number must not keep the verifier busy for years. */
    private static final long MAX_ARCHIVED = 1L << 38;

    private final AuditSource source;
    private final boolean hasKey;
    private final MacCheck macs;
    private final CheckpointCheck checkpoints;
    private final LeaseCheck leases = new LeaseCheck();
    private final StateRootCheck stateRoots = new StateRootCheck();
    private final TallyCheck tallies = new TallyCheck();
    private final List<MeaningCheck> meanings;
    private final ClockCheck clocks;
    private final Findings findings = new Findings();

    private @Nullable UUID log;
    private @Nullable Instant began;

    /** How many records are right so far: the number of the next one. */
    private long next;

    /** The last right record's leaf hash. */
    private byte[] last;

    /** The record at which a pruned log starts. */
    private long first;

    /** The records before this one are on record as archived. */
    private long pruned;

    Verification(
            long next,
            byte[] last,
            AuditSource source,
            @Nullable VerificationKey key,
            MacCheck macs,
            ClockCheck clocks,
            Evidence evidence) {
        this.next = next;
        this.last = last;
        this.source = source;
        this.hasKey = key != null;
        this.macs = macs;
        this.meanings = List.of(clocks, leases, new GovernanceCheck());
        this.clocks = clocks;
        this.checkpoints = new CheckpointCheck(evidence, source.checkpoint(), findings);
        this.log = key != null ? key.log() : source.claimedLog();
    }

    VerifyReport run() {
        Defect defect = null;
        AuditRow row = source.next();
        if (row != null && next == 0) {
            AuditRecord.of(row).ifPresent(this::startAt);
        }
        while (row != null && defect == null) {
            defect = check(row);
            if (defect == null) {
                row = source.next();
            }
        }
        if (defect == null) {
            compareEnd(source.end());
        } else {
            checkpoints.stop();
        }
        findings.add(defect);
        Long from = macs.coversFrom();
        return new VerifyReport(
                log,
                first,
                next,
                last,
                from != null && from < next ? Long.valueOf(Math.max(from, first)) : null,
                leases.openLeases(),
                checkpoints.own(),
                checkpoints.anchors(),
                clocks.steps(),
                findings.gravestFirst(),
                findings.unlisted(),
                began,
                checkpoints.gaps(),
                checkpoints.forks());
    }

    /** Skips the archived records if the first record starts a segment. */
    private void startAt(AuditRecord record) {
        Segments.treeBefore(record).filter(tree -> tree.size() <= MAX_ARCHIVED).ifPresent(tree -> {
            first = record.seq();
            next = first;
            last = record.previous();
            checkpoints.startAt(tree);
            meanings.forEach(check -> check.startAt(first));
        });
    }

    /** The chain is unbroken: does its end agree with everything else? */
    private void compareEnd(AuditSource.End end) {
        Defect head = checkHead(end);
        findings.add(head);
        if (pruned < first) {
            findings.add(finding(
                    Damage.BEGINNING_MISSING,
                    0,
                    "the log begins with record " + first + ", and does not say that the earlier ones were archived"));
        }
        checkpoints.checkEnd(log);
        if (head == null && next > 0 && end.stateRoots() != null) {
            stateRoots.compare(end.stateRoots(), next, findings);
        }
    }

    private @Nullable Defect check(AuditRow row) {
        AuditRecord record;
        try {
            record = AuditRecord.parse(row.record());
        } catch (CborException e) {
            return finding(kind(e), next, "it is not a valid record: " + e.getMessage());
        }
        byte[] leaf = TreeHash.leaf(row.record());
        boolean linked = Arrays.equals(record.previous(), last);
        if (log == null) {
            log = record.log();
        }
        if (!record.log().equals(log)) {
            return linked && next > first
                    ? finding(Damage.EDITED, next, "it names another log, but follows the record before it")
                    : finding(
                            next == first ? Damage.FOREIGN_LOG : Damage.SPLICED,
                            next,
                            "it belongs to log " + record.log());
        }
        if (row.seq() != next || record.seq() != next) {
            return misplaced(row, record, leaf, linked);
        }
        if (row.mac().length == 0) {
            return finding(Damage.MAC_MISSING, next, "it has no MAC");
        }
        if (!linked) {
            return unlinked(row, leaf);
        }
        if (row.mac().length != TreeHash.LENGTH || (macs.covers(next) && !macs.isRight(row, next, leaf))) {
            return wrongMac(row, leaf);
        }
        if (began == null) {
            began = Instant.ofEpochMilli(record.wallMillis());
        }
        last = leaf;
        next++;
        checkpoints.check(record, leaf);
        weigh(record);
        findings.add(tallies.check(record, leaf, row.mac()));
        return null;
    }

    private static Damage kind(CborException refusal) {
        return switch (refusal.kind()) {
            case DUPLICATE_KEY -> Damage.DUPLICATE_KEY;
            case INTEGER_NOT_SHORTEST -> Damage.INTEGER_NOT_SHORTEST;
            case OTHER -> Damage.NOT_CANONICAL;
        };
    }

    private void weigh(AuditRecord record) {
        stateRoots.see(record, findings);
        meanings.forEach(check -> findings.add(check.check(record)));
        if (record.event().is(AuditAction.LOG_PRUNE) && record.event().result().equals(AuditEvent.OK)) {
            pruned = record.event().number(Segments.BEFORE).orElse(0);
        }
    }

    /** The record's number or its row's is not the next one. */
    private Defect misplaced(AuditRow row, AuditRecord record, byte[] leaf, boolean linked) {
        if (record.seq() == next) {
            return finding(Damage.REORDERED, next, "its row is numbered " + row.seq());
        }
        if (linked && row.seq() == next) {
            return finding(Damage.EDITED, next, "it is numbered " + record.seq());
        }
        if (record.seq() > next) {
            if (laterHas(next)) {
                return finding(Damage.REORDERED, next, "it comes after record " + record.seq());
            }
            return next == 0
                    ? finding(Damage.BEGINNING_MISSING, 0, "the log begins with record " + record.seq())
                    : finding(Damage.MISSING, next, "record " + record.seq() + " is in its place");
        }
        if (record.seq() < next - 1 || Arrays.equals(leaf, last)) {
            return finding(Damage.DUPLICATE, next, "record " + record.seq() + " is repeated in its place");
        }
        if (!macs.covers(record.seq())) {
            return finding(Damage.FORKED, record.seq(), "there are two records with this number");
        }
        return finding(Damage.INSERTED, next, "a second record " + record.seq() + " is in its place");
    }

    /** The record does not name the one before it: one of the two is not what was written. */
    private Defect unlinked(AuditRow row, byte[] leaf) {
        boolean beforeIsSure = next == 0 || macs.covers(next - 1);
        if (macs.covers(next)) {
            if (!macs.isRight(row, next, leaf)) {
                return finding(Damage.EDITED, next, "both its link and its MAC are wrong");
            }
            return beforeIsSure
                    ? finding(Damage.FORKED, next, "it is genuine, but does not link to the record before it")
                    : finding(Damage.EDITED, next - 1, "the next record is genuine, and does not link to it");
        }
        return beforeIsSure || !isNamedByWhatFollows(leaf)
                ? finding(Damage.EDITED, next, "it does not follow the record before it")
                : finding(Damage.EDITED, next - 1, "the next record does not link to it");
    }

    /** The record stands rightly in the chain as far as that goes, but its MAC is wrong. */
    private Defect wrongMac(AuditRow row, byte[] leaf) {
        AuditRow following = source.next();
        AuditRecord followingRecord = following == null ? null : parse(following);
        if (followingRecord != null && followingRecord.seq() == next) {
            return finding(Damage.INSERTED, next, "its MAC is wrong, and another record with this number follows");
        }
        if (next == 0 && isAlsoWrong(following, followingRecord, leaf)) {
            return finding(Damage.GENESIS_REKEYED, 0, "it and the record after it have MACs from a different key");
        }
        boolean named = followingRecord != null
                ? Arrays.equals(followingRecord.previous(), leaf)
                : following == null && isNamedByHead(leaf);
        long count = following == null ? next + 1 : countRest(following);
        if (macs.covers(next) && macs.isOfLaterEpoch(row, next, leaf, count)) {
            return finding(Damage.REKEYED, next, "its MAC was made with the key of a later epoch");
        }
        return named
                ? finding(Damage.MAC_INVALID, next, "its MAC is wrong")
                : finding(Damage.EDITED, next, "its MAC is wrong, and nothing links to it");
    }

    /** Whether record 1 follows record 0, and its MAC is not the key's either. */
    private boolean isAlsoWrong(@Nullable AuditRow row, @Nullable AuditRecord record, byte[] first) {
        return row != null
                && record != null
                && Arrays.equals(record.previous(), first)
                && macs.covers(1)
                && !macs.isRight(row, 1, TreeHash.leaf(row.record()));
    }

    private @Nullable Defect checkHead(AuditSource.End end) {
        AuditHead head = head(end);
        if (end.head() == null) {
            if (next == 0) {
                return hasKey ? finding(Damage.TRUNCATED, 0, "the whole log is gone") : null;
            }
            return finding(Damage.HEAD_MISSING, next, "there is no head to confirm that the log ends here");
        }
        if (head == null) {
            return finding(Damage.HEAD_INVALID, next, "the head is malformed");
        }
        if (log != null && !head.log().equals(log)) {
            return finding(Damage.FOREIGN_LOG, next, "the head belongs to log " + head.log());
        }
        if (head.count() > next) {
            return finding(Damage.TRUNCATED, next, "the head counts " + head.count() + " records");
        }
        if (head.count() < next) {
            return finding(Damage.BEYOND_HEAD, head.count(), "the head counts " + head.count() + " records");
        }
        if (macs.covers(next) && !macs.isRight(head)) {
            return finding(Damage.HEAD_INVALID, next, "the head's MAC is wrong");
        }
        if (!Arrays.equals(head.last(), last)) {
            return next > 0 && !macs.covers(next - 1)
                    ? finding(Damage.EDITED, next - 1, "the head does not match the last record")
                    : finding(Damage.FORKED, next, "the head does not match the last record");
        }
        return null;
    }

    /** Whether a record of that number stands further on. */
    private boolean laterHas(long seq) {
        AuditRow row = source.next();
        while (row != null) {
            AuditRecord record = parse(row);
            if (record != null && record.seq() == seq) {
                return true;
            }
            row = source.next();
        }
        return false;
    }

    /** About how many records there are in all. */
    private long countRest(AuditRow following) {
        long count = next + 1;
        AuditRow row = following;
        while (row != null) {
            count++;
            row = source.next();
        }
        return count;
    }

    private boolean isNamedByWhatFollows(byte[] leaf) {
        AuditRow following = source.next();
        if (following == null) {
            return isNamedByHead(leaf);
        }
        AuditRecord record = parse(following);
        return record != null && Arrays.equals(record.previous(), leaf);
    }

    private boolean isNamedByHead(byte[] leaf) {
        AuditHead head = head(source.end());
        return head != null && Arrays.equals(head.last(), leaf);
    }

    private static @Nullable AuditHead head(AuditSource.End end) {
        byte[] bytes = end.head();
        try {
            return bytes == null ? null : AuditHead.parse(bytes);
        } catch (CborException e) {
            return null;
        }
    }

    private static @Nullable AuditRecord parse(AuditRow row) {
        return AuditRecord.of(row).orElse(null);
    }

    private static Defect finding(Damage damage, long seq, String detail) {
        return new Defect(damage, seq, detail);
    }
}
