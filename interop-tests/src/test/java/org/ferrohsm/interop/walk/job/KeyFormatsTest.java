// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.interop.walk.job;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.ferrohsm.client.Session;
import org.ferrohsm.core.attribute.AttributeValue;
import org.ferrohsm.core.attribute.Template;
import org.ferrohsm.core.call.MechanismCall;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.ck.Ckm;
import org.ferrohsm.core.ck.Ckp;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.governance.approval.Verdict;
import org.ferrohsm.core.mechanism.parameter.MuParameters;
import org.ferrohsm.interop.walk.Answer;
import org.ferrohsm.interop.walk.Node;
import org.ferrohsm.interop.walk.Web;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What version 2 of the policy lets each key sign. Only the keys named key-* need votes. */
@Tag("slow")
class KeyFormatsTest {
    private static final String RULES = """
            , {"name": "ca", "keys": {"labels": ["key-root", "free-ca", "free-ml-ca"]}, "operations": ["sign"], "formats": ["x509"]},
            {"name": "bare", "keys": {"labels": ["key-rsa", "key-ml", "free-bare", "*-*-bare"]}, "operations": ["sign"], "formats": ["bare"]},
            {"name": "both", "keys": {"labels": ["key-pgp-ed"]}, "operations": ["sign"], "formats": ["bare", "openpgp"]},
            {"name": "pure", "keys": {"labels": ["*-ml-pure"]}, "operations": ["sign"], "mechanisms": ["CKM_ML_DSA"]},
            {"name": "mu", "keys": {"labels": ["named-ml-bare"]}, "operations": ["sign"], "mechanisms": ["CKM_ML_DSA_EXTERNAL_MU"],
             "total": 5},
            {"name": "raw", "keys": {"labels": ["free-rsa"]}, "operations": ["sign"], "formats": ["openpgp"]}
            """;
    private static final MechanismCall ECDSA = MechanismCall.of(Ckm.CKM_ECDSA);

    @TempDir
    static Path folder;

    private static Project project;
    private static Node node;
    private static Path file;

    @BeforeAll
    static void start() throws IOException {
        project = new Project(folder, RULES);
        node = project.node;
        file = node.write("job/app", "a program".getBytes(UTF_8));
    }

    @AfterEach
    void close_the_open_request() {
        project.pending().ifPresent(request -> project.vote(request, Verdict.DENY));
    }

