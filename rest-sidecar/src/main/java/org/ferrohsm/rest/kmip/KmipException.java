// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.rest.kmip;

/** A failed operation. Its message goes to the client, and never repeats a key or a plaintext. */
final class KmipException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    final ResultReason reason;

    KmipException(ResultReason reason, String message) {
        super(message, null, false, false);
        this.reason = reason;
    }
}
