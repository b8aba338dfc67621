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
 * The exact operation that a request asks for. Two calls ask for the same if and only if their subjects are equal.
 *
 * @param token the token
 * @param operation what is to happen
 * @param object the key, null where it is about the token
 * @param objectVersion the key's version
 * @param mechanism CKM_*
 * @param parameters digest of the mechanism's parameters; null where there are none; in an activation, that of the key
 *     that is wrapped, if any
 * @param data digest of what is signed, decrypted, wrapped, put in force ...; null in an activation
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

    /** A copy whose requester includes whoever has started the job, who then cannot approve it. */
    public Subject alsoAskedBy(JobOrigin job) {
        return new Subject(
                token, operation, object, objectVersion, mechanism, parameters, data, requester.withStarter(job));
    }

    /** The digest by which a repeated call finds its request. */
    public byte[] hash() {
        RecordFields fields = new RecordFields();
        put(fields);
        return Digests.of(PURPOSE, CborWriter.encode(fields.dictionary()));
    }

    /** The fields 4 to 11 of a request. */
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
