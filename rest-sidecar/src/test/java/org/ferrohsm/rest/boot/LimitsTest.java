// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.rest.boot;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.ferrohsm.core.admin.ClientKeyOperations;
import org.ferrohsm.core.admin.ClientOperations.Client;
import org.ferrohsm.core.admin.ClientOperations.Right;
import org.ferrohsm.core.admin.IssuerOperations.IssuerSettings;
import org.ferrohsm.core.admin.KeyUsage;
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

            ClientKeyOperations limited = site.as(site.runtime.newApplication(
                            new Caller("uid:991", 1, "serve", Caller.Privilege.CLIENT),
                            new Quota("uid:991", 1 << 30, 20_000, false),
                            ""))
                    .clientKeys();
            BiConsumer<Web, String> create = (client, label) -> limited.create(
                    client.token(),
                    label,
                    "aes:256",
                    List.of(KeyUsage.DECRYPT),
                    List.of(),
                    ServiceOperations.Conditions.NONE);
            Site.assertFault(
                    Fault.DEVICE_MEMORY, () -> IntStream.range(0, 10).forEach(i -> create.accept(greedy, "k" + i)));
            create.accept(modest, "m0");
            modest.destroy("keys/k0?version=1").expect(204);
            create.accept(greedy, "k0");
        }
    }

    @Test
    void one_client_cannot_take_all_streams() throws IOException {
        try (Site site = new Site(folder, Map.of("serve.connections", "8"))) {
            Web greedy = site.client("greedy", "*", Right.values());
            Web modest = site.client("modest", "*", Right.values());
            try (Stream<String> first = greedy.lines("events");
                    Stream<String> second = greedy.lines("events")) {
                assertEquals("event: requests", first.iterator().next());
                assertEquals("event: requests", second.iterator().next());
                greedy.get("events?seconds=0").refused(429, "too-many-streams");
                modest.get("events?seconds=0").expect(200);
            }
        }
    }

    @Test
    void claims_are_measured_in_bytes() throws IOException {
        try (Site site = new Site(folder)) {
            site.admin
                    .issuers()
                    .create(
                            site.so,
                            new IssuerSettings("own", "https://example.org", "ES256", List.of("shop"), 300, 600, 300));
            Web portal = site.client(
                    new Client("portal", List.of("olga"), List.of(), List.of(), List.of("own"), List.of("*")));
            String order = "{'subject':'%s','claims':{'note':'%s'}}";
            String key = Character.toString(0x1f511);
            String token = portal.post("issuers/own/tokens", order, "a", key.repeat(4000))
                    .text("token");
            assertTrue(Base64.getUrlDecoder().decode(token.split("\\.", -1)[1]).length < 17 * 1024);
            portal.post("issuers/own/tokens", order, "a", key.repeat(4100)).refused(422, "16 KiB");
            portal.post("issuers/own/tokens", order, "\u00e4".repeat(8200), "").refused(422, "16 KiB");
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
