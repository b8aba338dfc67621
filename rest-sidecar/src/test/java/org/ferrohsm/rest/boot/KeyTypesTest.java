// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.rest.boot;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.math.BigInteger;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.Provider;
import java.security.PublicKey;
import java.security.Signature;
import java.security.spec.ECGenParameterSpec;
import java.security.spec.MGF1ParameterSpec;
import java.security.spec.X509EncodedKeySpec;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import javax.crypto.Cipher;
import javax.crypto.KeyAgreement;
import javax.crypto.KeyGenerator;
import javax.crypto.spec.OAEPParameterSpec;
import javax.crypto.spec.PSource;
import javax.crypto.spec.SecretKeySpec;
import org.bouncycastle.asn1.sec.SECNamedCurves;
import org.bouncycastle.jcajce.SecretKeyWithEncapsulation;
import org.bouncycastle.jcajce.spec.KEMGenerateSpec;
import org.bouncycastle.jce.provider.BouncyCastleProvider;
import org.bouncycastle.operator.jcajce.JcaContentVerifierProviderBuilder;
import org.bouncycastle.pkcs.PKCS10CertificationRequest;
import org.bouncycastle.util.Arrays;
import org.ferrohsm.core.admin.ClientOperations.Right;
import org.ferrohsm.core.admin.NamedChange;
import org.ferrohsm.core.attribute.AttributeValue;
import org.ferrohsm.core.attribute.Template;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.ck.Ckm;
import org.ferrohsm.core.ck.Ckp;
import org.ferrohsm.crypto.mechanism.family.ExternalMu;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The other side of each operation is a provider of its own, with only the public key. */
class KeyTypesTest extends SiteTest {
    private static final Provider OTHER = new BouncyCastleProvider();
    private static final byte[] DATA = {1, 2, 3};

    private PublicKey publicKey(String label, String family) throws Exception {
        return KeyFactory.getInstance(family, OTHER)
                .generatePublic(new X509EncodedKeySpec(all.pem("keys/" + label + "/public")));
    }

    private static boolean verifies(String algorithm, PublicKey key, byte[] signature) throws Exception {
        Signature verifier = Signature.getInstance(algorithm, OTHER);
        verifier.initVerify(key);
        verifier.update(DATA);
        return verifier.verify(signature);
    }

    private static KeyPair pair(String family, String curve) throws Exception {
        KeyPairGenerator generator = KeyPairGenerator.getInstance(family, OTHER);
        if (!curve.isEmpty()) {
            generator.initialize(new ECGenParameterSpec(curve));
        }
        return generator.generateKeyPair();
    }

    @Test
    void the_transit_api_has_ml_dsa_as_openbao_does() throws Exception {
        String raw = all.post("/v1/transit/keys/bao", "{'type':'mldsa-65'}").text("data/keys/1/public_key");
        PublicKey key = publicKey("bao", "ML-DSA");
        byte[] info = key.getEncoded();
        assertEquals(Web.base64(Arrays.copyOfRange(info, info.length - 1952, info.length)), raw);
        String export = "/v1/transit/export/public-key/bao";
        assertEquals(raw, all.get(export).text("data/keys/1"));
        assertEquals(Web.base64(info), all.get(export + "?format=der").text("data/keys/1"));
        String pem = all.get(export + "?format=pem").text("data/keys/1");
        assertArrayEquals(info, Web.fromPem(pem));

        String mu = Web.base64(new ExternalMu(ExternalMu.keyHash(info)).digest(DATA));
        all.post(
                        "/v1/transit/keys/bao-public/import",
                        "{'type':'mldsa-65','public_key':'%s'}",
                        pem.replace("\n", "\\n"))
                .expect(204);
        for (String body : List.of(
                "{'input':'AQID'}",
                "{'input':'AQID','hash_algorithm':'none'}",
                "{'input':'" + mu + "','hash_algorithm':'mldsa-mu','prehashed':true}")) {
            String signature = all.post("/v1/transit/sign/bao", body).text("data/signature");
            assertTrue(verifies("ML-DSA", key, Base64.getDecoder().decode(signature.substring("vault:v1:".length()))));
            assertEquals(
                    "true",
                    all.post("/v1/transit/verify/bao-public", "{'input':'AQID','signature':'%s'}", signature)
                            .text("data/valid"));
            assertEquals(
                    "true",
                    all.post(
                                    "keys/bao/verify",
                                    "{'mu':'%s','signature':'%s'}",
                                    mu,
                                    signature.substring("vault:v1:".length()))
                            .text("valid"));
        }
        all.post("/v1/transit/sign/bao/mldsa-mu", "{'input':'%s'}", mu).refused(400, "prehashed");
        all.post("/v1/transit/sign/bao/mldsa-mu", "{'input':'AQID','prehashed':true}")
                .refused(400, "64 bytes");
        all.post("/v1/transit/sign/bao/sha2-512", "{'input':'%s','prehashed':true}", mu)
                .refused(400, "not a digest");
        all.create("not-bao", "ec:P-256");
        all.post("/v1/transit/sign/not-bao/mldsa-mu", "{'input':'%s','prehashed':true}", mu)
                .refused(400, "only an ML-DSA key");
    }

