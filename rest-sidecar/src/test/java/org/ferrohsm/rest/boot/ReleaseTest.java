// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.rest.boot;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.MessageDigest;
import java.security.Signature;
import java.security.spec.MGF1ParameterSpec;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import javax.crypto.Cipher;
import javax.crypto.spec.OAEPParameterSpec;
import javax.crypto.spec.PSource;
import org.ferrohsm.core.admin.ClientOperations;
import org.ferrohsm.core.admin.ClientOperations.EnrolledEvidence;
import org.ferrohsm.core.admin.ClientOperations.Right;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.governance.approval.Verdict;
import org.ferrohsm.crypto.engine.WebSignature;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The service as a guardian, under a policy. A key in this process stands for the TPM; make attested uses swtpm. */
class ReleaseTest extends SiteTest {
    private static final String POLICY = """
            {"ferrohsm-policy": 3, "version": 1, "default": "allow",
             "administration": {"except": ["rotate"], "approvals": [{"group": "board", "count": 1}]},
             "rules": [{"name": "start", "keys": {"labels": ["watched"]}, "operations": ["decrypt"],
                        "approvals": [{"group": "board", "count": 1}]}]}
            """;
    private static final String PCR = "77".repeat(32);
    private static final byte[] SECRET = "the key of a seal".getBytes(UTF_8);

    private KeyPair tpm;
    private KeyPair recipient;
    private Person ann;
    private Web node;

    @BeforeAll
    void enrol() throws GeneralSecurityException {
        KeyPairGenerator curve = KeyPairGenerator.getInstance("EC");
        curve.initialize(256);
        tpm = curve.generateKeyPair();
        KeyPairGenerator rsa = KeyPairGenerator.getInstance("RSA");
        rsa.initialize(2048);
        recipient = rsa.generateKeyPair();
        ann = new Person(site, all, "ann", "board", WebSignature.ES256);
        node = site.client("node", "*", Right.ENCRYPT, Right.RELEASE);
        site.admin.clients().addEvidence(site.so, "node", evidence("kernel", PCR, Optional.empty()));
        approved(() -> site.admin.governance().applyPolicy(site.so, POLICY.getBytes(UTF_8)));
    }

    private EnrolledEvidence evidence(String name, String pcr, Optional<Long> until) {
        return new EnrolledEvidence(
                name,
                "format = 1\nevidence = tpm\nbank = sha256\npcr7 = %s\nkey = %s"
                        .formatted(pcr, Web.base64(tpm.getPublic().getEncoded())),
                until);
    }

    /** Returns what the approver has read. */
    private String approved(Runnable change) {
        String request =
                String.valueOf(assertThrows(HsmException.class, change::run).request());
        String read = ann.vote(request, Verdict.APPROVE).expect(200).body();
        change.run();
        return read;
    }

    private String sealed(String key) {
        all.create(key, "aes:256");
        return node.post("keys/" + key + "/encrypt", "{'plaintext':'%s'}", Web.base64(SECRET))
                .text("ciphertext");
    }

    private String request(String ciphertext, String pcr, boolean check) throws GeneralSecurityException {
        byte[] nonce = node.get("release-nonce").bytes("nonce");
        byte[] key = recipient.getPublic().getEncoded();
        HexFormat hex = HexFormat.of();
        byte[] challenge = org.ferrohsm.core.seal.evidence.Evidence.challenge(
                nonce, key, Base64.getDecoder().decode(ciphertext.replaceFirst(".*:", "")));
        byte[] quote = hex.parseHex(
                "ff544347801800000020" + hex.formatHex(challenge) + "00".repeat(25) + "00000001000b038000000020"
                        + hex.formatHex(MessageDigest.getInstance("SHA-256").digest(hex.parseHex(pcr))));
        Signature signer = Signature.getInstance("SHA256withECDSA");
        signer.initSign(tpm.getPrivate());
        signer.update(quote);
        return "{'ciphertext':'%s','nonce':'%s','recipient':'%s','evidence':'%s','signature':'%s','check':%s}"
                .formatted(
                        ciphertext,
                        Web.base64(nonce),
                        Web.base64(key),
                        Web.base64(quote),
                        Web.base64(signer.sign()),
                        check);
    }

