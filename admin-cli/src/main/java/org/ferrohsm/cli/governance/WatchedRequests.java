// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.governance;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import org.ferrohsm.cli.command.Requests;
import org.ferrohsm.cli.output.Output;
import org.ferrohsm.core.governance.approval.RequestRecord;
import org.ferrohsm.core.governance.approval.RequestState;

/** Requests as they change, whoever changes them. */
final class WatchedRequests {
    private static final long MILLIS_BETWEEN_LOOKS = 200;
    /** Looks after which time alone may have ended a request. */
    private static final int LOOKS_BETWEEN_READS = 10;

    private final Requests requests;
    /** What has been said of each that is not over, null before anything has. */
    private final Map<UUID, String> said = new HashMap<>();

    private long revision = -1;

    WatchedRequests(Requests requests, Collection<UUID> named) {
        this.requests = requests;
        named.forEach(id -> said.put(id, ""));
    }

    /** Waits for a change of the store, or a while, and says which requests stand otherwise than before. */
    Map<UUID, RequestState> next(Output output) throws InterruptedException {
        for (int look = 0; look < LOOKS_BETWEEN_READS && requests.revision() == revision; look++) {
            TimeUnit.MILLISECONDS.sleep(MILLIS_BETWEEN_LOOKS);
        }
        revision = requests.revision();
        Map<UUID, RequestRecord> present = new LinkedHashMap<>();
        requests.open().forEach(each -> present.put(each.request().id(), each));
        List.copyOf(said.keySet()).forEach(id -> requests.find(id).ifPresent(each -> present.putIfAbsent(id, each)));
        Map<UUID, RequestState> changed = new LinkedHashMap<>();
        List<Map<String, Object>> lines = new ArrayList<>();
        present.forEach((id, record) -> {
            RequestState state = requests.state(id);
            Map<String, Object> row = RequestText.row(record);
            row.put("state", RequestText.name(state));
            String now = row.toString();
            if (!now.equals(said.put(id, now))) {
                changed.put(id, state);
                lines.add(row);
            }
            if (state.isOver() && record.state().isOver()) {
                said.remove(id);
            }
        });
        output.stream(lines.iterator(), row -> List.of(RequestText.line(row)));
        return changed;
    }
}
