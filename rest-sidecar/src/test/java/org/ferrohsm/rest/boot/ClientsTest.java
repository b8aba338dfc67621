// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.rest.boot;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.ferrohsm.core.admin.CallTerms;
import org.ferrohsm.core.admin.ClientOperations.Client;
import org.ferrohsm.core.admin.ClientOperations.Right;
import org.ferrohsm.core.admin.KeyAction;
import org.ferrohsm.core.admin.KeyRequest;
import org.ferrohsm.core.ck.Cku;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.session.Application;
import org.ferrohsm.core.session.Session;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ClientsTest extends SiteTest {
    @Test
    void a_client_can_do_only_what_it_was_given() {
        all.create("mine", "ec:P-256");
        all.create("theirs", "ec:P-256");
        Web signer = site.client("signer", "mine*", Right.SIGN, Right.CREATE);
        signer.post("keys/mine/sign", "{'data':''}").expect(200);
        signer.post("keys/theirs/sign", "{'data':''}").expect(404);
        signer.get("keys/theirs/public").expect(404);
        signer.post("keys", "{'label':'theirs','type':'ed25519'}").expect(403);
        signer.post("keys/mine/rotate", "").expect(403);
        signer.destroy("keys/mine?version=1").expect(403);
        Stream.of("policy", "status", "audit/records", "/metrics")
                .forEach(path -> signer.get(path).expect(403));

        JsonNode records = all.get("audit/records?search=client:signer").json();
        assertTrue(records.findValuesAsText("operation").containsAll(List.of("LOGIN", "KEY_USE_OPEN", "CLIENT_CALL")));
        assertEquals(
                Set.of("uid:990 pid 1 as client:signer \"credential "
                        + signer.get("whoami").text("credential") + "\""),
                Set.copyOf(records.findValuesAsText("actor")));

        site.admin.clients().put(site.so, Site.ownedByOlga("signer", "mine"), true);
        signer.post("keys/mine/sign", "{'data':''}").expect(403);
    }

    @Test
    void a_credential_ends_with_its_revocation_its_client_or_an_owner() {
        List<Web> clients = Stream.of("revoked", "removed", "sold")
                .map(name -> site.client(name, "*"))
                .toList();
        List<String> ids = clients.stream()
                .map(client -> client.get("whoami").text("credential"))
                .toList();
        site.admin.clients().revokeCredential(site.so, "revoked", ids.get(0));
        site.admin.clients().remove(site.so, "removed");
        site.client("removed", "*");
        site.admin
                .clients()
                .put(site.so, new Client("sold", List.of("nina"), List.of(), List.of(), List.of(), List.of()), true);
        clients.forEach(client -> client.get("whoami").expect(401));
    }

    @Test
    void a_credential_expires() {
        Web brief = site.with(
                site.admin.clients().createCredential(site.so, "all", 1).secret());
        brief.get("whoami").expect(200);
        site.pass(Duration.ofDays(1));
        brief.get("whoami").expect(401);
        brief.get("whoami").refused(401, "has expired");
    }

    @Test
    void a_secret_works_only_as_what_it_was_made_for() {
        site.with(site.client("low", "none").token().replace("_low_", "_all_"))
                .get("whoami")
                .expect(401);
        site.with(all.token().replaceFirst("_[0-9]+_", "_77_")).get("whoami").expect(401);
        String kept =
                site.credentialWithoutIdentity("all", 9, Optional.of("uid:990")).secret();
        site.with(kept).get("whoami").expect(401);
        site.with(kept.replace("fhsc_", "fhsm_")).get("whoami").expect(401);
        Site.assertFault(
                Fault.PIN_INCORRECT,
                () -> site.as(site.runtime.newApplication("other", "uid:991", ""))
                        .service()
                        .identify(kept));
        assertThrows(HsmException.class, () -> site.login(site.runtime.newApplication("c"), Cku.CKU_USER, all.token()));
    }

    @Test
    void only_an_owner_or_the_so_creates_credentials() {
        Function<Session, String> create = session -> site.as(session.application())
                .clients()
                .createCredential(session.handle(), "all", 9)
                .secret();
        assertEquals(
                "all", site.with(create.apply(site.user("olga"))).get("whoami").text("name"));
        Site.assertFault(Fault.ACTION_PROHIBITED, () -> create.apply(site.user("mallory")));
    }

    @Test
    void initialising_the_token_again_ends_its_clients(@TempDir Path folder) throws IOException {
        try (Site other = new Site(folder)) {
            Web client = other.client("ci", "*");
            client.get("whoami").expect(200);
            other.as(other.runtime.newApplication("reset"))
                    .tokens()
                    .initialize(other.slot(), Site.pin("officer"), "again", Optional.empty());
            client.get("whoami").expect(401);
            client.get("whoami").expect(401);
        }
    }

    @Test
    void the_rate_limit_holds_back_one_client_and_no_other(@TempDir Path folder) throws IOException {
        try (Site other = new Site(folder, Map.of("serve.rate", "1"))) {
            Web busy = other.client("busy", "*");
            Web calm = other.client("calm", "*");
            for (int i = 0; i < 2; i++) {
                busy.get("whoami").expect(200);
                other.with(busy.token().replace("busy", "calm")).get("whoami").expect(401);
            }
            assertEquals("1", busy.get("whoami").expect(429).header("Retry-After"));
            calm.get("whoami").expect(200);
            other.pass(Duration.ofSeconds(1));
            busy.get("whoami").expect(200);
        }
    }

    @Test
    void a_login_ends_with_the_service_that_it_came_through() {
        all.create("last", "ed25519");
        Application service = site.runtime.newApplication("second", "uid:992", "");
        site.as(service)
                .clientKeys()
                .perform(
                        all.token(),
                        KeyRequest.of("last", new KeyAction.Sign(new byte[1], KeyAction.Scheme.of("", false, false))),
                        CallTerms.of("", true));
        site.runtime.closeApplication(service);
        assertEquals("KEY_USE_CLOSE", all.get("audit/records?search=uid:992").text("items/0/operation"));
    }
}
