// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.jca.keystore;

import java.io.IOException;
import java.io.InputStream;
import java.security.UnrecoverableKeyException;
import java.util.Optional;
import javax.security.auth.callback.CallbackHandler;
import javax.security.auth.login.LoginException;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.jca.token.Faults;
import org.ferrohsm.jca.token.Logins;
import org.ferrohsm.jca.token.PinSource;
import org.ferrohsm.jca.token.ProviderConfig;
import org.ferrohsm.jca.token.Token;
import org.ferrohsm.jca.token.TokenSource;
import org.jspecify.annotations.Nullable;

/** Whose login a key store works under: whoever's PIN it was loaded with, or, without a PIN, the provider's. */
final class StoreLogin {
    private static final int LONGEST_CONFIGURATION = 1 << 16;
    private static final byte[] NOTHING = new byte[0];

    private final TokenSource source;
    private byte[] configuration = NOTHING;
    private @Nullable Logins logins;
    private volatile @Nullable Token token;
    private boolean personal;

    /** Of the password that the key store was loaded with; empty if there was none. */
    private String passwordDigest = "";

    StoreLogin(TokenSource source) {
        this.source = source;
    }

    /** How a load logs in. */
    @FunctionalInterface
    private interface Way {
        Token to(Logins logins) throws LoginException;
    }

    /** Logs in to the token that a stream names, or the provider's; {@code password} stays the caller's. */
    void load(@Nullable InputStream stream, char @Nullable [] password) throws IOException {
        byte[] text = stream == null ? NOTHING : stream.readNBytes(LONGEST_CONFIGURATION + 1);
        if (text.length > LONGEST_CONFIGURATION) {
            throw new IOException("this is not a FerroHSM configuration: it is larger than 64 KiB");
        }
        ProviderConfig config = configuration(text);
        if (password == null || password.length == 0) {
            load(config, config != source.config() && config.pin().isPresent(), found -> byNobody(config, found));
        } else {
            load(config, true, found -> found.login(password.clone()));
            passwordDigest = Logins.digest(password);
        }
        configuration = text;
    }

    /** Logs in to the provider's token whoever answers {@code handler}. */
    void load(CallbackHandler handler) throws IOException {
        load(source.config(), true, found -> found.login(handler));
    }

    /** In the JCA, storing with another password than that of the load changes it, as {@code keytool -storepasswd} does. */
    void refuseOther(char @Nullable [] password) throws IOException {
        if (password == null
                || password.length == 0
                || passwordDigest.isEmpty()
                || passwordDigest.equals(Logins.digest(password))) {
            return;
        }
        throw new IOException(
                logins != null && logins.isRemote()
                        ? "a network client has no PIN to change: store the key store without a password"
                        : "a key store cannot change the token's PIN: use `ferrohsm token set-pin`. To store entries,"
                                + " pass the PIN or no password");
    }

    /** The text that the key store was loaded from. */
    byte[] configuration() {
        return configuration.clone();
    }

    /**
     * The token as that login sees it. A key store that was loaded without a PIN follows the provider's login.
     *
     * @throws IllegalStateException if nothing has been loaded
     */
    Token token() {
        Token current = token;
        Logins known = logins;
        if (current == null || known == null) {
            throw new IllegalStateException("the key store has not been loaded");
        }
        if (!personal && !current.isLoggedIn()) {
            current = known.present();
            token = current;
        }
        return current;
    }

    /** A PIN that is not right is told as the JCA tells it ({@link java.security.KeyStore#load(InputStream, char[])}). */
    static IOException failed(HsmException failure) {
        Exception mapped = Faults.of(failure);
        mapped.initCause(failure);
        if (mapped instanceof LoginException) {
            UnrecoverableKeyException unrecoverable = new UnrecoverableKeyException(mapped.getMessage());
            unrecoverable.initCause(mapped);
            return new IOException(mapped.getMessage(), unrecoverable);
        }
        return new IOException(mapped.getMessage(), mapped);
    }

    private void load(ProviderConfig config, boolean isPersonal, Way way) throws IOException {
        try {
            Logins found = config == source.config() ? source.logins() : source.logins(config);
            token = way.to(found);
            logins = found;
            personal = isPersonal;
            passwordDigest = "";
        } catch (HsmException e) {
            throw failed(e);
        } catch (LoginException e) {
            throw failed(Fault.USER_NOT_LOGGED_IN.because(String.valueOf(e.getMessage()), e));
        }
    }

    private Token byNobody(ProviderConfig config, Logins found) throws LoginException {
        Optional<PinSource> pin = config.pin();
        if (config == source.config() || found.isRemote()) {
            found.loginProvider();
        } else if (pin.isPresent()) {
            return found.login(pin.get());
        }
        CallbackHandler handler = source.callbackHandler();
        if (handler != null && !found.present().isLoggedIn()) {
            found.loginProvider(handler);
        }
        return found.present();
    }

    private ProviderConfig configuration(byte[] text) throws IOException {
        try {
            return text.length == 0 ? source.config() : ProviderConfig.ofStream(text, source.config());
        } catch (IllegalArgumentException e) {
            throw new IOException(e.getMessage(), e);
        }
    }
}
