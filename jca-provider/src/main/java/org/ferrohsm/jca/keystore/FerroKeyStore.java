// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.jca.keystore;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.security.GeneralSecurityException;
import java.security.Key;
import java.security.KeyStore;
import java.security.KeyStoreException;
import java.security.KeyStoreSpi;
import java.security.PrivateKey;
import java.security.ProviderException;
import java.security.UnrecoverableEntryException;
import java.security.UnrecoverableKeyException;
import java.security.cert.Certificate;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Date;
import java.util.Enumeration;
import java.util.List;
import java.util.function.Function;
import javax.crypto.SecretKey;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.jca.key.OpaqueKey;
import org.ferrohsm.jca.key.RsaOpaqueKey;
import org.ferrohsm.jca.token.Faults;
import org.ferrohsm.jca.token.TokenSource;
import org.jspecify.annotations.Nullable;

/**
 * A token's keys and certificates. Passwords of entries do not matter: the login is the key store's. New entries are in the
 * token at once; what replaces, renames or destroys an entry is done by {@code store}, since programs delete from a loaded
 * key store what they do not want to see.
 */
public final class FerroKeyStore extends KeyStoreSpi {
    private static final String PSS = "RSASSA-PSS";
    private static final int KEYTOOL_FRAMES = 8;

    private final StoreLogin login;
    private volatile Contents contents;

    /** Whether an entry has been set or deleted since the load. */
    private volatile boolean isEdited;

    public FerroKeyStore(TokenSource source) {
        login = new StoreLogin(source);
        contents = new Contents(login);
    }

    @Override
    public void engineLoad(@Nullable InputStream stream, char @Nullable [] password) throws IOException {
        login.load(stream, password);
        startAfresh();
    }

    @Override
    public void engineLoad(KeyStore.@Nullable LoadStoreParameter parameter) throws IOException {
        KeyStore.ProtectionParameter protection = parameter == null ? null : parameter.getProtectionParameter();
        if (protection instanceof KeyStore.CallbackHandlerProtection byHandler) {
            login.load(byHandler.getCallbackHandler());
        } else if (protection == null) {
            login.load(null, null);
        } else if (protection instanceof KeyStore.PasswordProtection byPassword) {
            login.load(null, byPassword.getPassword());
        } else {
            throw new IOException("pass the PIN in a PasswordProtection or a CallbackHandlerProtection");
        }
        startAfresh();
    }

    private void startAfresh() {
        contents = new Contents(login);
        isEdited = false;
    }

    /** Carries out what is outstanding. A stream gets the configuration that the key store was loaded from. */
    @Override
    public void engineStore(@Nullable OutputStream stream, char @Nullable [] password) throws IOException {
        // Programs that store entries pass any password, such as that of the file they would otherwise write.
        if (!isEdited) {
            login.refuseOther(password);
        }
        try {
            contents.store();
        } catch (HsmException e) {
            IOException failure = StoreLogin.failed(e);
            if (failure.getCause() instanceof ProviderException unchecked) {
                throw unchecked;
            }
            throw failure;
        }
        if (stream != null) {
            stream.write(login.configuration());
        }
    }

    @Override
    public void engineStore(KeyStore.@Nullable LoadStoreParameter parameter) throws IOException {
        engineStore(
                null,
                parameter != null && parameter.getProtectionParameter() instanceof KeyStore.PasswordProtection given
                        ? given.getPassword()
                        : null);
    }

    @Override
    public @Nullable Key engineGetKey(String alias, char @Nullable [] password) throws UnrecoverableKeyException {
        refuseKeyPasswd();
        try {
            OpaqueKey key = contents.read(alias, entry -> entry.key(login.token()));
            return key == null ? null : asCertified(alias, key);
        } catch (HsmException e) {
            throw Faults.as(UnrecoverableKeyException.class, UnrecoverableKeyException::new, e);
        }
    }

    /** {@code keytool -keypasswd} makes the same calls as a program that stores a key again, so only its caller shows it. */
    private static void refuseKeyPasswd() {
        if (StackWalker.getInstance()
                .walk(frames -> frames.limit(KEYTOOL_FRAMES)
                        .anyMatch(frame -> frame.getMethodName().equals("doChangeKeyPasswd")
                                && frame.getClassName().startsWith("sun.security.tools.keytool.")))) {
            throw new UnsupportedOperationException(
                    "keys in a token have no password of their own: change the PIN with `ferrohsm token set-pin`");
        }
    }

    /** TLS wants a key and its certificate to name one algorithm, and only the certificate may say that it is PSS's. */
    private Key asCertified(String alias, OpaqueKey key) {
        return key instanceof RsaOpaqueKey rsa
                        && engineGetCertificate(alias) instanceof X509Certificate certificate
                        && certificate.getPublicKey().getAlgorithm().equals(PSS)
                ? rsa.forPss()
                : key;
    }

    /** None for a key that cannot sign, such as a retired one: key managers choose among the keys that have a chain. */
    @Override
    public Certificate @Nullable [] engineGetCertificateChain(String alias) {
        return array(plainly(alias, entry -> entry.isInService(login.token()) ? entry.chain(login.token()) : null));
    }

    private static Certificate @Nullable [] array(@Nullable List<X509Certificate> chain) {
        return chain == null || chain.isEmpty() ? null : chain.toArray(new Certificate[0]);
    }

    @Override
    public @Nullable Certificate engineGetCertificate(String alias) {
        return plainly(alias, entry -> entry.certificate(login.token()));
    }

    private <T> @Nullable T plainly(String alias, Function<Entry, @Nullable T> part) {
        Contents current = contents;
        try {
            return current.read(alias, part);
        } catch (HsmException e) {
            throw Faults.unchecked(e);
        }
    }

