// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.rest.boot;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.crypto.ECDSASigner;
import com.nimbusds.jose.crypto.MACSigner;
import com.nimbusds.jose.jwk.Curve;
import com.nimbusds.jose.jwk.ECKey;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.KeyOperation;
import com.nimbusds.jose.jwk.gen.ECKeyGenerator;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.PlainJWT;
import com.nimbusds.jwt.SignedJWT;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import org.ferrohsm.core.admin.CallTerms;
import org.ferrohsm.core.admin.ClientOperations.Client;
import org.ferrohsm.core.admin.ClientOperations.Right;
import org.ferrohsm.core.admin.IssuerOperations.IssuerSettings;
import org.ferrohsm.core.admin.KeyAction;
import org.ferrohsm.core.admin.KeyRequest;
import org.ferrohsm.core.admin.ServiceOperations.Conditions;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.governance.approval.Verdict;
import org.ferrohsm.crypto.engine.WebSignature;
import org.ferrohsm.rest.http.Json;
import org.ferrohsm.rest.http.Reply;
import org.ferrohsm.rest.http.WebServer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Callers with JWTs from an identity provider, which is a second server here. */
class JwtLoginTest {
    @TempDir
    Path folder;

    private final WebServer provider = new WebServer(4);
    private final AtomicInteger fetches = new AtomicInteger();
    private volatile ECKey key;
    private volatile boolean down;
    private volatile Optional<String> wanted = Optional.empty();
    private String issuer;
    private Site site;

    @BeforeEach
    void open() throws Exception {
        key = newKey("first");
        issuer = "http://127.0.0.1:" + provider.listen(URI.create("http://127.0.0.1:0"), null, false);
        provider.start(call -> {
            if (!call.header("Authorization").equals(wanted)) {
                return Reply.empty(403);
            }
            if (!call.path().equals("/keys")) {
                return Reply.json(Json.object().put("issuer", issuer).put("jwks_uri", issuer + "/keys"));
            }
            fetches.incrementAndGet();
            return down ? Reply.empty(500) : Reply.text("application/json", new JWKSet(key).toString());
        });
        site = new Site(folder);
        site.client("ci", "*");
        bind("ci", issuer);
    }

    @AfterEach
    void close() throws IOException {
        try (provider) {
            site.close();
        }
    }

    @Test
    void a_wrong_token_is_refused_counted_and_recorded() throws Exception {
        Web watcher = site.client("watcher", "none", Right.AUDIT, Right.MONITOR);
        assertEquals("ci", whoami(good()).text("name"));
        SignedJWT hmac = new SignedJWT(new JWSHeader(JWSAlgorithm.HS256), claims().build());
        hmac.sign(new MACSigner(key.toPublicKey().getEncoded()));
        Map.of(
                        "wrong-audience",
                        sign(key, claims().audience("MarkedValue")),
                        "wrong-subject",
                        sign(key, claims().subject("MarkedValue")),
                        "wrong-algorithm",
                        new PlainJWT(claims().build()).serialize(),
                        "unknown-key",
                        sign(newKey("MarkedValue"), claims()),
                        "bad-signature",
                        sign(newKey("first"), claims()),
                        "malformed",
                        sign(key, claims().claim("exp", null)),
                        "expired",
                        sign(key, claims().claim("exp", now() - 60)),
                        "not-yet-valid",
                        sign(key, claims().claim("nbf", now() + 61)))
                .forEach((verdict, token) -> {
                    String seen = whoami(token).expect(401).body()
                            + watcher.get("/metrics").body()
                            + watcher.get("audit/records?limit=1&search=JWT_CHECK")
                                    .body();
                    assertTrue(
                            seen.contains("{reason=\"jwt-" + verdict + "\"} 1")
                                    && seen.contains("\"verdict\":\"" + verdict),
                            seen);
                    assertFalse(seen.contains("MarkedValue") || (seen + site.log).contains("eyJ"));
                });
        whoami(sign(newKey("first"), claims().subject("MarkedValue forged"))).expect(401);
        assertEquals(
                List.of(
                        "(wrong-audience): it has sub ci and aud [MarkedValue]",
                        "(wrong-subject): it has sub MarkedValue and aud [hsm]"),
                site.log.stream()
                        .filter(line -> line.contains("MarkedValue"))
                        .map(line -> line.substring(line.indexOf('(')))
                        .sorted()
                        .toList());
        whoami(hmac.serialize()).refused(401, "algorithm");
        whoami(sign(key, claims().issuer(issuer + "/"))).refused(401, "issuer");
        assertEquals(1, fetches.get());
        site.pass(Duration.ofDays(2));
        site.service.refresh();
        whoami(good()).refused(401, "expired");
        assertEquals(
                "PIN_INCORRECT", watcher.get("audit/records?search=has+expired").text("items/0/result"));
    }

