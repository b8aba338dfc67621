// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.rest.http;

/** An authenticated request's link to its client. The checks are cheap to repeat, and throw if the caller is no longer that client. */
public interface Admission {
    /** For a request that has no client. */
    Admission NONE = new Admission() {
        @Override
        public void charge(int calls) {}

        @Override
        public void checkCredential() {}

        @Override
        public void checkProof() {}
    };

    /** Counts further calls against the client's rate. */
    void charge(int calls);

    /** Checks that the credential has not been revoked. Every call to the daemon does that too. */
    void checkCredential();

    /** Checks the caller's certificate or JWT, which the daemon never sees. */
    void checkProof();
}
