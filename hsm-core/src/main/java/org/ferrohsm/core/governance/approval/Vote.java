// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.governance.approval;

import java.nio.charset.StandardCharsets;
import org.ferrohsm.audit.cbor.CborException;
import org.ferrohsm.audit.cbor.CborWriter;
import org.ferrohsm.audit.cbor.RecordFields;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.governance.people.Approver;
import org.ferrohsm.core.governance.people.ApproverKey;
import org.jspecify.annotations.Nullable;

/**
 * An approver's signed verdict on one request.
 *
 * @param request the request's digest
 * @param verdict whether the approver approves, denies or revokes
 * @param key the approver's public key, as it was enrolled
 * @param time when the vote was cast, in milliseconds since 1970-01-01T00:00Z by the approver's clock
 * @param signature an Ed25519 signature of {@link #signed}, or a passkey's signature of the assertion
 * @param assertion the WebAuthn assertion; null unless a passkey has signed
 * @param comment the approver's comment, which the signature also covers; empty if there is none
 */
public record Vote(
        byte[] request,
        Verdict verdict,
        byte[] key,
        long time,
        byte[] signature,
        @Nullable Assertion assertion,
        String comment) {
    public static final int LONGEST_COMMENT = 200;

    private static final byte[] PURPOSE = "ferrohsm-approval-vote-v1\0".getBytes(StandardCharsets.US_ASCII);
    private static final long FORMAT = 1;
    private static final long BY_PASSKEY = 2;
    /** Is added to the format version if the vote has a comment. */
    private static final long WITH_COMMENT = 2;

    private static final int SIGNATURE = 64;

    /** Creates a vote without a comment. */
    public Vote(
            byte[] request, Verdict verdict, byte[] key, long time, byte[] signature, @Nullable Assertion assertion) {
        this(request, verdict, key, time, signature, assertion, "");
    }

    /** Creates a vote that was signed with a key file and has no comment. */
    public Vote(byte[] request, Verdict verdict, byte[] key, long time, byte[] signature) {
        this(request, verdict, key, time, signature, null);
    }

    /** Signs a vote with an approver's key file. */
    public static Vote cast(byte[] request, Verdict verdict, ApproverKey key, long time) {
        return cast(request, verdict, key, time, "");
    }

    public static Vote cast(byte[] request, Verdict verdict, ApproverKey key, long time, String comment) {
        byte[] holder = key.publicKey();
        byte[] signature = key.sign(signed(request, verdict, holder, time, comment));
        return new Vote(request, verdict, holder, time, signature, null, comment);
    }

    /** Throws ARGUMENTS_BAD if a comment is too long or contains a control character. */
    public static void checkComment(String comment) {
        if (comment.length() > LONGEST_COMMENT || comment.chars().anyMatch(Character::isISOControl)) {
            throw Fault.ARGUMENTS_BAD.because("a comment is one line of at most " + LONGEST_COMMENT + " characters");
        }
    }

    public static byte[] signed(byte[] request, Verdict verdict, byte[] key, long time) {
        return signed(request, verdict, key, time, "");
    }

    /**
     * Returns the bytes that a key file signs: {@code purpose || 0x00}, followed by the CBOR of fields 1 to 5 and 9.
     */
    public static byte[] signed(byte[] request, Verdict verdict, byte[] key, long time, String comment) {
        byte[] fields = CborWriter.encode(
                fields(FORMAT, request, verdict, key, time, comment).dictionary());
        byte[] message = new byte[PURPOSE.length + fields.length];
        System.arraycopy(PURPOSE, 0, message, 0, PURPOSE.length);
        System.arraycopy(fields, 0, message, PURPOSE.length, fields.length);
        return message;
    }

    byte[] signed() {
        return signed(request, verdict, key, time, comment);
    }

    private static RecordFields fields(
            long format, byte[] request, Verdict verdict, byte[] key, long time, String comment) {
        RecordFields fields = new RecordFields();
        fields.put(1, comment.isEmpty() ? format : format + WITH_COMMENT);
        fields.put(2, request);
        fields.put(3, verdict.code());
        fields.put(4, key);
        fields.put(5, time);
        fields.put(9, comment.isEmpty() ? null : comment);
        return fields;
    }

    /** Encodes the vote as canonical CBOR. */
    public byte[] encode() {
        RecordFields fields = fields(assertion == null ? FORMAT : BY_PASSKEY, request, verdict, key, time, comment);
        fields.put(6, signature);
        if (assertion != null) {
            fields.put(7, assertion.authenticatorData());
            fields.put(8, assertion.clientData());
        }
        return CborWriter.encode(fields.dictionary());
    }

    /** Parses the output of {@link #encode}. Throws {@link CborException} for any other input. */
    public static Vote decode(byte[] bytes) {
        RecordFields fields = RecordFields.parse(bytes);
        long version = fields.number(1);
        boolean hasComment = version > BY_PASSKEY;
        long format = hasComment ? version - WITH_COMMENT : version;
        boolean passkey = format == BY_PASSKEY;
        if (format != FORMAT && !passkey) {
            throw new CborException("unsupported format version");
        }
        Vote vote = new Vote(
                fields.bytes(2, Subject.HASH),
                Verdict.of(fields.number(3)),
                passkey ? fields.anyBytes(4) : fields.bytes(4, Approver.KEY_LENGTH),
                fields.number(5),
                passkey ? fields.anyBytes(6) : fields.bytes(6, SIGNATURE),
                passkey ? new Assertion(fields.anyBytes(7), fields.anyBytes(8)) : null,
                hasComment ? fields.text(9) : "");
        fields.requireNoMore();
        if (hasComment && vote.comment.isEmpty()) {
            throw new CborException("the comment is empty");
        }
        return vote;
    }
}
