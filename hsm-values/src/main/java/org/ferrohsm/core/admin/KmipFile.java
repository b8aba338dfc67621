// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.admin;

import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.PublicKey;
import java.security.cert.X509Certificate;
import java.security.interfaces.ECKey;
import java.security.interfaces.EdECKey;
import java.security.interfaces.RSAKey;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.ferrohsm.core.fault.Fault;

/**
 * The file with the credential that the service keeps for one certificate of a KMIP client (docs/spec/service.md). A secret ends with
 * its certificate's fingerprint, which the file leaves out, so a file that is renamed for another certificate is worthless.
 */
public final class KmipFile {
    public static final String PREFIX = "fhsk_";
    public static final String EXTENSION = ".kmip";

    private static final String HEADER = "ferrohsm-kmip-credential 1";
    private static final int SHORTEST_RSA = 2048;

    /** How a public key on P-256, P-384 or P-521 begins. Java reads certificates with other curves, but fails at the handshake. */
    private static final Pattern CURVES =
            Pattern.compile(".{8,10}06072a8648ce3d0201(06082a8648ce3d030107|06052b8104002[23])");

    private KmipFile() {}

    /** The certificate's SHA-256, in lower-case hexadecimal. */
    public static String fingerprint(X509Certificate certificate) {
        try {
            return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(certificate.getEncoded()));
        } catch (GeneralSecurityException e) {
            throw Fault.DATA_INVALID.because("the certificate cannot be encoded", e);
        }
    }

    /**
     * The client's own among the certificates in a file, which can have its CAs in any order.
     *
     * @throws org.ferrohsm.core.fault.HsmException DATA_INVALID unless there is exactly one, with a key that the service's TLS takes
     */
    public static X509Certificate leaf(List<X509Certificate> all, String file) {
        List<X509Certificate> leaves = all.stream()
                .distinct()
                .filter(one -> all.stream()
                        .noneMatch(other -> !other.equals(one)
                                && other.getIssuerX500Principal().equals(one.getSubjectX500Principal())))
                .toList();
        if (leaves.size() != 1) {
            throw Fault.DATA_INVALID.because(
                    file + " must have the certificate of one client, and no others than its CAs'");
        }
        PublicKey key = leaves.get(0).getPublicKey();
        if (!(key instanceof RSAKey rsa && rsa.getModulus().bitLength() >= SHORTEST_RSA)
                && !(key instanceof EdECKey)
                && !(key instanceof ECKey
                        && CURVES.matcher(HexFormat.of().formatHex(key.getEncoded()))
                                .lookingAt())) {
            throw Fault.DATA_INVALID.because("the key in " + file + " must be RSA with at least " + SHORTEST_RSA
                    + " bits, P-256, P-384, P-521, Ed25519 or Ed448");
        }
        return leaves.get(0);
    }

    public static String name(String fingerprint) {
        return fingerprint + EXTENSION;
    }

    public static String text(String secret) {
        return HEADER + "\n" + secret.substring(0, secret.lastIndexOf('_')) + "\n";
    }

    /** Empty if the text is not such a file. */
    public static Optional<String> secretIn(String text, String fingerprint) {
        return Optional.of(text)
                .filter(whole -> whole.matches(HEADER + "\\s+" + PREFIX + "\\S+\\s*"))
                .map(whole -> whole.substring(HEADER.length()).strip())
                .map(secret -> secret + "_" + fingerprint);
    }
}
