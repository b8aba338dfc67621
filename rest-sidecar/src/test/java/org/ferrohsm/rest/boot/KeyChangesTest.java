// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.rest.boot;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.math.BigInteger;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.PublicKey;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.Date;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import javax.security.auth.x500.X500Principal;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import org.bouncycastle.operator.jcajce.JcaContentVerifierProviderBuilder;
import org.bouncycastle.pkcs.jcajce.JcaPKCS10CertificationRequest;
import org.ferrohsm.core.admin.CallTerms;
import org.ferrohsm.core.admin.ClientKeyOperations;
import org.ferrohsm.core.admin.ClientOperations.Right;
import org.ferrohsm.core.admin.KeyAction;
import org.ferrohsm.core.admin.KeyOperations.Transition;
import org.ferrohsm.core.admin.KeyRequest;
import org.ferrohsm.core.admin.ServiceOperations.CallResult;
import org.ferrohsm.core.attribute.Template;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.session.Session;
import org.ferrohsm.rest.tls.Pem;
import org.junit.jupiter.api.Test;

class KeyChangesTest extends SiteTest {
    private static final String ONCE = "Idempotency-Key";

    @Test
    void a_repeated_creation_succeeds_only_while_its_key_and_the_right_exist() {
        Web maker = site.client("maker", "*", Right.CREATE);
        String order = "{'label':'once','type':'aes:256'}";
        String first = maker.json("POST", "keys", order, ONCE, "a").expect(201).body();
        assertEquals(
                first, maker.json("POST", "keys", order, ONCE, "a").expect(201).body());
        assertEquals(
                "once",
                all.get("audit/records?operation=RESULT_READ&person=client:maker")
                        .text("items/0/details/label"));
        maker.json("POST", "keys", order.replace("256", "128"), ONCE, "a").refused(422, "different call");
        maker.json("POST", "keys", order, ONCE, "b").expect(409);
        maker.json("POST", "keys", order, ONCE, "b").expect(409);
        all.json("POST", "keys", order, ONCE, "a").expect(409);

        all.send("DELETE", "keys/once?version=1", "", "If-Match", "*", ONCE, "gone")
                .expect(204);
        all.create("once", "aes:256");
        all.send("DELETE", "keys/once?version=1", "", "If-Match", "*", ONCE, "gone")
                .expect(204);
        all.get("keys/once").expect(200);
        maker.json("POST", "keys", order, ONCE, "a").refused(404, "destroyed");
        site.admin.clients().put(site.so, Site.ownedByOlga("maker", "*"), true);
        maker.json("POST", "keys", order, ONCE, "a").expect(403);
    }

    @Test
    void a_rotation_retires_the_old_version_once_in_an_hour_of_repeats() {
        all.create("turn", "ec:P-256");
        String etag = all.get("keys/turn").header("ETag");
        for (int i = 0; i < 2; i++) {
            assertEquals(
                    List.of("retired", "active"),
                    all.send("POST", "keys/turn/rotate", "", ONCE, "turn", "If-Match", etag)
                            .json()
                            .findValuesAsText("state"));
        }
        all.post("keys/turn/sign", "{'data':'','version':1}").refused(422, "retired");
        site.pass(Duration.ofHours(1));
        assertEquals("3", all.send("POST", "keys/turn/rotate", "", ONCE, "turn").text("versions/2/version"));
    }

    @Test
    void no_call_fails_while_its_key_is_rotated() {
        all.create("busy", "aes:256");
        CompletableFuture<Void> rotations = CompletableFuture.runAsync(() -> IntStream.range(0, 6)
                .forEach(i -> all.post("keys/busy/rotate", "").expect(200)));
        ClientKeyOperations service = site.admin.clientKeys();
        while (!rotations.isDone()) {
            CallResult sealed = service.perform(
                    all.token(),
                    KeyRequest.of("busy", new KeyAction.Encrypt(new byte[3], new byte[0], false)),
                    CallTerms.of("", true));
            assertEquals(
                    3,
                    service.perform(
                                    all.token(),
                                    KeyRequest.of(
                                            "busy",
                                            sealed.version(),
                                            new KeyAction.Decrypt(sealed.data(), new byte[0], false)),
                                    CallTerms.of("", true))
                            .data()
                            .length);
        }
        rotations.join();
    }

    @Test
    void a_stale_etag_changes_nothing() {
        all.create("tagged", "aes:256");
        String stale = all.get("keys/tagged").header("ETag");
        String etag = all.post("keys/tagged/rotate", "").header("ETag");
        all.send("POST", "keys/tagged/rotate", "", "If-Match", stale).expect(412);
        all.json("PATCH", "keys/tagged", "{'label':'x'}", "If-Match", stale).expect(412);
        all.send("DELETE", "keys/tagged?version=1", "").expect(428);
        all.send("DELETE", "keys/tagged?version=1", "", "If-Match", stale + ", W/" + etag)
                .expect(412);
        all.send("DELETE", "keys/tagged?version=1", "", "If-Match", stale + ", " + etag)
                .expect(204);
    }

