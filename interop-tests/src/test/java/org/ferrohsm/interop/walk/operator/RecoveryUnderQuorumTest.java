// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.interop.walk.operator;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.UnaryOperator;
import org.ferrohsm.core.admin.KmipOperations;
import org.ferrohsm.core.admin.KmipOperations.Attribute;
import org.ferrohsm.core.admin.KmipOperations.Details;
import org.ferrohsm.core.admin.KmipOperations.Kind;
import org.ferrohsm.core.admin.KmipOperations.Query;
import org.ferrohsm.core.admin.KmipOperations.State;
import org.ferrohsm.core.attribute.Template;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.ck.Cko;
import org.ferrohsm.core.governance.approval.RequestWording;
import org.ferrohsm.interop.walk.Answer;
import org.ferrohsm.interop.walk.Node;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Keys come back through a daemon, which has the only seal. */
class RecoveryUnderQuorumTest {
    private static final String RULES =
            "{'name': 'sign', 'keys': {'tags': ['release']}, 'operations': ['sign'], 'approvals': [{'group': 'all', 'count': 2}]}";

    private static final String FINAL = ", 'lifecycle': [{'tags': ['personal'], 'recover': 'deny'}]";

    @TempDir
    Path folder;

    private static void assertSays(String words, Answer answer) {
        assertTrue(answer.text().contains(words), answer.text());
    }

    @Test
    void a_key_needs_the_quorum_and_gets_the_restrictions_that_came_after_the_backup() {
        try (Site site = new Site(folder)) {
            Node node = site.node;
            node.asUser("key generate --type ec:P-256 --usage sign --exportable --label release")
                    .succeeded();
            node.asUser("cert self-sign release --subject CN=release --out {}", node.file("release.pem"))
                    .succeeded();
            node.asUser("key generate --type aes:256 --label person").succeeded();
            Path backup = node.file("loose.backup");
            node.run("backup create {}", backup).succeeded();
            Template release = Template.builder()
                    .put(Cka.CKA_CLASS, Cko.CKO_PRIVATE_KEY)
                    .put(Cka.CKA_LABEL, "release")
                    .build();
            site.user.change(
                    site.user.search(release)[0],
                    Template.builder().put(Cka.CKA_EXTRACTABLE, false).build());
            site.govern(Site.ADMINISTRATION + FINAL, RULES).succeeded();
            for (String change : List.of(
                    "key tag release --tags release",
                    "key tag person --tags personal",
                    "key suspend release",
                    "key destroy release",
                    "key destroy person")) {
                site.approved(() -> node.asUser(change)).succeeded();
            }

            assertSays("the policy makes its erasure final", node.asUser("key recover person --from {}", backup));
            assertEquals(
                    17, node.asUser("key recover release --from {}", backup).code());
            assertEquals(0, site.user.search(release).length);
            String request = RequestWording.action(site.pending().get(0));
            assertTrue(request.contains("suspended, tags release): it was destroyed on purpose at "), request);
            assertTrue(request.contains("CN=release"), request);

            site.approved(() -> node.asUser("key recover release --from {}", backup))
                    .succeeded();
            site.approved(() -> node.asUser("key resume release")).succeeded();
            assertEquals(
                    17,
                    node.asUser("key sign release --in {} --out {}", backup, node.file("sig"))
                            .code());
            assertFalse(node.asUser("key show release --json")
                    .succeeded()
                    .json()
                    .get("extractable")
                    .asBoolean());
            node.run("cert export release --out {}", node.file("back.pem")).succeeded();
        }
    }

    @Test
    void a_kmip_key_comes_back_with_its_id_and_never_takes_a_name_that_is_in_use() {
        AtomicLong daysAgo = new AtomicLong(31);
        Clock clock =
                ((InstantSource) () -> Instant.now().minus(Duration.ofDays(daysAgo.get()))).withZone(ZoneOffset.UTC);
        try (Site site = new Site(folder, node -> node.start(clock, UnaryOperator.identity()))) {
            Node node = site.node;
            site.putClient("db1", List.of("dba"), Site.HOLDER).succeeded();
            String client =
                    site.enrol(Site.SO, "db1", "ab".repeat(32)).succeeded().result();
            KmipOperations kmip = site.admin.kmip();
            Details named = new Details(Optional.of("master"), List.of(new Attribute("x-table", new byte[] {1})));
            Query byName = new Query(new Details(named.name(), List.of()), Optional.empty(), Optional.empty());
            UUID first = kmip.create(client, Kind.SYMMETRIC_KEY, 256, named).id();
            byte[] value = kmip.fetch(client, first).value();
            Path backup = node.file("one.backup");
            node.run("backup create {}", backup).succeeded();
            kmip.changeState(client, first, State.DESTROYED, "");
            daysAgo.set(0);
            site.govern(Site.ADMINISTRATION, RULES).succeeded();
            site.approved(() -> node.asUser("key purge db1/master")).succeeded();

            site.approved(() -> node.asUser("key recover db1/master --from {}", backup))
                    .succeeded();
            assertArrayEquals(value, kmip.fetch(client, first).value());
            assertEquals(
                    "x-table",
                    kmip.describe(client, first).details().attributes().get(0).name());
            assertEquals(List.of(first), kmip.locate(client, byName, 0, 9).ids());

            kmip.changeState(client, first, State.DESTROYED, "");
            UUID second = kmip.create(client, Kind.SYMMETRIC_KEY, 256, named).id();
            assertSays("take the KMIP Name", site.approved(() -> node.asUser("key restore db1/master@1")));
            assertEquals(List.of(second), kmip.locate(client, byName, 0, 9).ids());
            assertArrayEquals(value, kmip.fetch(client, first).value());
        }
    }
}
