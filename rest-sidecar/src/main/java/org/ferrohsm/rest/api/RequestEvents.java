// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.rest.api;

import org.ferrohsm.core.admin.ServiceOperations;
import org.ferrohsm.rest.http.Exchange;
import org.ferrohsm.rest.http.Problem;
import org.ferrohsm.rest.http.Reply;
import org.ferrohsm.rest.http.Router;
import org.ferrohsm.rest.http.Waits;

/** Server-sent events that say when the open requests have changed. Each look at them checks the credential again. */
public record RequestEvents(ServiceOperations service, Waits waits) {
    private static final int HEARTBEAT_SECONDS = 5;

    /** Streams end, so that callers who found no room get their turn. */
    private static final int LONGEST_SECONDS = 60;

    public void addTo(Router router) {
        router.add("GET", "/api/v1/events", this::open);
    }

    private Reply open(Exchange call) {
        long seconds = call.number("seconds", 0, LONGEST_SECONDS).orElse((long) LONGEST_SECONDS);
        long first = service.requestsVersion(call.credential());
        if (!waits.admit(call)) {
            throw new Problem(
                    429,
                    "too-many-streams",
                    "this client has used up its share of the event streams: poll /api/v1/requests instead");
        }
        return Reply.stream("text/event-stream", out -> {
                    long seen = first;
                    out.send(event(seen));
                    for (int second = 1; second <= seconds && waits.pause(call); second++) {
                        long version = service.requestsVersion(call.credential());
                        if (version != seen || second % HEARTBEAT_SECONDS == 0) {
                            out.send(version != seen ? event(version) : ":\n\n");
                        }
                        seen = version;
                    }
                })
                .header("X-Accel-Buffering", "no");
    }

    private static String event(long version) {
        return "event: requests\ndata: " + version + "\n\n";
    }
}
