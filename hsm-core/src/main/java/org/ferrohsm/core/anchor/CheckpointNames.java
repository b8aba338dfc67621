// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.anchor;

import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import org.ferrohsm.audit.tlog.Checkpoint;
import org.ferrohsm.audit.tlog.SignedNote;

/** What a checkpoint's object or receipt is called, without its ending. */
final class CheckpointNames {
    /** Matches both names. Its group is the size. */
    static final String PATTERN = "00([0-9]{18})(?:-[0-9a-f]{16})?";

    private CheckpointNames() {}

    static String usual(long size) {
        return String.format(Locale.ROOT, "%020d", size);
    }

    /** For a checkpoint whose usual name another history has taken. */
    static String second(Checkpoint checkpoint) {
        return usual(checkpoint.size()) + "-" + HexFormat.of().formatHex(checkpoint.root(), 0, 8);
    }

    /** Whether one of {@code kept} has the same log and size, and another root. */
    static boolean isTaken(Checkpoint checkpoint, List<SignedNote> kept) {
        return kept.stream()
                .anyMatch(note -> note.claimedSize(checkpoint.origin()) == checkpoint.size()
                        && !note.text().equals(checkpoint.text()));
    }
}
