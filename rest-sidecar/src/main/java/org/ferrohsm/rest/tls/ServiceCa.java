// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.rest.tls;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.MessageDigest;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.SecureRandom;
import java.security.Signature;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.spec.ECGenParameterSpec;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.Collection;
import java.util.Date;
import java.util.Locale;
import java.util.UUID;
import org.bouncycastle.asn1.ASN1Encodable;
import org.bouncycastle.asn1.ASN1Integer;
import org.bouncycastle.asn1.DERBitString;
import org.bouncycastle.asn1.DERSequence;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x509.AlgorithmIdentifier;
import org.bouncycastle.asn1.x509.AuthorityKeyIdentifier;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.ExtendedKeyUsage;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.ExtensionsGenerator;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.bouncycastle.asn1.x509.KeyUsage;
import org.bouncycastle.asn1.x509.SubjectKeyIdentifier;
import org.bouncycastle.asn1.x509.SubjectPublicKeyInfo;
import org.bouncycastle.asn1.x509.TBSCertificate;
import org.bouncycastle.asn1.x509.Time;
import org.bouncycastle.asn1.x509.V3TBSCertificateGenerator;
import org.bouncycastle.asn1.x9.X9ObjectIdentifiers;
import org.bouncycastle.util.IPAddress;

/**
 * The CA that a service makes for itself if it is given no certificate. Clients trust it instead of one certificate, so they are
 * enrolled once. Its key is in no token, because a sealed service needs TLS too.
 */
record ServiceCa(X509Certificate certificate, PrivateKey key) {
    private static final String NAME = "CN=FerroHSM service CA ";
    private static final Duration LIFE = Duration.ofDays(30 * 365);
    private static final Duration SERVER_LIFE = Duration.ofDays(365);

    /** A clock that is ahead on the first day must not spoil the one certificate that is never replaced. */
    private static final Instant BEGINNING = Instant.parse("2020-01-01T00:00:00Z");

    private static final AlgorithmIdentifier ALGORITHM = new AlgorithmIdentifier(X9ObjectIdentifiers.ecdsa_with_SHA256);

    static ServiceCa create(Instant now) throws GeneralSecurityException, IOException {
        KeyPair pair = newPair();
        X500Name name = new X500Name(NAME + UUID.randomUUID());
        ExtensionsGenerator extensions = new ExtensionsGenerator();
        extensions.addExtension(Extension.basicConstraints, true, new BasicConstraints(0));
        extensions.addExtension(Extension.keyUsage, true, new KeyUsage(KeyUsage.keyCertSign));
        // A machine that trusts it must not accept its word on code, mail or clients.
        extensions.addExtension(Extension.extendedKeyUsage, false, new ExtendedKeyUsage(KeyPurposeId.id_kp_serverAuth));
        V3TBSCertificateGenerator fields = fields(name, pair.getPublic(), BEGINNING, now.plus(LIFE));
        return new ServiceCa(sign(fields, extensions, pair.getPublic(), name, pair), pair.getPrivate());
    }

    /** Whether a CA of this kind, and not one of the operator's, has issued a certificate. */
    static boolean isIssuerOf(X509Certificate certificate) {
        return certificate.getIssuerX500Principal().getName().startsWith(NAME);
    }

    static KeyPair newPair() throws GeneralSecurityException {
        KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
        generator.initialize(new ECGenParameterSpec("secp256r1"));
        return generator.generateKeyPair();
    }

    /** A host as a certificate names it. */
    static GeneralName name(String host) {
        String bare = host.replaceAll("[\\[\\]]", "");
        return new GeneralName(IPAddress.isValid(bare) ? GeneralName.iPAddress : GeneralName.dNSName, bare);
    }

    /** A server's certificate in PEM, followed by the CA's: whoever was given that file goes on trusting the next one. */
    String issue(PublicKey server, Collection<GeneralName> names, Instant now)
            throws GeneralSecurityException, IOException {
        ExtensionsGenerator extensions = new ExtensionsGenerator();
        extensions.addExtension(Extension.basicConstraints, true, new BasicConstraints(false));
        extensions.addExtension(Extension.keyUsage, true, new KeyUsage(KeyUsage.digitalSignature));
        extensions.addExtension(Extension.extendedKeyUsage, false, new ExtendedKeyUsage(KeyPurposeId.id_kp_serverAuth));
        extensions.addExtension(
                Extension.subjectAlternativeName, false, new GeneralNames(names.toArray(GeneralName[]::new)));
        V3TBSCertificateGenerator fields = fields(
                new X500Name("CN=FerroHSM service"), server, now.minus(Duration.ofHours(1)), now.plus(SERVER_LIFE));
        X500Name issuer =
                X500Name.getInstance(certificate.getSubjectX500Principal().getEncoded());
        X509Certificate issued = sign(fields, extensions, server, issuer, new KeyPair(certificate.getPublicKey(), key));
        return Pem.write("CERTIFICATE", issued.getEncoded()) + pem();
    }

    String pem() throws GeneralSecurityException {
        return Pem.write("CERTIFICATE", certificate.getEncoded());
    }

    private static V3TBSCertificateGenerator fields(X500Name subject, PublicKey key, Instant start, Instant end) {
        V3TBSCertificateGenerator fields = new V3TBSCertificateGenerator();
        fields.setSerialNumber(new ASN1Integer(new BigInteger(127, new SecureRandom()).add(BigInteger.ONE)));
        fields.setSubject(subject);
        fields.setSignature(ALGORITHM);
        fields.setStartDate(new Time(Date.from(start), Locale.ROOT));
        fields.setEndDate(new Time(Date.from(end), Locale.ROOT));
        fields.setSubjectPublicKeyInfo(SubjectPublicKeyInfo.getInstance(key.getEncoded()));
        return fields;
    }

    private static X509Certificate sign(
            V3TBSCertificateGenerator fields,
            ExtensionsGenerator extensions,
            PublicKey subject,
            X500Name issuerName,
            KeyPair issuer)
            throws GeneralSecurityException, IOException {
        // Python and OpenSSL's strict mode refuse a chain without these.
        extensions.addExtension(Extension.subjectKeyIdentifier, false, new SubjectKeyIdentifier(id(subject)));
        extensions.addExtension(
                Extension.authorityKeyIdentifier, false, new AuthorityKeyIdentifier(id(issuer.getPublic())));
        fields.setIssuer(issuerName);
        fields.setExtensions(extensions.generate());
        TBSCertificate body = fields.generateTBSCertificate();
        Signature signer = Signature.getInstance("SHA256withECDSA");
        signer.initSign(issuer.getPrivate());
        signer.update(body.getEncoded());
        byte[] encoded =
                new DERSequence(new ASN1Encodable[] {body, ALGORITHM, new DERBitString(signer.sign())}).getEncoded();
        return (X509Certificate)
                CertificateFactory.getInstance("X.509").generateCertificate(new ByteArrayInputStream(encoded));
    }

    private static byte[] id(PublicKey key) throws GeneralSecurityException {
        return Arrays.copyOf(MessageDigest.getInstance("SHA-256").digest(key.getEncoded()), 20);
    }
}
