// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.governance.approval;

import java.util.UUID;
import org.ferrohsm.audit.cbor.CborException;
import org.ferrohsm.audit.cbor.CborWriter;
import org.ferrohsm.audit.cbor.RecordFields;
import org.ferrohsm.audit.record.RequesterId;
import org.ferrohsm.core.admin.JobOrigin;
import org.ferrohsm.core.governance.policy.GovernedOperation;
import org.jspecify.annotations.Nullable;

/**
 * The exact operation that a request asks for. Two calls ask for the same thing if and only if their subjects are
 * equal.
 *
 * @param token the token's id
 * @param operation the operation
 * @param object the key's id; null if the operation is on the token itself
 * @param objectVersion the revision of the key
 * @param mechanism the CKM_* value
 * @param parameters the digest of the mechanism's parameters; null if there are none. In an activation, it is instead
 *     the digest of the wrapped key's id and revision, if a key is wrapped
 * @param data the digest of the input, such as the data to sign or the policy to put in force; null in an activation
 * @param requester who asks
 */
public record Subject(
        UUID token,
        GovernedOperation operation,
        @Nullable UUID object,
        @Nullable Long objectVersion,
        @Nullable Long mechanism,
        byte @Nullable [] parameters,
        byte @Nullable [] data,
        RequesterId requester) {
    static final int HASH = 32;

    private static final String PURPOSE = "ferrohsm-approval-subject-v1";

    /**
     * Returns a copy whose requester also includes the person who started the CI job, so that this person cannot
     * approve the request.
     */
    public Subject alsoAskedBy(JobOrigin job) {
        return new Subject(
                token, operation, object, objectVersion, mechanism, parameters, data, requester.withStarter(job));
    }

    /** Returns the digest of the subject. A repeated call finds its request by it. */
    public byte[] hash() {
        RecordFields fields = new RecordFields();
        put(fields);
        return Digests.of(PURPOSE, CborWriter.encode(fields.dictionary()));
    }

    /** Writes the subject as fields 4 to 11 of an encoded request. */
    void put(RecordFields fields) {
        fields.put(4, token);
        fields.put(5, operation.name());
        fields.put(6, object);
        fields.put(7, objectVersion);
        fields.put(8, mechanism);
        fields.put(9, parameters);
        fields.put(10, data);
        fields.put(11, requester.text());
    }

    static Subject take(RecordFields fields) {
        return new Subject(
                fields.uuid(4),
                operation(fields.text(5)),
                fields.optionalUuid(6),
                fields.optionalNumber(7),
                fields.optionalNumber(8),
                fields.optionalBytes(9, HASH),
                fields.optionalBytes(10, HASH),
                RequesterId.parse(fields.text(11)));
    }

    private static GovernedOperation operation(String name) {
        try {
            return GovernedOperation.valueOf(name);
        } catch (IllegalArgumentException e) {
            throw new CborException("unknown operation: " + name);
        }
    }
}
