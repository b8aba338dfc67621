// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.pki;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.Key;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.UnrecoverableKeyException;
import java.security.cert.Certificate;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.bouncycastle.asn1.ASN1Encodable;
import org.bouncycastle.asn1.ASN1Integer;
import org.bouncycastle.asn1.ASN1ObjectIdentifier;
import org.bouncycastle.asn1.ASN1Primitive;
import org.bouncycastle.asn1.ASN1Sequence;
import org.bouncycastle.asn1.DERNull;
import org.bouncycastle.asn1.pkcs.PKCSObjectIdentifiers;
import org.bouncycastle.asn1.pkcs.PrivateKeyInfo;
import org.bouncycastle.asn1.sec.ECPrivateKey;
import org.bouncycastle.asn1.x509.AlgorithmIdentifier;
import org.bouncycastle.asn1.x9.X9ObjectIdentifiers;
import org.bouncycastle.crypto.util.OpenSSHPrivateKeyUtil;
import org.bouncycastle.crypto.util.PrivateKeyInfoFactory;
import org.ferrohsm.cli.output.CliException;
import org.ferrohsm.cli.output.ExitCode;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.seal.EncryptedPkcs8;
import org.ferrohsm.core.secret.SecretBytes;
import org.ferrohsm.core.text.SmallText;
import org.jspecify.annotations.Nullable;

/**
 * A private key as people have it in a file: PKCS#8, PKCS#1, SEC 1 or OpenSSH in PEM or DER, or PKCS#12.
 *
 * @param pkcs8 the key
 * @param certificates in DER, the key's own first; empty if the file has none
 */
public record KeyFile(SecretBytes pkcs8, List<byte[]> certificates) implements AutoCloseable {
    /**
     * Reads a file.
     *
     * @param name the file's, for messages
     * @param passphrase asked only if the file needs one
     * @param entry which key of a PKCS#12 file that has several
     */
    public static KeyFile read(byte[] content, String name, Supplier<SecretBytes> passphrase, @Nullable String entry) {
        try {
            if (!PemText.isDer(content)) {
                return ofPem(SmallText.clean(content, name), name, passphrase);
            }
            ASN1Sequence outer = ASN1Sequence.getInstance(content);
            boolean isPkcs12 =
                    outer.size() >= 2 && outer.getObjectAt(0).toASN1Primitive().equals(new ASN1Integer(3));
            return isPkcs12
                    ? ofPkcs12(content, name, passphrase, entry)
                    : new KeyFile(key(outer, content, passphrase), List.of());
        } catch (IllegalArgumentException | ClassCastException e) {
            throw noKey(name);
        }
    }

    private static KeyFile ofPem(String text, String name, Supplier<SecretBytes> passphrase) {
        SecretBytes key = null;
        List<byte[]> certificates = new ArrayList<>();
        for (PemText.Block block : PemText.read(text, name)) {
            if (block.type().endsWith("CERTIFICATE")) {
                certificates.add(block.content());
            } else if (block.type().endsWith("PRIVATE KEY") && key == null) {
                key = block.type().equals("OPENSSH PRIVATE KEY")
                        ? ofOpenSsh(block.content(), name)
                        : key(ASN1Sequence.getInstance(block.content()), block.content(), passphrase);
            }
        }
        if (key == null) {
            throw noKey(name);
        }
        return new KeyFile(key, List.copyOf(certificates));
    }

    /** The key in whichever structure it stands: each begins in its own way. */
    private static SecretBytes key(ASN1Sequence outer, byte[] content, Supplier<SecretBytes> passphrase) {
        if (outer.getObjectAt(0) instanceof ASN1Sequence) {
            try (SecretBytes secret = passphrase.get()) {
                return SecretBytes.adopt(EncryptedPkcs8.open(content, secret));
            }
        }
        ASN1Primitive second = outer.getObjectAt(1).toASN1Primitive();
        if (second instanceof ASN1Sequence) {
            return SecretBytes.copyOf(content);
        }
        if (second instanceof ASN1Integer) {
            return wrapped(PKCSObjectIdentifiers.rsaEncryption, DERNull.INSTANCE, outer);
        }
        ECPrivateKey sec1 = ECPrivateKey.getInstance(outer);
        return wrapped(X9ObjectIdentifiers.id_ecPublicKey, sec1.getParametersObject(), sec1);
    }

