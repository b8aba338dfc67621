// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.spring;

import java.security.KeyStore;
import java.time.Clock;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.springframework.boot.autoconfigure.ssl.SslBundleRegistrar;
import org.springframework.boot.ssl.SslBundle;
import org.springframework.boot.ssl.SslBundleRegistry;
import org.springframework.boot.ssl.SslBundles;
import org.springframework.boot.ssl.SslStoreBundle;

/** The SSL bundles under {@code ferrohsm.ssl.bundle}. */
final class TokenBundles implements SslBundleRegistrar {
    private final Map<String, FerroHsmProperties.Bundle> bundles;
    private final Map<String, CertifiedKey> keys = new TreeMap<>();

    TokenBundles(KeyStore token, Map<String, FerroHsmProperties.Bundle> bundles, Clock clock) {
        this.bundles = bundles;
        bundles.forEach((name, bundle) -> {
            if (bundle.key().isEmpty()) {
                throw new IllegalArgumentException("set ferrohsm.ssl.bundle." + name + ".key to a key's label");
            }
            if (bundles.containsKey(bundle.basedOn())) {
                throw new IllegalArgumentException(
                        "ferrohsm.ssl.bundle." + name + ".based-on must name a bundle of spring.ssl.bundle");
            }
            keys.put(name, new CertifiedKey(token, bundle.key(), clock));
        });
    }

    @Override
    public void registerBundles(SslBundleRegistry registry) {
        bundles.forEach((name, bundle) -> {
            CertifiedKey key = Objects.requireNonNull(keys.get(name));
            String base = bundle.basedOn();
            // Looked up on first use, because it may be registered after this one.
            registry.registerBundle(
                    name,
                    new TokenBundle(
                            key,
                            () -> base.isEmpty()
                                    ? SslBundle.of(SslStoreBundle.NONE)
                                    : ((SslBundles) registry).getBundle(base),
                            false));
        });
    }

    /**
     * When the certificate of each bundle expires.
     *
     * @throws java.security.ProviderException if a bundle has no key that can sign and has a valid certificate
     */
    Map<String, String> expiries() {
        Map<String, String> expiries = new TreeMap<>();
        keys.forEach((name, key) -> expiries.put(name, key.expiry().toString()));
        return expiries;
    }
}
