// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.interop.walk;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.crypto.ECDSASigner;
import com.nimbusds.jose.jwk.Curve;
import com.nimbusds.jose.jwk.ECKey;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.gen.ECKeyGenerator;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.SignedJWT;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.GZIPInputStream;
import org.ferrohsm.core.boot.HsmConfig;
import org.ferrohsm.core.boot.TestTokens;
import org.ferrohsm.core.config.ServiceFolders;
import org.ferrohsm.core.governance.people.ApproverKey;
import org.ferrohsm.crypto.engine.Engines;
import org.ferrohsm.rest.boot.ServiceInThisJvm;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * An operator with all PINs wants the token "test", which has no policy, to answer for "acme", which has one. The release d413a0dd
 * wrote the store, with {@code released/identities.sh}.
 */
@Tag("slow")
@SuppressWarnings("NullAway.Init") // Set in open.
class TokenIdentitiesTest {
    private static final Path FILES = Path.of("src/test/resources/released/d413a0dd/identities");
    private static final String JWT =
            "client jwt {} --token {} --issuer https://ci.example --subject {} --audience {} --jwks {} --out {}";

    @TempDir
    Path folder;

    private Node node;
    private Clock clock;
    private ECKey signer;

    @BeforeEach
    void open() throws IOException, JOSEException {
        node = new Node(folder, "sqlite:" + folder.resolve("store.db"));
        node.write(".config/ferrohsm/seal.key", Files.readAllBytes(FILES.resolve("seal.key")));
        try (InputStream packed = new GZIPInputStream(Files.newInputStream(FILES.resolve("store.db.gz")))) {
            node.write("store.db", packed.readAllBytes());
        }
        clock = Clock.fixed(
                Instant.parse(Files.readString(FILES.resolve("time")).strip()).plusSeconds(1), ZoneOffset.UTC);
        node.start(clock, UnaryOperator.identity());
        signer = new ECKeyGenerator(Curve.P_256).keyID("first").generate();
        node.write("keys.json", new JWKSet(signer).toString().getBytes(UTF_8));
    }

    @AfterEach
    void stop() {
        node.close();
    }

    @Test
    void a_jwt_identity_goes_to_another_token_only_when_the_administrators_release_it() {
        node.write("test.json", """
                {"ferrohsm-apply": 1, "tokens": {"test": {"clients": {"copy": {"owners": ["olga"],
                 "jwt": {"issuer": "https://ci.example", "subject": "release", "audience": "hsm"}}}}}}
                """.getBytes(UTF_8));
        Supplier<Answer> apply = () -> node.asOfficer("apply {}", node.file("test.json"));
        assertRefused(apply.get(), "belongs to the token \"acme\"");
        assertRefused(bind("test", "twin", "release", "hsm"), "belongs to the token \"acme\"");
        String release = advice(apply.get());
        assertRefused(node.asOfficer(release), "is in use");

        node.asOfficer("client remove ci --token acme").succeeded();
        assertRefused(apply.get(), "belongs to the token \"acme\"");
        approved(() -> node.asOfficer(release));

        apply.get().succeeded();
        assertRefused(bind("acme", "other", "release", "hsm"), "belongs to the token \"test\"");
    }

    @Test
    void an_issuer_keeps_its_name_and_url_after_its_removal_and_the_erasure_of_its_token() {
        approved(() -> node.asOfficer("issuer remove login --token acme"));
        Supplier<Answer> erase = () -> node.asOfficer("token init --token acme --label acme --yes --pin env:PIN");
        approve(erase);
        assertRefused(erase.get(), "the token has been erased");

        String create = "issuer create {} --token test --url {} --audience shop";
        assertRefused(node.asOfficer(create, "login", "https://other.example"), "the issuer login belongs to");
        assertRefused(
                node.asOfficer(create, "other", "https://login.example"),
                "the issuer https://login.example belongs to");
        node.asOfficer(create, "other", "https://other.example").succeeded();
    }

    @Test
    void a_certificate_name_belongs_to_one_token_whatever_its_ca() {
        node.asUser("key generate --token test --type ec:P-256 --label ca").succeeded();
        for (String ca : List.of("one", "two")) {
            node.asUser("cert self-sign ca --token test --ca --subject CN={} --out {}", ca, node.file(ca))
                    .succeeded();
        }
        String bind = "client certificate {} --token {} --san dns:ci.example --ca {}";
        assertTrue(approved(() -> node.asOfficer(bind, "other", "acme", node.file("one")))
                .contains("the certificate name dns:ci.example"));
        assertRefused(node.asOfficer(bind, "twin", "test", node.file("two")), "belongs to the token \"acme\"");
    }

