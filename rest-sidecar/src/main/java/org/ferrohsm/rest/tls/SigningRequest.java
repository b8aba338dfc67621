// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.rest.tls;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.regex.Pattern;
import org.bouncycastle.asn1.ASN1Encoding;
import org.bouncycastle.asn1.ASN1Object;
import org.bouncycastle.asn1.DERBitString;
import org.bouncycastle.asn1.DERSet;
import org.bouncycastle.asn1.pkcs.Attribute;
import org.bouncycastle.asn1.pkcs.CertificationRequest;
import org.bouncycastle.asn1.pkcs.CertificationRequestInfo;
import org.bouncycastle.asn1.pkcs.PKCSObjectIdentifiers;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x509.AlgorithmIdentifier;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.Extensions;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.asn1.x509.SubjectPublicKeyInfo;
import org.bouncycastle.operator.DefaultSignatureAlgorithmIdentifierFinder;
import org.ferrohsm.core.text.DistinguishedName;
import org.ferrohsm.rest.http.Problem;

/** A certificate signing request (RFC 2986). The same input gives the same bytes, so an approval still fits when the call is repeated. */
public final class SigningRequest {
    private static final Pattern DNS_NAME = Pattern.compile("(?=.{1,255}$)(\\*\\.)?[A-Za-z0-9][\\w-]*(\\.[\\w-]+)*");
    private static final int LONGEST_SUBJECT = 1024;

    private final CertificationRequestInfo info;

    public SigningRequest(String subject, List<String> dnsNames, byte[] publicKey) {
        X500Name name = name(subject);
        if (name.size() == 0 && dnsNames.isEmpty()) {
            throw new Problem(422, "unsuitable", "a request needs a \"subject\" or \"dnsNames\"");
        }
        info = new CertificationRequestInfo(
                name,
                SubjectPublicKeyInfo.getInstance(publicKey),
                dnsNames.isEmpty() ? new DERSet() : new DERSet(alternativeNames(dnsNames, name.size() == 0)));
    }

    public byte[] toBeSigned() {
        return der(info);
    }

    /** The request in PEM. {@code algorithm} is the signature's name in JWS. */
    public String signed(String algorithm, byte[] signature) {
        return Pem.write(
                "CERTIFICATE REQUEST",
                der(new CertificationRequest(info, identifier(algorithm), new DERBitString(signature))));
    }

    /** The identifier of what JWS calls {@code algorithm}. */
    static AlgorithmIdentifier identifier(String algorithm) {
        String name = algorithm.equals("EdDSA")
                ? "Ed25519"
                : algorithm.startsWith("ML-DSA")
                        ? algorithm
                        : "SHA" + algorithm.substring(2, 5) + (algorithm.startsWith("ES") ? "withECDSA" : "withRSA");
        return new DefaultSignatureAlgorithmIdentifierFinder().find(name);
    }

    private static X500Name name(String subject) {
        if (subject.length() > LONGEST_SUBJECT) {
            throw new Problem(422, "unsuitable", "\"subject\" can have up to " + LONGEST_SUBJECT + " characters");
        }
        try {
            return X500Name.getInstance(DistinguishedName.parse(subject).getEncoded());
        } catch (IllegalArgumentException e) {
            throw new Problem(
                    422,
                    "unsuitable",
                    "\"subject\" must be a name such as CN=example.org,O=Example, but " + e.getMessage());
        }
    }

    /** They are critical if the subject is empty (RFC 5280 section 4.2.1.6). */
    private static Attribute alternativeNames(List<String> dnsNames, boolean critical) {
        if (!dnsNames.stream().allMatch(DNS_NAME.asMatchPredicate())) {
            throw new Problem(422, "unsuitable", "\"dnsNames\" must be host names in ASCII");
        }
        GeneralNames names = new GeneralNames(dnsNames.stream()
                .map(name -> new GeneralName(GeneralName.dNSName, name))
                .toArray(GeneralName[]::new));
        return new Attribute(
                PKCSObjectIdentifiers.pkcs_9_at_extensionRequest,
                new DERSet(new Extensions(new Extension(Extension.subjectAlternativeName, critical, der(names)))));
    }

    private static byte[] der(ASN1Object value) {
        try {
            return value.getEncoded(ASN1Encoding.DER);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
