// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.codesign;

import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.List;
import org.bouncycastle.asn1.ASN1Encodable;
import org.bouncycastle.asn1.ASN1Set;
import org.bouncycastle.asn1.DERNull;
import org.bouncycastle.asn1.DEROctetString;
import org.bouncycastle.asn1.DERSet;
import org.bouncycastle.asn1.cms.IssuerAndSerialNumber;
import org.bouncycastle.asn1.cms.SignerIdentifier;
import org.bouncycastle.asn1.cms.SignerInfo;
import org.bouncycastle.asn1.pkcs.PKCSObjectIdentifiers;
import org.bouncycastle.asn1.x509.AlgorithmIdentifier;
import org.bouncycastle.asn1.x509.Certificate;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.bouncycastle.asn1.x9.X9ObjectIdentifiers;
import org.ferrohsm.cli.output.CliException;
import org.ferrohsm.cli.output.ExitCode;
import org.ferrohsm.cli.pki.PemText;
import org.ferrohsm.cli.pki.X509Text;
import org.ferrohsm.core.openpgp.Sha2;
import org.jspecify.annotations.Nullable;

/** A code signing certificate, followed by its issuers. They go into each signed file. */
public final class CertificateChain {
    private final List<Certificate> certificates;
    private final byte[] publicKey;

    private CertificateChain(List<byte[]> encoded, byte[] publicKey) {
        this.certificates = encoded.stream().map(Certificate::getInstance).toList();
        this.publicKey = publicKey;
    }

    /** Reads a file of certificates. It refuses one that verifiers would refuse, so that no votes are spent on it. */
    public static CertificateChain read(byte[] file, String name, Instant now) {
        List<byte[]> encoded = PemText.certificates(file, name);
        X509Certificate own = X509Text.read(encoded.get(0));
        Instant from = own.getNotBefore().toInstant();
        Instant until = own.getNotAfter().toInstant();
        if (now.isBefore(from) || now.isAfter(until)) {
            throw new CliException(
                    ExitCode.INVALID,
                    "the first certificate in " + name + " is valid only from " + from + " to " + until
                            + ": use a current one");
        }
        if (!signsCode(own)) {
            throw new CliException(
                    ExitCode.INVALID,
                    "the first certificate in " + name
                            + " is not for code signing: begin the file with one that was made with --purpose code");
        }
        return new CertificateChain(encoded, own.getPublicKey().getEncoded());
    }

    private static boolean signsCode(X509Certificate certificate) {
        try {
            List<String> purposes = certificate.getExtendedKeyUsage();
            return purposes == null
                    || purposes.contains(KeyPurposeId.id_kp_codeSigning.getId())
                    || purposes.contains(KeyPurposeId.anyExtendedKeyUsage.getId());
        } catch (CertificateParsingException e) {
            return false;
        }
    }

    /** The SubjectPublicKeyInfo of the first certificate. */
    public byte[] publicKey() {
        return publicKey.clone();
    }

    boolean isRsa() {
        return own().getSubjectPublicKeyInfo()
                .getAlgorithm()
                .getAlgorithm()
                .equals(PKCSObjectIdentifiers.rsaEncryption);
    }

    ASN1Set all() {
        return new DERSet(certificates.toArray(ASN1Encodable[]::new));
    }

    /** The CMS structure for the key's signature of {@code attributes} or, if there are none, of the content itself. */
    SignerInfo signer(Sha2 hash, @Nullable ASN1Set attributes, byte[] signature) {
        AlgorithmIdentifier algorithm = isRsa()
                ? new AlgorithmIdentifier(PKCSObjectIdentifiers.rsaEncryption, DERNull.INSTANCE)
                : new AlgorithmIdentifier(
                        switch (hash) {
                            case SHA256 -> X9ObjectIdentifiers.ecdsa_with_SHA256;
                            case SHA384 -> X9ObjectIdentifiers.ecdsa_with_SHA384;
                            case SHA512 -> X9ObjectIdentifiers.ecdsa_with_SHA512;
                        });
        return new SignerInfo(
                new SignerIdentifier(new IssuerAndSerialNumber(own())),
                Hashes.identifier(hash),
                attributes,
                algorithm,
                new DEROctetString(signature),
                (ASN1Set) null);
    }

    private Certificate own() {
        return certificates.get(0);
    }
}
