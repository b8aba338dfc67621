// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.anchor;

import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.Signature;
import java.security.spec.X509EncodedKeySpec;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bouncycastle.asn1.ASN1BitString;
import org.bouncycastle.asn1.ASN1Encodable;
import org.bouncycastle.asn1.ASN1Encoding;
import org.bouncycastle.asn1.ASN1Integer;
import org.bouncycastle.asn1.ASN1ObjectIdentifier;
import org.bouncycastle.asn1.ASN1OctetString;
import org.bouncycastle.asn1.ASN1Sequence;
import org.bouncycastle.asn1.ASN1Set;
import org.bouncycastle.asn1.ASN1TaggedObject;
import org.bouncycastle.asn1.nist.NISTObjectIdentifiers;
import org.bouncycastle.asn1.pkcs.Attribute;
import org.bouncycastle.asn1.pkcs.ContentInfo;
import org.bouncycastle.asn1.pkcs.PKCSObjectIdentifiers;
import org.bouncycastle.asn1.pkcs.SignedData;
import org.bouncycastle.asn1.x509.AlgorithmIdentifier;
import org.bouncycastle.asn1.x509.Certificate;
import org.bouncycastle.asn1.x509.DigestInfo;
import org.bouncycastle.asn1.x509.ExtendedKeyUsage;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.bouncycastle.asn1.x509.X509ObjectIdentifiers;
import org.bouncycastle.asn1.x9.X9ObjectIdentifiers;
import org.ferrohsm.audit.log.AnchorException;
import org.ferrohsm.crypto.engine.Engines;

/**
 * Checks a TimeStampResp as RFC 3161 section 2.2 asks of the requester. Whether to trust the certificate in it is for the
 * auditor to decide. This uses only bcprov, because bcpkix must match the version of bcprov that an application brings.
 */
record TimeStampCheck(Engines engines) {
    private static final Map<ASN1ObjectIdentifier, String> DIGESTS = Map.of(
            X509ObjectIdentifiers.id_SHA1,
            "SHA-1",
            NISTObjectIdentifiers.id_sha224,
            "SHA-224",
            NISTObjectIdentifiers.id_sha256,
            "SHA-256",
            NISTObjectIdentifiers.id_sha384,
            "SHA-384",
            NISTObjectIdentifiers.id_sha512,
            "SHA-512");

    /** The bits of PKIFailureInfo (section 2.4.2). */
    private static final Map<Integer, String> FAILURES = Map.of(
            0,
            "badAlg",
            2,
            "badRequest",
            5,
            "badDataFormat",
            14,
            "timeNotAvailable",
            15,
            "unacceptedPolicy",
            16,
            "unacceptedExtension",
            17,
            "addInfoNotAvailable",
            25,
            "systemFailure");

    /** Fails unless {@code response} has a time stamp for the SHA-256 value {@code hash}. */
    void require(byte[] response, byte[] hash) throws AnchorException {
        try {
            ASN1Sequence parts = ASN1Sequence.getInstance(response);
            requireGranted(sequence(parts, 0));
            SignedData token = SignedData.getInstance(
                    content(ContentInfo.getInstance(parts.getObjectAt(1)), PKCSObjectIdentifiers.signedData));
            byte[] info = octets(content(token.getContentInfo(), PKCSObjectIdentifiers.id_ct_TSTInfo));
            DigestInfo imprint = DigestInfo.getInstance(sequence(ASN1Sequence.getInstance(info), 2));
            check(
                    imprint.getAlgorithmId().getAlgorithm().equals(NISTObjectIdentifiers.id_sha256)
                            && Arrays.equals(imprint.getDigest(), hash),
                    "it is for other data");
            requireSigned(token, info);
        } catch (IOException | GeneralSecurityException | RuntimeException | StackOverflowError e) {
            // Bouncy Castle reports a wrong structure with any unchecked exception.
            throw new AnchorException("the answer is not an RFC 3161 time stamp: check the URL", e);
        }
    }

    private static void requireGranted(ASN1Sequence statusInfo) throws AnchorException {
        int status = ASN1Integer.getInstance(statusInfo.getObjectAt(0)).intValueExact();
        if (status != 0 && status != 1) {
            byte[] bits = statusInfo.getObjectAt(statusInfo.size() - 1) instanceof ASN1BitString failure
                    ? failure.getBytes()
                    : new byte[0];
            throw new AnchorException(
                    "the authority refused the request with status " + status
                            + FAILURES.keySet().stream()
                                    .sorted()
                                    .filter(bit -> bit / 8 < bits.length && (bits[bit / 8] & (0x80 >> (bit % 8))) != 0)
                                    .map(bit -> ", " + FAILURES.get(bit))
                                    .collect(Collectors.joining()),
                    null);
        }
    }

