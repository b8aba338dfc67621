// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.helper;

/** A function of the module returned something other than CKR_OK. */
final class CallFailedException extends HelperException {
    private final long code;

    CallFailedException(String function, long code) {
        super(function + " returned 0x" + Long.toHexString(code));
        this.code = code;
    }

    long code() {
        return code;
    }
}
