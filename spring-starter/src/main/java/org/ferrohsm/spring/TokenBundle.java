// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.spring;

import java.util.function.Supplier;
import org.springframework.boot.ssl.SslBundle;
import org.springframework.boot.ssl.SslBundleKey;
import org.springframework.boot.ssl.SslManagerBundle;
import org.springframework.boot.ssl.SslOptions;
import org.springframework.boot.ssl.SslStoreBundle;

/** An SSL bundle whose key is in the token, and which takes everything else from another bundle. */
final class TokenBundle implements SslBundle {
    private final CertifiedKey key;
    private final Supplier<SslBundle> base;
    private final boolean waits;

    /** @param waits whether a handshake may block its thread until a rotated key has a certificate */
    TokenBundle(CertifiedKey key, Supplier<SslBundle> base, boolean waits) {
        this.key = key;
        this.waits = waits;
        this.base = base;
    }

    @Override
    public SslStoreBundle getStores() {
        return SslStoreBundle.of(new Store(), null, base.get().getStores().getTrustStore());
    }

    @Override
    public SslBundleKey getKey() {
        return SslBundleKey.of(null, key.label());
    }

    @Override
    public SslOptions getOptions() {
        return base.get().getOptions();
    }

    @Override
    public String getProtocol() {
        return base.get().getProtocol();
    }

    @Override
    public SslManagerBundle getManagers() {
        return SslManagerBundle.of(
                new CurrentKeyManager(key, waits).factory(),
                base.get().getManagers().getTrustManagerFactory());
    }

    /** The bundle's key store, by which {@link WebServers} recognises it in a server's configuration. */
    final class Store extends OneKeyStore {
        Store() {
            super(key.label(), key::current);
        }

        SslBundle bundle(boolean mayWait) {
            return new TokenBundle(key, base, mayWait);
        }
    }
}
