// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.jca;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.Provider;
import java.security.PublicKey;
import java.security.Signature;
import java.security.cert.Certificate;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import javax.crypto.Cipher;
import javax.crypto.spec.IvParameterSpec;
import javax.crypto.spec.SecretKeySpec;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.X509KeyManager;
import org.ferrohsm.core.admin.KeyOperations.Transition;
import org.ferrohsm.core.admin.NamedChange;
import org.ferrohsm.core.attribute.Template;
import org.ferrohsm.core.boot.HsmConfig;
import org.ferrohsm.core.boot.HsmRuntime;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.ck.Ckf;
import org.ferrohsm.core.ck.Cko;
import org.ferrohsm.core.ck.Cku;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.secret.SecretBytes;
import org.ferrohsm.core.session.Session;
import org.ferrohsm.jca.key.KeyReader;
import org.ferrohsm.jca.key.OpaqueKey;
import org.ferrohsm.jca.spec.FerroKeySpec;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What a running Java program sees when an operator changes the states of its keys. */
class KeyStatesInJavaTest {
    private static Provider provider;
    private static KeyStore store;
    private static HsmRuntime operator;
    private static Session session;

    @BeforeAll
    static void open(@TempDir Path folder) throws Exception {
        TestToken token = TestToken.in(folder);
        provider = token.provider();
        store = TestToken.keyStore(provider);
        operator = HsmRuntime.open(HsmConfig.load(Map.of(), token.settings()));
        session = operator.sessions()
                .open(operator.newApplication("operator"), 0, Ckf.CKF_SERIAL_SESSION | Ckf.CKF_RW_SESSION);
        operator.sessions()
                .login(session, Cku.CKU_USER, SecretBytes.adopt(TestToken.PIN.getBytes(StandardCharsets.UTF_8)));
    }

    @AfterAll
    static void close() {
        operator.close();
    }

    @Test
    void a_suspension_stops_a_signature_that_has_begun_and_an_alias_follows_a_rotation() throws Exception {
        KeyPairGenerator generator = KeyPairGenerator.getInstance("EC", provider);
        generator.initialize(FerroKeySpec.builder().label("release").build());
        KeyPair old = generator.generateKeyPair();
        long handle = find(Cko.CKO_PRIVATE_KEY);
        Signature begun = signer((PrivateKey) store.getKey("release", null));
        change(handle, Transition.SUSPEND);
        assertRefused(begun::sign, "suspended");
        change(handle, Transition.RESUME);
        assertTrue(verifies(old.getPublic(), signer(old.getPrivate()).sign()));

        operator.lifecycle().named().apply(session, NamedChange.rotate("release"), "");
        assertRefused(() -> signer(old.getPrivate()).sign(), "retired");
        assertFalse(verifies(
                old.getPublic(),
                signer((PrivateKey) store.getKey("release", null)).sign()));
    }

    @Test
    void a_replaced_key_only_decrypts_and_has_no_alias_while_it_is_archived() throws Exception {
        store.setKeyEntry("orders", new SecretKeySpec(new byte[32], "AES"), null, null);
        long handle = find(Cko.CKO_SECRET_KEY);
        byte[] encrypted = crypt(Cipher.ENCRYPT_MODE, "orders", new byte[3]);
        operator.lifecycle().named().apply(session, NamedChange.rotate("orders"), "");
        assertRefused(() -> crypt(Cipher.ENCRYPT_MODE, "orders@1", new byte[3]), "retired");
        change(handle, Transition.ARCHIVE);
        assertFalse(store.containsAlias("orders@1"));
        change(handle, Transition.RECALL);
        assertArrayEquals(new byte[3], crypt(Cipher.DECRYPT_MODE, "orders@1", encrypted));
    }

