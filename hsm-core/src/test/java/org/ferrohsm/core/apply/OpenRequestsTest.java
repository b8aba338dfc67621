// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.apply;

import static org.ferrohsm.core.fault.FaultAssertions.assertFault;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.MessageDigest;
import java.security.Signature;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.zip.GZIPInputStream;
import org.ferrohsm.core.admin.Administration;
import org.ferrohsm.core.admin.ChangeOperations.Attachment;
import org.ferrohsm.core.admin.ChangeOperations.Declaration;
import org.ferrohsm.core.admin.ChangeOperations.Mode;
import org.ferrohsm.core.admin.ChangeOperations.Options;
import org.ferrohsm.core.admin.ChangeOperations.Outcome;
import org.ferrohsm.core.admin.ChangeOperations.Status;
import org.ferrohsm.core.admin.local.LocalAdministration;
import org.ferrohsm.core.attribute.Template;
import org.ferrohsm.core.boot.HsmConfig;
import org.ferrohsm.core.boot.HsmRuntime;
import org.ferrohsm.core.boot.TestTokens;
import org.ferrohsm.core.call.MechanismCall;
import org.ferrohsm.core.call.Output;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.ck.Ckf;
import org.ferrohsm.core.ck.Ckm;
import org.ferrohsm.core.ck.Cko;
import org.ferrohsm.core.ck.Cku;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.governance.approval.Assertion;
import org.ferrohsm.core.governance.approval.Digests;
import org.ferrohsm.core.governance.approval.Request;
import org.ferrohsm.core.governance.approval.RequestRecord;
import org.ferrohsm.core.governance.approval.RequestState;
import org.ferrohsm.core.governance.approval.Verdict;
import org.ferrohsm.core.governance.approval.Vote;
import org.ferrohsm.core.governance.change.PastChange;
import org.ferrohsm.core.governance.change.RequestFile;
import org.ferrohsm.core.governance.people.ApproverKey;
import org.ferrohsm.core.governance.policy.GovernedOperation;
import org.ferrohsm.core.governance.policy.PolicyUpgrade;
import org.ferrohsm.core.session.Application;
import org.ferrohsm.core.session.Session;
import org.ferrohsm.core.text.Jwk;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A store that the release b9c3ed2 left with a policy, a key file, a passkey, and open requests for a signature and a policy. */
class OpenRequestsTest {
    private static final Path FILES = Path.of("src/test/resources/open-requests");

    private HsmRuntime runtime;
    private Administration admin;
    private Session session;
    private ApproverKey ann;

    @BeforeEach
    void open(@TempDir Path folder) throws IOException {
        try (InputStream store = new GZIPInputStream(Files.newInputStream(FILES.resolve("store.db.gz")))) {
            Files.copy(store, folder.resolve("store.db"));
        }
        Path sealKey = Files.setPosixFilePermissions(
                Files.copy(FILES.resolve("seal.key"), folder.resolve("seal.key")),
                PosixFilePermissions.fromString("rw-------"));
        runtime = HsmRuntime.open(HsmConfig.load(
                Map.of("HOME", folder.toString()),
                Map.of("store", "sqlite:" + folder.resolve("store.db"), "seal.key.file", sealKey.toString())));
        Application application = runtime.newApplication("test", "uid:0", "");
        admin = new LocalAdministration(runtime, application).operations();
        session = runtime.sessions().open(application, 0, Ckf.CKF_SERIAL_SESSION | Ckf.CKF_RW_SESSION);
        runtime.sessions().login(session, Cku.CKU_SO, TestTokens.pin("97531864"));
        ann = ApproverKey.open(
                runtime.engines(),
                Files.readString(FILES.resolve("ann.key")),
                TestTokens.pin("six words make a long passphrase"));
    }

    @AfterEach
    void close() {
        runtime.close();
    }

    private Request open(GovernedOperation operation) {
        return admin.governance().requests(session.handle()).stream()
                .map(bytes -> RequestRecord.decode(bytes).request())
                .filter(request -> request.subject().operation() == operation)
                .findFirst()
                .orElseThrow();
    }

    private RequestState vote(Request request, Vote vote) {
        return RequestRecord.decode(admin.governance().vote(session.handle(), request.id(), vote.encode()))
                .state();
    }

    private Outcome apply(String clients) throws IOException {
        String file = """
                {"ferrohsm-apply": 1, "tokens": {"acme": {"policy": "policy.json",
                 "keys": {"release": {"type": "ec:P-256", "tags": ["release"]}},
                 "people": {"ann": {"groups": ["admins", "release"]}, "bob": {"groups": ["release"]}},
                 "clients": {"ci": {"owners": ["dev"], "allow": ["sign"], "keys": ["release"]}%s}}}}
                """.formatted(clients);
        return admin.changes()
                .apply(
                        session.handle(),
                        new Declaration(
                                "/ferrohsm.json",
                                file.getBytes(StandardCharsets.UTF_8),
                                List.of(new Attachment(
                                        "file:policy.json", Files.readAllBytes(FILES.resolve("policy-1.json")))),
                                ""),
                        new Options(Mode.APPLY, true, false, Optional.empty(), "uid:0", List.of()));
    }

