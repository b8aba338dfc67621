// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.spring;

import java.security.Provider;
import java.security.Security;
import java.util.Arrays;
import javax.security.auth.callback.CallbackHandler;
import javax.security.auth.callback.PasswordCallback;
import javax.security.auth.login.CredentialNotFoundException;
import javax.security.auth.login.LoginException;
import org.ferrohsm.jca.FerroHsmProvider;
import org.jspecify.annotations.Nullable;

/** The real token's provider, which is logged in and has the name {@code FerroHSM} until it is closed. */
final class RegisteredProvider implements AutoCloseable {
    private final FerroHsmProvider provider;
    private final @Nullable Provider replaced;

    RegisteredProvider(FerroHsmProperties properties) {
        replaced = Security.getProvider(FerroHsmProvider.NAME);
        if (replaced instanceof FerroHsmProvider other && other.isOfTestToken()) {
            throw new IllegalStateException("other tests of this JVM use a test token, but this application would open"
                    + " the real one: annotate its test with @WithTestToken, or run that test in a JVM of its own");
        }
        provider = (FerroHsmProvider) new FerroHsmProvider().configure(ProviderArgument.of(properties));
        try {
            provider.login(null, handler(properties));
        } catch (LoginException e) {
            provider.close();
            throw new IllegalStateException("cannot log in to the FerroHSM token: " + reason(e, properties), e);
        } catch (RuntimeException e) {
            provider.close();
            throw e;
        }
        register(provider);
    }

    FerroHsmProvider provider() {
        return provider;
    }

    private static @Nullable CallbackHandler handler(FerroHsmProperties properties) {
        String pin = properties.pin();
        // Spring leaves a placeholder without a value as it is, and each start would use up one of the PIN's tries.
        if (pin.matches("\\$\\{[\\w.-]+}")) {
            throw new IllegalArgumentException("ferrohsm.pin is " + pin + ", which has no value: set it");
        }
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

    // Providers are maps, so equals would not tell two of them apart.
    @SuppressWarnings("ReferenceEquality")
    @Override
    public void close() {
        if (Security.getProvider(FerroHsmProvider.NAME) == provider) {
            register(replaced);
        }
        provider.close();
    }
}
