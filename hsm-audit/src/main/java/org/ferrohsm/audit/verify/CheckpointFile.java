// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.audit.verify;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;
import org.ferrohsm.audit.tlog.NoteVerifier;
import org.ferrohsm.audit.tlog.SignedNote;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.text.TextLines;
import org.jspecify.annotations.Nullable;

/** The checkpoints that an auditor got from an anchor. Reading throws {@link UncheckedIOException}. */
public final class CheckpointFile implements AutoCloseable {
    private final AuditInputs.Input input;
    private Set<String> forked;
    private TextLines lines;
    private NoteScanner notes;
    private AuditInputs.@Nullable Parts unopened;
    private @Nullable SignedNote first;

    /**
     * Opens a file.
     *
     * @throws HsmException ARGUMENTS_BAD if it has no checkpoint, which says nothing about the log
     */
    public CheckpointFile(Path file) throws IOException {
        this(file.toString(), Files.newInputStream(file));
    }

    /** The same for a stream, which is closed with this object. */
    public CheckpointFile(String name, InputStream in) throws IOException {
        this(new AuditInputs.Input(name, in));
    }

    CheckpointFile(AuditInputs.Input input) throws IOException {
        String name = input.name();
        this.input = input;
        this.forked = input.forked();
        this.unopened = input.parts();
        this.lines = TextLines.openDamaged(name, input.bytes(), SignedNote.MAX_LENGTH);
        this.notes = new NoteScanner(lines);
        boolean opened = false;
        try {
            this.first = notes.next();
            if (first == null && !input.isConfigured() && unopened == null) {
                throw Fault.ARGUMENTS_BAD.because(
                        name + (notes.skipped() == 0 ? " is empty" : " has no checkpoint")
                                + ", so it proves nothing: fetch it from the anchor again"
                                + (notes.skipped() == 0
                                        ? ""
                                        : ". A checkpoint is not recognised if mail has quoted or wrapped it, or has put in no-break spaces"));
            }
            opened = true;
        } finally {
            if (!opened) {
                lines.close();
            }
        }
    }

    /** The file's name, for messages. */
    public String name() {
        return lines.name();
    }

    /** Whether it comes from the configuration, and so need not have a checkpoint of the log at hand. */
    public boolean isConfigured() {
        return input.isConfigured();
    }

    /** Why the order of a log's checkpoints is not known, if it is not. */
    public Optional<String> fork(String origin) {
        return forked.contains(origin)
                ? Optional.of(
                        "two branches of " + name()
                                + " have different checkpoints of this log: an older copy was put back, or two copies are in use")
                : Optional.empty();
    }

    /** The next one, null at the end. Closed parts that have only checkpoints of archived records are left out. */
    @Nullable
    SignedNote next(AnchorComparison.Known log, NoteVerifier verifier) {
        try {
            if (unopened != null) {
                AuditInputs.Input needed = unopened.open(log, verifier);
                unopened = null;
                lines.close();
                lines = TextLines.openDamaged(input.name(), needed.bytes(), SignedNote.MAX_LENGTH);
                notes = new NoteScanner(lines);
                forked = needed.forked();
                first = null;
            }
            SignedNote note = first == null ? notes.next() : first;
            first = null;
            return note;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    AuditInputs.AnchorListener listener() {
        return input.listener();
    }

    /** How many pieces of text so far were not checkpoints. */
    long skipped() {
        return notes.skipped();
    }

    @Override
    public void close() {
        try {
            lines.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