    @Test
    void the_transit_api_imports_an_ml_dsa_key() throws Exception {
        KeyPair pair = pair("ML-DSA-44", "");
        String wrapped = TransitImportTest.wrapped(all, pair.getPrivate().getEncoded());
        all.post("/v1/transit/keys/moved/import", "{'type':'mldsa-44','ciphertext':'%s'}", wrapped)
                .expect(204);
        assertTrue(verifies(
                "ML-DSA",
                pair.getPublic(),
                all.post("keys/moved/sign", "{'data':'AQID'}").bytes("signature")));
    }

    @ParameterizedTest
    @CsvSource({"mldsa-44, ML-DSA", "ecdsa-secp256k1, EC"})
    void the_transit_api_asks_for_certificates_of_these_keys(String type, String family) throws Exception {
        all.post("/v1/transit/keys/" + type, "{'type':'%s'}", type).expect(200);
        byte[] request =
                Web.fromPem(all.post("/v1/transit/keys/" + type + "/csr", "").text("data/csr"));
        assertTrue(new PKCS10CertificationRequest(request)
                .isSignatureValid(new JcaContentVerifierProviderBuilder()
                        .setProvider(OTHER)
                        .build(publicKey(type, family))));
    }

    private void assertAgrees(String label, String family, KeyPair peer) throws Exception {
        KeyAgreement agreement = KeyAgreement.getInstance(family.equals("EC") ? "ECDH" : family, OTHER);
        agreement.init(peer.getPrivate());
        agreement.doPhase(publicKey(label, family), true);
        assertArrayEquals(
                agreement.generateSecret(),
                derive(label, peer.getPublic().getEncoded()).bytes("secret"));
    }

    private Web.Answer derive(String label, byte[] peer) {
        return all.post("keys/" + label + "/derive", "{'publicKey':'%s'}", Web.base64(peer));
    }

    private void assertDecapsulates(String label, PublicKey key, int version) throws Exception {
        KeyGenerator kem = KeyGenerator.getInstance("ML-KEM", OTHER);
        kem.init(new KEMGenerateSpec.Builder(key, "AES", 256).withNoKdf().build());
        SecretKeyWithEncapsulation sent = (SecretKeyWithEncapsulation) kem.generateKey();
        assertArrayEquals(
                sent.getEncoded(),
                all.post(
                                "keys/" + label + "/decapsulate",
                                "{'ciphertext':'%s','version':%d}",
                                Web.base64(sent.getEncapsulation()),
                                version)
                        .bytes("secret"));
    }

