// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.remote;

import java.net.http.HttpHeaders;
import java.util.Optional;

/** What a server answered; the body has at most 1 MiB. */
public record HttpAnswer(int status, byte[] body, HttpHeaders headers) {
    public Optional<String> header(String name) {
        return headers.firstValue(name);
    }

    /** The status for a message. */
    public String describe() {
        return "HTTP status " + status
                + header("location")
                        .map(to -> " (redirects are not followed: " + Endpoint.redact(to) + ")")
                        .orElse("");
    }
}