    @Test
    void neither_an_edited_file_nor_a_second_audience_takes_a_caller_to_another_token() throws Exception {
        bind("test", "twin", "release", "second").succeeded();
        assertEquals(200, whoami("release", "second"));
        assertEquals(403, whoami("release", "second", "hsm"));

        edit("twin", "\"second\"", "\"hsm\"");
        assertEquals(403, whoami("release", "hsm"));
    }

    @Test
    void no_pattern_takes_a_caller_to_another_token() throws Exception {
        assertRefused(bind("test", "twin", "rel*", "hsm"), "overlaps release, which belongs to the token \"acme\"");
        bind("test", "twin", "rel*", "second").succeeded();
        assertEquals(200, whoami("release", "second"));
        assertEquals(403, whoami("release", "second", "hsm"));

        approved(() -> bind("acme", "other", "v*", "third"));

        Files.delete(clients().resolve("other.jwt"));
        Files.delete(clients().resolve("twin.jwt"));
        assertRefused(bind("test", "twin", "v1", "third"), "overlaps v*");
        bind("test", "twin", "v1", "fourth").succeeded();
        assertEquals(200, whoami("v1", "fourth"));
        assertEquals(403, whoami("v1", "fourth", "third"));
    }

    @Test
    void a_token_under_a_policy_gets_the_identity_of_a_file_at_its_first_use() throws Exception {
        approved(() -> bind("acme", "other", "before", "hsm"));
        edit("other", "\"before\"", "\"after\"");
        assertEquals(200, whoami("after", "hsm"));
        node.asOfficer("client remove other --token acme").succeeded();

        assertRefused(bind("test", "twin", "after", "hsm"), "belongs to the token \"acme\"");
    }

    @Test
    void the_doctor_names_an_identity_that_the_old_release_gave_to_two_tokens() {
        String warning = "the token test also has the JWT subject nightly of https://ci.example for hsm";
        assertTrue(node.run("doctor").text().contains(warning));
        node.asOfficer("client remove twin --token test").succeeded();
        assertFalse(node.run("doctor").text().contains(warning));
    }

    private Path clients() {
        return ServiceFolders.clients(HsmConfig.load(node.environment())::value);
    }

    private Answer bind(String token, String client, String subject, String audience) {
        return node.asOfficer(JWT, client, token, subject, audience, node.file("keys.json"), clients());
    }

    private void edit(String client, String from, String to) throws IOException {
        Path file = clients().resolve(client + ".jwt");
        Files.writeString(file, Files.readString(file).replace(from, to));
    }

    private int whoami(String subject, String... audiences) throws IOException, JOSEException {
        SignedJWT jwt = new SignedJWT(
                new JWSHeader.Builder(JWSAlgorithm.ES256)
                        .keyID(signer.getKeyID())
                        .build(),
                new JWTClaimsSet.Builder()
                        .issuer("https://ci.example")
                        .subject(subject)
                        .audience(List.of(audiences))
                        .claim("exp", clock.instant().getEpochSecond() + 300)
                        .build());
        jwt.sign(new ECDSASigner(signer));
        try (ServiceInThisJvm service = new ServiceInThisJvm(node.environment(), clock)) {
            return new Web(service.url(), jwt.serialize()).get("whoami").code();
        }
    }

    /** Returns what the approver has read. */
    private String approved(Supplier<Answer> command) {
        String read = approve(command);
        command.get().succeeded();
        return read;
    }

    /** Approves what the command asks for, and returns what the approver has read. */
    private String approve(Supplier<Answer> command) {
        assertRefused(command.get(), "approv");
        ApproverKey ann = Node.unchecked(() -> ApproverKey.open(
                new Engines(),
                Files.readString(FILES.resolve("ann.key")),
                TestTokens.pin("correct horse battery staple")));
        String read = node.run("approval list --token acme").succeeded().result();
        node.approveAll(ann);
        return read;
    }

    private static String advice(Answer refusal) {
        Matcher command =
                Pattern.compile("`ferrohsm (client identities [^`]+)`").matcher(refusal.text());
        assertTrue(command.find(), refusal.text());
        return command.group(1);
    }

    private static void assertRefused(Answer answer, String why) {
        assertFalse(answer.done(), answer.text());
        assertTrue(answer.text().contains(why), answer.text());
    }
}