    @AfterAll
    static void stop() throws IOException {
        project.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"key-pgp-ec", "key-pgp-rsa", "key-root"})
    void no_interface_can_even_ask_for_a_bare_signature_of_a_key_for_another_format(String label) {
        ProjectKey key = Project.KEYS.stream()
                .filter(each -> each.label().equals(label))
                .findFirst()
                .orElseThrow();
        for (Route route : Route.of(key)) {
            if (!route.isOpenPgp()) {
                assertFalse(route.signature(project, file).isPresent(), route.name());
                assertEquals(Optional.empty(), project.pending(), route.name());
            }
        }
    }

    @Test
    void the_refusal_and_the_explanation_name_the_cause() {
        String cause = "makes only OpenPGP signatures, because it is protected and has an OpenPGP certificate";

        refused(sign("key-pgp-ec", "bare"), cause);
        says(node.asUser("policy explain --label key-pgp-ec sign").succeeded(), cause);
        says(node.asUser("policy explain --label key-root sign --file {}", file).succeeded(), "denied");
    }

    @Test
    void a_rule_can_allow_more_or_less() {
        project.approved(() -> sign("key-pgp-ed", "bare")).succeeded();
        project.approved(() -> sign("key-pgp-ed", "openpgp")).succeeded();

        refused(certify("key-rsa"), "makes only bare signatures, by the \"formats\" of rule \"bare\"");
    }

    @Test
    void a_bare_signature_that_was_begun_and_approved_before_the_certificate_is_refused_after_it() {
        project.approved(() -> node.asUser("key generate --type ec:P-256 --label key-late"))
                .succeeded();
        assertThrows(HsmException.class, () -> project.sign("key-late", ECDSA, new byte[32]));
        project.vote(project.pending().orElseThrow(), Verdict.APPROVE);

        Session session = project.newSession();
        session.signInit(ECDSA, project.handle("key-late"));
        certify("key-late");
        assertTrue(description().contains("any bare signature that the key has made so far"), description());
        project.approved(() -> certify("key-late")).succeeded();

        refused(Answer.of(() -> session.sign(new byte[32])), "makes only OpenPGP signatures");
    }

    private static List<Route> byMu(String label) {
        return Route.byMu(label, "its mu", (mu, data) -> mu.of(data));
    }

    private static void generateMlDsa(String label) {
        project.approved(() -> node.asUser("key generate --type ml-dsa:44 --label {}", label))
                .succeeded();
        node.asUser("key export {} --out {}", label, node.file(label + ".pem")).succeeded();
    }

    @ParameterizedTest
    @CsvSource({
        "free-ml-ca, makes only X.509 certificates",
        "free-ml-bare, an external mu could be that of a certificate",
        "free-ml-pure, CKM_ML_DSA_EXTERNAL_MU is not among CKM_ML_DSA"
    })
    void an_external_mu_is_no_way_round_formats_or_mechanisms(String label, String cause) {
        generateMlDsa(label);
        for (Route route : byMu(label)) {
            assertFalse(route.signature(project, file).isPresent(), route.name());
            assertEquals(Optional.empty(), project.pending(), route.name());
        }
        refused(project.web.post("keys/" + label + "/sign", "{'mu': '" + Web.base64(new byte[64]) + "'}"), cause);
    }

    @ParameterizedTest
    @CsvSource({"ml-dsa:44, set-ml-bare", "ed25519, set-ed-bare"})
    void a_set_is_no_way_to_a_certificate_from_a_key_for_bare_signatures(String type, String label) {
        node.asUser("key generate --type {} --label {}", type, label).succeeded();
        Path certificate = node.file(label + ".crt");
        node.asUser(
                "cert sign key-root --public-key {} --subject CN=web --out {}", node.file("key-ed.pem"), certificate);

        refused(
                node.asUser("key sign {} --files {} {}", label, file, certificate + ".unsigned"),
                "For X.509 certificates and revocation lists, use another key");
        node.asUser("key sign {} --files {}", label, node.write(label, new byte[] {0x30}))
                .succeeded();
    }

    @Test
    void the_command_says_why_it_sent_a_mu_that_is_refused_and_its_advice_works() {
        generateMlDsa("key-ml-pure");
        Path longer = node.write("job/longer", new byte[100_000]);
        String sign = "key sign key-ml-pure --server " + project.web.url();

        refused(node.run(sign + " --in {} --out {}", longer, node.file("longer.sig")), "With --files, it sends");
        project.approved(() -> node.run(sign + " --files {}", longer)).succeeded();
    }

    @Test
    void a_key_for_bare_signatures_takes_a_mu_that_is_approved() {
        Route route = byMu("key-ml").get(0);
        assertFalse(route.signature(project, file).isPresent());
        project.vote(project.pending().orElseThrow(), Verdict.APPROVE);
        assertTrue(route.signature(project, file).isPresent());
    }

    @Test
    @SuppressWarnings("DistinctVarargsChecker") // Each route is tried twice.
    void a_rule_can_accept_mu_by_name_and_counts_each() {
        generateMlDsa("named-ml-bare");
        List<Route> routes = byMu("named-ml-bare");
        assertEquals(
                5,
                Stream.concat(routes.stream(), routes.stream())
                        .filter(route -> route.signature(project, file).isPresent())
                        .count());
    }

    @Test
    void a_key_that_allows_only_the_pure_mechanism_takes_no_mu_but_helps_to_compute_one() {
        Session session = project.newSession();
        session.generatePair(
                MechanismCall.of(Ckm.CKM_ML_DSA_KEY_PAIR_GEN),
                Template.builder()
                        .put(Cka.CKA_TOKEN, true)
                        .put(Cka.CKA_LABEL, "only-pure")
                        .put(Cka.CKA_PARAMETER_SET, Ckp.CKP_ML_DSA_44)
                        .build(),
                Template.builder()
                        .put(Cka.CKA_TOKEN, true)
                        .put(Cka.CKA_LABEL, "only-pure")
                        .put(Cka.CKA_SIGN, true)
                        .put(Cka.CKA_ALLOWED_MECHANISMS, AttributeValue.ofMechanisms(Ckm.CKM_ML_DSA))
                        .build());
        node.asUser("key export only-pure --out {}", node.file("only-pure.pem")).succeeded();
        for (Route route : byMu("only-pure")) {
            assertFalse(route.signature(project, file).isPresent(), route.name());
        }
        node.asUser("key sign only-pure --in {} --out {}", file, node.file("pure.sig"))
                .succeeded();

        byte[] context = {7};
        session.digestInit(new MechanismCall(
                Ckm.CKM_ML_DSA_EXTERNAL_MU_GEN,
                new MuParameters(project.handle("only-pure"), new byte[0], context, null)));
        assertArrayEquals(Mu.of(node, "only-pure").of(new byte[9], context), session.digest(new byte[9]));
    }

    @Test
    void raw_decryption_counts_as_a_bare_signature() {
        node.asUser("key generate --type rsa:2048 --usage decrypt --label free-rsa")
                .succeeded();

        Session session = project.newSession();
        Answer raw = Answer.of(() -> {
            session.decryptInit(MechanismCall.of(Ckm.CKM_RSA_X_509), project.handle("free-rsa"));
            return session.decrypt(new byte[256]);
        });

        refused(raw, "makes only OpenPGP signatures");
    }

    @Test
    void a_key_for_certificates_signs_them_and_its_lists_and_approvers_read_what_they_are() {
        Supplier<Answer> issue = () -> node.asUser(
                "cert sign key-root --public-key {} --subject CN=web --out {}",
                node.file("key-ed.pem"),
                node.file("web.pem"));
        assertFalse(issue.get().done());
        assertTrue(description().contains("CN=web"), description());
        node.run("approval show {} --file {}", project.pending().orElseThrow().id(), node.file("web.pem.unsigned"))
                .succeeded();

        project.approved(issue).succeeded();
        project.approved(() -> node.asUser("cert crl key-root --out {}", node.file("root.crl")))
                .succeeded();
    }

    @Test
    void formats_also_hold_without_approvals_and_every_key_can_certify_itself() {
        for (String label : List.of("free-ca", "free-bare")) {
            node.asUser("key generate --type ec:P-256 --label {}", label).succeeded();
            node.asUser("cert request {} --subject CN={} --out {}", label, label, node.file(label + ".csr"))
                    .succeeded();
            node.asUser("cert self-sign {} --ca --subject CN={}", label, label).succeeded();
        }
        String issue = "cert sign {} --public-key {} --subject CN=web --out {}";

        node.asUser(issue, "free-ca", node.file("key-ed.pem"), node.file("one.crt"))
                .succeeded();
        sign("free-bare", "bare").succeeded();
        refused(
                node.asUser(issue, "free-bare", node.file("key-ed.pem"), node.file("two.crt")),
                "makes only bare signatures");
        refused(sign("free-ca", "bare"), "makes only X.509 certificates");
    }

    @Test
    void a_digest_that_is_longer_than_the_key_is_said_to_be_cut_and_matches_no_file() throws Exception {
        project.approved(() -> node.asUser("key generate --type ec:P-256 --label key-short"))
                .succeeded();
        byte[] digest = MessageDigest.getInstance("SHA-512").digest(Files.readAllBytes(file));
        assertThrows(HsmException.class, () -> project.sign("key-short", ECDSA, digest));

        assertTrue(description().contains("use only 32 of the digest's 64 bytes"), description());
        refused(
                node.run(
                        "approval show {} --file {}",
                        project.pending().orElseThrow().id(),
                        file),
                "does NOT match");
    }

    private static Answer sign(String label, String format) {
        return node.asUser(
                "key sign {} --format {} --in {} --out {}", label, format, file, node.file(label + "." + format));
    }

    private static Answer certify(String label) {
        return node.asUser(
                "key export {} --format openpgp --user-id Acme --out {}", label, node.file(label + ".new.asc"));
    }

    private static String description() {
        return String.valueOf(project.pending().orElseThrow().description());
    }

    private static void refused(Answer answer, String words) {
        assertFalse(answer.done(), answer::toString);
        says(answer, words);
    }

    private static void says(Answer answer, String words) {
        assertTrue(answer.text().replaceAll("\\s+", " ").contains(words), answer::toString);
    }
}
