// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.anchor;

import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.ferrohsm.audit.log.AnchorException;
import org.ferrohsm.audit.tlog.NoteException;
import org.ferrohsm.audit.tlog.SignedNote;
import org.ferrohsm.core.http.HttpAnswer;
import org.ferrohsm.core.http.HttpSender;
import org.ferrohsm.core.http.Proxies;

/** The requests of one anchor, with its credentials. */
final class HttpCall {
    private final Optional<String> authorization;
    private final HttpSender sender;

    HttpCall(Optional<String> authorization, Proxies proxies) {
        this(authorization, proxies, Duration.ofSeconds(10));
    }

    HttpCall(Optional<String> authorization, Proxies proxies, Duration limit) {
        this.authorization = authorization;
        this.sender = new HttpSender(limit, null, proxies);
    }

    /** The note in an answer, if it has one. */
    static Optional<SignedNote> note(HttpAnswer answer) {
        try {
            return answer.status() == 200
                    ? Optional.of(SignedNote.parse(new String(answer.body(), StandardCharsets.UTF_8)))
                    : Optional.empty();
        } catch (NoteException e) {
            return Optional.empty();
        }
    }

    /** Sends a request and waits for its answer; {@link AnchorException} if there is none. */
    HttpAnswer send(String method, URI uri, Map<String, String> headers, byte[] body) throws AnchorException {
        Map<String, String> all = new HashMap<>(headers);
        authorization.ifPresent(value -> all.put("Authorization", value));
        try {
            return sender.send(method, uri, all, body);
        } catch (IOException e) {
            throw new AnchorException(String.valueOf(e.getMessage()), e);
        }
    }
}
