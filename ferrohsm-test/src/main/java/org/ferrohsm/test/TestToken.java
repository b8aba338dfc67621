// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.test;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.KeyStoreException;
import java.security.ProviderException;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import javax.security.auth.callback.PasswordCallback;
import org.ferrohsm.client.Cryptoki;
import org.ferrohsm.client.Session;
import org.ferrohsm.client.TestPins;
import org.ferrohsm.client.TokenInSlot;
import org.ferrohsm.core.admin.TokenOperations;
import org.ferrohsm.core.ck.Ckf;
import org.ferrohsm.core.ck.Cku;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.secret.SecretBytes;
import org.ferrohsm.jca.FerroHsmProvider;
import org.jspecify.annotations.Nullable;

/**
 * A token for one test, with a provider that is logged in. It reads no configuration and no environment variable, and shares
 * nothing with other tokens. Safe for many threads.
 *
 * <p>While it is open, it takes the place of a real provider in {@link java.security.Security}, and no real token is sent its PIN.
 *
 * <pre>{@code
 * try (TestToken token = TestToken.create()) {
 *     KeyPair pair = KeyPairGenerator.getInstance("EC", token.provider()).generateKeyPair();
 *     Signature signature = Signature.getInstance("SHA256withECDSA", token.provider());
 *     signature.initSign(pair.getPrivate());
 * }
 * }</pre>
 */
public final class TestToken implements AutoCloseable {
    private static final String SO_PIN = "87654321";
    private static final List<String> THIS_MACHINE = List.of("localhost", "127.0.0.1", "::1");
    private static final Map<List<?>, TestToken> SHARED = new ConcurrentHashMap<>();

    private final String label;
    private final String pin;
    private final @Nullable TokenFolder folder;
    private final Applications applications;
    private final FerroHsmProvider provider;
    private final AtomicBoolean closed = new AtomicBoolean();
    private volatile boolean isShared;
    private volatile Runnable releasePin = () -> {};
    private @Nullable TestAuthority authority;
    private @Nullable TestKeys keys;

    private TestToken(Builder builder) {
        label = builder.label;
        pin = builder.pin;
        folder = builder.folder == null ? null : new TokenFolder(builder.folder);
        applications = new Applications(folder == null ? MemoryStores.create() : folder.open());
        provider = FerroHsmProvider.ofTestToken(applications);
    }

    /** A token in memory, with the label {@code test}, the PIN {@code 12345678} and the profile {@code default}. */
    public static TestToken create() {
        return builder().create();
    }

    /** The token of {@link #create} that all tests of this JVM share, for frameworks that keep an application between tests. */
    public static TestToken shared() {
        return builder().shared();
    }

    /** For a token with another label, PIN or profile, or in a folder. */
    public static Builder builder() {
        return new Builder();
    }

    /** The provider of this token. What its {@code configure} returns stays with this token, too. */
    public FerroHsmProvider provider() {
        // So that Security.addProvider(token.provider()) is right, even though Java ignores it if the name is taken.
        if (!closed.get()) {
            ProviderName.guard(provider);
        }
        return provider;
    }

    /**
     * Makes this token's provider the one called {@code FerroHSM}, in the place of any other. {@link #close} puts that one back.
     *
     * @return this token
     * @throws IllegalStateException if this token is closed, or another thread has registered one that is open and not shared
     */
    public TestToken register() {
        if (closed.get()) {
            throw new IllegalStateException("the test token has been closed");
        }
        ProviderName.take(provider, !isShared);
        return this;
    }

    /**
     * Gives a key pair a new certificate for a year, which {@link #trustStore} trusts. Its subject is {@code CN=ALIAS}.
     *
     * @param alias if no key has it, an EC key pair on P-256 is generated
     * @param hosts host names and IP addresses; by default {@code localhost}, {@code 127.0.0.1} and {@code ::1}
     */
    public synchronized X509Certificate certify(String alias, String... hosts) throws GeneralSecurityException {
        try {
            return keys().certify(alias, hosts.length == 0 ? THIS_MACHINE : List.of(hosts), authority());
        } catch (HsmException e) {
            throw new KeyStoreException("cannot certify " + alias + ": " + e.getMessage(), e);
        }
    }

    /** Does what {@code ferrohsm key rotate} does: the old key is retired, and the new one has no certificate yet. */
    public synchronized void rotate(String alias) throws GeneralSecurityException {
        try {
            keys().rotate(alias);
        } catch (HsmException e) {
            throw new KeyStoreException("cannot rotate " + alias + ": " + e.getMessage(), e);
        }
    }

    /** A PKCS#12 key store that trusts whatever {@link #certify} issues until this token is closed. */
    public KeyStore trustStore() throws GeneralSecurityException, IOException {
        KeyStore trusted = KeyStore.getInstance("PKCS12");
        trusted.load(null, null);
        trusted.setCertificateEntry("authority", authority().certificate());
        return trusted;
    }

    private synchronized TestAuthority authority() throws GeneralSecurityException {
        if (authority == null) {
            authority = new TestAuthority();
        }
        return authority;
    }

