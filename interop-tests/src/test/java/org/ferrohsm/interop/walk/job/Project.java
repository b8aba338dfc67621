// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.interop.walk.job;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.ferrohsm.audit.cbor.RecordFields;
import org.ferrohsm.client.Cryptoki;
import org.ferrohsm.client.Session;
import org.ferrohsm.core.attribute.Template;
import org.ferrohsm.core.boot.TestTokens;
import org.ferrohsm.core.call.MechanismCall;
import org.ferrohsm.core.call.OperationKind;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.ck.Cko;
import org.ferrohsm.core.governance.ApproverFiles;
import org.ferrohsm.core.governance.approval.Request;
import org.ferrohsm.core.governance.approval.Verdict;
import org.ferrohsm.core.governance.approval.Vote;
import org.ferrohsm.core.governance.people.ApproverKey;
import org.ferrohsm.core.openpgp.OpenPgpCertificate;
import org.ferrohsm.crypto.engine.Engines;
import org.ferrohsm.interop.walk.Answer;
import org.ferrohsm.interop.walk.Node;
import org.ferrohsm.interop.walk.Web;
import org.ferrohsm.jca.FerroHsmProvider;
import org.ferrohsm.rest.boot.ServiceInThisJvm;

/** A token whose keys sign after one vote, with its service and a job that has the PIN and an API token. */
final class Project implements AutoCloseable {
    private static final String POLICY = """
            {"ferrohsm-policy": 3, "version": 1, "default": "allow",
             "administration": {"approvals": [{"group": "board", "count": 1}]},
             "rules": [{"name": "each", "keys": {"labels": ["key-*"]}, "operations": ["sign"],
                        "approvals": [{"group": "board", "count": 1}]}%s]}
            """;

    /** A CA's key. Its certificate is root.crt. */
    static final ProjectKey ROOT = new ProjectKey("key-root", "ec:P-256", false);

    /** No rule covers this primary key, but one covers its subkey. */
    static final ProjectKey PRIMARY = new ProjectKey("primary", "ed25519", true);

    static final ProjectKey SUBKEY = new ProjectKey("key-pgp-sub", "ec:P-256", true);

    static final ProjectKey ML_DSA = new ProjectKey("key-ml", "ml-dsa:44", false);

    static final List<ProjectKey> KEYS = List.of(
            ROOT,
            new ProjectKey("key-rsa", "rsa:2048", false),
            new ProjectKey("key-ed", "ed25519", false),
            new ProjectKey("key-pgp-ec", "ec:P-256", true),
            new ProjectKey("key-pgp-rsa", "rsa:2048", true),
            new ProjectKey("key-pgp-ed", "ed25519", true),
            PRIMARY,
            SUBKEY,
            ML_DSA);

    final Node node;
    final Web web;
    private final Cryptoki cryptoki;
    private final Session user;
    final FerroHsmProvider provider;
    private final ServiceInThisJvm service;
    private final ApproverKey ann;

    /** A release that cannot read that version of the policy gets version 1. {@code rules} are further ones, each after a comma. */
    Project(Path home, String rules) throws IOException {
        node = new Node(home, "memory:");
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
        for (ProjectKey key : KEYS) {
            node.asUser("key generate --type {} --usage sign --label {}", key.type(), key.label())
                    .succeeded();
            node.asUser("key export {} --out {}", key.label(), node.file(key.label() + ".pem"))
                    .succeeded();
            if (key.equals(SUBKEY)) {
                node.asUser("openpgp add-subkey {} --subkey {}", PRIMARY.label(), key.label())
                        .succeeded();
            }
            if (key.isCertified()) {
                Path armored = node.file(key.label() + ".asc");
                node.asUser("key export {} --format openpgp --user-id Acme --out {}", key.label(), armored)
                        .succeeded();
                node.write(
                        key.label() + ".gpg",
                        OpenPgpCertificate.read(Files.readAllBytes(armored)).encoded());
            }
        }
        node.asUser("cert self-sign {} --ca --subject CN=Root --out {}", ROOT.label(), node.file("root.crt"))
                .succeeded();
        cryptoki = node.connect();
        user = cryptoki.open(0);
        user.login(TestTokens.pin(Node.PIN));
        Path policy = node.write("policy.json", POLICY.formatted(rules).getBytes(UTF_8));

        approved(() -> node.asOfficer("policy apply {}", policy)).succeeded();
        service = new ServiceInThisJvm(node.environment(), Clock.systemUTC());
        web = new Web(service.url(), token);
        provider = (FerroHsmProvider)
                new FerroHsmProvider().configure("mode = daemon\ntoken = acme\ndaemon.socket = " + node.socket());
    }

    long handle(String label) {
        return user.search(Template.builder()
                .put(Cka.CKA_CLASS, Cko.CKO_PRIVATE_KEY)
                .put(Cka.CKA_LABEL, label)
                .build())[0];
    }

    Session newSession() {
        return cryptoki.open(0);
    }

    byte[] sign(String label, MechanismCall mechanism, byte[] data) {
        try {
            user.signInit(mechanism, handle(label));
            return user.sign(data);
        } finally {
            user.cancel(OperationKind.SIGN);
        }
    }

    /** It reads the fields of docs/spec/approval.md itself, so that the search also runs against earlier releases. */
    Optional<Request> pending() {
        return cryptoki.administration().governance().requests(user.handle()).stream()
                .map(RecordFields::parseSealed)
                .filter(record -> record.text(3).equals("PENDING"))
                .map(record -> Request.decode(record.anyBytes(2)))
                .findFirst();
    }

    void vote(Request request, Verdict verdict) {
        cryptoki.administration()
                .governance()
                .vote(
                        user.handle(),
                        request.id(),
                        Vote.cast(request.digest(), verdict, ann, request.opened())
                                .encode());
    }

    /** Does something, with a vote for each request that it opens. */
    Answer approved(Supplier<Answer> work) {
        Answer answer = work.get();
        for (Optional<Request> next = pending(); !answer.done() && next.isPresent(); next = pending()) {
            vote(next.get(), Verdict.APPROVE);
            answer = work.get();
        }
        return answer;
    }

    @Override
    public void close() throws IOException {
        try (node;
                service;
                cryptoki) {
            provider.close();
        }
    }
}
