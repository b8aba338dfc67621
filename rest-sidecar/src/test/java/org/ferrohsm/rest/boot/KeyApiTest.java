// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.rest.boot;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.nimbusds.jose.JWSObject;
import com.nimbusds.jose.crypto.factories.DefaultJWSVerifierFactory;
import com.nimbusds.jose.jwk.AsymmetricJWK;
import com.nimbusds.jose.jwk.JWK;
import java.nio.charset.StandardCharsets;
import java.security.KeyFactory;
import java.security.MessageDigest;
import java.security.Signature;
import java.security.spec.X509EncodedKeySpec;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.ferrohsm.core.admin.ClientOperations.Right;
import org.ferrohsm.core.admin.NamedChange;
import org.ferrohsm.core.attribute.Template;
import org.ferrohsm.core.call.MechanismCall;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.ck.Ckm;
import org.ferrohsm.core.session.Session;
import org.ferrohsm.core.text.Jwk;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class KeyApiTest extends SiteTest {
    @ParameterizedTest
    @CsvSource({
        "ec:P-256,EC,SHA256withECDSA",
        "ec:P-521,EC,SHA512withECDSA",
        "ed25519,Ed25519,Ed25519",
        "rsa:2048,RSA,SHA256withRSA"
    })
    void the_jdk_verifies_a_default_signature_with_the_pem(String type, String family, String algorithm)
            throws Exception {
        all.create(algorithm, type);
        String key = "keys/" + algorithm;
        byte[] signature = all.post(key + "/sign", "{'data':'AQ=='}").bytes("signature");
        Signature verifier = Signature.getInstance(algorithm);
        verifier.initVerify(KeyFactory.getInstance(family)
                .generatePublic(new X509EncodedKeySpec(Base64.getMimeDecoder()
                        .decode(all.get(key + "/public").body().replaceAll("-----.*", "")))));
        verifier.update((byte) 1);
        assertTrue(verifier.verify(signature));
        assertEquals("true", verify(key, "AQ==", signature));
        assertEquals("false", verify(key, "Ag==", signature));
        assertEquals("false", verify(key, "AQ==", Arrays.copyOf(signature, signature.length + 1)));
        assertEquals("false", verify(key, "AQ==", new byte[0]));
    }

    @Test
    void a_rotation_by_a_user_continues_the_versions_and_retires_the_older_ones() {
        all.create("mixed", "ed25519");
        byte[] signature = all.post("keys/mixed/sign", "{'data':'AQ=='}").bytes("signature");
        all.post("/v1/transit/keys/mixed/rotate", "{}");
        site.runtime.lifecycle().named().apply(site.user("rita"), NamedChange.rotate("mixed"), "");
        assertEquals("3", all.post("keys/mixed/sign", "{'data':'AQ=='}").text("version"));
        assertTrue(all.post("keys/mixed/sign", "{'data':'AQ==','version':2}")
                .body()
                .contains("retired"));
        assertEquals(
                "true",
                all.post(
                                "keys/mixed/verify",
                                "{'data':'AQ==','version':1,'signature':'"
                                        + Base64.getEncoder().encodeToString(signature) + "'}")
                        .text("valid"));
    }

    private String verify(String key, String data, byte[] signature) {
        return all.post(key + "/verify", "{'data':'%s','signature':'%s'}", data, Web.base64(signature))
                .text("valid");
    }

    @ParameterizedTest
    @CsvSource({"ec:P-384,ES384", "rsa:2048,PS256", "rsa:2048,RS512"})
    void a_signed_digest_is_a_jws_signature_for_the_jwk(String type, String algorithm) throws Exception {
        all.create(algorithm, type);
        String signed = Jwk.base64(("{\"alg\":\"" + algorithm + "\"}").getBytes(StandardCharsets.UTF_8)) + ".e30";
        byte[] digest = MessageDigest.getInstance("SHA-" + algorithm.substring(2))
                .digest(signed.getBytes(StandardCharsets.UTF_8));
        JWSObject jws = JWSObject.parse(signed + "."
                + Jwk.base64(all.post(
                                "keys/" + algorithm + "/sign",
                                "{'digest':'%s','algorithm':'%s','format':'raw'}",
                                Web.base64(digest),
                                algorithm)
                        .bytes("signature")));
        AsymmetricJWK key = (AsymmetricJWK)
                JWK.parse(all.get("keys/" + algorithm + "/public?format=jwk").body());
        assertTrue(jws.verify(new DefaultJWSVerifierFactory().createJWSVerifier(jws.getHeader(), key.toPublicKey())));
    }

    @ParameterizedTest
    @CsvSource({"aes,aes:256", "oaep,rsa:2048"})
    void a_ciphertext_opens_until_its_version_is_destroyed(String label, String type) {
        String key = "keys/" + label;
        String input = "{'ciphertext':'%s','associatedData':'YQ=='}";
        all.post("keys", "{'label':'%s','type':'%s','usage':'encrypt'}", label, type)
                .expect(201);
        String first = all.post(key + "/encrypt", "{'plaintext':'aGk=','associatedData':'YQ=='}")
                .text("ciphertext");
        assertEquals("2", all.post(key + "/rotate", "").text("versions/1/version"));
        assertEquals("aGk=", all.post(key + "/decrypt", input, first).text("plaintext"));
        all.post(key + "/decrypt", "{'ciphertext':'%s'}", first).refused(422, "invalid-ciphertext");

        String second = site.client(label, label, Right.REWRAP)
                .post(key + "/rewrap", input, first)
                .text("ciphertext");
        all.destroy(key + "?version=2").expect(409);
        all.destroy(key + "?version=1").expect(204);
        all.post(key + "/decrypt", input, first).refused(404, "no version 1");
        assertEquals("aGk=", all.post(key + "/decrypt", input, second).text("plaintext"));
    }

    @Test
    void pages_list_each_of_the_clients_keys_once() {
        Stream.of("page-a", "hidden", "page-b", "page-c").forEach(label -> all.create(label, "hmac:256"));
        all.post("keys/page-a/rotate", "").expect(200);
        Web reader = site.client("reader", "page-*");
        List<String> labels = new ArrayList<>();
        String cursor = "0";
        while (!cursor.isEmpty()) {
            JsonNode page = reader.get("keys?limit=2&cursor=" + cursor).json();
            labels.addAll(page.findValuesAsText("label"));
            cursor = page.path("next").asText();
        }
        assertEquals(List.of("page-b", "page-c", "page-a"), labels);
        assertEquals(List.of("page-c"), reader.get("keys?search=E-C").json().findValuesAsText("label"));
        assertEquals(
                List.of("page-b"), reader.get("keys?label=*b&type=hmac*").json().findValuesAsText("label"));
        assertEquals(List.of(), reader.get("keys?type=aes*").json().findValuesAsText("label"));
    }

    @Test
    void a_key_from_pkcs11_is_version_one_unless_its_label_is_ambiguous() {
        Session program = site.user("paul");
        Template template = Template.builder()
                .put(Cka.CKA_TOKEN, true)
                .put(Cka.CKA_LABEL, "mein Schlüssel")
                .put(Cka.CKA_VALUE_LEN, 32)
                .put(Cka.CKA_ENCRYPT, true)
                .build();
        String path = "keys/mein%20Schl%C3%BCssel/encrypt";
        site.runtime.keys().generate(program, MechanismCall.of(Ckm.CKM_AES_KEY_GEN), template);
        assertEquals("1", all.post(path, "{'plaintext':''}").text("version"));
        site.aesKey(program, "a/b;%");
        assertEquals("a/b;%", all.get("keys/~YS9iOyU").text("label"));
        site.runtime.keys().generate(program, MechanismCall.of(Ckm.CKM_AES_KEY_GEN), template);
        all.post(path, "{'plaintext':''}").refused(409, "several");
    }

    @Test
    void of_simultaneous_creations_one_succeeds() {
        List<CompletableFuture<Web.Answer>> calls = Stream.generate(() -> CompletableFuture.supplyAsync(
                        () -> all.post("keys", "{'label':'race','type':'ec:P-256'}"), task -> new Thread(task).start()))
                .limit(4)
                .toList();
        assertEquals(
                List.of(201, 409, 409, 409),
                calls.stream()
                        .map(call -> call.join().response().statusCode())
                        .sorted()
                        .toList());
    }

    @Test
    void two_keys_with_one_number_both_decrypt_and_are_destroyed_one_by_one() {
        all.create("raced", "aes:256");
        String first = all.post("keys/raced/encrypt", "{'plaintext':'aGk='}").text("ciphertext");
        site.aesKey(site.user("loser"), "raced");
        all.post("keys/raced/encrypt", "{'plaintext':'aGk='}").refused(409, "unrelated");
        assertEquals(
                "aGk=",
                all.post("keys/raced/decrypt", "{'ciphertext':'%s'}", first).text("plaintext"));
        all.destroy("keys/raced?version=1").refused(409, "id");
        all.destroy("keys/raced?version=1&id=" + all.get("keys/raced").text("versions/1/id"))
                .expect(204);
        assertEquals(
                "aGk=",
                all.post("keys/raced/decrypt", "{'ciphertext':'%s'}", first).text("plaintext"));
        all.post("keys/raced/encrypt", "{'plaintext':'aGk='}").expect(200);
    }

    @ParameterizedTest
    @CsvSource({"up-ec,ec:P-384", "up-ed,ed25519", "up-mac,hmac:256"})
    void an_upload_has_the_same_signature_as_json(String label, String type) {
        all.create(label, type);
        String key = "keys/" + label;
        byte[] signature = all.upload(key + "/sign", "hi").expect(200).body().getBytes(StandardCharsets.ISO_8859_1);
        assertEquals("true", verify(key, "aGk=", signature));
        assertEquals(
                "true",
                all.upload(key + "/verify", "hi", "FerroHSM-Signature", Web.base64(signature))
                        .text("valid"));
        assertEquals(
                "false",
                all.upload(key + "/verify", "ho", "FerroHSM-Signature", Web.base64(signature))
                        .text("valid"));
    }

    @Test
    void an_uploaded_ciphertext_needs_its_associated_data() {
        String header = "FerroHSM-Associated-Data";
        all.create("up-aes", "aes:256");
        String sealed = all.upload("keys/up-aes/encrypt", "hi", header, "YQ==")
                .expect(200)
                .body();
        assertEquals(
                "hi", all.upload("keys/up-aes/decrypt", sealed, header, "YQ==").body());
        assertEquals(
                "aGk=",
                all.upload("keys/up-aes/decrypt", sealed, header, "YQ==", "Accept", "*/*;q=0.1, application/json")
                        .text("plaintext"));
        all.upload("keys/up-aes/decrypt", sealed).expect(422);
        all.upload("keys/up-aes/encrypt", "hi", "Accept", "text/html").expect(406);
        all.json("POST", "keys/up-aes/encrypt", "{'plaintext':''}", header, "YQ==")
                .refused(422, "belong in that body");
    }
}
