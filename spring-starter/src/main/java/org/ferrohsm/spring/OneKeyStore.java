// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.spring;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.security.GeneralSecurityException;
import java.security.Key;
import java.security.KeyStore;
import java.security.KeyStoreException;
import java.security.KeyStoreSpi;
import java.security.Provider;
import java.security.ProviderException;
import java.security.cert.Certificate;
import java.util.Collections;
import java.util.Date;
import java.util.Enumeration;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** A read-only key store with one key pair. A key manager on the token's own would read, and could choose, all its keys. */
class OneKeyStore extends KeyStore {
    /** A provider without services, which is never registered. Tomcat asks a key store for the name of its provider. */
    private static final Provider PROVIDER = new Provider("FerroHSM-SSL-bundle", "1", "One key of a token") {};

    OneKeyStore(String alias, Supplier<KeyVersion> version) {
        super(new Entries(alias, version), PROVIDER, "FERROHSM");
        try {
            load(null, null);
        } catch (IOException | GeneralSecurityException e) {
            throw new ProviderException(e);
        }
    }

    private static final class Entries extends KeyStoreSpi {
        private static final String READ_ONLY = "the key store of an SSL bundle cannot be changed or stored";

        private final String only;
        private final Supplier<KeyVersion> version;

        Entries(String only, Supplier<KeyVersion> version) {
            this.only = only;
            this.version = version;
        }

        @Override
        public @Nullable Key engineGetKey(String alias, char[] password) {
            return only.equals(alias) ? version.get().key() : null;
        }

        @Override
        public Certificate @Nullable [] engineGetCertificateChain(String alias) {
            return only.equals(alias) ? version.get().certificates() : null;
        }

        @Override
        public @Nullable Certificate engineGetCertificate(String alias) {
            return only.equals(alias) ? version.get().chain().get(0) : null;
        }

        @Override
        public @Nullable Date engineGetCreationDate(String alias) {
            return only.equals(alias) ? version.get().chain().get(0).getNotBefore() : null;
        }

        @Override
        public @Nullable String engineGetCertificateAlias(Certificate certificate) {
            return certificate.equals(engineGetCertificate(only)) ? only : null;
        }

        @Override
        public Enumeration<String> engineAliases() {
            return Collections.enumeration(List.of(only));
        }

        @Override
        public boolean engineContainsAlias(String alias) {
            return only.equals(alias);
        }

        @Override
        public int engineSize() {
            return 1;
        }

        @Override
        public boolean engineIsKeyEntry(String alias) {
            return only.equals(alias);
        }

        @Override
        public boolean engineIsCertificateEntry(String alias) {
            return false;
        }

        @Override
        public void engineLoad(InputStream stream, char[] password) {}

        @Override
        public void engineStore(OutputStream stream, char[] password) throws IOException {
            throw new IOException(READ_ONLY);
        }

        @Override
        public void engineSetKeyEntry(String alias, Key key, char[] password, Certificate[] chain)
                throws KeyStoreException {
            throw new KeyStoreException(READ_ONLY);
        }

        @Override
        public void engineSetKeyEntry(String alias, byte[] key, Certificate[] chain) throws KeyStoreException {
            throw new KeyStoreException(READ_ONLY);
        }

        @Override
        public void engineSetCertificateEntry(String alias, Certificate certificate) throws KeyStoreException {
            throw new KeyStoreException(READ_ONLY);
        }

        @Override
        public void engineDeleteEntry(String alias) throws KeyStoreException {
            throw new KeyStoreException(READ_ONLY);
        }
    }
}
