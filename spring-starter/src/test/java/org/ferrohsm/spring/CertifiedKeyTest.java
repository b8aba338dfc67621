// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.spring;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.math.BigInteger;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.KeyStore;
import java.security.ProviderException;
import java.security.PublicKey;
import java.security.cert.Certificate;
import java.security.cert.X509Certificate;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.Date;
import java.util.Map;
import javax.net.ssl.X509ExtendedKeyManager;
import javax.security.auth.x500.X500Principal;
import org.bouncycastle.cert.jcajce.JcaX509CertificateConverter;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import org.ferrohsm.test.TestToken;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.boot.ssl.DefaultSslBundleRegistry;

/** Which certificate a bundle serves on which day. */
class CertifiedKeyTest {
    private static final Instant START = Instant.parse("2030-01-01T00:00:00Z");

    private final TestToken token = TestToken.create();
    private KeyStore keys;
    private KeyPair authority;
    private TokenBundles bundles;
    private int today;
    private final Clock clock = ((InstantSource) () -> day(today)).withZone(ZoneOffset.UTC);

    @BeforeEach
    void load() throws Exception {
        keys = token.keyStore();
        authority = newPair();
        bundles = new TokenBundles(keys, Map.of(), clock);
    }

    @AfterEach
    void close() {
        token.close();
    }

    @Test
    void the_old_version_serves_until_the_new_certificate_begins() throws Exception {
        Certificate old = store("api@1", newPair(), -80, 10);
        Certificate next = store("api", newPair(), 7, 97);
        start();
        assertEquals(old, served());
        assertEquals(Map.of("web", day(10).toString()), health().details().get("certificatesValidUntil"));
        today = 7;
        assertEquals(next, served());
    }

    @Test
    void an_expired_certificate_gives_way_to_any_older_version_that_is_valid() throws Exception {
        Certificate first = store("api@1", newPair(), -80, 100);
        Certificate second = store("api@2", newPair(), -40, 10);
        store("api", newPair(), -20, -1);
        start();
        assertEquals(second, served());
        today = 11;
        assertEquals(first, served());
    }

    @Test
    void a_renewal_that_begins_later_does_not_replace_the_valid_certificate_yet() throws Exception {
        KeyPair pair = newPair();
        Certificate old = store("api", pair, -80, 10);
        start();
        Certificate next = issue("api", pair.getPublic(), "CA", 7, 97);
        keys.setKeyEntry("api", keys.getKey("api", null), null, new Certificate[] {next});
        keys.store(null, null);
        assertEquals(next, keys.getCertificate("api"));
        assertEquals(old, served());
        today = 8;
        assertEquals(next, served());
    }

    @Test
    void without_a_valid_certificate_the_newest_serves_and_the_indicator_is_down() throws Exception {
        store("api@1", newPair(), -80, 1);
        Certificate next = store("api", newPair(), 7, 97);
        today = 2;
        start();
        assertEquals(next, served());
        assertDown("CN=api is not valid before " + day(7));
        today = 50;
        assertEquals("UP", health().status());
        today = 98;
        assertDown("CN=api expired at " + day(97));
    }

    @Test
    void an_expired_issuer_makes_a_certificate_invalid() throws Exception {
        KeyPair pair = newPair();
        keys.setKeyEntry("api", pair.getPrivate(), null, new Certificate[] {
            issue("api", pair.getPublic(), "CA", -1, 90), issue("CA", authority.getPublic(), "Root", -900, 5)
        });
        start();
        assertEquals("UP", health().status());
        today = 6;
        assertDown("CN=CA expired at " + day(5));
    }

    @Test
    void the_key_manager_of_a_bundle_never_sleeps() throws Exception {
        token.certify("api");
        start();
        token.rotate("api");
        // A sleep would end with another message.
        Thread.currentThread().interrupt();
        try {
            Exception refusal = assertThrows(ProviderException.class, this::served);
            assertTrue(refusal.toString().contains("api has no certificate"), refusal.toString());
        } finally {
            Thread.interrupted();
        }
    }

    private void start() {
        bundles = new TokenBundles(keys, Map.of("web", new FerroHsmProperties.Bundle("api", "")), clock);
    }

    private Certificate served() {
        DefaultSslBundleRegistry registry = new DefaultSslBundleRegistry();
        bundles.registerBundles(registry);
        X509ExtendedKeyManager manager =
                (X509ExtendedKeyManager) registry.getBundle("web").getManagers().getKeyManagers()[0];
        return manager.getCertificateChain(manager.chooseEngineServerAlias("EC", null, null))[0];
    }

    private TokenHealth health() {
        return TokenHealth.of(token.provider(), bundles);
    }

    private void assertDown(String reason) {
        TokenHealth health = health();
        assertEquals("DOWN", health.status());
        assertTrue(health.details().toString().contains(reason), health.toString());
    }

    private Certificate store(String alias, KeyPair pair, int from, int until) throws Exception {
        Certificate certificate = issue("api", pair.getPublic(), "CA", from, until);
        keys.setKeyEntry(alias, pair.getPrivate(), null, new Certificate[] {certificate});
        return certificate;
    }

    private X509Certificate issue(String subject, PublicKey key, String issuer, int from, int until) throws Exception {
        return new JcaX509CertificateConverter()
                .getCertificate(new JcaX509v3CertificateBuilder(
                                new X500Principal("CN=" + issuer),
                                BigInteger.valueOf(1000L + until),
                                Date.from(day(from)),
                                Date.from(day(until)),
                                new X500Principal("CN=" + subject),
                                key)
                        .build(new JcaContentSignerBuilder("SHA256withECDSA").build(authority.getPrivate())));
    }

    private static KeyPair newPair() throws Exception {
        KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
        generator.initialize(256);
        return generator.generateKeyPair();
    }

    private static Instant day(int number) {
        return START.plus(Duration.ofDays(number));
    }
}
