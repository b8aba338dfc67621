// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.interop;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.ferrohsm.cli.Main;
import org.ferrohsm.cli.input.ConsoleTerminal;
import org.ferrohsm.core.governance.ApproverFiles;
import org.ferrohsm.interop.fixture.GitHubDouble;
import org.ferrohsm.interop.fixture.Home;
import org.ferrohsm.interop.fixture.Outcome;
import org.ferrohsm.interop.fixture.RunningService;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code key sign --server} against the real service. The command runs in this JVM, so that tests can act on each line. */
@Tag("slow")
@Timeout(300)
class RemoteSigningIT {
    private static final String SO = " --so-pin env:SO_PIN";
    private static final String USER = " --pin env:PIN";
    private static final String CA = " --ca @/.config/ferrohsm/service/tls.crt";

    @TempDir
    static Path folder;

    private static Home home;
    private static GitHubDouble github;
    private static RunningService service;

    /** The job's machine has no store. */
    private final Map<String, String> job = new HashMap<>();

    private interface Reader {
        void read(String remark) throws IOException;
    }

    @BeforeAll
    static void serve() throws Exception {
        // Without a lifetime, every call needs a new JWT. The service's leeway lets it in.
        github = new GitHubDouble(0);
        home = new Home(folder).with("PIN", Home.PIN).with("SO_PIN", Home.SO_PIN);
        home.newToken("acme");
        home.write("policy.json", """
                {"ferrohsm-policy": 3, "version": 1, "default": "allow",
                 "administration": {"approvals": [{"group": "release", "count": 1}]},
                 "rules": [{"name": "release", "keys": {"labels": ["release", "nightly"]}, "operations": ["sign"],
                            "approvals": [{"group": "release", "count": 2}]}]}
                """.getBytes(UTF_8));
        for (String name : List.of("ann", "bob")) {
            ApproverFiles.write(folder.resolve(name + ".key"), Home.PIN);
            operator("approver enroll %1$s-laptop --person %1$s --group release --public @/%1$s.key.pub".formatted(name)
                    + SO);
        }
        Map.of("release", "ec:P-256", "nightly", "ec:P-256", "p384", "ec:P-384", "r/sa", "rsa:2048", "ed", "ed25519")
                .forEach((label, type) -> {
                    operator("key generate --type " + type + " --label " + label + USER);
                    operator("key export " + label + " --out @/" + label.replace("/", "") + ".pem");
                });
        operator("client add ci --owner dev --allow sign --keys *" + SO);
        home.write("token", ("\ufeff" + operator("client token ci" + SO).text() + "\r\n").getBytes(UTF_8));
        operator("client jwt ci --issuer " + github.issuer() + " --subject " + GitHubDouble.SUBJECT + " --audience hsm"
                + SO);
        run(home.environment(), "policy apply @/policy.json --wait" + SO, remark -> {
                    if (remark.startsWith("Waiting")) {
                        vote("approve", "ann");
                    }
                })
                .succeeded();
        service = RunningService.start(home, "https://127.0.0.1:0");
    }

    @AfterAll
    static void stop() {
        service.close();
        github.close();
    }

    @BeforeEach
    void build(TestInfo test) throws IOException {
        home.write("SHA256SUMS", (test.getTestMethod() + test.getDisplayName()).getBytes(UTF_8));
        Files.deleteIfExists(home.file("sig"));
        job.put("HOME", Files.createDirectories(home.file("runner")).toString());
        job.put("FERROHSM_CONF", "/dev/null");
        job.put("FERROHSM_CREDENTIAL_FILE", home.file("token").toString());
        job.putAll(github.environment());
    }

    @Test
    void a_job_waits_through_a_restart_for_two_people_and_openssl_verifies() {
        job.put("FERROHSM_PURPOSE", "Vydání 1.4 + 100%");
        int before = github.issued();
        sign("release --identity github --audience hsm --public @/release.pem --wait" + CA, remark -> {
                    if (remark.startsWith("Waiting")) {
                        vote("approve", "ann")
                                .says("From      acme/app, commit 9f2c41d, run 812 (checked by the service)")
                                .says("Says      \"Vydání 1.4 + 100%\" (not checked)");
                        service.close();
                    } else if (remark.startsWith("Trying again")) {
                        assertFalse(Files.exists(home.file("sig")));
                        service = RunningService.start(
                                home,
                                "https://127.0.0.1:" + URI.create(service.url()).getPort());
                        vote("approve --file @/SHA256SUMS", "bob");
                    }
                })
                .succeeded()
                .says(service.url() + "/#/requests/")
                .says("Approved by ann, saying \"I did not compare the data.\"")
                .says("Approved by bob, saying \"I compared the data: it matches.\"");
        verify("-sha256", "release.pem");
        assertTrue(github.issued() > before + 1, "the JWT was not renewed");
        assertFalse(Files.exists(home.file("runner/.local")));
        operator("audit show --operation APPROVAL_REQUEST --json").says(GitHubDouble.COMMIT);
    }

