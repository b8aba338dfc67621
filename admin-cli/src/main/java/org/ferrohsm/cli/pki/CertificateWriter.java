// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.pki;

import java.io.IOException;
import java.math.BigInteger;
import java.security.SecureRandom;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Date;
import java.util.List;
import java.util.function.UnaryOperator;
import org.bouncycastle.asn1.ASN1Encodable;
import org.bouncycastle.asn1.ASN1EncodableVector;
import org.bouncycastle.asn1.ASN1Encoding;
import org.bouncycastle.asn1.ASN1Integer;
import org.bouncycastle.asn1.ASN1Set;
import org.bouncycastle.asn1.DERBitString;
import org.bouncycastle.asn1.DERSequence;
import org.bouncycastle.asn1.DERSet;
import org.bouncycastle.asn1.pkcs.Attribute;
import org.bouncycastle.asn1.pkcs.CertificationRequestInfo;
import org.bouncycastle.asn1.pkcs.PKCSObjectIdentifiers;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x509.AlgorithmIdentifier;
import org.bouncycastle.asn1.x509.AuthorityKeyIdentifier;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.Certificate;
import org.bouncycastle.asn1.x509.ExtendedKeyUsage;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.Extensions;
import org.bouncycastle.asn1.x509.ExtensionsGenerator;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.bouncycastle.asn1.x509.KeyUsage;
import org.bouncycastle.asn1.x509.SubjectKeyIdentifier;
import org.bouncycastle.asn1.x509.SubjectPublicKeyInfo;
import org.bouncycastle.asn1.x509.Time;
import org.bouncycastle.asn1.x509.V3TBSCertificateGenerator;
import org.ferrohsm.cli.output.CliException;
import org.ferrohsm.cli.output.ExitCode;
import org.ferrohsm.core.fault.Fault;
import org.jspecify.annotations.Nullable;

/** Writes certificates and requests for them (RFC 5280, RFC 2986), signed by a key of a token. */
public final class CertificateWriter {
    private static final int SERIAL_BITS = 127;
    private static final int MAX_DAYS = 365_000;
    /** Clocks differ. */
    private static final int EARLIER_MINUTES = 5;

    private final SubjectPublicKeyInfo key;
    private final SigningMethod method;
    private final UnaryOperator<byte[]> sign;

    /**
     * A writer.
     *
     * @param publicKeyInfo of the key that signs
     * @param sign gives a signature as certificates have it
     */
    public CertificateWriter(byte[] publicKeyInfo, SigningMethod method, UnaryOperator<byte[]> sign) {
        this.key = SubjectPublicKeyInfo.getInstance(publicKeyInfo);
        this.method = method;
        this.sign = sign;
    }

    /**
     * What a certificate says of its owner.
     *
     * @param names hosts, addresses and people besides the subject
     * @param isAuthority whether the owner signs certificates too
     */
    public record Owner(String subject, List<String> names, boolean isAuthority) {}

    /** A request for a certificate, in DER. */
    public byte[] request(Owner owner) {
        ASN1Set attributes = new DERSet();
        GeneralNames names = AlternativeNames.parse(owner.names()).orElse(null);
        try {
            if (names != null) {
                ExtensionsGenerator wanted = new ExtensionsGenerator();
                wanted.addExtension(Extension.subjectAlternativeName, false, names);
                attributes = new DERSet(
                        new Attribute(PKCSObjectIdentifiers.pkcs_9_at_extensionRequest, new DERSet(wanted.generate())));
            }
            CertificationRequestInfo info =
                    new CertificationRequestInfo(DistinguishedName.parse(owner.subject()), key, attributes);
            return signed(info);
        } catch (IOException e) {
            throw encoding(e);
        }
    }

    /** A certificate of the key itself, in DER. */
    public byte[] selfSigned(Owner owner, Instant now, long days, SecureRandom random) {
        X500Name name = DistinguishedName.parse(owner.subject());
        return certificate(
                new Issuer(name, KeyIdentifier.of(key)),
                name,
                key,
                AlternativeNames.parse(owner.names()).orElse(null),
                owner.isAuthority(),
                now,
                days,
                random);
    }

