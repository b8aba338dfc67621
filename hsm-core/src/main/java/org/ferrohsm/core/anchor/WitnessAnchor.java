// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.anchor;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.net.URI;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import org.ferrohsm.audit.log.Anchor;
import org.ferrohsm.audit.log.AnchorException;
import org.ferrohsm.audit.tlog.NoteException;
import org.ferrohsm.audit.tlog.NoteKey;
import org.ferrohsm.audit.tlog.NoteVerifier;
import org.ferrohsm.audit.tlog.SignedNote;
import org.ferrohsm.core.http.HttpAnswer;
import org.ferrohsm.crypto.primitive.HostJce;

/**
 * A witness (C2SP tlog-witness, {@code add-checkpoint}): it signs that the checkpoint continues all that it has seen of this
 * log. The cosigned checkpoint is kept as a receipt.
 */
final class WitnessAnchor implements Anchor {
    private static final int CONFLICT = 409;
    private static final int INCONSISTENT = 422;

    /** Other processes of the same store can move the witness on between two requests. */
    private static final int MAX_CONFLICTS = 3;

    private final String name;
    private final URI addCheckpoint;
    private final NoteKey key;
    private final NoteVerifier verifier;
    private final Receipts receipts;
    private final HttpCall http;
    private long known;

    /** {@code submissionPrefix} is the URL before {@code /add-checkpoint}. */
    WitnessAnchor(
            String name, URI submissionPrefix, HttpCall http, NoteKey key, NoteVerifier verifier, Receipts receipts) {
        this.name = name;
        this.addCheckpoint = URI.create(submissionPrefix.toString().replaceFirst("/+$", "") + "/add-checkpoint");
        this.key = key;
        this.http = http;
        this.verifier = verifier;
        this.receipts = receipts;
    }

    @Override
    public String name() {
        return name;
    }

    @Override
    public void keep(Statement statement) throws AnchorException {
        long size = statement.checkpoint().size();
        HttpAnswer answer = add(statement, known <= size ? known : 0);
        for (int i = 0; i < MAX_CONFLICTS && answer.status() == CONFLICT; i++) {
            known = sizeIn(answer);
            if (known > statement.newestSize()) {
                comparePublished(statement);
                throw otherHistory();
            }
            if (known > size) {
                // Another process was faster. The later checkpoint stays in the spool until it is cosigned.
                return;
            }
            answer = add(statement, known);
        }
        // Earlier versions of the protocol answer another root of the same size with a conflict.
        if (answer.status() == INCONSISTENT || answer.status() == CONFLICT) {
            comparePublished(statement);
            if (answer.status() == INCONSISTENT || sizeIn(answer) == known) {
                throw otherHistory();
            }
        }
        if (answer.status() != 200) {
            throw new AnchorException(
                    "the witness " + key.name() + " refused the checkpoint with " + answer.describe()
                            + meaning(answer.status()),
                    null);
        }
        SignedNote cosigned = cosigned(statement, answer);
        receipts.keepCheckpoint(statement.checkpoint(), cosigned.format().getBytes(UTF_8));
        known = size;
    }

    @Override
    public List<SignedNote> recent(String origin) throws IOException {
        return receipts.latest(origin);
    }

    @Override
    public boolean checksConsistency() {
        return true;
    }

    /** A refusal is not signed by the log's keys, so it proves nothing. The witness's latest checkpoint is, if it publishes that. */
    private void comparePublished(Statement statement) throws AnchorException {
        byte[] origin = HostJce.sha256().digest(statement.checkpoint().origin().getBytes(UTF_8));
        URI published = addCheckpoint.resolve(HexFormat.of().formatHex(origin) + "/checkpoint");
        HttpAnswer answer = http.send("GET", published, Map.of(), new byte[0]);
        statement.requireMatch(HttpCall.note(answer).stream().toList());
    }

    /** It is short enough for a record. */
    private static AnchorException otherHistory() {
        return new AnchorException(
                "the witness says that it has cosigned another history of this log, so it can never cosign this one: an older"
                        + " store was put back, or a copy has run. If this store is to go on, keep the receipts and replace"
                        + " the witness in audit.anchors",
                null);
    }

    private static String meaning(int status) {
        return switch (status) {
            case 403, 404 -> ": give its operator the output of `ferrohsm audit checkpoint --keys`";
            default -> "";
        };
    }

    private HttpAnswer add(Statement statement, long old) throws AnchorException {
        StringBuilder body = new StringBuilder("old ").append(old).append('\n');
        for (byte[] hash : statement.consistency(old)) {
            body.append(Base64.getEncoder().encodeToString(hash)).append('\n');
        }
        body.append('\n').append(statement.note().format());
        return http.send("POST", addCheckpoint, Map.of(), body.toString().getBytes(UTF_8));
    }

    private static long sizeIn(HttpAnswer answer) throws AnchorException {
        String text = new String(answer.body(), UTF_8);
        if (!text.matches("(0|[1-9][0-9]{0,17})\n")) {
            throw new AnchorException("the witness answers 409 without a tree size", null);
        }
        return Long.parseLong(text.strip());
    }

    /** The checkpoint with the witness's signature, which has to be there and right. */
    private SignedNote cosigned(Statement statement, HttpAnswer answer) throws AnchorException {
        try {
            List<SignedNote.Line> lines = new ArrayList<>();
            for (String line : new String(answer.body(), UTF_8).lines().toList()) {
                lines.add(SignedNote.Line.parse(line));
            }
            // Lines under other keys are not checked here, so they must not get into the evidence.
            lines.removeIf(line -> !line.name().equals(key.name()) || !Arrays.equals(line.keyId(), key.id()));
            SignedNote cosigned = statement.note().with(lines.stream().limit(1).toList());
            cosigned.verify(verifier, List.of(key));
            return cosigned;
        } catch (NoteException e) {
            throw new AnchorException(
                    "the answer of the witness " + key.name() + " is not valid: " + e.getMessage(), e);
        }
    }
}