    /** The certificate's first day; the token keeps no date for keys. */
    @Override
    public @Nullable Date engineGetCreationDate(String alias) {
        if (!engineContainsAlias(alias)) {
            return null;
        }
        return engineGetCertificate(alias) instanceof X509Certificate certificate
                ? certificate.getNotBefore()
                : Date.from(Instant.EPOCH);
    }

    @Override
    public void engineSetKeyEntry(String alias, Key key, char @Nullable [] password, Certificate @Nullable [] chain)
            throws KeyStoreException {
        List<X509Certificate> certificates = x509(chain == null ? new Certificate[0] : chain);
        change(() -> contents.putKey(alias, key, certificates));
    }

    @Override
    public void engineSetKeyEntry(String alias, byte[] key, Certificate[] chain) throws KeyStoreException {
        throw new KeyStoreException("encrypted key bytes cannot be imported; pass a Key");
    }

    @Override
    public void engineSetCertificateEntry(String alias, Certificate certificate) throws KeyStoreException {
        List<X509Certificate> checked = x509(certificate);
        change(() -> contents.putCertificate(alias, checked.get(0)));
    }

    /** Takes back what {@link #engineGetEntry} gives out without a password, as {@code keytool -changealias} expects. */
    @Override
    public void engineSetEntry(String alias, KeyStore.Entry entry, KeyStore.@Nullable ProtectionParameter protection)
            throws KeyStoreException {
        boolean hasNoPassword = protection == null
                || (protection instanceof KeyStore.PasswordProtection given && given.getPassword() == null);
        if (hasNoPassword && entry instanceof KeyStore.PrivateKeyEntry pair) {
            engineSetKeyEntry(alias, pair.getPrivateKey(), null, pair.getCertificateChain());
        } else if (hasNoPassword && entry instanceof KeyStore.SecretKeyEntry secret) {
            engineSetKeyEntry(alias, secret.getSecretKey(), null, null);
        } else {
            super.engineSetEntry(alias, entry, protection);
        }
    }

    @Override
    public void engineDeleteEntry(String alias) throws KeyStoreException {
        change(() -> contents.delete(alias));
    }

    /** A change of the entries. */
    @FunctionalInterface
    private interface Change {
        void run() throws GeneralSecurityException;
    }

    private void change(Change change) throws KeyStoreException {
        try {
            change.run();
            isEdited = true;
        } catch (HsmException e) {
            throw Faults.as(KeyStoreException.class, KeyStoreException::new, e);
        } catch (KeyStoreException e) {
            throw e;
        } catch (GeneralSecurityException e) {
            throw new KeyStoreException(e.getMessage(), e);
        }
    }

    private static List<X509Certificate> x509(Certificate... chain) throws KeyStoreException {
        List<X509Certificate> checked = new ArrayList<>();
        for (Certificate each : chain) {
            if (!(each instanceof X509Certificate certificate)) {
                throw new KeyStoreException("the token keeps X.509 certificates only");
            }
            checked.add(certificate);
        }
        return List.copyOf(checked);
    }

    @Override
    public Enumeration<String> engineAliases() {
        return Collections.enumeration(Faults.plain(contents::aliases));
    }

    @Override
    public boolean engineContainsAlias(String alias) {
        return entry(alias) != null;
    }

    @Override
    public int engineSize() {
        return Faults.plain(contents::size);
    }

    @Override
    public boolean engineIsKeyEntry(String alias) {
        Entry entry = entry(alias);
        return entry != null && entry.isKey();
    }

    @Override
    public boolean engineIsCertificateEntry(String alias) {
        return engineEntryInstanceOf(alias, KeyStore.TrustedCertificateEntry.class);
    }

    private @Nullable Entry entry(String alias) {
        return plainly(alias, entry -> entry);
    }

    @Override
    public @Nullable String engineGetCertificateAlias(Certificate certificate) {
        return Faults.plain(() -> contents.aliasOf(certificate)).orElse(null);
    }

    /** A key without a certificate has no entry of its own to give: the JCA's needs a chain. */
    @Override
    public KeyStore.@Nullable Entry engineGetEntry(String alias, KeyStore.@Nullable ProtectionParameter protection)
            throws UnrecoverableEntryException {
        Key key = engineGetKey(alias, null);
        if (key instanceof PrivateKey privateKey) {
            Certificate[] chain = array(plainly(alias, entry -> entry.chain(login.token())));
            if (chain == null) {
                throw new UnrecoverableEntryException("the private key has no certificate: use getKey");
            }
            return new KeyStore.PrivateKeyEntry(privateKey, chain);
        }
        if (key instanceof SecretKey secretKey) {
            return new KeyStore.SecretKeyEntry(secretKey);
        }
        if (engineIsKeyEntry(alias)) {
            throw new UnrecoverableEntryException("the provider does not support the type or the curve of this key");
        }
        Certificate certificate = engineGetCertificate(alias);
        return certificate == null ? null : new KeyStore.TrustedCertificateEntry(certificate);
    }

    @Override
    public boolean engineEntryInstanceOf(String alias, Class<? extends KeyStore.Entry> kind) {
        Class<?> actual = plainly(alias, entry -> {
            if (!entry.isKey()) {
                return entry.certificate(login.token()) == null ? null : KeyStore.TrustedCertificateEntry.class;
            }
            return entry.isPrivateKey(login.token()) ? KeyStore.PrivateKeyEntry.class : KeyStore.SecretKeyEntry.class;
        });
        return actual != null && actual == kind;
    }
}
