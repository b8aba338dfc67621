// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.pki;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.PublicKey;
import java.security.SecureRandom;
import java.security.cert.CertificateException;
import java.security.spec.ECGenParameterSpec;
import java.security.spec.PKCS8EncodedKeySpec;
import java.time.Duration;
import java.time.Instant;
import java.util.Date;
import java.util.List;
import java.util.UUID;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.ExtendedKeyUsage;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.ExtensionsGenerator;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.bouncycastle.asn1.x509.KeyUsage;
import org.bouncycastle.cert.X509v3CertificateBuilder;
import org.bouncycastle.cert.jcajce.JcaX509ExtensionUtils;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.openssl.jcajce.JcaPEMKeyConverter;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import org.bouncycastle.util.IPAddress;
import org.ferrohsm.cli.output.CliException;
import org.ferrohsm.cli.output.ExitCode;
import org.ferrohsm.core.text.PemBlock;

/** A CA for the service's own certificate or a KMIP client's, in PEM. Its key is in no token, because a sealed service needs TLS too. */
public record ServerAuthority(byte[] certificate, byte[] key) {
    private static final Duration CLOCK_SKEW = Duration.ofHours(1);

    /** A server's certificate and key in PEM. */
    public record Issued(byte[] certificate, byte[] key) {}

    public static ServerAuthority create(Instant now, Duration life) {
        try {
            KeyPair pair = newPair();
            return selfSigned(new X500Name("CN=FerroHSM CA " + UUID.randomUUID()), pair, now, life);
        } catch (GeneralSecurityException | IOException | OperatorCreationException e) {
            throw unusable(e);
        }
    }

    /** The same name and key for longer, so that the old certificate and the new one both verify whatever either issues. */
    public ServerAuthority extended(Instant now, Duration life) {
        try {
            return selfSigned(name(), pair(), now, life);
        } catch (GeneralSecurityException | IOException | OperatorCreationException e) {
            throw unusable(e);
        }
    }

    /** {@code names} are host names and IP addresses. */
    public Issued issue(List<String> names, Instant now, Duration life) {
        try {
            KeyPair server = newPair();
            GeneralName[] alternatives = names.stream()
                    .map(name -> new GeneralName(
                            IPAddress.isValid(name) ? GeneralName.iPAddress : GeneralName.dNSName, name))
                    .toArray(GeneralName[]::new);
            X509v3CertificateBuilder fields = fields(
                            name(), new X500Name("CN=FerroHSM service"), server.getPublic(), now, life)
                    .addExtension(Extension.basicConstraints, true, new BasicConstraints(false))
                    .addExtension(Extension.keyUsage, true, new KeyUsage(KeyUsage.digitalSignature))
                    .addExtension(
                            Extension.extendedKeyUsage, false, new ExtendedKeyUsage(KeyPurposeId.id_kp_serverAuth))
                    .addExtension(Extension.subjectAlternativeName, false, new GeneralNames(alternatives));
            return new Issued(
                    sign(fields, pair()), pem("PRIVATE KEY", server.getPrivate().getEncoded()));
        } catch (GeneralSecurityException | IOException | OperatorCreationException e) {
            throw unusable(e);
        }
    }

    /** A TLS client's certificate in PEM. */
    public byte[] issueToClient(Owner owner, Instant now, Duration life) {
        try {
            ExtensionsGenerator names = new ExtensionsGenerator();
            owner.extend(names);
            PublicKey key =
                    new JcaPEMKeyConverter().setProvider(BouncyCastle.PROVIDER).getPublicKey(owner.key());
            X509v3CertificateBuilder fields = fields(name(), owner.subject(), key, now, life)
                    .addExtension(Extension.basicConstraints, true, new BasicConstraints(false))
                    .addExtension(Extension.keyUsage, true, new KeyUsage(KeyUsage.digitalSignature))
                    .addExtension(
                            Extension.extendedKeyUsage, false, new ExtendedKeyUsage(KeyPurposeId.id_kp_clientAuth));
            if (!names.isEmpty()) {
                fields.addExtension(names.getExtension(Extension.subjectAlternativeName));
            }
            return sign(fields, pair());
        } catch (GeneralSecurityException | IOException | OperatorCreationException e) {
            throw unusable(e);
        }
    }

    /** When a certificate in PEM expires. */
    public static Instant end(byte[] certificate) {
        try {
            return PemBlock.certificates(certificate).get(0).getNotAfter().toInstant();
        } catch (CertificateException e) {
            throw unusable(e);
        }
    }

    private static ServerAuthority selfSigned(X500Name name, KeyPair pair, Instant now, Duration life)
            throws GeneralSecurityException, IOException, OperatorCreationException {
        X509v3CertificateBuilder fields = fields(name, name, pair.getPublic(), now, life)
                .addExtension(Extension.basicConstraints, true, new BasicConstraints(0))
                .addExtension(Extension.keyUsage, true, new KeyUsage(KeyUsage.keyCertSign));
        return new ServerAuthority(
                sign(fields, pair), pem("PRIVATE KEY", pair.getPrivate().getEncoded()));
    }

    private static X509v3CertificateBuilder fields(
            X500Name issuer, X500Name subject, PublicKey key, Instant now, Duration life)
            throws GeneralSecurityException, IOException {
        BigInteger serial = new BigInteger(127, new SecureRandom()).add(BigInteger.ONE);
        return new JcaX509v3CertificateBuilder(
                        issuer, serial, Date.from(now.minus(CLOCK_SKEW)), Date.from(now.plus(life)), subject, key)
                .addExtension(
                        Extension.subjectKeyIdentifier,
                        false,
                        new JcaX509ExtensionUtils().createSubjectKeyIdentifier(key));
    }

    private static byte[] sign(X509v3CertificateBuilder fields, KeyPair signer)
            throws GeneralSecurityException, IOException, OperatorCreationException {
        fields.addExtension(
                Extension.authorityKeyIdentifier,
                false,
                new JcaX509ExtensionUtils().createAuthorityKeyIdentifier(signer.getPublic()));
        return pem(
                "CERTIFICATE",
                fields.build(new JcaContentSignerBuilder("SHA256withECDSA").build(signer.getPrivate()))
                        .getEncoded());
    }

    private X500Name name() throws CertificateException {
        return X500Name.getInstance(PemBlock.certificates(certificate)
                .get(0)
                .getSubjectX500Principal()
                .getEncoded());
    }

    private KeyPair pair() throws GeneralSecurityException {
        return new KeyPair(
                PemBlock.certificates(certificate).get(0).getPublicKey(),
                KeyFactory.getInstance("EC")
                        .generatePrivate(new PKCS8EncodedKeySpec(PemText.content(key, "the CA's key", "PRIVATE KEY"))));
    }

    private static KeyPair newPair() throws GeneralSecurityException {
        KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
        generator.initialize(new ECGenParameterSpec("secp256r1"));
        return generator.generateKeyPair();
    }

    private static byte[] pem(String type, byte[] content) {
        return PemBlock.write(type, content).getBytes(UTF_8);
    }

    private static CliException unusable(Exception cause) {
        return new CliException(ExitCode.INVALID, "the service's CA cannot be used: " + cause.getMessage());
    }
}