    @ParameterizedTest
    @ValueSource(strings = {"SunX509", "PKIX"})
    void key_managers_offer_only_keys_that_can_sign_and_a_retired_one_still_decrypts(String manager) throws Exception {
        KeyPair old = certified(manager);
        operator.lifecycle().named().apply(session, NamedChange.rotate(manager), "");
        assertEquals(List.of(), offered(manager));
        PrivateKey current = (PrivateKey) store.getKey(manager, null);
        long handle = operator.objects()
                .search(
                        session,
                        Template.builder()
                                .put(Cka.CKA_CLASS, Cko.CKO_PRIVATE_KEY)
                                .put(Cka.CKA_LABEL, manager)
                                .build())[0];
        PublicKey publicKey = ((OpaqueKey) current)
                .reference()
                .token()
                .call(own -> ((OpaqueKey) current).reference().with(own, key -> KeyReader.publicKey(own, key)));
        certify(manager, new KeyPair(publicKey, current));
        assertEquals(List.of(current), offered(manager));
        change(handle, Transition.SUSPEND);
        assertEquals(List.of(), offered(manager));
        change(handle, Transition.RESUME);
        assertEquals(List.of(current), offered(manager));

        KeyStore.PrivateKeyEntry retired = (KeyStore.PrivateKeyEntry) store.getEntry(manager + "@1", null);
        assertEquals(old.getPublic(), store.getCertificate(manager + "@1").getPublicKey());
        Cipher cipher = Cipher.getInstance("RSA/ECB/OAEPPadding", provider);
        cipher.init(Cipher.ENCRYPT_MODE, retired.getCertificate());
        byte[] sealed = cipher.doFinal(new byte[3]);
        cipher.init(Cipher.DECRYPT_MODE, retired.getPrivateKey());
        assertArrayEquals(new byte[3], cipher.doFinal(sealed));

        store.deleteEntry(manager + "@1");
        store.deleteEntry(manager);
        store.store(null, null);
    }

    private static KeyPair certified(String alias) throws Exception {
        KeyPairGenerator generator = KeyPairGenerator.getInstance("RSA", provider);
        generator.initialize(2048);
        KeyPair pair = generator.generateKeyPair();
        certify(alias, pair);
        return pair;
    }

    private static void certify(String alias, KeyPair pair) throws Exception {
        Certificate certificate = TestCertificates.selfSigned(alias, pair, "SHA256withRSA", provider);
        store.setKeyEntry(alias, pair.getPrivate(), null, new Certificate[] {certificate});
    }

    private static List<PrivateKey> offered(String manager) throws Exception {
        KeyManagerFactory factory = KeyManagerFactory.getInstance(manager);
        factory.init(store, null);
        X509KeyManager keys = (X509KeyManager) factory.getKeyManagers()[0];
        String[] aliases = keys.getServerAliases("RSA", null);
        return aliases == null
                ? List.of()
                : Stream.of(aliases).map(keys::getPrivateKey).toList();
    }

    private static long find(long objectClass) {
        return operator.objects()
                .search(
                        session,
                        Template.builder().put(Cka.CKA_CLASS, objectClass).build())[0];
    }

    private static void change(long key, Transition transition) {
        UUID id = session.access().open(key, Fault.KEY_HANDLE_INVALID).id();
        operator.lifecycle().named().apply(session, NamedChange.move(NamedChange.Target.object(id), transition), "");
    }

    private static void assertRefused(Executable use, String state) {
        String message = assertThrows(GeneralSecurityException.class, use).toString();
        assertTrue(message.contains("the key is " + state), message);
    }

    private static Signature signer(PrivateKey key) throws GeneralSecurityException {
        Signature signature = Signature.getInstance("SHA256withECDSA", provider);
        signature.initSign(key);
        return signature;
    }

    private static boolean verifies(PublicKey key, byte[] signed) throws GeneralSecurityException {
        Signature signature = Signature.getInstance("SHA256withECDSA", provider);
        signature.initVerify(key);
        return signature.verify(signed);
    }

    private static byte[] crypt(int mode, String alias, byte[] data) throws GeneralSecurityException {
        Cipher cipher = Cipher.getInstance("AES/CBC/PKCS5Padding", provider);
        cipher.init(mode, store.getKey(alias, null), new IvParameterSpec(new byte[16]));
        return cipher.doFinal(data);
    }
}
