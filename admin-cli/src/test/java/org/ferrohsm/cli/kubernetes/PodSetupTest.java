// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.kubernetes;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.node.TextNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.time.Clock;
import java.time.Duration;
import java.util.Date;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.ferrohsm.cli.command.Hsm;
import org.ferrohsm.cli.command.Requests;
import org.ferrohsm.cli.output.CliException;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.governance.ApproverFiles;
import org.ferrohsm.core.governance.approval.RequestRecord;
import org.ferrohsm.core.governance.approval.RequestState;
import org.ferrohsm.core.governance.approval.Verdict;
import org.ferrohsm.core.governance.approval.Vote;
import org.ferrohsm.core.governance.people.ApproverKey;
import org.ferrohsm.core.http.Proxies;
import org.ferrohsm.core.secret.SecretBytes;
import org.ferrohsm.core.text.PemBlock;
import org.ferrohsm.crypto.engine.Engines;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class PodSetupTest {
    @TempDir
    Path folder;

    private Pod started() throws IOException {
        Pod pod = new Pod(folder);
        pod.start();
        assertTrue(pod.isReady(), pod.log.toString());
        return pod;
    }

    private static void assertHas(String text, String words) {
        assertTrue(text.contains(words), text);
    }

    @Test
    void a_first_start_that_is_killed_around_any_write_ends_with_one_token() throws IOException {
        for (int moment = 0; ; moment++) {
            Pod pod = new Pod(folder.resolve("at-" + moment));
            pod.cluster.killAt(moment);
            try {
                pod.start();
                assertTrue(moment > 12, "only " + moment + " moments");
                return;
            } catch (MemoryCluster.Killed e) {
                pod.start();
            }
            String context = moment + " " + pod.log;
            assertTrue(pod.isReady() && pod.report().startsWith("applied"), context);
            assertEquals(List.of("main"), pod.tokens(), context);
            assertEquals(1, pod.secret("audit-key").data().size(), context);
            assertEquals(1, Folders.read(pod.folders.clients()).size(), context);
        }
    }

    @Test
    void a_lost_seal_or_store_stops_the_pod_and_is_not_replaced() throws IOException {
        Pod pod = started();
        Resource seal = pod.secret("seal");
        pod.cluster.objects.remove(seal.name());
        assertHas(assertThrows(CliException.class, pod::start).toString(), "the seal is missing");
        assertFalse(pod.cluster.objects.containsKey(seal.name()));

        pod.cluster.objects.put(seal.name(), seal);
        Files.move(pod.volume.resolve("store"), folder.resolve("away"));
        for (int tries = 0; tries < 2; tries++) {
            assertHas(assertThrows(CliException.class, pod::start).toString(), "has had the token main");
        }
    }

    @Test
    void a_new_namespace_with_the_old_pins_gets_no_new_store_unless_the_values_name_them() throws IOException {
        Pod pod = started();
        Files.move(pod.volume.resolve("store"), folder.resolve("away"));
        pod.cluster.objects.remove(pod.release.configMap("status"));
        assertHas(assertThrows(CliException.class, pod::start).toString(), "whose PINs are in the Secret hsm/hsm-pins");
        pod.upgrade("{'pins': {'provided': true}}");
        pod.start();
        assertHas(pod.report(), "applied");
    }

    @Test
    void the_store_that_a_release_has_left_is_not_used_again_until_the_status_is_deleted() throws IOException {
        Pod pod = started();
        assertEquals("SQLite", pod.release.status().get(Status.STORE));
        pod.release.note(Map.of(Status.STORE, "PostgreSQL"));
        for (int tries = 0; tries < 2; tries++) {
            assertHas(assertThrows(CliException.class, pod::start).toString(), "last used PostgreSQL");
        }
        pod.cluster.objects.remove(pod.release.configMap("status"));
        pod.start();
        assertHas(pod.report(), "applied");
    }

    @Test
    void a_restore_never_touches_a_store_and_another_label_makes_no_second_token() throws IOException {
        Pod pod = started();
        pod.upgrade("{'restore': 'old.backup'}");
        assertHas(assertThrows(CliException.class, pod::start).toString(), "old.backup was not restored");
        pod.upgrade("{'label': 'mian'}");
        pod.start();
        assertHas(pod.report(), "set token.label to main");
        assertEquals(List.of("main"), pod.tokens());
    }

    @Test
    void a_wrong_so_pin_is_tried_only_once() throws IOException {
        Pod pod = started();
        Resource right = pod.secret("pins");
        pod.release.change(right.name(), pins -> pins.with(Map.of("so-pin", "wrong-pin")));
        for (int restarts = 0; restarts < 3; restarts++) {
            pod.start();
            assertHas(pod.report(), "failed: The values cannot be applied: the SO PIN");
            assertTrue(pod.isReady());
        }
        pod.release.change(right.name(), pins -> pins.withData(right.data()));
        pod.setUp();
        assertHas(pod.report(), "applied");
    }

    @Test
    void without_the_pins_the_report_names_changes_and_credentials_that_will_expire() throws IOException {
        Pod pod = started();
        pod.cluster.objects.remove(pod.release.secret("pins"));
        pod.start();
        assertHas(pod.report(), "is not needed now");
        assertEquals(Set.of(), Folders.read(pod.folders.pins()).keySet());
        pod.pass(Duration.ofDays(340));
        pod.upgrade("{'token': {'keys': {'new': {'type': 'ed25519'}}}}");
        pod.start();
        assertHas(pod.report(), "to apply keys.new\n  to renew the credentials of shop");
        assertTrue(pod.isReady());
    }

    @Test
    void a_refusal_names_the_value() throws IOException {
        Pod pod = started();
        Preflight preflight = new Preflight(pod.release, pod.folders, Proxies.NONE);
        pod.upgrade("{'token': {'clients': {'shop': {'allow': ['sgin']}}}}");
        assertHas(
                assertThrows(HsmException.class, () -> preflight.check(pod.release.plan()))
                        .toString(),
                "clients.shop.allow: ");
        pod.upgrade("{'token': {'keys': {'login': {'type': 'ed25519'}}}}");
        preflight.check(pod.release.plan());
        pod.setUp();
        assertHas(pod.report(), "failed: The values cannot be applied: keys.login");
    }

    @Test
    void under_a_policy_the_pod_is_ready_while_its_request_waits_and_applies_it_afterwards() throws IOException {
        Engines engines = new Engines();
        try (SecretBytes passphrase = SecretBytes.adopt("a long passphrase".getBytes(UTF_8))) {
            ApproverKey.Files bea = ApproverFiles.generate("a long passphrase");
            String policy = """
                    {"ferrohsm-policy": 3, "version": 1, "default": "allow",
                     "administration": {"approvals": [{"group": "admins", "count": 1}]}}""";
            Pod pod = new Pod(folder);
            pod.upgrade("""
                    {'files': {'bea.pub': %s, 'policy.json': %s}, 'monitoring': true,
                     'token': {'policy': 'policy.json', 'people': {'bea': {'groups': ['admins'], 'keys': {'bea': 'bea.pub'}}},
                               'clients': {'metrics': {'owners': ['ops'], 'allow': ['monitor']}}}}
                    """.formatted(new TextNode(bea.open()), new TextNode(policy)));
            ApproverKey key = ApproverKey.open(engines, bea.secret(), passphrase);
            pod.start();
            for (String subject : List.of("The change follows by itself", "Prometheus")) {
                assertTrue(pod.isReady() && pod.report().startsWith("waiting"), pod.report());
                assertHas(pod.report(), subject);
                pod.setUp();
                approve(pod, key);
                pod.setUp();
            }
            assertHas(pod.report(), "applied");
            assertEquals(1, Folders.read(pod.folders.clients()).size());
        }
    }

    private static void approve(Pod pod, ApproverKey key) {
        try (Hsm hsm = pod.open()) {
            Requests requests = hsm.requests(hsm.tokens().get(0));
            List<RequestRecord> pending = requests.open().stream()
                    .filter(each -> each.state() == RequestState.PENDING)
                    .toList();
            assertEquals(1, pending.size());
            var request = pending.get(0).request();
            requests.vote(request.id(), Vote.cast(request.digest(), Verdict.APPROVE, key, System.currentTimeMillis()));
        }
    }

    @Test
    void prometheus_gets_one_api_token_however_often_the_pod_starts() throws IOException {
        Pod pod = new Pod(folder);
        pod.upgrade(
                "{'monitoring': true, 'token': {'clients': {'metrics': {'owners': ['ops'], 'allow': ['monitor']}}}}");
        pod.start();
        String token = pod.secret("metrics").text("token");
        pod.start();
        assertHas(pod.report(), "applied");
        assertFalse(token.isEmpty());
        assertEquals(token, pod.secret("metrics").text("token"));
    }

    @Test
    void a_copy_of_the_first_ca_verifies_certificates_after_both_are_renewed()
            throws IOException, GeneralSecurityException {
        Pod pod = new Pod(folder);
        Plan.Tls tls = pod.release.plan().tls();
        new Certificates(pod.release, pod.folders, pod.clock).update(tls);
        Resource first = pod.secret("authority");
        pod.pass(Duration.ofDays(59));
        new Certificates(pod.release, pod.folders, pod.clock).update(tls);
        assertEquals(first, pod.secret("authority"));

        for (int days : List.of(2, 3000)) {
            pod.pass(Duration.ofDays(days));
            new Certificates(pod.release, pod.folders, pod.clock).update(tls);
            byte[] served = Files.readAllBytes(pod.folders.tls().resolve("tls.crt"));
            assertArrayEquals(pod.secret("authority").bytes("tls.crt"), served);
            X509Certificate certificate = PemBlock.certificates(served).get(0);
            certificate.checkValidity(Date.from(pod.clock.instant().plus(Duration.ofDays(89))));
            certificate.verify(
                    PemBlock.certificates(first.bytes("ca.crt")).get(0).getPublicKey());
        }
        assertNotEquals(first.text("ca.crt"), pod.secret("authority").text("ca.crt"));
    }

    @Test
    void another_pod_leads_only_after_the_lease_has_run_out() {
        Release release = new Release(new MemoryCluster(), "hsm");
        Clock now = Clock.systemUTC();
        Clock later = Clock.offset(now, Duration.ofHours(1));
        Duration interval = Duration.ofMinutes(1);
        assertTrue(new Leadership(release, "hsm-0", now).holds(interval));
        assertFalse(new Leadership(release, "hsm-1", now).holds(interval));
        assertTrue(new Leadership(release, "hsm-1", later).holds(interval));
        assertFalse(new Leadership(release, "hsm-0", later).holds(interval));
    }
}