    @Test
    void a_file_takes_the_token_over_with_its_policy_of_format_1_and_the_passkey_still_votes() throws Exception {
        assertEquals(Status.UNCHANGED, apply("").status());
        String more = ", \"metrics\": {\"owners\": [\"ops\"], \"allow\": [\"monitor\"]}";
        assertEquals(Status.PENDING, apply(more).status());
        Request change = open(GovernedOperation.CHANGE);
        vote(change, Vote.cast(change.digest(), Verdict.APPROVE, ann, 1));
        assertEquals(Status.APPLIED, apply(more).status());
        PastChange past =
                runtime.governance().changes(session.access().token(), 9).get(0);
        assertEquals(
                "[ann] [+ client metrics: owners ops; allow monitor]", past.approvedBy() + " " + past.difference());

        runtime.sessions().logout(session);
        runtime.sessions().login(session, Cku.CKU_USER, TestTokens.pin("24681357"));
        long key = runtime.objects()
                .search(
                        session,
                        Template.builder()
                                .put(Cka.CKA_CLASS, Cko.CKO_PRIVATE_KEY)
                                .build())[0];
        runtime.crypto().signInit(session, MechanismCall.of(Ckm.CKM_ECDSA_SHA256), key);
        assertThrows(HsmException.class, () -> runtime.crypto().sign(session, new byte[1], Output.UNLIMITED));
        Request signature = open(GovernedOperation.SIGN);
        vote(signature, Vote.cast(signature.digest(), Verdict.APPROVE, ann, 1));
        assertEquals(RequestState.APPROVED, vote(signature, byPasskey(signature)));
    }

    @Test
    void the_migration_closes_both_requests_and_the_file_of_one_is_still_read() throws IOException {
        List<String> file = Files.readAllLines(FILES.resolve("policy.request"));
        Request exported =
                RequestFile.decode(1, Base64.getDecoder().decode(file.get(1))).request();

        assertEquals(List.of(), admin.governance().requests(session.handle()));
        RequestRecord closed = RequestRecord.decode(
                admin.governance().request(session.handle(), exported.id()).orElseThrow());
        assertEquals(RequestState.SUPERSEDED, closed.state());
        assertArrayEquals(exported.digest(), closed.request().digest());
        assertArrayEquals(
                Files.readAllBytes(FILES.resolve("policy-1.json")),
                admin.governance().policy(session.handle()).orElseThrow().text());
    }

    @Test
    void those_who_approve_a_current_policy_review_the_logins() throws IOException {
        byte[] old = Files.readAllBytes(FILES.resolve("policy-2.json"));
        assertFault(Fault.ARGUMENTS_BAD, () -> admin.governance().applyPolicy(session.handle(), old), "policy upgrade");
        byte[] policy = PolicyUpgrade.of(old, 1).text();

        assertThrows(HsmException.class, () -> admin.governance().applyPolicy(session.handle(), policy));

        Request request = open(GovernedOperation.POLICY);
        String description = String.valueOf(request.description());
        assertTrue(
                description.contains("approving CONFIRMS")
                        && description.contains("a PIN of the SO")
                        && description.contains("a PIN of the user"),
                description);
        vote(request, Vote.cast(request.digest(), Verdict.APPROVE, ann, 1));
        admin.governance().applyPolicy(session.handle(), policy);
        assertArrayEquals(
                policy,
                admin.governance().policy(session.handle()).orElseThrow().text());
    }

    private Vote byPasskey(Request request) throws IOException, GeneralSecurityException {
        byte[] challenge = Digests.of(
                "ferrohsm-approval-vote-v2",
                ByteBuffer.allocate(41)
                        .put(request.digest())
                        .put((byte) 1)
                        .putLong(1)
                        .array());
        byte[] client = "{\"type\":\"webauthn.get\",\"challenge\":\"%s\",\"origin\":\"https://hsm.example\"}"
                .formatted(Jwk.base64(challenge))
                .getBytes(StandardCharsets.UTF_8);
        MessageDigest sha256 = MessageDigest.getInstance("SHA-256");
        byte[] authenticator = ByteBuffer.allocate(37)
                .put(sha256.digest("hsm.example".getBytes(StandardCharsets.UTF_8)))
                .put((byte) 5)
                .array();
        Signature signer = Signature.getInstance("SHA256withECDSA");
        signer.initSign(KeyFactory.getInstance("EC")
                .generatePrivate(new PKCS8EncodedKeySpec(Files.readAllBytes(FILES.resolve("bob-passkey.der")))));
        signer.update(authenticator);
        signer.update(sha256.digest(client));
        byte[] key = runtime.governance()
                .people(session.access().token())
                .named("bob-passkey")
                .orElseThrow()
                .key();
        return new Vote(request.digest(), Verdict.APPROVE, key, 1, signer.sign(), new Assertion(authenticator, client));
    }
}
