// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.test;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.ferrohsm.core.attribute.Der.BIT_STRING;
import static org.ferrohsm.core.attribute.Der.INTEGER;
import static org.ferrohsm.core.attribute.Der.OCTET_STRING;
import static org.ferrohsm.core.attribute.Der.SEQUENCE;
import static org.ferrohsm.core.attribute.Der.element;

import java.io.ByteArrayInputStream;
import java.math.BigInteger;
import java.net.IDN;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.MessageDigest;
import java.security.Provider;
import java.security.SecureRandom;
import java.security.Security;
import java.security.Signature;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.UUID;
import java.util.regex.Pattern;
import org.ferrohsm.jca.FerroHsmProvider;

/** A certificate authority for one test token (RFC 5280). Its key is the platform's, so that it is no entry of the token. */
final class TestAuthority {
    private static final int UTF8_STRING = 0x0c;
    private static final int UTC_TIME = 0x17;
    private static final int GENERALIZED_TIME = 0x18;
    private static final int SET = 0x31;
    private static final int KEY_IDENTIFIER = 0x80;
    private static final int DNS_NAME = 0x82;
    private static final int IP_ADDRESS = 0x87;
    private static final int EXTENSIONS = 0xa3;

    private static final String VERSION_3 = "a003020102";
    private static final String ECDSA_WITH_SHA256 = "300a06082a8648ce3d040302";
    private static final String COMMON_NAME = "0603550403";
    private static final String SUBJECT_KEY_ID = "0603551d0e";
    private static final String ALTERNATIVE_NAMES = "0603551d11";
    private static final String AUTHORITY_KEY_ID = "0603551d23";
    private static final String IS_AUTHORITY = "300f0603551d130101ff040530030101ff";
    private static final String SIGNS_CERTIFICATES = "300e0603551d0f0101ff040403020106";

    private static final Pattern ADDRESS =
            Pattern.compile("((25[0-5]|(2[0-4]|1\\d|[1-9]?)\\d)(\\.(?!$)|$)){4}|[\\p{XDigit}]*:[\\p{XDigit}:.]*");
    private static final Pattern HOST = Pattern.compile("(\\*\\.)?[\\w-]+(\\.[\\w-]+)*");
    private static final SecureRandom RANDOM = new SecureRandom();

    private final byte[] name = name("FerroHSM test authority " + UUID.randomUUID());
    private final KeyPair pair;
    private final X509Certificate certificate;

    TestAuthority() throws GeneralSecurityException {
        KeyPairGenerator generator = KeyPairGenerator.getInstance("EC", platform("KeyPairGenerator", "EC"));
        generator.initialize(256);
        pair = generator.generateKeyPair();
        certificate = sign(name, pair.getPublic().getEncoded(), hex(IS_AUTHORITY + SIGNS_CERTIFICATES));
    }

    X509Certificate certificate() {
        return certificate;
    }

    /** A certificate for TLS servers and clients, and for any other use of the key. */
    X509Certificate issue(String commonName, byte[] publicKeyInfo, List<String> hosts) throws GeneralSecurityException {
        byte[] names = element(SEQUENCE, hosts.stream().map(TestAuthority::host).toArray(byte[][]::new));
        return sign(name(commonName), publicKeyInfo, extension(ALTERNATIVE_NAMES, names));
    }

    private X509Certificate sign(byte[] subject, byte[] publicKeyInfo, byte[] extensions)
            throws GeneralSecurityException {
        ZonedDateTime now = ZonedDateTime.now(ZoneOffset.UTC);
        byte[] issuerId = element(KEY_IDENTIFIER, keyId(pair.getPublic().getEncoded()));
        byte[] content = element(
                SEQUENCE,
                hex(VERSION_3),
                element(INTEGER, new BigInteger(120, RANDOM).add(BigInteger.ONE).toByteArray()),
                hex(ECDSA_WITH_SHA256),
                name,
                element(SEQUENCE, time(now.minusDays(1)), time(now.plusYears(1))),
                subject,
                publicKeyInfo,
                element(
                        EXTENSIONS,
                        element(
                                SEQUENCE,
                                extension(SUBJECT_KEY_ID, element(OCTET_STRING, keyId(publicKeyInfo))),
                                extension(AUTHORITY_KEY_ID, element(SEQUENCE, issuerId)),
                                extensions)));
        Signature signer = Signature.getInstance("SHA256withECDSA", platform("Signature", "SHA256withECDSA"));
        signer.initSign(pair.getPrivate());
        signer.update(content);
        byte[] signed =
                element(SEQUENCE, content, hex(ECDSA_WITH_SHA256), element(BIT_STRING, new byte[1], signer.sign()));
        return (X509Certificate)
                CertificateFactory.getInstance("X.509").generateCertificate(new ByteArrayInputStream(signed));
    }

    private static Provider platform(String type, String algorithm) throws GeneralSecurityException {
        return Arrays.stream(Security.getProviders())
                .filter(provider -> !provider.getName().equals(FerroHsmProvider.NAME))
                .filter(provider -> provider.getService(type, algorithm) != null)
                .findFirst()
                .orElseThrow(() -> new GeneralSecurityException("the platform has no " + type + " for " + algorithm));
    }

    private static byte[] host(String host) {
        try {
            if (ADDRESS.matcher(host).matches()) {
                // In brackets, what is no IPv6 address is refused and not looked up.
                return element(
                        IP_ADDRESS,
                        InetAddress.getByName(host.contains(":") ? "[" + host + "]" : host)
                                .getAddress());
            }
            String ascii = IDN.toASCII(host);
            if (HOST.matcher(ascii).matches()) {
                return element(DNS_NAME, ascii.getBytes(US_ASCII));
            }
        } catch (UnknownHostException e) {
            throw new IllegalArgumentException(host + " is not an IP address: give a host without a port", e);
        }
        throw new IllegalArgumentException("\"" + host + "\" is neither a host name nor an IP address");
    }

    private static byte[] keyId(byte[] publicKeyInfo) throws GeneralSecurityException {
        return Arrays.copyOf(
                MessageDigest.getInstance("SHA-256", platform("MessageDigest", "SHA-256"))
                        .digest(publicKeyInfo),
                20);
    }

    private static byte[] name(String commonName) {
        return element(
                SEQUENCE,
                element(SET, element(SEQUENCE, hex(COMMON_NAME), element(UTF8_STRING, commonName.getBytes(UTF_8)))));
    }

    private static byte[] time(ZonedDateTime time) {
        boolean isShort = time.getYear() < 2050;
        String text = DateTimeFormatter.ofPattern((isShort ? "uu" : "uuuu") + "MMddHHmmss'Z'", Locale.ROOT)
                .format(time);
        return element(isShort ? UTC_TIME : GENERALIZED_TIME, text.getBytes(US_ASCII));
    }

    private static byte[] extension(String id, byte[] value) {
        return element(SEQUENCE, hex(id), element(OCTET_STRING, value));
    }

    private static byte[] hex(String digits) {
        return HexFormat.of().parseHex(digits);
    }
}
