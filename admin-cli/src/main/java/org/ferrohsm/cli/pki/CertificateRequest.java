// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.pki;

import java.io.IOException;
import java.security.AlgorithmParameters;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.NoSuchAlgorithmException;
import java.security.Provider;
import java.security.PublicKey;
import java.security.Signature;
import java.security.spec.PSSParameterSpec;
import java.security.spec.X509EncodedKeySpec;
import org.bouncycastle.asn1.pkcs.Attribute;
import org.bouncycastle.asn1.pkcs.CertificationRequest;
import org.bouncycastle.asn1.pkcs.PKCSObjectIdentifiers;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x509.AlgorithmIdentifier;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.Extensions;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.asn1.x509.SubjectPublicKeyInfo;
import org.bouncycastle.jce.provider.BouncyCastleProvider;
import org.ferrohsm.cli.output.CliException;
import org.ferrohsm.cli.output.ExitCode;
import org.jspecify.annotations.Nullable;

/**
 * A request for a certificate that its owner has signed (RFC 2986).
 *
 * @param names the hosts, addresses and people that it asks for, null if it names none
 */
public record CertificateRequest(
        X500Name subject,
        SubjectPublicKeyInfo key,
        @Nullable GeneralNames names) {
    /** Reads and checks a request; {@code name} is the file's, for messages. */
    public static CertificateRequest read(byte[] der, String name) {
        CertificationRequest request;
        try {
            request = CertificationRequest.getInstance(der);
        } catch (IllegalArgumentException | IllegalStateException | ClassCastException | IndexOutOfBoundsException e) {
            throw new CliException(ExitCode.INVALID, name + " is not a certificate request (PKCS#10)");
        }
        if (!isSigned(request)) {
            throw new CliException(
                    ExitCode.INVALID, "the request in " + name + " is not signed by its own key: ask for a new one");
        }
        return new CertificateRequest(
                request.getCertificationRequestInfo().getSubject(),
                request.getCertificationRequestInfo().getSubjectPublicKeyInfo(),
                names(request));
    }

    /** The subject as text. */
    public String subjectText() {
        return subject.toString();
    }

    private static boolean isSigned(CertificationRequest request) {
        try {
            SubjectPublicKeyInfo info = request.getCertificationRequestInfo().getSubjectPublicKeyInfo();
            // The JDK alone lacks some curves and the post-quantum algorithms.
            Provider provider = new BouncyCastleProvider();
            PublicKey key = KeyFactory.getInstance(
                            info.getAlgorithm().getAlgorithm().getId(), provider)
                    .generatePublic(new X509EncodedKeySpec(info.getEncoded()));
            AlgorithmIdentifier algorithm = request.getSignatureAlgorithm();
            Signature signature = Signature.getInstance(algorithm.getAlgorithm().getId(), provider);
            if (algorithm.getAlgorithm().equals(PKCSObjectIdentifiers.id_RSASSA_PSS)
                    && algorithm.getParameters() != null) {
                AlgorithmParameters pss = AlgorithmParameters.getInstance("PSS", provider);
                pss.init(algorithm.getParameters().toASN1Primitive().getEncoded());
                signature.setParameter(pss.getParameterSpec(PSSParameterSpec.class));
            }
            signature.initVerify(key);
            signature.update(request.getCertificationRequestInfo().getEncoded());
            return signature.verify(request.getSignature().getOctets());
        } catch (NoSuchAlgorithmException e) {
            throw new CliException(
                    ExitCode.UNSUPPORTED, "the request uses an unsupported algorithm: " + e.getMessage());
        } catch (GeneralSecurityException | IOException e) {
            return false;
        }
    }

    private static @Nullable GeneralNames names(CertificationRequest request) {
        if (request.getCertificationRequestInfo().getAttributes() == null) {
            return null;
        }
        for (Object one : request.getCertificationRequestInfo().getAttributes()) {
            Attribute attribute = Attribute.getInstance(one);
            if (attribute.getAttrType().equals(PKCSObjectIdentifiers.pkcs_9_at_extensionRequest)) {
                return GeneralNames.fromExtensions(
                        Extensions.getInstance(attribute.getAttrValues().getObjectAt(0)),
                        Extension.subjectAlternativeName);
            }
        }
        return null;
    }
}
