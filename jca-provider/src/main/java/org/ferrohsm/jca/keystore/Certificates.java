// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.jca.keystore;

import java.io.ByteArrayInputStream;
import java.security.cert.CertificateEncodingException;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.Optional;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.jca.key.Platform;

/** X.509 certificates to and from DER. */
final class Certificates {
    private Certificates() {}

    /** Empty if the platform cannot read it, for example because it does not know the key's curve. */
    static Optional<X509Certificate> parse(byte[] encoded) {
        try {
            return Optional.of(
                    (X509Certificate) Platform.certificates().generateCertificate(new ByteArrayInputStream(encoded)));
        } catch (CertificateException e) {
            return Optional.empty();
        }
    }

    static byte[] encoded(X509Certificate certificate) {
        try {
            return certificate.getEncoded();
        } catch (CertificateEncodingException e) {
            throw Fault.DATA_INVALID.because("the certificate cannot be encoded", e);
        }
    }
}
