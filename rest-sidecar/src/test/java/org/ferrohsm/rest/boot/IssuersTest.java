// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.rest.boot;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.crypto.MACSigner;
import com.nimbusds.jose.crypto.factories.DefaultJWSVerifierFactory;
import com.nimbusds.jose.jwk.AsymmetricJWK;
import com.nimbusds.jose.jwk.JWK;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.SignedJWT;
import java.nio.charset.StandardCharsets;
import java.security.KeyPairGenerator;
import java.time.Duration;
import java.util.Arrays;
import java.util.Base64;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.Stream;
import org.ferrohsm.core.admin.ClientOperations.Client;
import org.ferrohsm.core.admin.IssuerOperations.IssuerSettings;
import org.ferrohsm.core.attribute.Template;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.ck.Cko;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.text.Jwk;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class IssuersTest extends SiteTest {
    private Web issuer(String name, String algorithm) {
        site.admin
                .issuers()
                .create(
                        site.so,
                        new IssuerSettings(
                                name, "https://id.example/" + name, algorithm, List.of("api", "shop"), 300, 600, 300));
        return site.client(new Client(name, List.of("olga"), List.of(), List.of(), List.of(name), List.of("user-*")));
    }

    private JWKSet keys(String name) throws Exception {
        return JWKSet.parse(site.with("").get("/issuers/" + name + "/jwks.json").body());
    }

    private List<String> kids(String name) throws Exception {
        return keys(name).getKeys().stream().map(JWK::getKeyID).toList();
    }

    @ParameterizedTest
    @CsvSource({"ec,ES256", "rsa,RS256"})
    void nimbus_verifies_a_token_with_the_key_set(String name, String algorithm) throws Exception {
        SignedJWT jwt = SignedJWT.parse(issuer(name, algorithm)
                .post(
                        "issuers/" + name + "/tokens",
                        "{'subject':'user-7','audience':'shop','lifetime':60,'claims':{'roles':['a']}}")
                .text("token"));
        JWK key = keys(name).getKeyByKeyId(jwt.getHeader().getKeyID());
        assertFalse(key.isPrivate());
        assertEquals(key.computeThumbprint().toString(), key.getKeyID());
        assertTrue(jwt.verify(new DefaultJWSVerifierFactory()
                .createJWSVerifier(jwt.getHeader(), ((AsymmetricJWK) key).toPublicKey())));
        Map<String, Object> claims = jwt.getPayload().toJSONObject();
        assertEquals(
                List.of("https://id.example/" + name, "user-7", "shop", List.of("a")),
                Stream.of("iss", "sub", "aud", "roles").map(claims::get).toList());
        assertEquals(
                jwt.getJWTClaimsSet().getIssueTime().toInstant().plusSeconds(70),
                jwt.getJWTClaimsSet().getExpirationTime().toInstant());
    }

    @Test
    void the_rules_cannot_be_bypassed() {
        Web client = issuer("rules", "EdDSA");
        String path = "issuers/rules/tokens";
        all.post(path, "{}").expect(403);
        Stream.of("{'subject':'admin'}", "{'audience':'bank'}", "{'lifetime':301}")
                .forEach(body -> client.post(path, body).expect(403));
        Stream.of("{'claims':{'sub':'admin'}}", "{'claims':{'ſUB':'admin'}}", "{'claims':[]}")
                .forEach(body -> client.post(path, body).expect(400));
        assertEquals(
                0,
                site.user("paul")
                        .access()
                        .find(Template.builder()
                                .put(Cka.CKA_CLASS, Cko.CKO_PRIVATE_KEY)
                                .build())
                        .length);
    }

    @Test
    void a_caching_verifier_knows_every_live_token_through_fifty_rotations() throws Exception {
        Web client = issuer("busy", "EdDSA");
        Set<String> used = new HashSet<>();
        List<String> cached = kids("busy");
        for (int step = 0; step <= 100; step++) {
            String kid = client.post("issuers/busy/tokens", "{}").text("kid");
            assertTrue(cached.contains(kid) && cached.size() <= 4);
            cached = kids("busy");
            site.pass(Duration.ofMinutes(5));
            used.add(kid);
            assertTrue(cached.containsAll(
                    List.of(kid, client.post("issuers/busy/tokens", "{}").text("kid"))));
            assertTrue(kids("busy").contains(kid));
        }
        assertEquals(51, used.size());
    }

    @Test
    void no_key_signs_early() throws Exception {
        Web client = issuer("early", "ES256");
        List<String> kids = kids("early");
        site.stepClock(Duration.ofDays(2));
        assertEquals(kids.get(0), client.post("issuers/early/tokens", "{}").text("kid"));
        assertEquals(
                kids.get(1),
                client.post("issuers/early/tokens", "{'key':'next'}").text("kid"));
        Site.assertFault(Fault.ACTION_PROHIBITED, () -> site.admin.issuers().rotate(site.so, "early"));
    }

    @Test
    void revoked_keys_leave_the_key_set_at_once() throws Exception {
        Web client = issuer("leak", "ES256");
        String path = "/issuers/leak/jwks.json";
        String tag = client.get(path).header("ETag");
        assertEquals(
                "public, max-age=300",
                client.send("GET", path, "", "If-None-Match", tag).expect(304).header("Cache-Control"));
        List<String> first = kids("leak");
        site.admin.issuers().revoke(site.so, "leak", false);
        List<String> second = kids("leak");
        assertFalse(second.contains(first.get(0)));
        assertEquals(first.get(1), client.post("issuers/leak/tokens", "{}").text("kid"));
        site.admin.issuers().revoke(site.so, "leak", true);
        assertTrue(Collections.disjoint(second, kids("leak")));
        client.send("GET", path, "", "If-None-Match", tag).expect(200);
    }

    @Test
    void an_imported_key_is_published_for_its_time() throws Exception {
        issuer("moved", "EdDSA");
        site.admin
                .issuers()
                .importKey(
                        site.so,
                        "moved",
                        "old",
                        KeyPairGenerator.getInstance("Ed25519")
                                .generateKeyPair()
                                .getPublic()
                                .getEncoded(),
                        100);
        assertTrue(kids("moved").contains("old"));
        site.pass(Duration.ofSeconds(100));
        assertFalse(kids("moved").contains("old"));
    }

    private String verdict(String issuer, String jwt) {
        return all.post("issuers/" + issuer + "/verify", "{'token':'%s'}", jwt).text("verdict");
    }

    @Test
    void the_verify_route_checks_key_audience_and_time() {
        Web client = issuer("checked", "ES256");
        String jwt = client.post("issuers/checked/tokens", "{}").text("token");
        client.post("issuers/checked/verify", "{'token':'%s'}", jwt).expect(403);
        assertEquals(
                "checked",
                all.post("issuers/checked/verify", "{'token':'%s'}", jwt).text("claims/sub"));
        assertEquals(
                "wrong-audience",
                verdict(
                        "checked",
                        client.post("issuers/checked/tokens", "{'audience':'shop'}")
                                .text("token")));
        assertEquals("bad-signature", verdict("checked", jwt.replaceFirst("[^.]*$", "A".repeat(86))));
        site.pass(Duration.ofMinutes(6));
        assertEquals("expired", verdict("checked", jwt));
        site.admin.issuers().revoke(site.so, "checked", false);
        assertEquals("unknown-key", verdict("checked", jwt));
    }

    @Test
    void a_damaged_token_is_never_valid_and_never_an_error() {
        String jwt = issuer("damaged", "ES256")
                .post("issuers/damaged/tokens", "{'claims':{'a':[[1],{'b':2e9},'c']}}")
                .text("token");
        assertEquals("valid", verdict("damaged", jwt));
        Random random = new Random(7519);
        for (int round = 0; round < 500; round++) {
            String[] parts = jwt.split("\\.", -1);
            byte[] part = Base64.getUrlDecoder().decode(parts[round % 3]);
            int at = random.nextInt(part.length);
            part[at] ^= (byte) (1 + random.nextInt(255));
            parts[round % 3] = Jwk.base64(random.nextBoolean() ? part : Arrays.copyOf(part, at));
            assertNotEquals(
                    "valid",
                    site.admin
                            .issuers()
                            .verify(all.token(), "damaged", String.join(".", parts), Optional.empty())
                            .verdict()
                            .toString());
        }
    }

    @Test
    void an_imported_secret_verifies_for_its_time_and_is_neither_published_nor_a_credential() throws Exception {
        issuer("shared", "ES256");
        byte[] secret = "s".repeat(32).getBytes(StandardCharsets.UTF_8);
        SignedJWT old = new SignedJWT(
                new JWSHeader(JWSAlgorithm.HS256), JWTClaimsSet.parse(Map.<String, Object>of("exp", 1L << 33)));
        old.sign(new MACSigner(secret));
        site.admin.issuers().importSecret(site.so, "shared", "other", new byte[] {1}, 100);
        assertEquals("bad-signature", verdict("shared", old.serialize()));
        site.admin.issuers().importSecret(site.so, "shared", "legacy", secret, 100);
        assertEquals("valid", verdict("shared", old.serialize()));
        assertEquals(2, kids("shared").size());
        site.with(old.serialize()).get("whoami").expect(401);
        site.pass(Duration.ofSeconds(100));
        assertEquals("unknown-key", verdict("shared", old.serialize()));
    }
}
