// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.jca.token;

import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import javax.security.auth.callback.CallbackHandler;
import javax.security.auth.login.LoginException;
import org.ferrohsm.client.Cryptoki;
import org.ferrohsm.client.TestPins;
import org.ferrohsm.client.TokenInSlot;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;
import org.jspecify.annotations.Nullable;

/**
 * Who is logged in to one token through one provider. Each person has a login of their own, which their key stores and keys
 * carry. The provider itself may have one too: it serves what names no key store, such as generators.
 */
public final class Logins {
    private static final Set<Fault> PIN_REFUSED = EnumSet.of(Fault.PIN_INCORRECT, Fault.PIN_LOCKED);

    private final Supplier<Cryptoki> applications;
    private final long slot;
    private final String serial;
    private final boolean isRemote;
    private final Map<String, Token> people = new ConcurrentHashMap<>();
    private final Token nobody;
    private volatile @Nullable Token provider;
    private volatile @Nullable PinSource configured;
    private volatile boolean loggedOut;

    /** Digest of the configured PIN that the token has refused. */
    private volatile String refused = "";

    /** Digest of a PIN file with several lines, of which the token has accepted the first. */
    private volatile String withNote = "";

    /** {@code first} is one of the applications, in which nobody logs in. */
    Logins(Supplier<Cryptoki> applications, Cryptoki first, TokenInSlot token, boolean isRemote) {
        this.isRemote = isRemote;
        this.configured = isRemote ? PinSource.UNNEEDED : null;
        this.applications = applications;
        this.slot = token.slot();
        this.serial = token.serial();
        this.nobody = new Token(applications, first, slot);
    }

    /** Whether the token is on another machine, which takes the client's credential instead of a PIN. */
    public boolean isRemote() {
        return isRemote;
    }

    /** Recognises a PIN again within this process. The array stays the caller's. */
    public static String digest(char[] pin) {
        try (GivenPin given = GivenPin.of(pin.clone())) {
            return given.digest();
        }
    }

    /** Says where the provider's own PIN is, which is read when a key is to be made and nobody has logged out. */
    void configure(PinSource source) {
        configured = source;
    }

    /**
     * The login of whoever gives {@code pin}, which is wiped. Silent if they are logged in by it.
     *
     * @throws HsmException PIN_INCORRECT, PIN_LOCKED and the like
     */
    public Token login(char[] pin) {
        try (GivenPin given = GivenPin.of(pin)) {
            return login(given);
        }
    }

    /** The login of whom {@code handler} asks for the PIN. One that has given it is not asked again. */
    public Token login(CallbackHandler handler) throws LoginException {
        for (Token person : people.values()) {
            if (person.hasAsked(handler)) {
                return person;
            }
        }
        Token person = login(PinPrompt.ask(handler));
        person.noteAsked(handler);
        return person;
    }

    /** The login of whoever's PIN a configuration names. */
    public Token login(PinSource source) throws LoginException {
        try (PinSource.Given given = source.read(System.getenv())) {
            return login(source, given);
        }
    }

    /** The whole file comes first, since a PIN may have line breaks. The command takes the first line, so that is the second guess. */
    private Token login(PinSource source, PinSource.Given given) {
        GivenPin allLines = given.allLines().orElse(null);
        if (allLines == null || withNote.equals(given.digest())) {
            return login(given.pin());
        }
        try {
            return login(allLines);
        } catch (HsmException e) {
            if (e.fault() != Fault.PIN_INCORRECT) {
                throw e;
            }
            if (!allLines.isNamed() && nobody.isFinalTry()) {
                throw Fault.PIN_INCORRECT.because(
                        "one more wrong PIN would lock the token, and " + source
                                + " has several lines: leave only the PIN in it",
                        e);
            }
        }
        Token token = login(given.pin());
        withNote = given.digest();
        return token;
    }

    private Token login(GivenPin given) {
        if (TestPins.withheldFrom(serial).stream()
                .anyMatch(pin -> digest(pin.toCharArray()).equals(given.digest()))) {
            throw Fault.FUNCTION_REJECTED.because("this is the PIN of an open test token, so it was not sent to a"
                    + " real token: use the test token's provider() or register(), or give it another PIN");
        }
        return people.compute(given.person(), (person, known) -> {
            Token token = known != null ? known : new Token(applications, applications.get(), slot);
            token.login(given);
            return token;
        });
    }

