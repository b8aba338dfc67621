// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.rest.tls;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Optional;
import java.util.function.Function;
import org.bouncycastle.asn1.ASN1Encoding;
import org.bouncycastle.asn1.DERBitString;
import org.bouncycastle.asn1.DERSet;
import org.bouncycastle.asn1.pkcs.Attribute;
import org.bouncycastle.asn1.pkcs.CertificationRequest;
import org.bouncycastle.asn1.pkcs.CertificationRequestInfo;
import org.bouncycastle.asn1.pkcs.PKCSObjectIdentifiers;
import org.bouncycastle.asn1.x500.RDN;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x509.SubjectPublicKeyInfo;
import org.bouncycastle.pkcs.PKCS10CertificationRequest;
import org.ferrohsm.core.admin.ServiceOperations.CallResult;
import org.ferrohsm.rest.http.Problem;

/** A certificate signing request with the subject and the extensions of another, whose own key and signature do not matter. */
public final class RequestTemplate {
    private final CertificationRequestInfo info;

    /** Without a template, the request has no names. */
    public RequestTemplate(Optional<byte[]> template, byte[] publicKey) {
        SubjectPublicKeyInfo key = SubjectPublicKeyInfo.getInstance(publicKey);
        try {
            if (template.isEmpty()) {
                info = new CertificationRequestInfo(new X500Name(new RDN[0]), key, new DERSet());
                return;
            }
            PKCS10CertificationRequest request = new PKCS10CertificationRequest(template.get());
            Attribute[] extensions = request.getAttributes(PKCSObjectIdentifiers.pkcs_9_at_extensionRequest);
            info = new CertificationRequestInfo(request.getSubject(), key, new DERSet(extensions));
        } catch (IOException | RuntimeException e) {
            throw Problem.invalid("the template is not a certificate signing request");
        }
    }

    /** The request in PEM. {@code signer} gets the bytes to sign, and names its algorithm as JWS does. */
    public String signedBy(Function<byte[], CallResult> signer) {
        try {
            CallResult signature = signer.apply(info.getEncoded(ASN1Encoding.DER));
            return Pem.write(
                    "CERTIFICATE REQUEST",
                    new CertificationRequest(
                                    info,
                                    SigningRequest.identifier(signature.algorithm()),
                                    new DERBitString(signature.data()))
                            .getEncoded(ASN1Encoding.DER));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