    @Test
    void a_new_key_is_fetched_and_the_last_set_holds_for_a_day() throws Exception {
        String old = good();
        whoami(old).expect(200);
        key = newKey("second");
        site.pass(Duration.ofMinutes(1));
        whoami(good()).expect(200);
        whoami(old).refused(401, "key set");
        down = true;
        site.pass(Duration.ofHours(23));
        whoami(old).expect(401);
        whoami(good()).expect(200);
        site.pass(Duration.ofHours(1));
        whoami(good()).refused(503, "issuer-unavailable");
    }

    @Test
    void keys_that_cannot_be_used_do_not_spoil_a_set() throws Exception {
        ECKey forEncryption = new ECKey.Builder(newKey("enc"))
                .keyOperations(Set.of(KeyOperation.DERIVE_KEY))
                .build();
        Path keys = Files.writeString(
                folder.resolve("jwks.json"), """
                \ufeff{"keys": [{"kty": "EC", "crv": "BP-256", "x": "AA", "y": "AA"}, {"kty": "RSA", "kid": "first"}, {"kid": 1}, null, "text",
                {"kty": "AKP", "alg": "ML-DSA-44"}, {"kty": "oct", "k": "AAAA"}, %s, %s]}
                """.formatted(forEncryption.toPublicJWK(), key.toPublicJWK()));
        bind("ci", issuer, keys.toString(), "");
        whoami(good()).expect(200);
        whoami(sign(forEncryption, claims())).refused(401, "key set");
    }

    @Test
    void a_key_set_that_needs_a_token_is_fetched_with_the_one_that_is_in_the_file_now() throws Exception {
        whoami(good()).expect(200);
        Path file = Files.writeString(folder.resolve("token"), "old\n");
        wanted = Optional.of("Bearer new");
        bind("ci", issuer, "", "\"jwksTokenFile\": \"" + file + "\",");
        whoami(good()).refused(503, "issuer-unavailable");
        assertTrue(site.log.toString().contains("--jwks-token-file"));
        Files.writeString(file, "new\n");
        site.pass(Duration.ofSeconds(10));
        whoami(good()).expect(200);
    }

    @Test
    void a_vault_login_ends_with_its_jwt_and_with_its_client() throws Exception {
        String login = "/v1/auth/jwt/login";
        site.with("").post(login, "{'role':'other','jwt':'%s'}", good()).expect(403);
        String token =
                site.with("").post(login, "{'role':'ci','jwt':'%s'}", good()).text("auth/client_token");
        assertEquals("ci", whoami(token).text("name"));
        whoami(token.replaceFirst("[^.]*$", "A".repeat(43))).expect(401);
        whoami("fhsl_certificate").expect(401);
        site.pass(Duration.ofMinutes(6));
        whoami(token).refused(401, "log in again");
        token = site.with("").post(login, "{'jwt':'%s'}", good()).text("auth/client_token");
        whoami(token).expect(200);
        site.admin.clients().remove(site.so, "ci");
        whoami(token).expect(401);
    }

