// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.jca.token;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import javax.security.auth.callback.CallbackHandler;
import org.ferrohsm.client.Cryptoki;
import org.jspecify.annotations.Nullable;

/** One provider's way to its token, opened when something first needs it. */
public final class TokenSource {
    private final ProviderConfig config;
    private final @Nullable Supplier<Cryptoki> ofTest;
    private final Map<Map<String, String>, Hsm> open = new HashMap<>();
    private volatile @Nullable Logins logins;
    private volatile @Nullable CallbackHandler handler;

    /** The tokens of the machine's configuration. */
    public TokenSource(ProviderConfig config) {
        this(config, null);
    }

    private TokenSource(ProviderConfig config, @Nullable Supplier<Cryptoki> ofTest) {
        this.config = config;
        this.ofTest = ofTest;
    }

    /** The tokens of these applications, and no others. */
    public static TokenSource ofTest(Supplier<Cryptoki> applications) {
        return new TokenSource(ProviderConfig.DEFAULT, applications);
    }

    /** A source of the same kind with another configuration. */
    public TokenSource with(ProviderConfig other) {
        return new TokenSource(other, ofTest);
    }

    public boolean isOfTest() {
        return ofTest != null;
    }

    public ProviderConfig config() {
        return config;
    }

    /**
     * The provider's token, to make a key that belongs to whom the provider is logged in for.
     *
     * @throws org.ferrohsm.core.fault.HsmException if the core cannot be opened or the token is not there;
     *     USER_ANOTHER_ALREADY_LOGGED_IN if nothing says for whom of several people
     */
    public Token token() {
        return logins().toMakeKeys();
    }

    /** The provider's token, for digests, random numbers and public keys: nobody has to be logged in. */
    public Token publicToken() {
        return logins().toDoPublicThings();
    }

    /** Who is logged in to the provider's token. */
    public Logins logins() {
        Logins current = logins;
        if (current == null) {
            current = logins(config);
            config.pin().ifPresent(current::configure);
            logins = current;
        }
        return current;
    }

    /** The same for another configuration, such as a key store's; configurations with one core's settings share it. */
    public Logins logins(ProviderConfig other) {
        return hsm(other).logins(other);
    }

    /** Logs everybody out, and gives memory, threads and files back until something needs the token again. */
    public void logout() {
        List<Hsm> all;
        synchronized (open) {
            all = List.copyOf(open.values());
        }
        all.forEach(Hsm::logout);
        RecordCaches.clear();
    }

    /** Whom to ask for the PIN where a call names nobody; null for nobody. */
    public void setCallbackHandler(@Nullable CallbackHandler newHandler) {
        handler = newHandler;
    }

    public @Nullable CallbackHandler callbackHandler() {
        return handler;
    }

    private Hsm hsm(ProviderConfig wanted) {
        synchronized (open) {
            return open.computeIfAbsent(
                    wanted.core(), core -> ofTest == null ? Hsm.configured(core) : Hsm.ofTest(ofTest, core));
        }
    }
}
