// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0

import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.Provider;
import java.security.Security;
import java.security.Signature;
import java.security.spec.MGF1ParameterSpec;
import java.security.spec.PSSParameterSpec;

/**
 * {@code SunPkcs11 [LABEL]}: signs through the library in TEST_LIBRARY, and verifies with the JDK's own code. Without a label it generates keys.
 * With one it signs, creates the file {@code signed}, and signs again when that is gone.
 */
public final class SunPkcs11 {

    private SunPkcs11() {}

    public static void main(String[] arguments) throws Exception {
        String library = System.getenv("TEST_LIBRARY");
        Provider provider = Security.getProvider("SunPKCS11").configure("--name = FerroHSM\nlibrary = \"" + library + "\"");
        KeyStore store = KeyStore.getInstance("PKCS11", provider);
        store.load(null, System.getenv("PIN").toCharArray());
        if (arguments.length == 0) {
            sign(provider, "SHA256withECDSA", KeyPairGenerator.getInstance("EC", provider).generateKeyPair());
            KeyPair rsa = KeyPairGenerator.getInstance("RSA", provider).generateKeyPair();
            sign(provider, "SHA256withRSA", rsa);
            sign(provider, "RSASSA-PSS", rsa);
            return;
        }
        KeyPair pair = new KeyPair(store.getCertificate(arguments[0]).getPublicKey(), (PrivateKey) store.getKey(arguments[0], null));
        sign(provider, "SHA256withECDSA", pair);
        for (Path signed = Files.createFile(Path.of("signed")); Files.exists(signed); ) {
            Thread.sleep(100);
        }
        sign(provider, "SHA256withECDSA", pair);
    }

    private static void sign(Provider provider, String algorithm, KeyPair pair) throws GeneralSecurityException {
        Signature signer = Signature.getInstance(algorithm, provider);
        Signature verifier = Signature.getInstance(algorithm, algorithm.contains("RSA") ? "SunRsaSign" : "SunEC");
        signer.initSign(pair.getPrivate());
        verifier.initVerify(pair.getPublic());
        for (Signature each : new Signature[] {signer, verifier}) {
            if (algorithm.endsWith("PSS")) {
                each.setParameter(new PSSParameterSpec("SHA-256", "MGF1", MGF1ParameterSpec.SHA256, 32, 1));
            }
            each.update(pair.getPublic().getEncoded());
        }
        if (!verifier.verify(signer.sign())) {
            throw new AssertionError("the signature with " + algorithm + " is wrong");
        }
        System.out.println("signed with " + algorithm);
    }
}
