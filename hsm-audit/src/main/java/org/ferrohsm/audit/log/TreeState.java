// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.audit.log;

import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.ferrohsm.audit.cbor.CborException;
import org.ferrohsm.audit.cbor.RecordFields;
import org.ferrohsm.audit.record.AuditRecord;
import org.ferrohsm.audit.tally.Tallier;
import org.ferrohsm.audit.tlog.Frontier;
import org.ferrohsm.audit.tlog.TreeHash;
import org.ferrohsm.audit.tlog.TreeProof.Range;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.store.api.AuditRow;
import org.ferrohsm.store.api.StoreReader;
import org.ferrohsm.store.api.StoreWriter;
import org.ferrohsm.store.entry.EntryKind;
import org.ferrohsm.store.entry.StoreEntry;
import org.jspecify.annotations.Nullable;

/** How far the tree over the log's records has been built, so that no record has to be hashed for it a second time. */
final class TreeState {
    private static final StoreEntry<RecordFields> ENTRY = LogSealer.withFields(EntryKind.LOG_TREE.inStore());

    private final Frontier frontier;
    private final long madeMillis;
    private final Map<Range, byte[]> completed = new HashMap<>();
    private byte[] last;
    private Tallier.@Nullable Start tally;
    private @Nullable Long leasesEndSince;

    private TreeState(Frontier frontier, byte[] last, long madeMillis) {
        this.frontier = frontier;
        this.last = last;
        this.madeMillis = madeMillis;
    }

    static TreeState empty() {
        return new TreeState(new Frontier(), new byte[TreeHash.LENGTH], Long.MIN_VALUE);
    }

    Frontier frontier() {
        return frontier;
    }

    /** How many records the tree has. */
    long size() {
        return frontier.size();
    }

    /** The last one's leaf hash. */
    byte[] last() {
        return last;
    }

    /** When the checkpoint was made that this was saved with. */
    long madeMillis() {
        return madeMillis;
    }

    /** Where the open tally began when this was saved. Earlier releases save none, which rightly ends the tallies. */
    Optional<Tallier.Start> tally() {
        return Optional.ofNullable(tally);
    }

    /** Since when leases end at midnight. If the saved state lacks this, it begins {@code now}. */
    long leasesEndSince(long now) {
        return leasesEndSince == null ? now : Math.min(leasesEndSince, now);
    }

    /**
     * Goes on over records that follow.
     *
     * @throws org.ferrohsm.core.fault.HsmException DEVICE_ERROR if one does not follow the one before it
     */
    void add(List<AuditRow> rows) {
        for (AuditRow row : rows) {
            byte[] previous = new byte[0];
            try {
                previous = AuditRecord.parse(row.record()).previous();
            } catch (CborException e) {
                throw damaged(e);
            }
            if (row.seq() != size() || !Arrays.equals(previous, last)) {
                throw damaged(null);
            }
            last = TreeHash.leaf(row.record());
            long end = size() + 1;
            frontier.add(last, (hash, width) -> {
                if (width >= StoredTree.BLOCK) {
                    completed.put(new Range(end - width, end), hash);
                }
            });
        }
    }

    private RuntimeException damaged(@Nullable Throwable cause) {
        String what = "record " + size() + " of the audit log has been changed: run `ferrohsm audit verify`";
        return cause == null ? Fault.DEVICE_ERROR.because(what) : Fault.DEVICE_ERROR.because(what, cause);
    }

    void save(StoreWriter tx, LogSealer sealer, long millis, Tallier.Start open, long leasesEndSince) {
        RecordFields fields = new RecordFields();
        fields.put(1, 1);
        fields.put(2, size());
        fields.put(3, last);
        fields.put(4, frontier.encoded());
        fields.put(5, millis);
        fields.put(6, open.from());
        fields.put(7, open.since());
        fields.put(8, open.day());
        fields.put(9, leasesEndSince);
        ENTRY.put(tx, sealer, fields);
        StoredTree.save(tx, completed);
    }

    static TreeState load(StoreReader tx, LogSealer sealer) {
        return ENTRY.get(tx, sealer).map(TreeState::of).orElseGet(TreeState::empty);
    }

    private static TreeState of(RecordFields fields) {
        TreeState state = new TreeState(
                new Frontier(fields.number(2), fields.anyBytes(4)), fields.bytes(3, TreeHash.LENGTH), fields.number(5));
        Long from = fields.optionalNumber(6);
        state.tally = from == null ? null : new Tallier.Start(from, fields.number(7), fields.number(8));
        state.leasesEndSince = fields.optionalNumber(9);
        return state;
    }
}