    @Test
    void a_renamed_key_keeps_all_its_versions_even_in_the_archive() {
        Session user = site.user("rene");
        Web editor = site.client("editor", "my-*", Right.EDIT);
        all.create("my-old", "aes:256");
        all.create("my-other", "aes:256");
        String ciphertext =
                all.post("keys/my-old/encrypt", "{'plaintext':'aGk='}").text("ciphertext");
        all.post("keys/my-old/rotate", "").expect(200);
        site.change(user, "my-old@1", Transition.ARCHIVE);
        assertEquals("my-old", editor.get("keys?search=old").text("items/0/label"));

        editor.json("PATCH", "keys/my-old", "{'label':'theirs'}").expect(403);
        editor.json("PATCH", "keys/my-old", "{'label':'my-other'}").expect(409);
        editor.json("PATCH", "keys/my-old", "{'tags':['a']}").refused(403, "policy");
        site.client("viewer", "*")
                .json("PATCH", "keys/my-old", "{'label':'my-new'}")
                .expect(403);
        editor.json("PATCH", "keys/my-old", "{'label':'my-new'}").expect(204);

        site.change(user, "my-new@1", Transition.RECALL);
        all.get("keys/my-old").expect(404);
        assertEquals("my-new", editor.get("keys?search=new").text("items/0/label"));
        assertEquals(
                "aGk=",
                all.post("keys/my-new/decrypt", "{'ciphertext':'%s'}", ciphertext)
                        .text("plaintext"));
    }

    @Test
    void a_requested_certificate_stays_with_its_version() throws Exception {
        all.create("web", "ec:P-384");
        all.post("keys/web/csr", "{'subject':'CN=web,Town=Bonn'}").refused(422, "Town");
        all.post("keys/web/csr", "{'subject':''}").refused(422, "dnsNames");
        all.post("keys/web/csr", "{'subject':'CN=web,E=ops@example.org,postalCode=1'}")
                .expect(200);
        all.post("keys/web/csr", "{'subject':'','dnsNames':['web.example']}").expect(200);
        JcaPKCS10CertificationRequest request = new JcaPKCS10CertificationRequest(Base64.getMimeDecoder()
                .decode(all.post("keys/web/csr", "{'subject':'CN=web'}")
                        .expect(200)
                        .body()
                        .replaceAll("-----.*", "")));
        assertTrue(request.isSignatureValid(new JcaContentVerifierProviderBuilder().build(request.getPublicKey())));
        KeyPair ca = KeyPairGenerator.getInstance("EC").generateKeyPair();
        String root = certify(ca, "CN=ca", ca.getPublic());
        String first = certify(ca, "CN=web", request.getPublicKey());
        String second = certify(ca, "CN=www", request.getPublicKey());

        all.send("PUT", "keys/web/certificate", root).refused(422, "not for version 1");
        all.send("PUT", "keys/web/certificate", first + second).refused(422, "not the issuer");
        site.client("signer", "*", Right.SIGN)
                .send("PUT", "keys/web/certificate", first)
                .expect(403);
        all.send("PUT", "keys/web/certificate", first + root).expect(204);
        all.send("PUT", "keys/web/certificate", second).expect(204);
        all.post("keys/web/rotate", "").expect(200);
        all.json("PATCH", "keys/web", "{'label':'www'}").expect(204);

        all.get("keys/www/certificate").expect(404);
        assertEquals(second + root, all.get("keys/www/certificate?version=1").body());
        all.destroy("keys/www/certificate?version=1").expect(204);
        all.get("keys/www/certificate?version=1").expect(404);

        all.send("PUT", "keys/www/certificate?version=1", first).expect(204);
        all.destroy("keys/www?version=1").expect(204);
        assertEquals(
                0,
                site.user("carl")
                        .access()
                        .find(Template.builder().put(Cka.CKA_LABEL, "www@1").build())
                        .length);
    }

    private static String certify(KeyPair ca, String subject, PublicKey key) throws Exception {
        Date time = Date.from(Instant.EPOCH);
        return Pem.write(
                "CERTIFICATE",
                new JcaX509v3CertificateBuilder(
                                new X500Principal("CN=ca"), BigInteger.ONE, time, time, new X500Principal(subject), key)
                        .build(new JcaContentSignerBuilder("SHA256withECDSA").build(ca.getPrivate()))
                        .getEncoded());
    }
}