    /** The positions are those of SignerInfo in RFC 5652 section 5.3. */
    private void requireSigned(SignedData token, byte[] info)
            throws AnchorException, IOException, GeneralSecurityException {
        check(token.getSignerInfos().size() == 1, "it must have exactly one signature");
        ASN1Sequence signer = ASN1Sequence.getInstance(token.getSignerInfos().getObjectAt(0));
        String digest = digestName(sequence(signer, 2));
        ASN1Set attributes = ASN1Set.getInstance((ASN1TaggedObject) signer.getObjectAt(3), false);
        check(
                Arrays.equals(
                        engines.digest(digest).digest(info),
                        octets(attribute(attributes, PKCSObjectIdentifiers.pkcs_9_at_messageDigest)
                                .orElseThrow())),
                "its signature is for other content");
        Certificate certificate = certificate(token, attributes);
        ExtendedKeyUsage usage =
                ExtendedKeyUsage.fromExtensions(certificate.getTBSCertificate().getExtensions());
        check(
                usage != null && usage.hasKeyPurposeId(KeyPurposeId.id_kp_timeStamping),
                "its certificate is not for time stamping");
        ASN1ObjectIdentifier scheme =
                AlgorithmIdentifier.getInstance(sequence(signer, 4)).getAlgorithm();
        boolean rsa = scheme.on(PKCSObjectIdentifiers.pkcs_1) && !scheme.equals(PKCSObjectIdentifiers.id_RSASSA_PSS);
        // Signatures of other schemes are left to the auditor.
        if (rsa || scheme.on(X9ObjectIdentifiers.ansi_X9_62)) {
            Signature signature = engines.signature(digest.replace("-", "") + (rsa ? "withRSA" : "withECDSA"));
            signature.initVerify(engines.keyFactory(rsa ? "RSA" : "EC")
                    .generatePublic(new X509EncodedKeySpec(
                            certificate.getSubjectPublicKeyInfo().getEncoded())));
            signature.update(attributes.getEncoded(ASN1Encoding.DER));
            check(signature.verify(octets(signer.getObjectAt(5))), "its signature is wrong");
        }
    }

    /** The certificate that the signed attributes identify by ESSCertID or ESSCertIDv2 (RFC 5816). */
    private Certificate certificate(SignedData token, ASN1Set attributes) throws AnchorException, IOException {
        Optional<ASN1Encodable> v2 = attribute(attributes, PKCSObjectIdentifiers.id_aa_signingCertificateV2);
        ASN1Sequence signing = ASN1Sequence.getInstance(
                v2.or(() -> attribute(attributes, PKCSObjectIdentifiers.id_aa_signingCertificate))
                        .orElseThrow());
        ASN1Sequence id = sequence(sequence(signing, 0), 0);
        boolean namesDigest = id.getObjectAt(0) instanceof ASN1Sequence;
        String digest = namesDigest ? digestName(sequence(id, 0)) : v2.isPresent() ? "SHA-256" : "SHA-1";
        byte[] wanted = octets(id.getObjectAt(namesDigest ? 1 : 0));
        for (ASN1Encodable candidate : token.getCertificates()) {
            if (Arrays.equals(
                    wanted,
                    engines.digest(digest).digest(candidate.toASN1Primitive().getEncoded()))) {
                return Certificate.getInstance(candidate);
            }
        }
        throw invalid("it lacks the certificate that it names");
    }

    private static Optional<ASN1Encodable> attribute(ASN1Set attributes, ASN1ObjectIdentifier type) {
        return Stream.of(attributes.toArray())
                .map(Attribute::getInstance)
                .filter(attribute -> attribute.getAttrType().equals(type))
                .map(attribute -> attribute.getAttrValues().getObjectAt(0))
                .findFirst();
    }

    private static String digestName(ASN1Sequence identifier) throws AnchorException {
        ASN1ObjectIdentifier algorithm =
                AlgorithmIdentifier.getInstance(identifier).getAlgorithm();
        return Optional.ofNullable(DIGESTS.get(algorithm))
                .orElseThrow(() -> invalid("it uses the unsupported digest " + algorithm));
    }

    private static ASN1Encodable content(ContentInfo info, ASN1ObjectIdentifier type) throws AnchorException {
        check(info.getContentType().equals(type), "it has the wrong content type");
        return info.getContent();
    }

    private static ASN1Sequence sequence(ASN1Sequence parent, int index) {
        return ASN1Sequence.getInstance(parent.getObjectAt(index));
    }

    private static byte[] octets(ASN1Encodable value) {
        return ASN1OctetString.getInstance(value).getOctets();
    }

    private static void check(boolean condition, String otherwise) throws AnchorException {
        if (!condition) {
            throw invalid(otherwise);
        }
    }

    private static AnchorException invalid(String why) {
        return new AnchorException("the time stamp is not valid: " + why, null);
    }
}