    private Web.Answer release(String key, String ciphertext, String pcr) throws GeneralSecurityException {
        return node.post("keys/" + key + "/release", request(ciphertext, pcr, false));
    }

    private void assertOpens(Web.Answer answer) throws GeneralSecurityException {
        Cipher cipher = Cipher.getInstance("RSA/ECB/OAEPPadding");
        cipher.init(
                Cipher.DECRYPT_MODE,
                recipient.getPrivate(),
                new OAEPParameterSpec("SHA-256", "MGF1", MGF1ParameterSpec.SHA256, PSource.PSpecified.DEFAULT));
        assertArrayEquals(SECRET, cipher.doFinal(answer.expect(200).bytes("encrypted")));
    }

    @Test
    void a_rotated_key_still_releases_and_a_suspended_one_does_not() throws GeneralSecurityException {
        String ciphertext = sealed("turning");
        all.post("/v1/transit/keys/turning/rotate", "").expect(200);
        assertOpens(release("turning", ciphertext, PCR));
        all.post("keys/turning/state", "{'action':'suspend'}").expect(204);
        Web.Answer refused = release("turning", ciphertext, PCR);
        assertTrue(refused.response().statusCode() >= 400 && refused.body().contains("suspended"), refused.body());
        assertTrue(all.get("audit/records?operation=KEY_RELEASE")
                .expect(200)
                .body()
                .contains("suspended"));
    }

    @Test
    void suspending_a_key_also_stops_its_retired_version() throws GeneralSecurityException {
        String ciphertext = sealed("retiring");
        all.post("/v1/transit/keys/retiring/rotate", "").expect(200);
        Web.Answer asked = all.post("keys/retiring/state", "{'action':'retire','version':1}")
                .expect(202);
        ann.vote(asked.text("request"), Verdict.APPROVE).expect(200);
        all.get(asked.text("result"));
        assertTrue(all.get("keys/retiring").body().contains("retired"));
        assertOpens(release("retiring", ciphertext, PCR));
        all.post("keys/retiring/state", "{'action':'suspend'}").expect(204);
        release("retiring", ciphertext, PCR).refused(422, "suspended");
    }

    @Test
    void a_key_in_the_trash_releases_nothing_and_the_attempt_is_recorded() throws GeneralSecurityException {
        String ciphertext = sealed("trashed");
        all.post("keys/trashed/state", "{'action':'suspend'}").expect(204);
        all.post("keys/trashed/state", "{'action':'trash'}").expect(204);
        release("trashed", ciphertext, PCR).refused(404, "no key with that label");
        assertTrue(all.get("audit/records?operation=KEY_RELEASE")
                .expect(200)
                .body()
                .contains("no key with that label"));
    }

    @Test
    void a_nonce_lasts_a_minute() throws GeneralSecurityException {
        String request = request(sealed("timed"), PCR, false);
        site.pass(Duration.ofSeconds(60));
        assertOpens(node.post("keys/timed/release", request));
        site.pass(Duration.ofSeconds(1));
        node.post("keys/timed/release", request).refused(403, "more than 60 s old");
    }

    @Test
    void each_start_can_need_approval_and_a_check_asks_for_none() throws GeneralSecurityException {
        String ciphertext = sealed("watched");
        Web.Answer check = node.post("keys/watched/release", request(ciphertext, PCR, true));
        assertEquals("true", check.text("needsApproval"));
        assertFalse(check.json().has("encrypted"));
        release("watched", ciphertext, "78".repeat(32)).refused(403, "do not have enrolled values");
        assertEquals(List.of(), node.get("requests").json().findValuesAsText("id"));

        release("watched", ciphertext, PCR).refused(403, "approv");
        release("watched", ciphertext, PCR).refused(403, "approv");
        List<String> requests = node.get("requests").json().findValuesAsText("id");
        assertEquals(1, requests.size());
        ann.vote(requests.get(0), Verdict.APPROVE).expect(200);
        assertOpens(release("watched", ciphertext, PCR));
        release("watched", ciphertext, PCR).refused(403, "approv");
    }

