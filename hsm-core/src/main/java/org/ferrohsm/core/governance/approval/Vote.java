// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.governance.approval;

import java.nio.charset.StandardCharsets;
import org.ferrohsm.audit.cbor.CborException;
import org.ferrohsm.audit.cbor.CborWriter;
import org.ferrohsm.audit.cbor.RecordFields;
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
 */
public record Vote(
        byte[] request,
        Verdict verdict,
        byte[] key,
        long time,
        byte[] signature,
        @Nullable Assertion assertion) {
    private static final byte[] PURPOSE = "ferrohsm-approval-vote-v1\0".getBytes(StandardCharsets.US_ASCII);
    private static final long FORMAT = 1;
    private static final long BY_PASSKEY = 2;
    private static final int SIGNATURE = 64;

    /** A vote with a key file. */
    public Vote(byte[] request, Verdict verdict, byte[] key, long time, byte[] signature) {
        this(request, verdict, key, time, signature, null);
    }

    /** A vote by a key's holder. */
    public static Vote cast(byte[] request, Verdict verdict, ApproverKey key, long time) {
        byte[] holder = key.publicKey();
        return new Vote(request, verdict, holder, time, key.sign(signed(request, verdict, holder, time)));
    }

    /** What is signed: {@code purpose || 0x00 ||} the fields 1 to 5. */
    public static byte[] signed(byte[] request, Verdict verdict, byte[] key, long time) {
        byte[] fields = CborWriter.encode(fields(request, verdict, key, time).dictionary());
        byte[] message = new byte[PURPOSE.length + fields.length];
        System.arraycopy(PURPOSE, 0, message, 0, PURPOSE.length);
        System.arraycopy(fields, 0, message, PURPOSE.length, fields.length);
        return message;
    }

    byte[] signed() {
        return signed(request, verdict, key, time);
    }

    private static RecordFields fields(byte[] request, Verdict verdict, byte[] key, long time) {
        RecordFields fields = new RecordFields();
        fields.put(1, FORMAT);
        fields.put(2, request);
        fields.put(3, verdict.code());
        fields.put(4, key);
        fields.put(5, time);
        return fields;
    }

    /** The canonical bytes. */
    public byte[] encode() {
        RecordFields fields = fields(request, verdict, key, time);
        fields.put(6, signature);
        if (assertion != null) {
            fields.put(1, BY_PASSKEY);
            fields.put(7, assertion.authenticatorData());
            fields.put(8, assertion.clientData());
        }
        return CborWriter.encode(fields.dictionary());
    }

    /** What {@link #encode} gave; {@link CborException} if it is something else. */
    public static Vote decode(byte[] bytes) {
        RecordFields fields = RecordFields.parse(bytes);
        long format = fields.number(1);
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
                passkey ? new Assertion(fields.anyBytes(7), fields.anyBytes(8)) : null);
        fields.requireNoMore();
        return vote;
    }
}