    @Test
    void after_a_denial_the_job_fails_with_no_file_and_so_does_its_next_run() {
        Outcome denied = sign("release --wait" + CA, remark -> {
            if (remark.startsWith("Waiting")) {
                vote("deny", "bob").says("Says      \"SHA256SUMS\"").doesNotSay("From  ");
            }
        });
        assertFails(8, "was denied by bob\n", denied);
        assertFails(8, "denied", sign("release --wait" + CA));
    }

    @Test
    void a_job_that_does_not_wait_ends_with_17_and_its_next_run_gets_the_signature() {
        assertFails(17, "/#/requests/", sign("release" + CA));
        assertFails(17, "is still open", sign("release --wait=0s" + CA));
        vote("approve", "ann");
        vote("approve", "bob");
        sign("release" + CA).succeeded();
        verify("-sha256", "release.pem");
    }

    @Test
    void a_file_that_changes_meanwhile_gets_no_signature() {
        assertFails(10, "has changed", sign("release --wait" + CA, remark -> {
            if (remark.startsWith("Waiting")) {
                home.write("SHA256SUMS", new byte[1]);
                vote("approve", "ann");
                vote("approve", "bob");
            }
        }));
    }

    @Test
    void a_rotation_meanwhile_is_named_and_the_next_run_asks_for_the_new_version() {
        operator("key export nightly --out @/nightly-1.pem");
        assertFails(8, "was rotated while the command waited", sign("nightly --wait" + CA, remark -> {
            if (remark.startsWith("Waiting")) {
                rotateNightly();
            }
        }));
        assertFails(10, "that of version 1, so the key was rotated", sign("nightly --public @/nightly-1.pem" + CA));
        assertFails(10, "the key was replaced", sign("nightly --public @/p384.pem" + CA));
        assertFails(8, "was denied by bob", sign("nightly --wait" + CA, remark -> {
            if (remark.startsWith("Waiting")) {
                vote("deny", "bob").says("version 2");
            }
        }));
    }

    private static void rotateNightly() {
        run(home.environment(), "key rotate nightly --yes --wait" + USER, remark -> {
                    Matcher id = Pattern.compile("approval approve (\\S+)").matcher(remark);
                    if (id.find()) {
                        operator("approval approve " + id.group(1) + " --key @/ann.key --passphrase env:PIN --yes");
                    }
                })
                .succeeded();
    }

    @ParameterizedTest
    @ValueSource(ints = {302, 403, 404})
    void a_page_from_a_proxy_is_not_taken_for_the_services_refusal(int status) throws IOException {
        HttpServer proxy = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        proxy.createContext("/", call -> {
            call.sendResponseHeaders(status, 0);
            call.getResponseBody().write("<html>Blocked</html>".getBytes(UTF_8));
            call.close();
        });
        proxy.start();
        try {
            String line = "key sign release --in @/SHA256SUMS --out @/sig --wait --server http://127.0.0.1:"
                    + proxy.getAddress().getPort();
            assertFails(10, "no proxy is in the way", run(job, line, remark -> {}));
        } finally {
            proxy.stop(0);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "p384 --hash sha384, -sha384, p384.pem",
        "p384, -sha256, p384.pem",
        "r/sa --hash sha512, -sha512, rsa.pem",
        "r/sa --pss, -sha256 -sigopt rsa_padding_mode:pss, rsa.pem"
    })
    void the_options_mean_what_they_do_with_a_store(String options, String openssl, String key) {
        sign(options + CA).succeeded();
        verify(openssl, key);
    }

    @Test
    void ed25519_signs_the_data_itself() {
        sign("ed" + CA).succeeded();
        home.openssl("pkeyutl -verify -pubin -inkey ed.pem -rawin -in SHA256SUMS -sigfile sig".split(" ", -1))
                .succeeded();
    }

