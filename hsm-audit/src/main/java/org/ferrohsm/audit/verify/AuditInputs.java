// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.audit.verify;

import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.ferrohsm.audit.log.AuditExport;
import org.ferrohsm.audit.log.AuditSource;
import org.ferrohsm.audit.tlog.Checkpoint;
import org.ferrohsm.audit.tlog.NoteKey;
import org.ferrohsm.audit.tlog.NoteVerifier;
import org.ferrohsm.audit.tlog.SignedNote;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.crypto.engine.Engines;
import org.jspecify.annotations.Nullable;

/**
 * An auditor's evidence as open streams, so that the process that verifies never opens a path that a client names.
 *
 * @param key the log's verification key, null if it was not given
 * @param checkpointKeys the keys that must have signed checkpoints; empty to trust those that the log names
 * @param anchors checkpoints that were kept elsewhere
 * @param exports archives and other exports, oldest first
 */
public record AuditInputs(@Nullable Input key, List<NoteKey> checkpointKeys, List<Input> anchors, List<Input> exports) {
    /**
     * A stream that its opener closes, and what messages call it.
     *
     * @param isConfigured for an anchor that nobody has named, and that need not have a checkpoint of this log
     * @param forked the origins whose checkpoints the anchor has in no single order
     * @param listener for an anchor
     * @param parts for an anchor that has been closed; they are read in place of {@code bytes}
     */
    public record Input(
            String name,
            InputStream bytes,
            boolean isConfigured,
            Set<String> forked,
            AnchorListener listener,
            @Nullable Parts parts) {
        public Input(
                String name, InputStream bytes, boolean isConfigured, Set<String> forked, AnchorListener listener) {
            this(name, bytes, isConfigured, forked, listener, null);
        }

        public Input(String name, InputStream bytes, boolean isConfigured, Set<String> forked) {
            this(name, bytes, isConfigured, forked, new AnchorListener() {});
        }

        public Input(String name, InputStream bytes) {
            this(name, bytes, false, Set.of());
        }
    }

    /** An anchor in several parts. Which of them are needed is known only once the log is being read. */
    @FunctionalInterface
    public interface Parts {
        /** The parts that can have a checkpoint of records which the reader has, as one. Only its bytes and forks count. */
        Input open(AnchorComparison.Known log, NoteVerifier verifier) throws IOException;
    }

    /** Is told what a comparison finds in an anchor. */
    public interface AnchorListener {
        /** For each genuine checkpoint of the log. */
        default void found(SignedNote note, Checkpoint checkpoint) {}

        /** For each checkpoint of records that the reader does not have. Its signatures may be unchecked. */
        default void archived(Checkpoint checkpoint) {}

        /** For each one that was found, and has turned out to be of another history that the log has on record. */
        default void excused(Checkpoint checkpoint) {}

        /** A genuine pointer says that the checkpoints of fewer than {@code size} records are in a closed part. */
        default void begins(long size, boolean areArchived) {}

        /** The anchor has been read to its end. */
        default void ended() {}
    }

    /** The exports, followed by {@code rest}, as one log. */
    public AuditSource log(List<AuditSource> rest) {
        List<AuditSource> pieces = new ArrayList<>();
        for (Input input : exports) {
            try {
                AuditExport export = AuditExport.open(input.name, input.bytes);
                if (!export.isExport()) {
                    throw Fault.ARGUMENTS_BAD.because(
                            input.name + " is not a log: it has none of the lines that `ferrohsm audit export` writes");
                }
                pieces.add(export);
            } catch (IOException e) {
                throw unreadable(input.name, e);
            }
        }
        pieces.addAll(rest);
        return new JoinedSource(pieces);
    }

    public Evidence evidence() {
        List<CheckpointFile> files = new ArrayList<>();
        for (Input anchor : anchors) {
            try {
                files.add(new CheckpointFile(anchor));
            } catch (IOException e) {
                throw unreadable(anchor.name, e);
            }
        }
        return new Evidence(new NoteVerifier(new Engines()), checkpointKeys, files);
    }

    static HsmException unreadable(String name, Exception cause) {
        return Fault.ARGUMENTS_BAD.because("cannot read " + name + ": check its path and permissions", cause);
    }
}