    /** Logs the provider itself in by its configured PIN, if there is one. */
    public void loginProvider() throws LoginException {
        PinSource source = configured;
        if (source != null && !isIn(provider)) {
            provider = login(source);
            loggedOut = false;
        }
    }

    /**
     * Logs the provider itself in by the PIN that {@code handler} gives; silent if it is logged in for the same person.
     *
     * @throws HsmException USER_ANOTHER_ALREADY_LOGGED_IN if it is logged in for another; PIN_INCORRECT and the like
     */
    public void loginProvider(CallbackHandler handler) throws LoginException {
        Token present = provider;
        if (present == null || !present.isLoggedIn()) {
            provider = login(handler);
            loggedOut = false;
        } else if (!present.hasAsked(handler)) {
            try (GivenPin given = GivenPin.of(PinPrompt.ask(handler))) {
                requireSame(present, given);
            }
        }
    }

    /** The PIN that all share who have no name has been given before: it is not looked at again. */
    private void requireSame(Token present, GivenPin given) {
        if (people.get(given.person()) != present) {
            throw Fault.USER_ANOTHER_ALREADY_LOGGED_IN.because(
                    "the provider is logged in as somebody else: log out first, or load a key store with this PIN,"
                            + " which has a login of its own");
        }
        if (given.isNamed()) {
            present.login(given);
        }
    }

    /**
     * The login by which keys are made that name no key store: the provider's own, else the only one there is.
     *
     * @throws HsmException USER_ANOTHER_ALREADY_LOGGED_IN if several people could be meant
     */
    Token toMakeKeys() {
        Token own = provider;
        if (own == null || !own.isLoggedIn()) {
            own = loggedIn(configured);
        }
        List<Token> in = own != null ? List.of(own) : people();
        if (in.size() > 1) {
            throw Fault.USER_ANOTHER_ALREADY_LOGGED_IN.because(
                    "several people are logged in through this provider, so the key's owner is ambiguous: store it with KeyStore.setKeyEntry, use a provider object for"
                            + " each of them, or log the provider itself in (AuthProvider.login, or pin = in its configuration)");
        }
        return in.isEmpty() ? nobody : in.get(0);
    }

    /** The login that anybody may use for what needs none. */
    Token toDoPublicThings() {
        Token own = provider;
        return own != null && own.isLoggedIn() ? own : nobody;
    }

    /** The login of who gives no PIN: the provider's own, else the only one there is, else none. */
    public Token present() {
        Token own = provider;
        if (own != null && own.isLoggedIn()) {
            return own;
        }
        List<Token> in = people();
        return in.size() == 1 ? in.get(0) : nobody;
    }

    /** Logs everybody out. Keys of the token serve again after their person's next login; session keys are gone. */
    void logout() {
        loggedOut = true;
        provider = null;
        people.values().forEach(Token::logout);
        nobody.logout();
    }

    private List<Token> people() {
        return people.values().stream().filter(Token::isLoggedIn).toList();
    }

    /** The login by a configured PIN that nobody has asked for; one that the token has refused would soon lock it. */
    private @Nullable Token loggedIn(@Nullable PinSource source) {
        if (source == null || loggedOut) {
            return null;
        }
        try (PinSource.Given pin = source.read(System.getenv())) {
            if (refused.equals(pin.digest())) {
                throw Fault.PIN_INCORRECT.because(
                        "the token has already refused the configured PIN; correct it and try again");
            }
            provider = loginOnce(source, pin);
            return provider;
        } catch (LoginException e) {
            if (people().isEmpty()) {
                throw Fault.USER_NOT_LOGGED_IN.because(String.valueOf(e.getMessage()), e);
            }
            return null;
        }
    }

    private Token loginOnce(PinSource source, PinSource.Given pin) {
        try {
            return login(source, pin);
        } catch (HsmException e) {
            if (PIN_REFUSED.contains(e.fault())) {
                refused = pin.digest();
            }
            throw e;
        }
    }

    private static boolean isIn(@Nullable Token token) {
        return token != null && token.isLoggedIn();
    }
}
