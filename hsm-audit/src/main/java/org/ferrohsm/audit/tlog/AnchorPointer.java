// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.audit.tlog;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A signed statement that joins the closed part of an anchor to its successor (docs/spec/audit.md). It is in further signature lines
 * of the checkpoint at which the two meet, so a reader that does not know it sees an ordinary checkpoint.
 *
 * @param position {@link #FILE}, or the id of the closed part's last commit
 */
public record AnchorPointer(Side side, String position) {
    public static final String FILE = "file";

    private static final Pattern NAME = Pattern.compile("ferrohsm/anchor/1/(ends|begins)/(file|[0-9a-f]{40,64})");

    /** Which part has the pointer. */
    public enum Side {
        /** The closed part ends here, and has a successor. */
        ENDS,
        /** The successor begins here, and the earlier checkpoints are in a closed part. */
        BEGINS
    }

    private String name() {
        return "ferrohsm/anchor/1/" + side.name().toLowerCase(Locale.ROOT) + "/" + position;
    }

    /** No log has this origin, so the signature cannot pass for that of a checkpoint. */
    private Checkpoint statement(Checkpoint at) {
        return new Checkpoint(at.origin() + "/" + name(), at.size(), at.root());
    }

    public SignedNote.Line sign(NoteSigner signer, Checkpoint at, long seconds) {
        SignedNote.Line line = signer.sign(statement(at), seconds);
        return new SignedNote.Line(name(), line.keyId(), line.signature());
    }

    /** The pointer in a note, if {@code keys} have signed it. */
    public static Optional<AnchorPointer> of(SignedNote note, NoteVerifier verifier, List<NoteKey> keys) {
        return note.signatures().stream()
                .map(line -> NAME.matcher(line.name()))
                .filter(Matcher::matches)
                .map(name -> new AnchorPointer(Side.valueOf(name.group(1).toUpperCase(Locale.ROOT)), name.group(2)))
                .findFirst()
                .filter(pointer -> pointer.isSigned(note, verifier, keys));
    }

    private boolean isSigned(SignedNote note, NoteVerifier verifier, List<NoteKey> keys) {
        try {
            Checkpoint at = Checkpoint.parse(note.text());
            List<SignedNote.Line> lines = note.signatures().stream()
                    .filter(line -> line.name().equals(name()))
                    .map(line -> new SignedNote.Line(at.origin(), line.keyId(), line.signature()))
                    .toList();
            new SignedNote(statement(at).text(), lines).verify(verifier, keys);
            return true;
        } catch (NoteException e) {
            return false;
        }
    }
}
