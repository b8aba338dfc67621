// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.interop.walk.years;

import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.PublicKey;
import java.security.cert.CertPathValidator;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.security.cert.PKIXParameters;
import java.security.cert.TrustAnchor;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Date;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import javax.security.auth.x500.X500Principal;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.KeyUsage;
import org.bouncycastle.cert.jcajce.JcaX509CertificateConverter;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import org.ferrohsm.interop.walk.MovedClock;
import org.ferrohsm.interop.walk.Node;
import org.ferrohsm.interop.walk.keys.Authority;

/** The company's CA, which issues through an intermediate, and what its verifiers accept. */
final class OutsideCa {
    private static final Duration LONG = Duration.ofDays(30 * 365);
    private static final Duration LEAF = Duration.ofDays(Decade.life(12));

    private final MovedClock clock;
    private final KeyPair root = Authority.newPair();
    private final X509Certificate own;
    private long serial;
    private final KeyPair intermediate = Authority.newPair();
    private final X509Certificate usual;

    OutsideCa(MovedClock clock) {
        this.clock = clock;
        own = issue("root", root.getPublic(), "root", root, LONG, true);
        usual = issue("intermediate", intermediate.getPublic(), "root", root, LONG.dividedBy(2), true);
    }

    /** A server's certificate for about a year. */
    List<byte[]> serverChain(PublicKey key) {
        return encoded(issue("web", key, "intermediate", intermediate, LEAF, false), usual);
    }

    /** The same from another intermediate, which ends long before it. */
    List<byte[]> shortLivedChain(PublicKey key) {
        KeyPair other = Authority.newPair();
        return encoded(
                issue("web", key, "short-lived", other, LEAF, false),
                issue("short-lived", other.getPublic(), "root", root, Duration.ofDays(Decade.life(3)), true));
    }

    /** The certificate of a CA that signs revocation lists. */
    List<byte[]> authorityChain(PublicKey key) {
        return encoded(issue("devices", key, "root", root, LONG.dividedBy(2), true));
    }

    private static List<byte[]> encoded(X509Certificate... chain) {
        return Stream.of(chain).map(each -> Node.unchecked(each::getEncoded)).toList();
    }

    private X509Certificate issue(
            String subject, PublicKey key, String issuer, KeyPair signer, Duration life, boolean isCa) {
        Instant now = clock.trueTime();
        return Node.unchecked(() -> new JcaX509CertificateConverter()
                .getCertificate(new JcaX509v3CertificateBuilder(
                                new X500Principal("CN=" + issuer),
                                BigInteger.valueOf(++serial),
                                Date.from(now.minusSeconds(60)),
                                Date.from(now.plus(life)),
                                new X500Principal("CN=" + subject),
                                key)
                        .addExtension(Extension.basicConstraints, true, new BasicConstraints(isCa))
                        .addExtension(
                                Extension.keyUsage,
                                true,
                                new KeyUsage(
                                        isCa ? KeyUsage.keyCertSign | KeyUsage.cRLSign : KeyUsage.digitalSignature))
                        .build(new JcaContentSignerBuilder("SHA256withECDSA").build(signer.getPrivate()))));
    }

    void verify(List<Certificate> chain) throws GeneralSecurityException {
        verify(chain, own, clock.trueTime());
    }

    static void verify(List<Certificate> chain, X509Certificate trusted, Instant now) throws GeneralSecurityException {
        PKIXParameters terms = new PKIXParameters(Set.of(new TrustAnchor(trusted, null)));
        terms.setRevocationEnabled(false);
        terms.setDate(Date.from(now));
        CertPathValidator.getInstance("PKIX")
                .validate(CertificateFactory.getInstance("X.509").generateCertPath(chain), terms);
    }
}