    @ParameterizedTest
    @CsvSource({
        "ml-dsa:44, ML-DSA-44, ML-DSA, ML-DSA, alg",
        "ml-dsa:65, ML-DSA-65, ML-DSA, ML-DSA, alg",
        "ml-dsa:87, ML-DSA-87, ML-DSA, ML-DSA, alg",
        "ec:secp256k1, ES256K, EC, SHA256withECDSA, crv"
    })
    void others_verify_signatures_and_certificate_requests(
            String type, String name, String family, String algorithm, String member) throws Exception {
        all.create(name, type);
        assertEquals(type, all.post("keys/" + name + "/rotate", "").text("type"));
        PublicKey key = publicKey(name, family);
        Web.Answer signed = all.post("keys/" + name + "/sign", "{'data':'AQID'}");
        assertEquals(name, signed.text("algorithm"));
        assertTrue(verifies(algorithm, key, signed.bytes("signature")));
        assertTrue(verifies(
                algorithm,
                key,
                all.upload("keys/" + name + "/sign?algorithm=" + name, "\1\2\3", "Accept", "application/json")
                        .bytes("signature")));
        assertEquals(
                "true",
                all.post("keys/" + name + "/verify", "{'data':'AQID','signature':'%s'}", signed.text("signature"))
                        .text("valid"));
        assertEquals(
                "false",
                all.post("keys/" + name + "/verify", "{'data':'AQIE','signature':'%s'}", signed.text("signature"))
                        .text("valid"));
        assertEquals(
                member.equals("alg") ? name : "secp256k1",
                all.get("keys/" + name + "/public?format=jwk").text(member));

        byte[] request = Web.fromPem(all.post("keys/" + name + "/csr", "{'subject':'CN=a'}")
                .expect(200)
                .body());
        assertTrue(new PKCS10CertificationRequest(request)
                .isSignatureValid(new JcaContentVerifierProviderBuilder()
                        .setProvider(OTHER)
                        .build(key)));
    }

    @Test
    void s_is_always_low_on_secp256k1() {
        all.create("coin", "ec:secp256k1");
        BigInteger half = SECNamedCurves.getByName("secp256k1").getN().shiftRight(1);
        for (int i = 0; i < 20; i++) {
            byte[] signature = all.post("keys/coin/sign", "{'data':'%s','format':'raw'}", Web.base64(new byte[i]))
                    .bytes("signature");
            assertTrue(new BigInteger(1, signature, 32, 32).compareTo(half) <= 0);
        }
    }

    @ParameterizedTest
    @CsvSource({"ec:P-256, EC, P-256", "ec:P-521, EC, P-521", "ec:secp256k1, EC, secp256k1", "x25519, X25519, ''"})
    void both_sides_of_an_agreement_get_the_same_secret(String type, String family, String curve) throws Exception {
        String label = "agree" + curve;
        assertEquals(
                "[\"derive\"]",
                all.post("keys", "{'label':'%s','type':'%s','usage':'derive'}", label, type)
                        .json()
                        .path("usage")
                        .toString());
        KeyPair peer = pair(family, curve);
        assertAgrees(label, family, peer);

        derive(label, pair("EC", "P-384").getPublic().getEncoded()).refused(400, type);
        byte[] invalid = peer.getPublic().getEncoded();
        Arrays.fill(invalid, invalid.length - 32, invalid.length, (byte) 0);
        derive(label, invalid).expect(400);
    }

    @ParameterizedTest
    @ValueSource(ints = {512, 768, 1024})
    void a_retired_version_still_decapsulates(int size) throws Exception {
        String label = "kem" + size;
        all.create(label, "ml-kem:" + size);
        PublicKey first = publicKey(label, "ML-KEM");
        assertEquals("decapsulate", all.post("keys/" + label + "/rotate", "").text("usage/0"));
        assertDecapsulates(label, first, 1);
        assertDecapsulates(label, publicKey(label, "ML-KEM"), 0);
        all.post("keys/" + label + "/decapsulate", "{'ciphertext':'AQID'}").problem(422, "invalid-ciphertext");
    }

