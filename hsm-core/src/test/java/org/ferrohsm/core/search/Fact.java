// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.search;

import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import org.ferrohsm.core.call.MechanismCall;
import org.jspecify.annotations.Nullable;

/** Something that a program has: a key in the token, a wrapped key, or bytes. */
abstract class Fact {
    /** How it came about: the same on another token gives the like of it. */
    record Step(String call, List<Fact> from, Action action) {}

    /** Calls to a token; a refusal is thrown, and null says that they gave nothing. */
    @FunctionalInterface
    interface Action {
        @Nullable
        Fact run(World world, List<Fact> from);
    }

    private @Nullable Step step;

    /** What makes two of them the same. */
    abstract Object identity();

    final Step step() {
        return Objects.requireNonNull(step);
    }

    final void cameBy(Step how) {
        step = how;
    }

    static String hex(byte[] bytes) {
        return HexFormat.of().formatHex(bytes);
    }

    /** Bytes that the program has seen. */
    static final class Known extends Fact {
        final byte[] bytes;

        Known(byte[] bytes) {
            this.bytes = bytes;
        }

        @Override
        Object identity() {
            return hex(bytes);
        }
    }

    /** A wrapped key, or what encapsulates one. */
    static final class Form extends Fact {
        /** What unwraps it. */
        final MechanismCall opens;

        final byte[] bytes;

        /** The value of the key that opens it, by which the search leaves out what cannot succeed. */
        final String opener;

        /** Whether a private key is in it. */
        final boolean ofPrivateKey;

        private final String content;

        Form(MechanismCall opens, byte[] bytes, String opener, boolean ofPrivateKey, String content) {
            this.opens = opens;
            this.bytes = bytes;
            this.opener = opener;
            this.ofPrivateKey = ofPrivateKey;
            this.content = content;
        }

        Form(MechanismCall opens, byte[] bytes, Key by, Key key) {
            this(opens, bytes, by.opener(), !key.isSecret(), hex(key.value));
        }

        /** A wrapped key says nothing but the value. */
        static Object identity(long mechanism, Key by, Key key) {
            return List.of(mechanism, by.opener(), hex(key.value));
        }

        boolean isBy(long mechanism) {
            return opens.type() == mechanism;
        }

        @Override
        Object identity() {
            return List.of(opens.type(), opener, content);
        }
    }
}
