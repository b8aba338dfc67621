// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.spring.test;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.security.KeyStore;
import java.security.KeyStoreException;
import org.ferrohsm.test.TestToken;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.autoconfigure.ssl.SslAutoConfiguration;
import org.springframework.boot.ssl.SslBundles;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.context.SpringBootTest.WebEnvironment;
import org.springframework.context.annotation.Bean;

/** Contexts that have only chosen auto-configurations, as those of {@code @WebMvcTest} and the other slices do. */
class SliceTest {
    record Invoices(KeyStore keys) {}

    static class OwnKeyStore {
        @Bean
        KeyStore trusted() throws KeyStoreException {
            return KeyStore.getInstance("PKCS12");
        }
    }

    @Nested
    @WithTestToken(keys = "invoices")
    @ImportAutoConfiguration(SslAutoConfiguration.class)
    @SpringBootTest(
            classes = Invoices.class,
            webEnvironment = WebEnvironment.NONE,
            properties = "ferrohsm.ssl.bundle.partner.key=partner")
    class Plain {
        @Test
        void a_bean_gets_the_key_store(@Autowired Invoices invoices, @Autowired TestToken token) throws Exception {
            assertSame(token.provider(), invoices.keys().getProvider());
            assertTrue(invoices.keys().isKeyEntry("invoices"));
        }

        @Test
        void the_bundles_are_there(@Autowired SslBundles bundles) throws Exception {
            KeyStore keys = bundles.getBundle("partner").getStores().getKeyStore();
            assertTrue(keys != null && keys.isKeyEntry("partner"));
        }
    }

    @Nested
    @WithTestToken
    @SpringBootTest(
            classes = {Invoices.class, OwnKeyStore.class},
            webEnvironment = WebEnvironment.NONE)
    class WithItsOwnKeyStore {
        @Test
        void that_one_is_preferred(@Autowired Invoices invoices) {
            assertEquals("PKCS12", invoices.keys().getType());
        }
    }
}
