// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.interop.walk.years;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.ferrohsm.core.admin.CallTerms;
import org.ferrohsm.core.admin.ClientOperations;
import org.ferrohsm.core.admin.ClientOperations.Client;
import org.ferrohsm.core.admin.ClientOperations.Identity;
import org.ferrohsm.core.admin.ClientOperations.NewCredential;
import org.ferrohsm.core.admin.ClientOperations.Right;
import org.ferrohsm.core.admin.CredentialOperations.FileForm;
import org.ferrohsm.core.admin.IssuerOperations;
import org.ferrohsm.core.admin.IssuerOperations.IssuerSettings;
import org.ferrohsm.core.admin.IssuerOperations.JwtRequest;
import org.ferrohsm.core.admin.KeyAction;
import org.ferrohsm.core.admin.KeyRequest;
import org.ferrohsm.core.admin.KmipOperations;
import org.ferrohsm.core.boot.HsmRuntime;
import org.ferrohsm.core.boot.TestTokens;
import org.ferrohsm.core.ck.Ckf;
import org.ferrohsm.core.ck.Cku;
import org.ferrohsm.core.session.Application;
import org.ferrohsm.core.session.RemoteClient;
import org.ferrohsm.core.session.Session;
import org.ferrohsm.interop.walk.Answer;
import org.junit.jupiter.api.function.Executable;

/** One client for each form of credential, named like that form. Each goes on trying its earlier credentials too. */
final class Clients {
    private static final Map<String, List<Right>> RIGHTS = new TreeMap<>(Map.of(
            "api-token", List.of(Right.SIGN),
            "remote", List.of(Right.REMOTE, Right.SIGN),
            "kmip", List.of(Right.KMIP, Right.CREATE, Right.FETCH),
            "jwt", List.of(Right.SIGN),
            "certificate", List.of(Right.SIGN)));
    private static final String ISSUER = "login";

    private final Server server;
    private final Keys keys;
    private final Random random;
    private final Map<String, NewCredential> present = new TreeMap<>();
    private final Map<NewCredential, String> replaced = new HashMap<>();
    private final UUID databaseKey;

    Clients(Server server, Keys keys, Random random) {
        this.server = server;
        this.keys = keys;
        this.random = random;
        long day = Duration.ofDays(1).toSeconds();
        server.owner()
                .issuers()
                .create(
                        server.officer(),
                        new IssuerSettings(
                                ISSUER, "https://hsm.example/login", "ES256", List.of("app"), 3600, 30 * day, 300));
        RIGHTS.forEach((form, rights) -> {
            boolean issues = form.equals("api-token");
            Client client = new Client(
                    form,
                    List.of("owner"),
                    rights,
                    List.of(form.equals("kmip") ? "db/*" : "web"),
                    issues ? List.of(ISSUER) : List.of(),
                    issues ? List.of("*") : List.of());
            server.owner().clients().put(server.officer(), client, false);
            renew(form);
        });
        databaseKey = server.service()
                .kmip()
                .create(
                        secret("kmip"),
                        KmipOperations.Kind.SYMMETRIC_KEY,
                        256,
                        new KmipOperations.Details(Optional.empty(), List.of()))
                .id();
    }

    private String secret(String form) {
        return Objects.requireNonNull(present.get(form)).secret();
    }

    void renew(String form) {
        ClientOperations clients = server.owner().clients();
        long officer = server.officer();
        byte[] fingerprint = new byte[32];
        random.nextBytes(fingerprint);
        long end = server.clock.instant().plus(Duration.ofDays(Decade.life(12))).toEpochMilli();
        NewCredential next = server.withVotes(() -> switch (form) {
            case "api-token" -> clients.createCredential(officer, form, Decade.life(2));
            case "remote" -> clients.createRemoteCredential(officer, form, Decade.life(11));
            case "kmip" ->
                clients.createKmipCredential(
                        officer, form, HexFormat.of().formatHex(fingerprint), end, server.account());
            case "jwt" -> keptByService(form, Identity.ofJwt("https://ci.example", "build", "hsm"), ".jwt");
            default -> keptByService(form, Identity.ofCertificate("dns:app.example"), ".credential");
        });
        Optional.ofNullable(present.put(form, next)).ifPresent(old -> replaced.put(old, form));
    }

    private NewCredential keptByService(String client, Identity identity, String extension) {
        return server.owner()
                .credentials()
                .create(
                        server.officer(),
                        client,
                        identity,
                        List.of(),
                        Decade.life(11),
                        server.account(),
                        new FileForm(extension, "", ""));
    }

    void revoke(String form, String id) {
        server.owner().clients().revokeCredential(server.officer(), form, id);
        replaced.keySet().removeIf(old -> old.info().id().equals(id));
    }

    /** The service's files have been copied to the new machine, so the secrets stay. */
    void reissue() {
        String ids = Stream.concat(present.values().stream(), replaced.keySet().stream())
                .map(each -> each.info().id())
                .collect(Collectors.joining(" "));
        server.withVotes(
                () -> server.owner().credentials().reissue(server.officer(), server.account(), List.of(), ids));
    }

    private void use(String form, String secret) {
        switch (form) {
            case "kmip" -> server.service().kmip().fetch(secret, databaseKey);
            case "remote" -> signOverNetwork(secret);
            default ->
                server.service()
                        .clientKeys()
                        .perform(
                                secret,
                                KeyRequest.of(
                                        "web", new KeyAction.Sign(new byte[32], KeyAction.Scheme.of("", false, false))),
                                CallTerms.of("", false));
        }
    }

    private void signOverNetwork(String secret) {
        HsmRuntime hsm = server.runtime();
        RemoteClient client = hsm.clientServices().remoteLogins().authenticate(secret, "192.0.2.7");
        Application program = hsm.newApplication(client.caller("program"), "");
        try {
            Session session = hsm.sessions().open(program, client.slot(), Ckf.CKF_SERIAL_SESSION);
            hsm.sessions().login(session, Cku.CKU_USER, TestTokens.pin(""));
            keys.sign(session, "web");
        } finally {
            hsm.closeApplication(program);
        }
    }

    private void issueJwt() {
        IssuerOperations issuers = server.service().issuers();
        String secret = secret("api-token");
        issuers.issue(
                secret, ISSUER, new JwtRequest(Optional.of("user"), Optional.empty(), Optional.empty(), "{}", false));
        long newest = server.owner()
                .issuers()
                .list(server.officer())
                .get(0)
                .keys()
                .get(0)
                .since();
        Duration age = Duration.between(Instant.ofEpochMilli(newest), server.clock.instant());
        assertTrue(age.abs().toDays() <= 31, () -> "the issuer's key has the age " + age);
    }

    /** One use by each of them, by name. */
    Map<String, Executable> uses() {
        Map<String, Executable> uses = new TreeMap<>();
        present.forEach((form, credential) -> uses.put("the client " + form, () -> use(form, credential.secret())));
        uses.put("the JWT issuer", this::issueJwt);
        return uses;
    }

    /** Tries the replaced credentials, and returns the ends of those that are refused for the first time. */
    List<Long> refusedForAge() {
        List<NewCredential> refused = replaced.keySet().stream()
                .filter(old -> !Answer.of(() -> {
                            use(Objects.requireNonNull(replaced.get(old)), old.secret());
                            return old;
                        })
                        .done())
                .toList();
        refused.forEach(replaced::remove);
        return refused.stream().map(old -> old.info().expires()).toList();
    }
}
