// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.rest.boot;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.ferrohsm.core.admin.ClientOperations.Right;
import org.ferrohsm.core.admin.ServiceOperations;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.quota.Quota;
import org.ferrohsm.core.session.Caller;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LimitsTest {
    @TempDir
    Path folder;

    @Test
    void a_client_that_has_used_its_share_leaves_room_for_the_others() throws IOException {
        try (Site site = new Site(folder, Map.of("serve.concurrency", "1"))) {
            Web greedy = site.client("greedy", "*", Right.values());
            Web modest = site.client("modest", "*", Right.values());
            try (Stream<String> events = greedy.lines("events")) {
                assertEquals("event: requests", events.iterator().next());
                greedy.get("whoami").refused(429, "serve.concurrency");
                modest.get("whoami").expect(200);
            }

            ServiceOperations limited = site.as(site.runtime.newApplication(
                            new Caller("uid:991", 1, "serve", Caller.Privilege.CLIENT),
                            new Quota("uid:991", 1 << 30, 20_000, false),
                            ""))
                    .service();
            BiConsumer<Web, String> create = (client, label) -> limited.createKey(
                    client.token(), label, "aes:256", false, true, List.of(), ServiceOperations.Conditions.NONE);
            Site.assertFault(
                    Fault.DEVICE_MEMORY, () -> IntStream.range(0, 10).forEach(i -> create.accept(greedy, "k" + i)));
            create.accept(modest, "m0");
            modest.destroy("keys/k0?version=1").expect(204);
            create.accept(greedy, "k0");
        }
    }

    @Test
    void a_login_ends_after_ten_minutes_and_the_next_call_opens_another() throws IOException {
        try (Site site = new Site(folder)) {
            Web client = site.client("ci", "*", Right.AUDIT);
            for (int logins : List.of(1, 1, 2)) {
                assertEquals(
                        logins,
                        client.get("audit/records?search=client:ci")
                                .json()
                                .get("items")
                                .size());
                site.pass(Duration.ofMinutes(5));
                site.service.refresh();
            }
        }
    }
}