    private static SecretBytes wrapped(ASN1ObjectIdentifier algorithm, ASN1Encodable parameters, ASN1Encodable key) {
        try {
            return SecretBytes.adopt(
                    new PrivateKeyInfo(new AlgorithmIdentifier(algorithm, parameters), key).getEncoded());
        } catch (IOException e) {
            throw Fault.WRAPPED_KEY_INVALID.because("the key cannot be written as PKCS#8", e);
        }
    }

    private static SecretBytes ofOpenSsh(byte[] content, String name) {
        try {
            return SecretBytes.adopt(
                    PrivateKeyInfoFactory.createPrivateKeyInfo(OpenSSHPrivateKeyUtil.parsePrivateKeyBlob(content))
                            .getEncoded());
        } catch (IOException | IllegalStateException e) {
            throw new CliException(
                    ExitCode.INVALID,
                    "the OpenSSH key in " + name
                            + " has a passphrase: convert a copy of it with `ssh-keygen -p -m PKCS8 -f " + name + "`");
        }
    }

    private static KeyFile ofPkcs12(
            byte[] content, String name, Supplier<SecretBytes> passphrase, @Nullable String entry) {
        char[] typed;
        try (SecretBytes secret = passphrase.get()) {
            typed = Passphrase.characters(secret);
        }
        try {
            KeyStore store = KeyStore.getInstance("PKCS12");
            store.load(new ByteArrayInputStream(content), typed);
            String alias = entry(store, name, entry);
            Key key = store.getKey(alias, typed);
            if (!(key instanceof PrivateKey)) {
                throw noKey(name);
            }
            List<byte[]> certificates = new ArrayList<>();
            for (Certificate certificate : store.getCertificateChain(alias)) {
                certificates.add(certificate.getEncoded());
            }
            return new KeyFile(SecretBytes.adopt(key.getEncoded()), List.copyOf(certificates));
        } catch (IOException e) {
            throw e.getCause() instanceof UnrecoverableKeyException
                    ? Fault.PIN_INCORRECT.because("wrong passphrase for " + name, e)
                    : Fault.WRAPPED_KEY_INVALID.because(name + " is damaged: " + e.getMessage(), e);
        } catch (GeneralSecurityException e) {
            throw Fault.WRAPPED_KEY_INVALID.because(name + " cannot be read: " + e.getMessage(), e);
        } finally {
            Arrays.fill(typed, '\0');
        }
    }

    private static String entry(KeyStore store, String name, @Nullable String wanted) throws GeneralSecurityException {
        List<String> keys = new ArrayList<>();
        for (String alias : Collections.list(store.aliases())) {
            if (store.isKeyEntry(alias)) {
                keys.add(alias);
            }
        }
        if (keys.isEmpty()) {
            throw noKey(name);
        }
        if (wanted == null && keys.size() == 1) {
            return keys.get(0);
        }
        return keys.stream()
                .filter(alias -> alias.equalsIgnoreCase(wanted))
                .findFirst()
                .orElseThrow(() -> new CliException(
                        ExitCode.AMBIGUOUS,
                        "choose a key with --entry; " + name + " has "
                                + keys.stream().collect(Collectors.joining(", "))));
    }

    private static CliException noKey(String name) {
        return new CliException(
                ExitCode.INVALID, name + " has no private key: use a PEM, DER or PKCS#12 file (.p12, .pfx)");
    }

    @Override
    public void close() {
        pkcs8.close();
    }
}
