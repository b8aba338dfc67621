// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.spring;

import java.security.Provider;
import java.security.Security;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import javax.security.auth.callback.CallbackHandler;
import javax.security.auth.callback.PasswordCallback;
import javax.security.auth.login.CredentialNotFoundException;
import javax.security.auth.login.LoginException;
import org.ferrohsm.jca.FerroHsmProvider;
import org.jspecify.annotations.Nullable;
import org.springframework.core.env.Environment;

/**
 * The real token's provider, which is logged in and has the name {@code FerroHSM} until it is closed. Contexts that run in one JVM
 * must have the same token, because calls by that name cannot tell them apart.
 */
// Providers are maps, so equals would not tell two of them apart.
@SuppressWarnings("ReferenceEquality")
final class RegisteredProvider implements AutoCloseable {
    /**
     * The provider's property that identifies its token, and is empty once its context has closed. Applications in one
     * server have their own copies of this class, but see each other's providers, and share this interned string as a lock.
     */
    private static final String TOKEN = "SpringContextToken";

    private static final List<RegisteredProvider> OPEN = new ArrayList<>();

    private final FerroHsmProvider provider;
    private @Nullable Provider replaced;

    RegisteredProvider(Environment environment) {
        FerroHsmProperties properties = FerroHsmProperties.of(environment);
        if (!properties.namesPinSource()) {
            WrittenValues.checkPin(environment);
        }
        synchronized (TOKEN.intern()) {
            replaced = Security.getProvider(FerroHsmProvider.NAME);
            if (replaced instanceof FerroHsmProvider other && other.isOfTestToken()) {
                throw new IllegalStateException(
                        "other tests of this JVM use a test token, but this application would open"
                                + " the real one: annotate its test with @WithTestToken, or run that test in a JVM of its own");
            }
            provider = (FerroHsmProvider) new FerroHsmProvider().configure(ProviderArgument.of(properties));
            try {
                String token = identity(properties);
                requireSame(token, replaced == null ? "" : replaced.getProperty(TOKEN, ""));
                provider.login(null, handler(properties));
                provider.put(TOKEN, token);
            } catch (LoginException e) {
                provider.close();
                throw new IllegalStateException("cannot log in to the FerroHSM token: " + reason(e, properties), e);
            } catch (RuntimeException e) {
                provider.close();
                throw e;
            }
            register(provider);
            OPEN.add(this);
        }
    }

    FerroHsmProvider provider() {
        return provider;
    }

    /** A copy of a store has the same serial numbers, and another client's file has other rights. A store's URL can have a password. */
    private String identity(FerroHsmProperties properties) {
        Map<String, String> settings = properties.settings();
        return provider.status().serial() + "/"
                + Objects.hash(settings.get("store"), settings.get("remote"), settings.get("daemon.socket"));
    }

    private void requireSame(String token, String other) {
        if (!other.isEmpty() && !other.equals(token)) {
            throw new IllegalStateException(
                    "another Spring context of this JVM uses another token, or other settings for"
                            + " store, remote or daemon.socket, and a JVM has only one provider called FerroHSM. To use the token "
                            + provider.status().label() + ", close that context first, use another JVM, or declare a"
                            + " FerroHsmProvider bean, which is not registered, and pass it to getInstance");
        }
    }

    private static @Nullable CallbackHandler handler(FerroHsmProperties properties) {
        String pin = properties.pin();
        return pin.isEmpty() || properties.namesPinSource()
                ? null
                : callbacks -> ((PasswordCallback) callbacks[0]).setPassword(pin.toCharArray());
    }

    private static String reason(LoginException failure, FerroHsmProperties properties) {
        return properties.pin().isEmpty() && failure instanceof CredentialNotFoundException
                ? "set ferrohsm.pin to env:NAME or file:PATH"
                : String.valueOf(failure.getMessage());
    }

    /** Keeps the position in the list, which decides what the provider is the default for. */
    private static void register(@Nullable Provider next) {
        int position = 1
                + Arrays.stream(Security.getProviders())
                        .map(Provider::getName)
                        .toList()
                        .indexOf(FerroHsmProvider.NAME);
        Security.removeProvider(FerroHsmProvider.NAME);
        if (next != null) {
            // Position 0 is the end.
            Security.insertProviderAt(next, position);
        }
    }

    /** Contexts close in any order, and a closed provider must not get the name back: it would log in again. */
    @Override
    public void close() {
        synchronized (TOKEN.intern()) {
            OPEN.remove(this);
            provider.put(TOKEN, "");
            for (RegisteredProvider later : OPEN) {
                if (later.replaced == provider) {
                    later.replaced = replaced;
                }
            }
            if (Security.getProvider(FerroHsmProvider.NAME) == provider) {
                register(replaced == null || "".equals(replaced.getProperty(TOKEN)) ? null : replaced);
            }
        }
        provider.close();
    }
}
