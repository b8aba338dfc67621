// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.token;

import java.util.Arrays;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
import java.util.function.Function;
import org.ferrohsm.audit.record.Actor;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.profile.Profile;
import org.ferrohsm.core.profile.ProfileRules;
import org.ferrohsm.core.seal.RootKey;
import org.ferrohsm.core.secret.SecretBytes;
import org.ferrohsm.crypto.engine.ErrorState;
import org.jspecify.annotations.Nullable;

/** The login of one application to a token, with the keys and rules that apply. Other processes can end a login. */
final class LoginState {
    /** Drops what depended on a login, or on the token's earlier initialisation. */
    interface Listener {
        void loggedOut();

        void reinitialised();
    }

    /** {@code actor} is the application and, where one is known, the name of who logged in. */
    private record Login(Holder holder, byte[] mark, Actor actor, TokenKeys keys) {}

    /** The store's revision at which the login was valid, or nobody had logged in. */
    private record Noticed(long revision, @Nullable Login login) {}

    private final Actor actor;
    private final @Nullable Confinement confinement;
    private final UUID token;
    private final Transactions store;
    private final RootKey root;
    private final Slots slots;
    private final Function<Profile, ProfileRules> profiles;
    private final ErrorState errorState;
    private final Listener listener;
    private final AtomicLong logouts = new AtomicLong();

    /** Separate from the TokenAccess monitor: a logout holds that while it waits for sessions, which may be in {@link #notice}. */
    private final Object renewal = new Object();

    private volatile TokenKeys publicKeys;
    private volatile ProfileRules rules;
    private volatile @Nullable Login login;
    private volatile Noticed noticed = new Noticed(-1, null);

    LoginState(
            Actor actor,
            @Nullable Confinement confinement,
            UUID token,
            Transactions store,
            RootKey root,
            Slots slots,
            Function<Profile, ProfileRules> profiles,
            ErrorState errorState,
            Listener listener) {
        this.actor = actor;
        this.confinement = confinement;
        this.token = token;
        this.store = store;
        this.root = root;
        this.slots = slots;
        this.profiles = profiles;
        this.errorState = errorState;
        this.listener = listener;
        Initialisation present = slots.initialisation(token);
        publicKeys = TokenKeys.beforeLogin(root, token, present);
        rules = profiles.apply(present.profile());
    }

    @Nullable
    Holder holder() {
        notice();
        Login now = login;
        return now == null ? null : now.holder;
    }

    Actor actor() {
        Login now = login;
        return now == null ? actor : now.actor;
    }

    ProfileRules rules() {
        notice();
        return rules;
    }

    TokenKeys keys() {
        notice();
        Login now = login;
        return now == null ? publicKeys : now.keys;
    }

    /** Does not ask the store. */
    boolean hasLogin() {
        return login != null;
    }

    /** Passes on the keys, and whether they are a user's, without asking the store whether the login is still valid. */
    void withKnownKeys(BiConsumer<TokenKeys, Boolean> work) {
        Login now = login;
        work.accept(now == null ? publicKeys : now.keys, now != null && now.holder.role() == Role.USER);
    }

    byte[] mark(Holder holder) {
        return store.read(tx -> LoginMark.of(tx, token, holder));
    }

    void login(Holder holder, byte[] mark, Initialisation initialisation, SecretBytes tokenKey) {
        login = new Login(
                holder, mark, actor.as(holder.name()), TokenKeys.afterLogin(root, token, initialisation, tokenKey));
    }

    @SuppressWarnings("ReferenceEquality")
    void notice() {
        errorState.requireNone();
        if (confinement != null) {
            requireAdmitted(confinement.objection());
        }
        long revision = store.revision();
        Noticed last = noticed;
        if (last.revision != revision || last.login != login) {
            refresh(last, revision);
        }
    }

    /**
     * A remote client without a valid credential cannot even see public objects. Its login and handles stay, for a renewed credential
     * or a right that is given back, unless the client has been removed.
     */
    private void requireAdmitted(@Nullable HsmException objection) {
        if (objection != null) {
            endIfTakenAway(login, noticed, store.revision());
            throw Fault.USER_NOT_LOGGED_IN.because(String.valueOf(objection.getMessage()));
        }
    }

    @SuppressWarnings("ReferenceEquality")
    private void endIfTakenAway(@Nullable Login now, Noticed last, long revision) {
        if (now != null && !isValid(now, last, revision)) {
            synchronized (renewal) {
                if (login == now) {
                    logout();
                }
            }
        }
    }

    @SuppressWarnings("ReferenceEquality")
    private void refresh(Noticed last, long revision) {
        Initialisation present = slots.initialisation(token);
        if (!agree(present)) {
            synchronized (renewal) {
                renew(present);
            }
        }
        Login now = login;
        endIfTakenAway(now, last, revision);
        noticed = new Noticed(revision, login == now ? now : null);
    }

    @SuppressWarnings("ReferenceEquality")
    private boolean isValid(Login now, Noticed last, long revision) {
        return (last.login == now && store.isKnownUnchanged(last.revision, revision, LoginMark.name(now.holder)))
                || Arrays.equals(store.lookup(tx -> LoginMark.of(tx, token, now.holder)), now.mark);
    }

    private boolean agree(Initialisation present) {
        Login now = login;
        return present.equals(publicKeys.initialisation())
                && (now == null || present.equals(now.keys.initialisation()));
    }

    private void renew(Initialisation present) {
        if (!agree(present)) {
            logout();
            listener.reinitialised();
            rules = profiles.apply(present.profile());
            publicKeys = TokenKeys.beforeLogin(root, token, present);
        }
    }

    void logout() {
        Login before = login;
        login = null;
        logouts.incrementAndGet();
        listener.loggedOut();
        if (before != null) {
            before.keys.close();
        }
    }

    long logouts() {
        return logouts.get();
    }

    void close() {
        logout();
        publicKeys.close();
    }
}