    @Test
    void a_secret_needs_its_right_its_use_and_no_template() throws Exception {
        byte[] peer = pair("EC", "P-256").getPublic().getEncoded();
        all.create("signs", "ec:P-256");
        derive("signs", peer).problem(422, "unsuitable");
        site.client("kem", "*", Right.DECAPSULATE)
                .post("keys/signs/derive", "{'publicKey':''}")
                .problem(403, "forbidden");
        site.client("dh", "*", Right.DERIVE)
                .post("keys/signs/decapsulate", "{'ciphertext':''}")
                .problem(403, "forbidden");

        Template secret = Template.builder()
                .put(Cka.CKA_DECAPSULATE, true)
                .put(
                        Cka.CKA_DECAPSULATE_TEMPLATE,
                        AttributeValue.of(Template.builder()
                                .put(Cka.CKA_EXTRACTABLE, false)
                                .build()))
                .build();
        Template open = Template.builder()
                .put(Cka.CKA_PARAMETER_SET, Ckp.CKP_ML_KEM_512)
                .build();
        new KeyOwner(site, site.user("owner"))
                .apply(NamedChange.generate("bound", Ckm.CKM_ML_KEM_KEY_PAIR_GEN, secret, Optional.of(open)));
        all.post("keys/bound/decapsulate", "{'ciphertext':'%s'}", Web.base64(new byte[768]))
                .refused(403, "stay in the token");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            422 | ed25519 | 'derive' | can only be sign
            422 | aes:256 | 'derive' | encrypt or unwrap
            422 | ml-kem:768 | 'sign' | decapsulate
            422 | rsa:2048 | ['encrypt','unwrap'] | no other usage
            422 | ed25519 | 'decrypt' | can only be sign
            400 | rsa:2048 | 'read' | sign, encrypt
            400 | rsa:2048 | [] | sign or encrypt
            """)
    void a_use_that_does_not_fit_makes_no_key(int status, String type, String usage, String words) {
        all.post("keys", "{'label':'unfit','type':'" + type + "','usage':" + usage + "}")
                .refused(status, words);
    }

    @Test
    void private_keys_are_imported_with_rsa_and_aes() throws Exception {
        assertEquals(
                "unwrap",
                all.post("keys", "{'label':'door','type':'rsa:3072','usage':'unwrap'}")
                        .text("usage/0"));
        KeyPair ec = pair("EC", "P-256");
        unwrap("in-ec", "ec", "", ec.getPrivate().getEncoded()).expect(204);
        assertTrue(verifies(
                "SHA256withECDSA",
                ec.getPublic(),
                all.post("keys/in-ec/sign", "{'data':'AQID'}").bytes("signature")));

        KeyPair dsa = pair("ML-DSA-44", "");
        unwrap("in-dsa", "ml-dsa", "", dsa.getPrivate().getEncoded()).expect(204);
        Web.Answer signed = all.post("keys/in-dsa/sign", "{'data':'AQID'}");
        assertTrue(verifies("ML-DSA", dsa.getPublic(), signed.bytes("signature")));
        assertEquals(
                "true",
                all.post("keys/in-dsa/verify", "{'data':'AQID','signature':'%s'}", signed.text("signature"))
                        .text("valid"));

        KeyPair kem = pair("ML-KEM-768", "");
        unwrap("in-kem", "ml-kem", "", kem.getPrivate().getEncoded()).expect(204);
        assertDecapsulates("in-kem", kem.getPublic(), 1);

        unwrap("in-x", "x25519", "", pair("X25519", "").getPrivate().getEncoded())
                .expect(204);
        assertAgrees("in-x", "X25519", pair("X25519", ""));

        byte[] rsa = pair("RSA", "").getPrivate().getEncoded();
        unwrap("in-rsa", "rsa", "unwrap", rsa).refused(422, "sign or encrypt");
        unwrap("in-rsa", "rsa", "encrypt", rsa).expect(204);
        String ciphertext =
                all.post("keys/in-rsa/encrypt", "{'plaintext':'AQID'}").text("ciphertext");
        assertArrayEquals(
                DATA,
                all.post("keys/in-rsa/decrypt", "{'ciphertext':'%s'}", ciphertext)
                        .bytes("plaintext"));
        unwrap("in-rsa", "aes", "", new byte[32]).problem(409, "label-taken");
    }

    private Web.Answer unwrap(String label, String type, String usage, byte[] key) throws Exception {
        SecretKeySpec temporary = new SecretKeySpec(Arrays.copyOf(DATA, 32), "AES");
        Cipher oaep = Cipher.getInstance("RSA/ECB/OAEPPadding");
        oaep.init(
                Cipher.ENCRYPT_MODE,
                publicKey("door", "RSA"),
                new OAEPParameterSpec("SHA-256", "MGF1", MGF1ParameterSpec.SHA256, PSource.PSpecified.DEFAULT));
        Cipher kwp = Cipher.getInstance("AES/KWP/NoPadding");
        kwp.init(Cipher.ENCRYPT_MODE, temporary);
        return all.post(
                "keys/door/unwrap",
                "{'wrapped':'%s','label':'%s','type':'%s','algorithm':'RSA-AES-KWP'"
                        + (usage.isEmpty() ? "}" : ",'usage':'" + usage + "'}"),
                Web.base64(Arrays.concatenate(oaep.doFinal(temporary.getEncoded()), kwp.doFinal(key))),
                label,
                type);
    }
}
