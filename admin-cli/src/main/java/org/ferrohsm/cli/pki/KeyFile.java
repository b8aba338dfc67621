// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.pki;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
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
                    ? Pkcs12File.read(content, name, passphrase, entry)
                    : new KeyFile(key(outer, content, name, passphrase), List.of());
        } catch (IllegalArgumentException | IllegalStateException | ClassCastException | IndexOutOfBoundsException e) {
            throw noKey(name);
        }
    }

    private static KeyFile ofPem(String text, String name, Supplier<SecretBytes> passphrase) {
        SecretBytes key = null;
        List<byte[]> certificates = new ArrayList<>();
        for (PemText.Block block : PemText.read(text, name)) {
            if (block.type().endsWith("CERTIFICATE")) {
                certificates.add(block.content());
            } else if (block.type().endsWith("PRIVATE KEY")) {
                if (key != null) {
                    key.close();
                    throw new CliException(
                            ExitCode.AMBIGUOUS, name + " has several private keys: put each in a file of its own");
                }
                key = ofBlock(block, name, passphrase);
            }
        }
        if (key == null) {
            throw noKey(name);
        }
        return new KeyFile(key, List.copyOf(certificates));
    }

    /** The key in a PEM block, as PKCS#8. */
    static SecretBytes ofBlock(PemText.Block block, String name, Supplier<SecretBytes> passphrase) {
        if (block.content().length == 0) {
            throw noKey(name);
        }
        try {
            return block.type().equals("OPENSSH PRIVATE KEY")
                    ? ofOpenSsh(block.content(), name)
                    : key(ASN1Sequence.getInstance(block.content()), block.content(), name, passphrase);
        } catch (IllegalArgumentException | IllegalStateException | ClassCastException | IndexOutOfBoundsException e) {
            throw noKey(name);
        }
    }

    /** The key in whichever structure it stands: each begins in its own way. */
    private static SecretBytes key(ASN1Sequence outer, byte[] content, String name, Supplier<SecretBytes> passphrase) {
        if (outer.getObjectAt(0) instanceof ASN1Sequence) {
            return EncryptedKey.decrypt(outer, name, passphrase);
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
                            + " has a passphrase: remove it from a copy with `ssh-keygen -p -N '' -f COPY`, and import that");
        }
    }

    static CliException noKey(String name) {
        return new CliException(
                ExitCode.INVALID, name + " has no private key: use a PEM, DER or PKCS#12 file (.p12, .pfx)");
    }

    @Override
    public void close() {
        pkcs8.close();
    }
}
