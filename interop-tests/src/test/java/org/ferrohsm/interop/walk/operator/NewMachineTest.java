// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.interop.walk.operator;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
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
import org.ferrohsm.client.Cryptoki;
import org.ferrohsm.core.admin.ClientOperations.CredentialInfo;
import org.ferrohsm.core.admin.ClientOperations.Identity;
import org.ferrohsm.core.admin.ClientOperations.Right;
import org.ferrohsm.core.admin.KmipFile;
import org.ferrohsm.core.admin.KmipOperations;
import org.ferrohsm.core.admin.KmipOperations.Details;
import org.ferrohsm.core.admin.KmipOperations.Kind;
import org.ferrohsm.core.admin.local.LocalAdministration;
import org.ferrohsm.core.boot.HsmRuntime;
import org.ferrohsm.core.boot.TestTokens;
import org.ferrohsm.core.ck.Ckf;
import org.ferrohsm.core.ck.Cku;
import org.ferrohsm.core.session.Application;
import org.ferrohsm.core.session.Caller;
import org.ferrohsm.core.session.Session;
import org.ferrohsm.interop.walk.Answer;
import org.ferrohsm.interop.walk.Node;
import org.ferrohsm.interop.walk.keys.Authority;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A store under a policy of version 2 is restored on a machine that has none of the service's files. */
class NewMachineTest {
    private static final String FINGERPRINT = "ab".repeat(32);
    private static final String RULE =
            "{'name': 'db1', 'keys': {'labels': ['db1/*']}, 'operations': ['destroy'], 'approvals': [{'group': 'all', 'count': 2}]}";

    @TempDir
    Path folder;

    @Test
    void only_the_owner_issues_credentials_again_and_without_votes_only_in_the_week_after_a_restore()
            throws IOException {
        Path backup = folder.resolve("one.backup");
        try (Site old = new Site(folder.resolve("old"));
                Node node = new Node(folder.resolve("new"), "sqlite:" + folder.resolve("new/store.db"))) {
            String seal = ".config/ferrohsm/seals/spare.key";
            node.write(seal, Files.readAllBytes(old.node.file(seal)));
            old.putClient("db1", List.of("dba"), Site.HOLDER).succeeded();
            old.putClient("web", List.of("dba"), List.of(Right.SIGN)).succeeded();
            Path ca = old.node.write(
                    "ca.pem",
                    Authority.pem(Authority.chain(Authority.newPair().getPublic(), 0)
                                    .subList(1, 2))
                            .getBytes(UTF_8));
            old.node
                    .asOfficer("client certificate web --san dns:web --account 61991 --ca {}", ca)
                    .succeeded();
            old.govern(Site.ADMINISTRATION, RULE).succeeded();
            String secret = old.approved(() -> old.enrol(Site.SO, "db1", FINGERPRINT))
                    .succeeded()
                    .result();
            UUID key = old.admin
                    .kmip()
                    .create(secret, Kind.SYMMETRIC_KEY, 256, new Details(Optional.empty(), List.of()))
                    .id();
            old.node.run("backup create {}", backup).succeeded();
            assertEquals(
                    17,
                    old.node
                            .asOfficer("client reissue --account {}", old.account)
                            .code());

            for (String verb : List.of("verify", "restore")) {
                String said =
                        node.run("backup " + verb + " {}", backup).succeeded().result();
                assertTrue(said.contains("credentials of web work only for a service under uid:61991"), said);
            }
            AtomicLong days = new AtomicLong();
            Clock clock =
                    ((InstantSource) () -> Instant.now().plus(Duration.ofDays(days.get()))).withZone(ZoneOffset.UTC);
            node.start(clock, UnaryOperator.identity());

            assertTrue(asOfficersAccount(node, old.account).text().contains("only root and the daemon's own user"));
            node.asOfficer("client reissue --account {}", old.account).succeeded();

            Path clients = node.file(".config/ferrohsm/service/clients");
            Path kmipFile = clients.resolve(KmipFile.name(FINGERPRINT));
            String renewed =
                    KmipFile.secretIn(Files.readString(kmipFile), FINGERPRINT).orElseThrow();
            List<String> web = Files.readAllLines(clients.resolve("web.credential"));
            List<String> before = Files.readAllLines(old.node.file("clients/web.credential"));
            assertEquals(before.subList(2, before.size()), web.subList(2, web.size()));
            try (Cryptoki service = node.connect()) {
                KmipOperations kmip = service.administration().kmip();
                assertArrayEquals(
                        old.admin.kmip().fetch(secret, key).value(),
                        kmip.fetch(renewed, key).value());
                assertFalse(Answer.of(() -> kmip.fetch(secret, key)).done());
                service.administration()
                        .clients()
                        .checkCaller(web.get(1), Identity.ofCertificate("dns:web"), List.of());
            }
            assertEquals(ends(old.node), ends(node));
            assertTrue(node.asOfficer("client reissue --account {}", old.account)
                    .succeeded()
                    .result()
                    .contains("No credential had"));

            days.set(8);
            Files.delete(kmipFile);
            assertEquals(
                    17,
                    node.asOfficer("client reissue --account {}", old.account).code());
        }
    }

    private static List<Long> ends(Node node) {
        try (Cryptoki hsm = node.connect()) {
            return hsm.administration().clients().list(hsm.open(0).handle()).stream()
                    .flatMap(client -> client.credentials().stream())
                    .map(CredentialInfo::expires)
                    .toList();
        }
    }

    private static Answer asOfficersAccount(Node node, String account) {
        HsmRuntime runtime = node.runtime();
        Application officer = runtime.newApplication(new Caller("uid:61993", 1, "olga", Caller.Privilege.OFFICER), "");
        Session session = runtime.sessions().open(officer, 0, Ckf.CKF_SERIAL_SESSION | Ckf.CKF_RW_SESSION);
        runtime.sessions().login(session, Cku.CKU_SO, TestTokens.pin(Node.SO_PIN));
        return Answer.of(() -> new LocalAdministration(runtime, officer)
                .operations()
                .credentials()
                .reissue(session.handle(), account, List.of(), ""));
    }
}