    /**
     * A certificate for whoever asks, in DER.
     *
     * @param issuer the certificate of the key that signs
     * @param request a request that {@link CertificateRequest} has checked
     */
    public byte[] issued(
            byte[] issuer,
            CertificateRequest request,
            boolean isAuthority,
            Instant now,
            long days,
            SecureRandom random) {
        return certificate(
                issuer(Certificate.getInstance(issuer)),
                request.subject(),
                request.key(),
                request.names(),
                isAuthority,
                now,
                days,
                random);
    }

    private record Issuer(X500Name name, byte[] keyIdentifier) {}

    /** Verifiers match the key identifier in the CA's certificate, however the program that issued it computed that. */
    private Issuer issuer(Certificate certificate) {
        Extensions extensions = certificate.getTBSCertificate().getExtensions();
        BasicConstraints constraints = BasicConstraints.fromExtensions(extensions);
        if (constraints != null && !constraints.isCA()) {
            throw new CliException(
                    ExitCode.REFUSED,
                    "the certificate of " + certificate.getSubject()
                            + " is not a CA certificate: use a key whose certificate was created with --ca");
        }
        SubjectKeyIdentifier identifier = SubjectKeyIdentifier.fromExtensions(extensions);
        return new Issuer(
                certificate.getSubject(), identifier == null ? KeyIdentifier.of(key) : identifier.getKeyIdentifier());
    }

    private byte[] certificate(
            Issuer issuer,
            X500Name subject,
            SubjectPublicKeyInfo owner,
            @Nullable GeneralNames names,
            boolean isAuthority,
            Instant now,
            long days,
            SecureRandom random) {
        if (days < 1 || days > MAX_DAYS) {
            throw new CliException(ExitCode.USAGE, "--days must be between 1 and " + MAX_DAYS + ", not " + days);
        }
        V3TBSCertificateGenerator certificate = new V3TBSCertificateGenerator();
        certificate.setSerialNumber(new ASN1Integer(new BigInteger(SERIAL_BITS, random).setBit(0)));
        certificate.setIssuer(issuer.name());
        certificate.setSubject(subject);
        certificate.setSubjectPublicKeyInfo(owner);
        certificate.setStartDate(new Time(Date.from(now.minus(EARLIER_MINUTES, ChronoUnit.MINUTES))));
        certificate.setEndDate(new Time(Date.from(now.plus(days, ChronoUnit.DAYS))));
        certificate.setSignature(method.identifier(key.getAlgorithm()));
        try {
            certificate.setExtensions(extensions(issuer, owner, names, isAuthority));
            return signed(certificate.generateTBSCertificate());
        } catch (IOException e) {
            throw encoding(e);
        }
    }

    private Extensions extensions(
            Issuer issuer, SubjectPublicKeyInfo owner, @Nullable GeneralNames names, boolean isAuthority)
            throws IOException {
        ExtensionsGenerator extensions = new ExtensionsGenerator();
        extensions.addExtension(Extension.basicConstraints, true, new BasicConstraints(isAuthority));
        extensions.addExtension(
                Extension.keyUsage,
                true,
                new KeyUsage(isAuthority ? KeyUsage.keyCertSign | KeyUsage.cRLSign : KeyUsage.digitalSignature));
        extensions.addExtension(
                Extension.subjectKeyIdentifier, false, new SubjectKeyIdentifier(KeyIdentifier.of(owner)));
        extensions.addExtension(
                Extension.authorityKeyIdentifier, false, new AuthorityKeyIdentifier(issuer.keyIdentifier()));
        if (!isAuthority) {
            extensions.addExtension(Extension.extendedKeyUsage, false, new ExtendedKeyUsage(new KeyPurposeId[] {
                KeyPurposeId.id_kp_serverAuth, KeyPurposeId.id_kp_clientAuth
            }));
        }
        if (names != null) {
            extensions.addExtension(Extension.subjectAlternativeName, false, names);
        }
        return extensions.generate();
    }

    /** A structure, how it is signed, and its signature: what certificates and requests have in common. */
    private byte[] signed(ASN1Encodable content) throws IOException {
        AlgorithmIdentifier algorithm = method.identifier(key.getAlgorithm());
        ASN1EncodableVector signed = new ASN1EncodableVector();
        signed.add(content);
        signed.add(algorithm);
        signed.add(new DERBitString(sign.apply(content.toASN1Primitive().getEncoded(ASN1Encoding.DER))));
        return new DERSequence(signed).getEncoded();
    }

    private static RuntimeException encoding(IOException e) {
        return Fault.GENERAL_ERROR.because("a certificate could not be encoded", e);
    }
}
