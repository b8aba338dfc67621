// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.interop.walk;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.ferrohsm.client.Cryptoki;
import org.ferrohsm.core.admin.GovernanceOperations;
import org.ferrohsm.core.boot.TestTokens;
import org.ferrohsm.core.governance.ApproverFiles;
import org.ferrohsm.core.governance.approval.Request;
import org.ferrohsm.core.governance.approval.RequestRecord;
import org.ferrohsm.core.governance.approval.Verdict;
import org.ferrohsm.core.governance.approval.Vote;
import org.ferrohsm.core.governance.people.ApproverKey;
import org.ferrohsm.core.openpgp.HashState;
import org.ferrohsm.core.openpgp.OpenPgpCertificate;
import org.ferrohsm.core.openpgp.Sha2;
import org.ferrohsm.crypto.engine.Engines;
import org.ferrohsm.crypto.primitive.HostJce;
import org.ferrohsm.rest.boot.ServiceInThisJvm;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;

/** A token with an approver and a policy for signing, and its service. Each test class gets its own. */
abstract class SignedFilesFixture {
    private static final Pattern REQUEST = Pattern.compile("request ([0-9a-f-]{36})");
    private static final String POLICY = """
            {"ferrohsm-policy": 3, "version": 1, "default": "allow",
             "administration": {"approvals": [{"group": "board", "count": 1}]},
             "rules": [
              {"name": "each", "keys": {"labels": ["each*"]}, "operations": ["sign"], "formats": ["bare", "openpgp"],
               "approvals": [{"group": "board", "count": 1}]},
              {"name": "opened", "keys": {"labels": ["opened"]}, "operations": ["sign"], "approvals": [{"group": "board", "count": 1}],
               "activation": {"uses": 5}},
              {"name": "counted", "keys": {"labels": ["counted"]}, "operations": ["sign"], "total": 5}]}
            """;

    @TempDir
    static Path home;

    static Node node;
    static ServiceInThisJvm service;
    static Web web;
    private static ApproverKey ann;

    @TempDir
    Path folder;

    @BeforeAll
    static void start() throws IOException {
        node = new Node(home, "sqlite:" + home.resolve("store.db"));
        node.start();
        node.asOfficer("token init --label acme --pin env:PIN").succeeded();
        node.asOfficer("client add ci --owner dev --keys * --allow sign").succeeded();
        String token = node.asOfficer("client token ci").succeeded().result().strip();
        node.environment()
                .put(
                        "FERROHSM_CREDENTIAL_FILE",
                        node.write("token", token.getBytes(UTF_8)).toString());
        node.environment().put("PHRASE", "six words make a long passphrase");
        ApproverFiles.write(node.file("ann.key"), node.environment().get("PHRASE"));
        node.asOfficer("approver enroll ann --group board --public {}", node.file("ann.key.pub"))
                .succeeded();
        ann = ApproverKey.open(
                new Engines(),
                Files.readString(node.file("ann.key")),
                TestTokens.pin(node.environment().get("PHRASE")));
        for (String label : List.of("each", "each-set", "each-new", "opened", "counted")) {
            node.asUser("key generate --type ec:P-256 --label {}", label).succeeded();
        }
        for (String label : List.of("each", "each-set")) {
            node.asUser("key export {} --format openpgp --user-id Example --out {}", label, node.file(label + ".asc"))
                    .succeeded();
        }
        Path policy = node.write("policy.json", POLICY.getBytes(UTF_8));
        approved(() -> node.asOfficer("policy apply {}", policy)).succeeded();
        service = new ServiceInThisJvm(node.environment(), Clock.systemUTC());
        web = new Web(service.url(), token);
    }

    @AfterAll
    static void the_log_verifies() throws IOException {
        try {
            node.run("audit verify").succeeded();
        } finally {
            service.close();
            node.close();
        }
    }

    /** Each file's content is its name. */
    static String body(List<String> names) {
        return names.stream()
                .map(name -> "{'name': '" + name + "', 'state': '"
                        + Web.base64(
                                HashState.of(Sha2.SHA256, name.getBytes(UTF_8)).encode()) + "'}")
                .collect(Collectors.joining(",", "{'format': 'openpgp', 'files': [", "]}"));
    }

    Path file(String name, String content) throws IOException {
        Files.createDirectories(folder.resolve(name).getParent());
        return Files.writeString(folder.resolve(name), content);
    }

    static String sha256(String text) {
        return HexFormat.of().formatHex(HostJce.sha256().digest(text.getBytes(UTF_8)));
    }

    static OpenPgpCertificate read(Path file) throws IOException {
        return OpenPgpCertificate.read(Files.readAllBytes(file));
    }

    boolean gpgv(Path certificate, Path... files) throws Exception {
        Path ring = Files.write(folder.resolve("ring.gpg"), read(certificate).encoded());
        List<String> command =
                new ArrayList<>(List.of("gpgv", "--homedir", folder.toString(), "--keyring", ring.toString()));
        Stream.of(files).forEach(file -> command.add(file.toString()));
        return new ProcessBuilder(command)
                        .redirectError(ProcessBuilder.Redirect.DISCARD)
                        .start()
                        .waitFor()
                == 0;
    }

    static void refused(Answer answer, String words) {
        assertTrue(!answer.done() && answer.text().replaceAll("\\s+", " ").contains(words), answer::toString);
    }

    static String requestOf(Answer answer) {
        Matcher request = REQUEST.matcher(answer.text());
        assertTrue(!answer.done() && request.find(), answer::toString);
        return request.group(1);
    }

    static Answer approved(Supplier<Answer> work) {
        approve(requestOf(work.get()));
        return work.get();
    }

    static void approve(String id) {
        try (Cryptoki daemon = node.connect()) {
            GovernanceOperations governance = daemon.administration().governance();
            long session = daemon.open(0).handle();
            Request request = RequestRecord.decode(
                            governance.request(session, UUID.fromString(id)).orElseThrow())
                    .request();
            governance.vote(
                    session,
                    request.id(),
                    Vote.cast(request.digest(), Verdict.APPROVE, ann, request.opened())
                            .encode());
        }
    }
}
