// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.platforms;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.Provider;
import java.security.Security;
import java.security.Signature;
import java.util.Arrays;
import java.util.Collections;
import java.util.concurrent.CompletableFuture;
import javax.crypto.Cipher;
import javax.crypto.KeyGenerator;
import javax.crypto.SecretKey;
import org.ferrohsm.jca.FerroHsmProvider;

/** A Java program that uses the provider, or the library through SunPKCS11. Its arguments are the lines of the variable ARGUMENTS. */
public final class Application {

    private static final byte[] DATA = {1, 2, 3};

    private Application() {}

    public static void main(String[] unused) throws Exception {
        String[] arguments = System.getenv("ARGUMENTS").split("\n");
        if (arguments[0].equals("command")) {
            // For an installation without a launcher for this platform.
            Object rest = Arrays.copyOfRange(arguments, 1, arguments.length);
            Class.forName("org.ferrohsm.cli.Main").getMethod("main", String[].class).invoke(null, rest);
            return;
        }
        boolean isLibrary = arguments[1].startsWith("library = ");
        Provider provider = isLibrary
                ? Security.getProvider("SunPKCS11").configure("--name = FerroHSM\n" + arguments[1])
                : new FerroHsmProvider().configure(arguments[1]);
        KeyStore store = KeyStore.getInstance(isLibrary ? "PKCS11" : "FERROHSM", provider);
        store.load(null, System.getenv("PIN").toCharArray());
        switch (arguments[0]) {
            case "list" -> Collections.list(store.aliases()).forEach(System.out::println);
            case "sign" -> Files.write(
                    Path.of(arguments[4]),
                    sign(provider, "SHA256withECDSA", (PrivateKey) store.getKey(arguments[2], null), Files.readAllBytes(Path.of(arguments[3]))));
            case "algorithms" -> algorithms(provider);
            case "write" -> write(provider, store, arguments[2]);
            default -> throw new IllegalArgumentException(arguments[0]);
        }
    }

    private static byte[] sign(Provider provider, String algorithm, PrivateKey key, byte[] data) throws Exception {
        Signature signer = Signature.getInstance(algorithm, provider);
        signer.initSign(key);
        signer.update(data);
        return signer.sign();
    }

    private static void algorithms(Provider provider) throws Exception {
        for (String[] names : new String[][] {{"EC", "SHA256withECDSA"}, {"RSA", "SHA256withRSA"}, {"Ed25519", "Ed25519"}, {"ML-DSA", "ML-DSA"}}) {
            KeyPair pair = KeyPairGenerator.getInstance(names[0], provider).generateKeyPair();
            // Java 17 has no ML-DSA of its own.
            Signature verifier = names[0].equals("ML-DSA") ? Signature.getInstance(names[1], provider) : Signature.getInstance(names[1]);
            verifier.initVerify(pair.getPublic());
            verifier.update(DATA);
            Home.require(verifier.verify(sign(provider, names[1], pair.getPrivate(), DATA)), names[1]);
        }
        SecretKey key = KeyGenerator.getInstance("AES", provider).generateKey();
        Cipher cipher = Cipher.getInstance("AES/GCM/NoPadding", provider);
        cipher.init(Cipher.ENCRYPT_MODE, key);
        byte[] encrypted = cipher.doFinal(DATA);
        cipher.init(Cipher.DECRYPT_MODE, key, cipher.getParameters());
        Home.require(Arrays.equals(DATA, cipher.doFinal(encrypted)), "AES-GCM");
    }

    /** Stores keys and confirms each, from the first byte on its input until the second. */
    private static void write(Provider provider, KeyStore store, String prefix) throws Exception {
        System.out.println("ready");
        System.in.read();
        CompletableFuture<Void> stop = CompletableFuture.runAsync(() -> {
            try {
                System.in.read();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
        for (int number = 0; !stop.isDone(); number++) {
            store.setKeyEntry(prefix + number, KeyGenerator.getInstance("AES", provider).generateKey(), null, null);
            System.out.println("stored " + prefix + number + ".");
        }
    }
}
