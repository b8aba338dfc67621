// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.anchor;

import java.util.List;
import java.util.UUID;
import org.ferrohsm.audit.log.Anchor;
import org.ferrohsm.audit.log.AnchorException;
import org.ferrohsm.audit.log.Checkpoints;
import org.ferrohsm.audit.tlog.AnchorPointer;
import org.ferrohsm.audit.tlog.Checkpoint;
import org.ferrohsm.audit.tlog.SignedNote;

/** One history of a log, which has every other one on record. Anchors check no signature, so its notes have none that is valid. */
enum Branch {
    OURS,
    THEIRS;

    static final String ORIGIN = Checkpoints.origin(new UUID(1, 1));

    Offer at(long size) {
        byte[] root = new byte[32];
        root[0] = (byte) name().charAt(0);
        return new Offer(this, new Checkpoint(ORIGIN, size, root));
    }

    /** Delivers a checkpoint of each size. */
    void send(Anchor anchor, long first, long last) throws AnchorException, InterruptedException {
        for (long size = first; size <= last; size++) {
            anchor.keep(at(size));
        }
    }

    /** The size of its largest checkpoint among {@code notes}. */
    long newest(List<SignedNote> notes) {
        return notes.stream()
                .filter(note -> note.text()
                        .equals(at(note.claimedSize(ORIGIN)).checkpoint.text()))
                .mapToLong(note -> note.claimedSize(ORIGIN))
                .max()
                .orElse(0);
    }

    record Offer(Branch branch, Checkpoint checkpoint) implements Anchor.Statement, Anchor.Boundary {
        @Override
        public SignedNote note() {
            return new SignedNote(checkpoint.text(), List.of(new SignedNote.Line(ORIGIN, new byte[4], new byte[2500])));
        }

        @Override
        public SignedNote note(AnchorPointer pointer) {
            return note();
        }

        @Override
        public List<byte[]> consistency(long old) {
            return List.of();
        }

        @Override
        public long newestSize() {
            return checkpoint.size();
        }

        @Override
        public boolean isCoveredBy(List<SignedNote> kept) {
            return branch.newest(kept) >= checkpoint.size();
        }

        @Override
        public void requireMatch(List<SignedNote> kept) {}
    }
}