    private TestKeys keys() {
        if (keys == null || closed.get()) {
            keys = new TestKeys(applications.get(), pin);
        }
        return keys;
    }

    /** A key store of this token, loaded with the provider's login. */
    public KeyStore keyStore() throws GeneralSecurityException, IOException {
        KeyStore store = KeyStore.getInstance("FERROHSM", provider);
        store.load(null, null);
        return store;
    }

    public String label() {
        return label;
    }

    /** The user's PIN. */
    public String pin() {
        return pin;
    }

    /** The security officer's PIN. */
    public String soPin() {
        return SO_PIN;
    }

    /**
     * The variables that give this token to a program with FerroHSM's PKCS#11 library, provider or command. Put all of them into
     * its environment: the empty ones hide what it would inherit.
     *
     * @throws IllegalStateException if the token is in memory
     */
    public Map<String, String> environment() {
        if (folder == null) {
            throw new IllegalStateException(
                    "other programs cannot reach a token in memory: create it with TestToken.builder().folder(...)");
        }
        return folder.environment();
    }

    /**
     * Ends the token's logins and its thread, and gives the name {@code FerroHSM} back. A token in memory is gone afterwards; one
     * in a folder can be opened again. A {@linkplain #shared shared} token stays open.
     */
    @Override
    public void close() {
        if (isShared || closed.getAndSet(true)) {
            return;
        }
        try (applications) {
            ProviderName.giveBack(provider);
            provider.close();
        } finally {
            releasePin.run();
        }
    }

    private void start(Optional<String> profile) throws GeneralSecurityException {
        // It stays open until the end, or a store in memory would end with the provider's logout.
        Cryptoki owner = applications.get();
        List<TokenInSlot> found = owner.tokens();
        // A token without a user PIN is left over from a PIN that was refused.
        if (found.isEmpty() || (owner.tokenInfo(found.get(0).slot()).flags() & Ckf.CKF_USER_PIN_INITIALIZED) == 0) {
            initialize(owner, profile);
        } else {
            requireSame(found, owner.administration().tokens(), profile);
        }
        releasePin = TestPins.add(owner.tokens().get(0).serial(), pin);
        provider.login(null, callbacks -> ((PasswordCallback) callbacks[0]).setPassword(pin.toCharArray()));
        ProviderName.guard(provider);
    }

    private void initialize(Cryptoki owner, Optional<String> profile) {
        TokenOperations tokens = owner.administration().tokens();
        long slot = tokens.slots().get(0);
        try (SecretBytes soPin = SecretBytes.adopt(SO_PIN.getBytes(UTF_8));
                SecretBytes userPin = SecretBytes.adopt(pin.getBytes(UTF_8))) {
            tokens.initialize(slot, soPin, label, profile);
            Session session = owner.open(slot);
            session.login(Cku.CKU_SO, soPin);
            session.initPin(userPin);
            session.logout();
        }
    }

    private void requireSame(List<TokenInSlot> found, TokenOperations tokens, Optional<String> profile) {
        TokenInSlot token = found.get(0);
        String has = tokens.profile(token.slot());
        if (!token.label().equals(label) || !has.equals(profile.orElse(has))) {
            throw Fault.ARGUMENTS_BAD.because("the folder already has the token " + token.label() + " with the profile "
                    + has + ": ask for that one, or use another folder");
        }
    }

    /** Describes test tokens. One builder can create any number of them. */
    public static final class Builder {
        private String label = "test";
        private String pin = "12345678";
        private Optional<String> profile = Optional.empty();
        private @Nullable Path folder;

        private Builder() {}

        public Builder label(String label) {
            this.label = Objects.requireNonNull(label);
            return this;
        }

        /** The user's PIN. */
        public Builder pin(String pin) {
            this.pin = Objects.requireNonNull(pin);
            return this;
        }

        /** The security profile: {@code default}, {@code strict} or {@code compat}. */
        public Builder profile(String profile) {
            this.profile = Optional.of(profile);
            return this;
        }

        /**
         * Keeps the token in a real store in {@code folder}, for other programs and for tests of restarts. If the folder has a
         * test token already, that one is opened. This needs {@code org.ferrohsm:ferrohsm-embedded}, which comes with the
         * provider.
         */
        public Builder folder(Path folder) {
            this.folder = Objects.requireNonNull(folder);
            return this;
        }

        /** The one token of this description in this JVM. It is created on first use, and is never closed. */
        public TestToken shared() {
            List<?> description = List.of(label, pin, profile.orElse("default"), Optional.ofNullable(folder));
            return SHARED.computeIfAbsent(description, absent -> {
                TestToken token = create();
                token.isShared = true;
                return token;
            });
        }

        /**
         * Creates the token, and logs its provider in.
         *
         * @throws ProviderException with the reason, if it refuses the label, the PIN, the profile or the folder
         */
        public TestToken create() {
            TestToken token = null;
            try {
                token = new TestToken(this);
                token.start(profile);
                TestToken started = token;
                token = null;
                return started;
            } catch (HsmException | GeneralSecurityException e) {
                throw new ProviderException("cannot open the test token: " + e.getMessage(), e);
            } finally {
                if (token != null) {
                    token.close();
                }
            }
        }
    }
}
