// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.spring;

import java.net.Socket;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.Principal;
import java.security.PrivateKey;
import java.security.ProviderException;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.Stream;
import javax.net.ssl.KeyManager;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.KeyManagerFactorySpi;
import javax.net.ssl.ManagerFactoryParameters;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.X509ExtendedKeyManager;
import org.jspecify.annotations.Nullable;

/**
 * A key manager that gives each handshake the current version of a key. Each version has an alias of its own, so a handshake
 * never gets one version's key with another's certificate. Java's key manager decides whether the version suits the peer.
 */
final class CurrentKeyManager extends X509ExtendedKeyManager {
    private static final String PLATFORM_ALGORITHM = "SunX509";

    /** More than can be replaced during one handshake. */
    private static final int KEPT = 4;

    private record Known(KeyVersion version, String alias, X509ExtendedKeyManager manager) {}

    private final CertifiedKey key;
    private final boolean waits;
    private volatile List<Known> recent = List.of();

    CurrentKeyManager(CertifiedKey key, boolean waits) {
        this.key = key;
        this.waits = waits;
    }

    private X509ExtendedKeyManager current() {
        KeyVersion version = key.current(waits);
        return find(known -> known.version().equals(version))
                .orElseGet(() -> add(version))
                .manager();
    }

    private Optional<Known> find(Predicate<Known> wanted) {
        return recent.stream().filter(wanted).findFirst();
    }

    /** Looks again, because many handshakes meet a new version at once. */
    private synchronized Known add(KeyVersion version) {
        return find(known -> known.version().equals(version)).orElseGet(() -> {
            String alias = UUID.randomUUID().toString();
            Known added = new Known(version, alias, manager(alias, version));
            recent =
                    Stream.concat(Stream.of(added), recent.stream()).limit(KEPT).toList();
            return added;
        });
    }

    private X509ExtendedKeyManager manager(String alias, KeyVersion version) {
        try {
            KeyManagerFactory factory = KeyManagerFactory.getInstance(PLATFORM_ALGORITHM);
            factory.init(new OneKeyStore(alias, () -> version), null);
            return (X509ExtendedKeyManager) factory.getKeyManagers()[0];
        } catch (GeneralSecurityException e) {
            throw new ProviderException("cannot use the key " + key.label() + " for TLS: " + e.getMessage(), e);
        }
    }

    /** Servers also ask by the label, to report on the certificate. */
    private @Nullable KeyVersion version(@Nullable String alias) {
        return key.label().equals(alias)
                ? key.current()
                : find(known -> known.alias().equals(alias)).map(Known::version).orElse(null);
    }

    @Override
    public @Nullable PrivateKey getPrivateKey(String alias) {
        KeyVersion version = version(alias);
        return version == null ? null : version.key();
    }

    @Override
    public X509Certificate @Nullable [] getCertificateChain(String alias) {
        KeyVersion version = version(alias);
        return version == null ? null : version.certificates();
    }

    @Override
    public String[] getClientAliases(String type, Principal[] issuers) {
        return current().getClientAliases(type, issuers);
    }

    @Override
    public String[] getServerAliases(String type, Principal[] issuers) {
        return current().getServerAliases(type, issuers);
    }

    @Override
    public String chooseClientAlias(String[] types, Principal[] issuers, Socket socket) {
        return current().chooseClientAlias(types, issuers, socket);
    }

    @Override
    public String chooseServerAlias(String type, Principal[] issuers, Socket socket) {
        return current().chooseServerAlias(type, issuers, socket);
    }

    @Override
    public String chooseEngineClientAlias(String[] types, Principal[] issuers, SSLEngine engine) {
        return current().chooseEngineClientAlias(types, issuers, engine);
    }

    @Override
    public String chooseEngineServerAlias(String type, Principal[] issuers, SSLEngine engine) {
        return current().chooseEngineServerAlias(type, issuers, engine);
    }

    /** A factory of this key manager, which is what an SSL bundle hands out. */
    KeyManagerFactory factory() {
        KeyManagerFactorySpi fixed = new KeyManagerFactorySpi() {
            @Override
            protected void engineInit(KeyStore store, char[] password) {}

            @Override
            protected void engineInit(ManagerFactoryParameters parameters) {}

            @Override
            protected KeyManager[] engineGetKeyManagers() {
                return new KeyManager[] {CurrentKeyManager.this};
            }
        };
        return new KeyManagerFactory(fixed, null, PLATFORM_ALGORITHM) {};
    }
}
