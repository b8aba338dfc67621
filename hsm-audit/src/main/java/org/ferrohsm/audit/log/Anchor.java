// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.audit.log;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.ferrohsm.audit.tlog.AnchorPointer;
import org.ferrohsm.audit.tlog.Checkpoint;
import org.ferrohsm.audit.tlog.SignedNote;

/** A place outside the store that keeps checkpoints, so that no later log can contradict them unnoticed. */
public interface Anchor {
    /** What it is called in the configuration's order and in records: short and without secrets. */
    String name();

    /**
     * Gives it a checkpoint. The same one may be given more than once. Calls come from one thread, which is interrupted
     * when time is up.
     *
     * @throws AnchorException if it is not certain that it has been kept
     */
    void keep(Statement statement) throws AnchorException, InterruptedException;

    /**
     * Its latest notes that claim to be from a log, with their signatures unchecked. Empty if it would have to ask a server.
     *
     * @param origin the log's name in checkpoints
     */
    default List<SignedNote> recent(String origin) throws IOException {
        return List.of();
    }

    /**
     * Like {@link #recent}, but asks its server. Empty if it does not hand out what it has. It is called like {@link #keep}.
     *
     * @param compared the size of a checkpoint that it had; smaller ones may be left out
     * @throws AnchorException if it cannot be reached
     */
    default Optional<List<SignedNote>> fetch(String origin, long compared)
            throws AnchorException, InterruptedException {
        return Optional.empty();
    }

    /** Whether it keeps only a checkpoint that continues those that it has, so that each delivery is a comparison. */
    default boolean checksConsistency() {
        return false;
    }

    /**
     * Sets the checkpoints of archived records apart, so that readers can leave them out. It may be repeated, and is called like
     * {@link #keep}. Nothing happens for an anchor whose readers can skip them anyway.
     *
     * @throws AnchorException if it stays as it was
     */
    default void closeBefore(Boundary boundary) throws AnchorException, InterruptedException {}

    /** The end of the archived records. */
    interface Boundary {
        Checkpoint checkpoint();

        /** That checkpoint with a pointer, both signed by the log's keys. */
        SignedNote note(AnchorPointer pointer);
    }

    /** A checkpoint to be kept, and what an anchor may need to know about its log. */
    interface Statement {
        SignedNote note();

        Checkpoint checkpoint();

        /** The proof that it continues the tree of {@code old} records (RFC 6962 section 2.1.2). */
        List<byte[]> consistency(long old) throws AnchorException;

        /** The size of the log's newest checkpoint, which another process may have delivered already. */
        long newestSize();

        /**
         * Whether one of {@code kept} is this checkpoint or a later one, signed by the log's keys.
         *
         * @throws AnchorException if one of them contradicts the log
         */
        boolean isCoveredBy(List<SignedNote> kept) throws AnchorException;

        /** Throws if the log's keys have signed one of {@code kept} for other records. Those of pruned records are ignored. */
        void requireMatch(List<SignedNote> kept) throws AnchorException;
    }
}