    @Test
    void evidence_is_added_with_approval_outlasts_other_changes_and_ends_by_time_or_removal()
            throws GeneralSecurityException {
        String ciphertext = sealed("enrolled");
        String next = "79".repeat(32);
        ClientOperations clients = site.admin.clients();
        EnrolledEvidence brief = evidence("next", next, Optional.of(site.clock.millis() + 100_000));
        assertTrue(approved(() -> clients.addEvidence(site.so, "node", brief)).contains("7=" + next));
        approved(() -> clients.put(site.so, Site.ownedByOlga("node", "*", Right.RELEASE, Right.ENCRYPT), true));
        approved(() -> clients.createCredential(site.so, "node", 1));
        assertEquals("next", release("enrolled", ciphertext, next).text("evidence"));

        site.pass(Duration.ofSeconds(100));
        release("enrolled", ciphertext, next).refused(403, "the evidence next expired");
        approved(() -> clients.addEvidence(site.so, "node", evidence("renewed", next, Optional.empty())));
        assertEquals("renewed", release("enrolled", ciphertext, next).text("evidence"));
        clients.removeEvidence(site.so, "node", "renewed");
        clients.removeEvidence(site.so, "node", "next");
        release("enrolled", ciphertext, next).refused(403, "do not have enrolled values");
    }

    @ParameterizedTest
    @ValueSource(strings = {"at once", "without evidence", "in two steps"})
    void the_token_on_a_node_never_comes_to_decrypt(String way) {
        String name = way.replace(' ', '-');
        String ciphertext = sealed(name);
        ClientOperations clients = site.admin.clients();
        approved(() -> clients.put(site.so, Site.ownedByOlga(name, "*", Right.ENCRYPT, Right.RELEASE), false));
        approved(() -> clients.addEvidence(site.so, name, evidence("kernel", PCR, Optional.empty())));
        List<String> secret = new ArrayList<>();
        approved(() -> secret.add(clients.createCredential(site.so, name, 1).secret()));
        Runnable widen = () -> clients.put(site.so, Site.ownedByOlga(name, "*", Right.ENCRYPT, Right.DECRYPT), true);

        if (way.equals("at once")) {
            Site.assertFault(Fault.ARGUMENTS_BAD, widen::run);
        } else if (way.equals("without evidence")) {
            clients.removeEvidence(site.so, name, "kernel");
            assertTrue(approved(widen).contains("its credentials are revoked"));
        } else {
            approved(() -> clients.put(site.so, Site.ownedByOlga(name, "*", Right.ENCRYPT), true));
            clients.removeEvidence(site.so, name, "kernel");
            approved(widen);
        }

        site.with(secret.get(0))
                .post("keys/" + name + "/decrypt", "{'ciphertext':'%s'}", ciphertext)
                .expect(way.equals("at once") ? 403 : 401);
    }

    @Test
    void no_client_both_releases_and_gets_the_secret_in_another_way() throws GeneralSecurityException {
        String ciphertext = sealed("only");
        node.post("keys/only/decrypt", "{'ciphertext':'%s'}", ciphertext).refused(403, "does not have the right");
        node.post("/v1/transit/decrypt/only", "{'ciphertext':'%s'}", ciphertext).expect(403);
        all.post("keys/only/release", request(ciphertext, PCR, false)).refused(403, "no other right");
        all.get("release-nonce").refused(403, "no other right");
        ClientOperations clients = site.admin.clients();
        Site.assertFault(
                Fault.ARGUMENTS_BAD,
                () -> clients.addEvidence(site.so, "all", evidence("kernel", PCR, Optional.empty())));
        for (Right other : List.of(Right.DECRYPT, Right.REWRAP, Right.WRAP, Right.UNWRAP, Right.REMOTE, Right.BACKUP)) {
            Site.assertFault(
                    Fault.ARGUMENTS_BAD,
                    () -> clients.put(site.so, Site.ownedByOlga("node", "*", Right.RELEASE, other), true));
        }
    }
}
