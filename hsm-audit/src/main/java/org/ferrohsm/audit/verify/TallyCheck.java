// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.audit.verify;

import java.util.ArrayDeque;
import java.util.Deque;
import org.ferrohsm.audit.record.AuditAction;
import org.ferrohsm.audit.record.AuditRecord;
import org.ferrohsm.audit.tally.Tallier;
import org.ferrohsm.audit.tally.Tally;
import org.ferrohsm.audit.verify.VerifyReport.Defect;
import org.jspecify.annotations.Nullable;

/** Computes every tally again. */
final class TallyCheck {
    /** An earlier release that goes on with a log writes no tallies, so they would pile up. */
    private static final int MOST_AWAITED = 4096;

    private final Deque<Tally> awaited = new ArrayDeque<>();
    private @Nullable Tallier tallier;

    @Nullable
    Defect check(AuditRecord record, byte[] leaf, byte[] mac) {
        if (tallier == null) {
            tallier = Tallier.Start.of(record)
                    .map(start -> new Tallier(record.log(), start))
                    .orElse(null);
        }
        Tally written = Tally.of(record).orElse(null);
        if (written != null && written.before() == record.seq()) {
            return compare(record, written, endedBy(record, written));
        }
        if (tallier != null) {
            tallier.add(record, leaf, mac).ifPresent(awaited::add);
        }
        if (awaited.size() > MOST_AWAITED) {
            awaited.removeFirst();
        }
        return record.event().is(AuditAction.TALLY) ? compare(record, written, awaited.poll()) : null;
    }

    private @Nullable Tally endedBy(AuditRecord record, Tally written) {
        Tallier open = tallier;
        boolean continues = open != null && open.start().from() == written.from() && awaited.isEmpty();
        awaited.clear();
        if (open != null && continues) {
            return open.endHere(written.until());
        }
        // A tally of nothing starts them afresh. After a wrong one, the next is judged by itself.
        tallier = new Tallier(record.log(), Tallier.Start.at(record.seq(), written.until()));
        return tallier.endHere(written.until());
    }

    private static @Nullable Defect compare(AuditRecord record, @Nullable Tally written, @Nullable Tally expected) {
        return written != null && written.equals(expected)
                ? null
                : new Defect(Damage.TALLY_MISMATCH, record.seq(), "it is not the tally of the records before it");
    }
}
