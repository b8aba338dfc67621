// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.call;

import java.math.BigInteger;
import java.security.cert.CertificateEncodingException;
import java.security.cert.X509Certificate;
import org.ferrohsm.core.attribute.Template;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.ck.Ckc;
import org.ferrohsm.core.ck.Cko;

/** An X.509 certificate as a public object that stays in the token (PKCS#11 3.2 section 4.6.3). */
public final class CertificateTemplate {
    private static final byte INTEGER = 2;

    private CertificateTemplate() {}

    /** The template; {@code id} is that of the certificate's key, or empty. */
    public static Template of(X509Certificate certificate, byte[] id, String label)
            throws CertificateEncodingException {
        return Template.builder()
                .put(Cka.CKA_CLASS, Cko.CKO_CERTIFICATE)
                .put(Cka.CKA_CERTIFICATE_TYPE, Ckc.CKC_X_509)
                .put(Cka.CKA_TOKEN, true)
                .put(Cka.CKA_PRIVATE, false)
                .put(Cka.CKA_LABEL, label)
                .put(Cka.CKA_ID, id)
                .put(Cka.CKA_SUBJECT, certificate.getSubjectX500Principal().getEncoded())
                .put(Cka.CKA_ISSUER, certificate.getIssuerX500Principal().getEncoded())
                .put(Cka.CKA_SERIAL_NUMBER, integer(certificate.getSerialNumber()))
                .put(Cka.CKA_VALUE, certificate.getEncoded())
                .build();
    }

    /** DER; serial numbers have at most 20 bytes (RFC 5280 section 4.1.2.2), so that the length takes one. */
    private static byte[] integer(BigInteger number) {
        byte[] content = number.toByteArray();
        byte[] der = new byte[2 + content.length];
        der[0] = INTEGER;
        der[1] = (byte) content.length;
        System.arraycopy(content, 0, der, 2, content.length);
        return der;
    }
}
