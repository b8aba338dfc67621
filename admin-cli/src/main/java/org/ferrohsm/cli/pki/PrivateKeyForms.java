// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.pki;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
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
import org.bouncycastle.crypto.util.OpenSSHPublicKeyUtil;
import org.bouncycastle.crypto.util.PrivateKeyInfoFactory;
import org.bouncycastle.crypto.util.SubjectPublicKeyInfoFactory;
import org.ferrohsm.cli.output.CliException;
import org.ferrohsm.cli.output.ExitCode;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.secret.SecretBytes;
import org.ferrohsm.core.text.PemBlock;

/** Turns a private key in PKCS#8, PKCS#1, SEC 1 or OpenSSH's format into plain PKCS#8, which the caller wipes. */
final class PrivateKeyForms {
    /** The offset of the public key in an OpenSSH file without a passphrase. Its length precedes it. */
    private static final int OPENSSH_PUBLIC_AT = 43;

    private PrivateKeyForms() {}

    static byte[] ofBlock(PemBlock block, String name, Supplier<SecretBytes> passphrase) {
        if (block.content().length == 0) {
            throw noKey(name);
        }
        if (!block.encryption().isEmpty()) {
            byte[] plain = EncryptedKey.decryptTraditional(block, name, passphrase);
            try {
                return ofDer(plain, name, passphrase).clone();
            } finally {
                Arrays.fill(plain, (byte) 0);
            }
        }
        return block.type().equals("OPENSSH PRIVATE KEY") && !PemBlock.isDer(block.content())
                ? ofOpenSsh(block.content(), name)
                : ofDer(block.content(), name, passphrase);
    }

    /** Each structure begins in its own way. */
    static byte[] ofDer(byte[] der, String name, Supplier<SecretBytes> passphrase) {
        try {
            ASN1Sequence outer = ASN1Sequence.getInstance(der);
            if (outer.getObjectAt(0) instanceof ASN1Sequence) {
                return EncryptedKey.decrypt(outer, name, passphrase);
            }
            ASN1Primitive second = outer.getObjectAt(1).toASN1Primitive();
            if (second instanceof ASN1Sequence) {
                return der;
            }
            if (second instanceof ASN1Integer) {
                return wrapped(PKCSObjectIdentifiers.rsaEncryption, DERNull.INSTANCE, outer);
            }
            ECPrivateKey sec1 = ECPrivateKey.getInstance(outer);
            return wrapped(X9ObjectIdentifiers.id_ecPublicKey, sec1.getParametersObject(), sec1);
        } catch (IllegalArgumentException | IllegalStateException | ClassCastException | IndexOutOfBoundsException e) {
            throw noKey(name);
        }
    }

    private static byte[] wrapped(ASN1ObjectIdentifier algorithm, ASN1Encodable parameters, ASN1Encodable key) {
        try {
            return new PrivateKeyInfo(new AlgorithmIdentifier(algorithm, parameters), key).getEncoded();
        } catch (IOException e) {
            throw Fault.WRAPPED_KEY_INVALID.because("the key cannot be written as PKCS#8", e);
        }
    }

    /** Bouncy Castle passes over the file's public key, so that is added for the token to compare. */
    private static byte[] ofOpenSsh(byte[] content, String name) {
        try {
            PrivateKeyInfo key =
                    PrivateKeyInfoFactory.createPrivateKeyInfo(OpenSSHPrivateKeyUtil.parsePrivateKeyBlob(content));
            int length = ByteBuffer.wrap(content).getInt(OPENSSH_PUBLIC_AT - Integer.BYTES);
            byte[] publicKey = SubjectPublicKeyInfoFactory.createSubjectPublicKeyInfo(
                            OpenSSHPublicKeyUtil.parsePublicKey(
                                    Arrays.copyOfRange(content, OPENSSH_PUBLIC_AT, OPENSSH_PUBLIC_AT + length)))
                    .getPublicKeyData()
                    .getOctets();
            return new PrivateKeyInfo(key.getPrivateKeyAlgorithm(), key.parsePrivateKey(), null, publicKey)
                    .getEncoded();
        } catch (IOException | IllegalStateException e) {
            throw new CliException(
                    ExitCode.INVALID,
                    "the OpenSSH key in " + name
                            + " has a passphrase: remove it from a copy with `ssh-keygen -p -N '' -f COPY`, and import that");
        } catch (IllegalArgumentException | ClassCastException | IndexOutOfBoundsException e) {
            throw noKey(name);
        }
    }

    static CliException noKey(String name) {
        return new CliException(
                ExitCode.INVALID, name + " has no private key: use a PEM, DER or PKCS#12 file (.p12, .pfx)");
    }
}
