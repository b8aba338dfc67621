// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.rest.kmip;

import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.fault.Reason;
import org.ferrohsm.rest.http.Problem;

/** Why an operation has failed. KMIP 1.0 has all of these, so every client can read them. */
enum ResultReason {
    ITEM_NOT_FOUND(0x01),
    RESPONSE_TOO_LARGE(0x02),
    AUTHENTICATION_NOT_SUCCESSFUL(0x03),
    INVALID_MESSAGE(0x04),
    OPERATION_NOT_SUPPORTED(0x05),
    MISSING_DATA(0x06),
    INVALID_FIELD(0x07),
    FEATURE_NOT_SUPPORTED(0x08),
    CRYPTOGRAPHIC_FAILURE(0x0A),
    ILLEGAL_OPERATION(0x0B),
    PERMISSION_DENIED(0x0C),
    KEY_FORMAT_TYPE_NOT_SUPPORTED(0x10),
    GENERAL_FAILURE(0x100);

    final int code;

    ResultReason(int code) {
        this.code = code;
    }

    KmipException because(String message) {
        return new KmipException(this, message);
    }

    /** Clients answer Item Not Found by making a new key, so only the daemon's word that there is none gives that reason. */
    static ResultReason of(RuntimeException failure) {
        if (failure instanceof HsmException known) {
            if (known.fault() == Fault.KEY_HANDLE_INVALID) {
                return ITEM_NOT_FOUND;
            }
            if (known.fault() == Fault.KEY_FUNCTION_NOT_PERMITTED
                    || known.reason().orElse(null) == Reason.WRONG_STATE) {
                return PERMISSION_DENIED;
            }
            if (known.reason().orElse(null) == Reason.LABEL_TAKEN) {
                return INVALID_FIELD;
            }
        }
        Problem problem = Problem.of(failure);
        return switch (problem.status()) {
            case 401 -> AUTHENTICATION_NOT_SUCCESSFUL;
            case 403 -> PERMISSION_DENIED;
            case 400, 422 -> problem.label().equals("invalid-ciphertext") ? CRYPTOGRAPHIC_FAILURE : INVALID_FIELD;
            default -> GENERAL_FAILURE;
        };
    }
}
