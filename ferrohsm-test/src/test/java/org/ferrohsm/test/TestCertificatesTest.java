// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.test;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.security.KeyStore;
import java.security.KeyStoreException;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.util.List;
import javax.crypto.spec.SecretKeySpec;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;
import org.junit.jupiter.api.Test;

class TestCertificatesTest {
    @Test
    void a_client_that_trusts_the_token_accepts_its_certificates_before_and_after_a_rotation() throws Exception {
        try (TestToken token = TestToken.builder().profile("strict").create()) {
            TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
            trust.init(token.trustStore());
            KeyStore keys = token.keyStore();
            X509Certificate first = token.certify("api");
            assertEquals(first, keys.getCertificate("api"));
            token.rotate("api");
            assertNull(keys.getCertificate("api"));
            X509Certificate second = token.certify("api");
            assertEquals(second, keys.getCertificate("api"));
            assertNotEquals(first.getPublicKey(), second.getPublicKey());
            X509Certificate renewed = token.certify("api");
            assertEquals(renewed, keys.getCertificate("api"));
            assertTrue(Keys.signs(token.provider(), (PrivateKey) keys.getKey("api", null), renewed.getPublicKey()));
            for (X509Certificate each : List.of(first, second)) {
                ((X509TrustManager) trust.getTrustManagers()[0])
                        .checkServerTrusted(new X509Certificate[] {each}, "ECDHE_ECDSA");
            }
        }
    }

    @Test
    void a_certificate_names_the_hosts_and_keeps_the_key_that_is_there() throws Exception {
        try (TestToken token = TestToken.create()) {
            assertEquals(
                    Keys.generate(token, "a, b").getPublic(),
                    token.certify("a, b").getPublicKey());
            assertEquals(
                    "[[2, *.example.org], [2, xn--bcher-kva.example], [7, 10.0.0.255], [7, 0:0:0:0:0:0:0:1]]",
                    token.certify("a, b", "*.example.org", "b\u00fccher.example", "10.0.0.255", "::1")
                            .getSubjectAlternativeNames()
                            .toString());
            for (String wrong : List.of("", "localhost:8443", "a b", "cafe:80")) {
                assertThrows(IllegalArgumentException.class, () -> token.certify("a, b", wrong));
            }
            token.keyStore().setKeyEntry("secret", new SecretKeySpec(new byte[32], "AES"), null, null);
            assertThrows(KeyStoreException.class, () -> token.certify("secret"));
            assertThrows(KeyStoreException.class, () -> token.rotate("absent"));
        }
    }

    @Test
    void a_shared_token_outlasts_the_test_that_closes_it() throws Exception {
        TestToken.Builder builder = TestToken.builder().pin("shared-pin");
        try (TestToken token = builder.shared()) {
            token.certify("kept");
        }
        assertSame(builder.shared(), builder.profile("default").shared());
        assertEquals(List.of("kept"), Keys.labels(builder.shared()));
    }
}