    @ParameterizedTest
    @CsvSource({"ec:secp256k1, sha256", "ec:secp256k1, sha512", "ml-dsa:44, sha256", "ml-dsa:87, sha256"})
    void keys_that_the_jdk_cannot_verify_sign_too(String type, String hash) {
        String label = type.replace(':', '-') + "-" + hash;
        operator("key generate --type " + type + " --label " + label + USER);
        operator("key export " + label + " --out @/" + label + ".pem");
        sign(label + " --hash " + hash + " --public @/" + label + ".pem" + CA).succeeded();
        operator("key verify " + label + " --hash " + hash + " --in @/SHA256SUMS --signature @/sig" + USER);
    }

    @Test
    void every_mistake_is_named_before_anybody_is_asked() {
        assertFails(7, "subject \"" + GitHubDouble.SUBJECT + "\"", sign("release --identity github" + CA));
        assertFails(2, "--ca FILE", sign("release"));
        assertFails(10, "is not the public key of version 1", sign("release --public @/p384.pem" + CA));
        assertFails(3, "key", sign("relase" + CA));
        assertFails(2, "neither --pin", sign("release" + USER + CA));
        assertFails(2, "use https://", run(job, "key sign release --server http://hsm.example", remark -> {}));
        job.put("FERROHSM_CREDENTIAL_FILE", home.file("policy.json").toString());
        assertFails(7, "on one line", sign("release" + CA));
        job.put("ACTIONS_ID_TOKEN_REQUEST_TOKEN", "expired");
        assertFails(7, "GitHub did not give", sign("release --identity github" + CA));
        job.remove("ACTIONS_ID_TOKEN_REQUEST_URL");
        assertFails(2, "id-token: write", sign("release --identity github" + CA));
        assertEquals("", operator("approval list").text());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {"{\"signature\": \"MAYCAQECAQE=\"}|does not verify", "{}|no signature", "<html>|other than JSON"})
    void an_answer_without_a_valid_signature_leaves_no_file(String answer, String complaint) throws IOException {
        HttpServer wrong = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        String key = Files.readString(home.file("release.pem"));
        String description =
                "{\"type\": \"ec:P-256\", \"versions\": [{\"version\": 1, \"state\": \"active\", \"id\": \""
                        + new UUID(0, 1) + "\"}]}";
        wrong.createContext("/", call -> {
            String path = call.getRequestURI().getPath();
            String body = path.endsWith("/sign") ? answer : path.endsWith("/public") ? key : description;
            call.sendResponseHeaders(200, 0);
            call.getResponseBody().write(body.getBytes(UTF_8));
            call.close();
        });
        wrong.start();
        try {
            String line = "key sign release --in @/SHA256SUMS --out @/sig --server http://127.0.0.1:"
                    + wrong.getAddress().getPort();
            assertFails(10, complaint, run(job, line, remark -> {}));
        } finally {
            wrong.stop(0);
        }
    }

    private static void assertFails(int exit, String cause, Outcome outcome) {
        assertEquals(exit, outcome.says(cause).exit(), outcome.toString());
        assertFalse(Files.exists(home.file("sig")));
    }

    private static void verify(String options, String key) {
        home.openssl(("dgst " + options + " -verify " + key + " -signature sig SHA256SUMS").split(" ", -1))
                .says("Verified OK");
    }

    private Outcome sign(String options) {
        return sign(options, remark -> {});
    }

    private Outcome sign(String options, Reader reader) {
        return run(job, "key sign --in @/SHA256SUMS --out @/sig --server " + service.url() + " " + options, reader);
    }

    private static Outcome vote(String verb, String name) {
        String id = operator("approval list").text().lines().toList().get(1).substring(0, 36);
        return operator("approval " + verb + " " + id + " --key @/" + name + ".key --passphrase env:PIN --yes");
    }

    private static Outcome operator(String line) {
        return run(home.environment(), line, remark -> {}).succeeded();
    }

    private static Outcome run(Map<String, String> environment, String line, Reader reader) {
        String[] words = line.replace("@/", folder + "/").split(" ", -1);
        StringWriter out = new StringWriter();
        StringWriter err = new StringWriter() {
            private int read;

            @Override
            public void flush() {
                String fresh = toString().substring(read);
                read += fresh.length();
                try {
                    reader.read(fresh);
                } catch (IOException e) {
                    throw new AssertionError(e);
                }
            }
        };
        int exit = Main.run(words, environment, new PrintWriter(out), new PrintWriter(err), new ConsoleTerminal());
        return new Outcome(List.of(words), exit, out.toString().getBytes(UTF_8), err.toString());
    }
}
