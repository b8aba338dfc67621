// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.rest.http;

import java.time.Instant;
import java.util.Optional;

/** The credential that a request is carried out with. {@code until} is when the caller's proof of identity expires, if it is a JWT. */
public record Principal(String credential, Optional<Instant> until) {
    @Override
    public String toString() {
        return "Principal[until=" + until + "]";
    }
}
