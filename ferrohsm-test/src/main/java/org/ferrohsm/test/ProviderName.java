// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.test;

import java.security.Provider;
import java.security.Security;
import java.util.ArrayDeque;
import java.util.Deque;
import org.ferrohsm.jca.FerroHsmProvider;
import org.jspecify.annotations.Nullable;

/**
 * Lends the name {@code FerroHSM} in {@link Security} to test tokens. Java silently ignores a second provider of a name, so the
 * one that has it must be removed, and put back later.
 */
// Providers are maps, so equals would not tell two of them apart.
@SuppressWarnings("ReferenceEquality")
final class ProviderName {
    /** Who has the name, followed by those who get it back. */
    private static final Deque<Claim> CLAIMS = new ArrayDeque<>();

    private enum Kind {
        /** Registered without this class. */
        FOUND,
        /** A test token that keeps a real provider out of reach. */
        GUARD,
        REGISTERED
    }

    /** {@code thread} is the one whose test needs the name to itself. */
    private record Claim(
            Provider provider, Kind kind, @Nullable Thread thread) {}

    private ProviderName() {}

    /**
     * Gives the name to a test token.
     *
     * @param exclusive whether a test in another thread must not take it meanwhile
     */
    static synchronized void take(Provider provider, boolean exclusive) {
        Thread current = Thread.currentThread();
        for (Claim claim : CLAIMS) {
            if (claim.provider() != provider && claim.thread() != null && claim.thread() != current) {
                throw new IllegalStateException(
                        "the test token of the thread " + claim.thread().getName()
                                + " is registered, and a JVM has only one provider called FerroHSM: close that token first,"
                                + " and do not run tests that call register() in parallel");
            }
        }
        push(new Claim(provider, Kind.REGISTERED, exclusive ? current : null));
    }

    /** Gives the name to a test token if a real provider has it, or a token that only keeps one away. */
    static synchronized void guard(Provider provider) {
        Provider holder = holder();
        Claim first = CLAIMS.peek();
        boolean isReal = holder != null && !(holder instanceof FerroHsmProvider ours && ours.isOfTestToken());
        if (isReal || (first != null && first.provider() == holder && first.kind() == Kind.GUARD)) {
            push(new Claim(provider, Kind.GUARD, null));
        }
    }

    /** Returns the name to whoever had it before, if this provider has it. */
    static synchronized void giveBack(Provider provider) {
        Claim first = CLAIMS.peek();
        Provider holder = holder();
        boolean hasName = holder == provider || (holder == null && first != null && first.provider() == provider);
        CLAIMS.removeIf(claim -> claim.provider() == provider);
        if (hasName) {
            Claim next = CLAIMS.peek();
            replace(next == null ? null : next.provider());
        }
        while (!CLAIMS.isEmpty() && CLAIMS.element().kind() == Kind.FOUND) {
            CLAIMS.pop();
        }
    }

    private static void push(Claim claim) {
        Provider holder = holder();
        if (holder != null && CLAIMS.stream().noneMatch(other -> other.provider() == holder)) {
            CLAIMS.push(new Claim(holder, Kind.FOUND, null));
        }
        CLAIMS.removeIf(other -> other.provider() == claim.provider() && other.kind() == claim.kind());
        CLAIMS.push(claim);
        replace(claim.provider());
    }

    private static @Nullable Provider holder() {
        return Security.getProvider(FerroHsmProvider.NAME);
    }

    /** Keeps the position in the list, which decides what the provider is the default for. */
    private static void replace(@Nullable Provider next) {
        if (holder() == next) {
            return;
        }
        Provider[] all = Security.getProviders();
        int index = 0;
        while (index < all.length && !all[index].getName().equals(FerroHsmProvider.NAME)) {
            index++;
        }
        Security.removeProvider(FerroHsmProvider.NAME);
        if (next != null && Security.insertProviderAt(next, index + 1) < 0) {
            throw new IllegalStateException("another thread has just registered a provider called FerroHSM");
        }
    }
}