    @ParameterizedTest
    @ValueSource(strings = {"EdDSA", "RS256"})
    void a_token_of_our_own_issuer_only_identifies_the_client_that_asked_for_it(String algorithm) throws Exception {
        String url = site.service.url() + "/issuers/own";
        site.admin.issuers().create(site.so, new IssuerSettings("own", url, algorithm, List.of("hsm"), 300, 600, 300));
        Web portal =
                site.client(new Client("portal", List.of("olga"), List.of(), List.of(), List.of("own"), List.of("*")));
        bind("portal", url);
        bind("ci", url);
        assertEquals(
                "portal",
                whoami(portal.post("issuers/own/tokens", "{}").text("token")).text("name"));
        whoami(portal.post("issuers/own/tokens", "{'subject':'ci'}").text("token"))
                .refused(401, "subject");
    }

    @Test
    void an_issuer_that_withdraws_a_key_or_is_removed_ends_its_tokens_and_logins_at_once() throws Exception {
        Web portal = portal();
        bind("portal", ownUrl());
        String revoked = portal.post("issuers/own/tokens", "{}").text("token");
        String next = portal.post("issuers/own/tokens", "{'key':'next'}").text("token");
        String login =
                site.with("").post("/v1/auth/jwt/login", "{'jwt':'%s'}", next).text("auth/client_token");
        List.of(revoked, next, login).forEach(token -> whoami(token).expect(200));

        site.admin.issuers().revoke(site.so, "own", false);
        whoami(revoked).refused(401, "key set");
        whoami(next).expect(200);

        site.admin.issuers().remove(site.so, "own");
        whoami(next).refused(401, "key set");
        whoami(login).expect(401);
        site.with("").post("/v1/auth/jwt/login", "{'jwt':'%s'}", next).expect(403);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void a_service_that_never_saw_the_issuer_still_refuses_its_tokens_about_others(boolean marked) throws Exception {
        Web portal = portal();
        String aboutCi = portal.post("issuers/own/tokens", "{'subject':'ci'}").text("token");
        String aboutItself = portal.post("issuers/own/tokens", "{}").text("token");
        Path keys = Files.writeString(
                folder.resolve("jwks.json"),
                portal.get("/issuers/own/jwks.json").body());
        site.admin.issuers().remove(site.so, "own");
        for (String client : List.of("ci", "portal")) {
            bind(client, ownUrl(), keys.toString(), marked ? "\"ownIssuer\": true," : "");
        }

        whoami(aboutCi).refused(401, "subject");
        site.with("").post("/v1/auth/jwt/login", "{'jwt':'%s'}", aboutCi).refused(403, "subject");
        whoami(aboutItself).expect(marked ? 401 : 200);
    }

    @Test
    void another_providers_token_may_name_any_client_id() throws Exception {
        whoami(sign(key, claims().claim("client_id", "runner").jwtID("1").claim("iat", now())))
                .expect(200);
    }

    @Test
    void a_jwt_that_expires_while_its_body_is_awaited_is_refused() throws Exception {
        try (RawCall call = RawCall.json(site.with(good()), "keys", 2)) {
            assertEquals(100, call.status());
            site.pass(Duration.ofMinutes(7));
            assertEquals(401, call.send("{}").status());
        }
    }

    private String ownUrl() {
        return site.service.url() + "/issuers/own";
    }

    /** A client that can get tokens about anybody from a new issuer. */
    private Web portal() {
        site.admin
                .issuers()
                .create(site.so, new IssuerSettings("own", ownUrl(), "ES256", List.of("hsm"), 300, 600, 300));
        return site.client(new Client("portal", List.of("olga"), List.of(), List.of(), List.of("own"), List.of("*")));
    }

    @Test
    void only_claims_of_the_expected_form_become_the_origin_of_a_request() throws Exception {
        Web job = site.client("job", "*", Right.CREATE, Right.SIGN);
        bind("job", issuer);
        job.post("keys", "{'label':'release','type':'ec:P-256'}").expect(201);
        Person ann = new Person(site, site.client("reader", "none", Right.REVIEW), "ann", "all", WebSignature.ES256);
        byte[] policy = """
                {"ferrohsm-policy": 3, "version": 1, "default": "allow",
                 "administration": {"approvals": [{"group": "all", "count": 1}]},
                 "rules": [{"name": "all", "keys": {"labels": ["*"]}, "operations": ["sign"],
                            "approvals": [{"group": "all", "count": 1}]}]}
                """.getBytes(StandardCharsets.UTF_8);
        Runnable apply = () -> site.admin.governance().applyPolicy(site.so, policy);
        ann.vote(String.valueOf(assertThrows(HsmException.class, apply::run).request()), Verdict.APPROVE);
        apply.run();
        String action = " (checked by the service): sign once with the key \"release\"";
        assertEquals(
                "from acme/tools/app, commit 9f2c41d0, run 7" + action,
                description("AAAA", Map.of("project_path", "acme/tools/app", "sha", "9f2c41d0", "pipeline_id", 7)));
        assertEquals(
                "from acme/app" + action,
                description("BBBB", Map.of("repository", "acme/app", "sha", "main): x", "run_id", "1\n")));
        assertEquals(
                "sign once with the key \"release\"",
                description("CCCC", Map.of("repository", "acme/app (checked)", "run_id", "812")));
    }

    private String description(String data, Map<String, Object> more) throws Exception {
        JWTClaimsSet.Builder claims = claims().subject("job");
        more.forEach(claims::claim);
        Web web = site.with(sign(key, claims));
        String request =
                web.post("keys/release/sign", "{'data':'%s'}", data).expect(202).text("request");
        return web.get("requests/" + request).text("description");
    }

    @Test
    void an_api_token_cannot_state_an_origin() {
        String token = site.admin.clients().createCredential(site.so, "ci", 1).secret();
        KeyRequest call =
                KeyRequest.of("release", new KeyAction.Sign(new byte[1], KeyAction.Scheme.of("", false, false)));
        HsmException refusal = assertThrows(
                HsmException.class,
                () -> site.admin
                        .clientKeys()
                        .perform(token, call, new CallTerms(Optional.empty(), Conditions.NONE, "", "acme/app", true)));
        assertEquals("the client ci cannot state its own origin", refusal.getMessage());
    }

    private void bind(String client, String url) throws IOException {
        bind(client, url, "", "");
    }

    private void bind(String client, String url, String jwks, String more) throws IOException {
        Files.writeString(Files.createDirectories(folder.resolve("clients")).resolve(client + ".jwt"), """
    {"ferrohsm-jwt-credential": 1, "issuer": "%s", "subject": "%s", "audience": "hsm", "jwks": "%s", "ca": "", %s
     "algorithms": ["RS256", "ES256", "EdDSA"], "secret": "%s"}
    """.formatted(
                        url,
                        client,
                        jwks,
                        more,
                        site.credentialWithoutIdentity(client, 2, Optional.of("uid:990"))
                                .secret()));
        site.service.refresh();
    }

    private Web.Answer whoami(String token) {
        return site.with(token).get("whoami");
    }

    private long now() {
        return site.clock.instant().getEpochSecond();
    }

    private JWTClaimsSet.Builder claims() {
        return new JWTClaimsSet.Builder()
                .issuer(issuer)
                .subject("ci")
                .audience("hsm")
                .claim("exp", now() + 300);
    }

    private String good() throws Exception {
        return sign(key, claims());
    }

    private static ECKey newKey(String kid) throws Exception {
        return new ECKeyGenerator(Curve.P_256).keyID(kid).generate();
    }

    private static String sign(ECKey signer, JWTClaimsSet.Builder claims) throws Exception {
        SignedJWT jwt = new SignedJWT(
                new JWSHeader.Builder(JWSAlgorithm.ES256)
                        .keyID(signer.getKeyID())
                        .build(),
                claims.build());
        jwt.sign(new ECDSASigner(signer));
        return jwt.serialize();
    }
}
