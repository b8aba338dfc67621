// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.fault;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.UUID;

/** The cause of a refusal, where its fault has several and a program must tell them apart. */
public enum Reason {
    APPROVAL_REQUIRED(Fault.FUNCTION_REJECTED),
    APPROVAL_DENIED(Fault.FUNCTION_REJECTED),
    APPROVAL_REVOKED(Fault.FUNCTION_REJECTED),
    APPROVAL_EXPIRED(Fault.FUNCTION_REJECTED),
    APPROVAL_WITHDRAWN(Fault.FUNCTION_REJECTED),
    APPROVAL_SUPERSEDED(Fault.FUNCTION_REJECTED),
    APPROVAL_CONSUMED(Fault.FUNCTION_REJECTED),
    QUOTA_EXCEEDED(Fault.FUNCTION_REJECTED),
    POLICY_DENIED(Fault.FUNCTION_REJECTED),
    NO_POLICY(Fault.FUNCTION_REJECTED),
    UNKNOWN_TAG(Fault.FUNCTION_REJECTED),
    KEY_PLANNED(Fault.KEY_FUNCTION_NOT_PERMITTED),
    KEY_SUSPENDED(Fault.KEY_FUNCTION_NOT_PERMITTED),
    KEY_RETIRED(Fault.KEY_FUNCTION_NOT_PERMITTED),
    KEY_COMPROMISED(Fault.KEY_FUNCTION_NOT_PERMITTED),
    KEY_DISABLED(Fault.KEY_FUNCTION_NOT_PERMITTED),
    IDEMPOTENCY_KEY_REUSED(Fault.DATA_INVALID),
    KEY_REPLACED(Fault.SAVED_STATE_INVALID),
    ETAG_MISMATCH(Fault.SAVED_STATE_INVALID),
    LABEL_TAKEN(Fault.OPERATION_ACTIVE),
    KEY_CHANGED(Fault.OPERATION_ACTIVE),
    WRONG_STATE(Fault.OPERATION_ACTIVE),
    COSIGNERS_UNAVAILABLE(Fault.DEVICE_ERROR),
    NOT_SAVED(Fault.DEVICE_ERROR);

    private final Fault fault;

    Reason(Fault fault) {
        this.fault = fault;
    }

    /** The reasons that a failure with this fault can have. */
    public static List<Reason> of(Fault fault) {
        return Arrays.stream(values()).filter(reason -> reason.fault == fault).toList();
    }

    /** An exception that carries this reason and its fault. */
    public HsmException because(String detail) {
        return new HsmException(this, fault, detail, null);
    }

    /** The same for a refusal that is about a request for approval. */
    public HsmException about(UUID request, String detail) {
        return new HsmException(this, fault, detail, request);
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
