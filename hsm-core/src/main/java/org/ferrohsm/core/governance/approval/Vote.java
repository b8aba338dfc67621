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
 * A signed verdict on one request.
 *
 * @param request the request's digest
 * @param verdict what is said of it
 * @param key the approver's key, as it was enrolled
 * @param time milliseconds since 1970-01-01T00:00Z by the approver's clock
 * @param signature Ed25519 over {@link #signed}, or a passkey's over the assertion
 * @param assertion null unless a passkey has signed
 * @param comment what the approver says, which is signed too; empty if nothing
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
    /** What a comment adds to the format's number. */
    private static final long WITH_COMMENT = 2;

    private static final int SIGNATURE = 64;

    /** A vote without a comment. */
    public Vote(
            byte[] request, Verdict verdict, byte[] key, long time, byte[] signature, @Nullable Assertion assertion) {
        this(request, verdict, key, time, signature, assertion, "");
    }

    /** A vote by a key file. */
    public Vote(byte[] request, Verdict verdict, byte[] key, long time, byte[] signature) {
        this(request, verdict, key, time, signature, null);
    }

    /** A vote by a key's holder. */
    public static Vote cast(byte[] request, Verdict verdict, ApproverKey key, long time) {
        return cast(request, verdict, key, time, "");
    }

    public static Vote cast(byte[] request, Verdict verdict, ApproverKey key, long time, String comment) {
        byte[] holder = key.publicKey();
        byte[] signature = key.sign(signed(request, verdict, holder, time, comment));
        return new Vote(request, verdict, holder, time, signature, null, comment);
    }

    /** Refuses, with ARGUMENTS_BAD, a comment that a vote cannot have. */
    public static void checkComment(String comment) {
        if (comment.length() > LONGEST_COMMENT || comment.chars().anyMatch(Character::isISOControl)) {
            throw Fault.ARGUMENTS_BAD.because("a comment is one line of at most " + LONGEST_COMMENT + " characters");
        }
    }

    public static byte[] signed(byte[] request, Verdict verdict, byte[] key, long time) {
        return signed(request, verdict, key, time, "");
    }

    /** What is signed: {@code purpose || 0x00 ||} the fields 1 to 5, and 9. */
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

    /** The canonical bytes. */
    public byte[] encode() {
        RecordFields fields = fields(assertion == null ? FORMAT : BY_PASSKEY, request, verdict, key, time, comment);
        fields.put(6, signature);
        if (assertion != null) {
            fields.put(7, assertion.authenticatorData());
            fields.put(8, assertion.clientData());
        }
        return CborWriter.encode(fields.dictionary());
    }

    /** What {@link #encode} gave; {@link CborException} if it is something else. */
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
