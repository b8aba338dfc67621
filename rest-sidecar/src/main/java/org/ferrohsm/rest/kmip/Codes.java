// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.rest.kmip;

import java.util.Arrays;
import java.util.Optional;
import org.ferrohsm.core.admin.KmipOperations.Kind;
import org.ferrohsm.core.admin.KmipOperations.State;

/** KMIP's numbers for the daemon's kinds and states (KMIP 1.4, 9.1.3.2). */
final class Codes {
    static final int AES = 3;
    static final int RSA = 4;

    private Codes() {}

    static int objectType(Kind kind) {
        return switch (kind) {
            case SYMMETRIC_KEY -> 2;
            case PUBLIC_KEY -> 3;
            case PRIVATE_KEY -> 4;
            case SECRET_DATA -> 7;
        };
    }

    static Optional<Kind> kindOf(int objectType) {
        return Arrays.stream(Kind.values())
                .filter(kind -> objectType(kind) == objectType)
                .findFirst();
    }

    static Optional<Integer> algorithm(Kind kind) {
        return switch (kind) {
            case SYMMETRIC_KEY -> Optional.of(AES);
            case PUBLIC_KEY, PRIVATE_KEY -> Optional.of(RSA);
            case SECRET_DATA -> Optional.empty();
        };
    }

    static int state(State state) {
        return switch (state) {
            case PRE_ACTIVE -> 1;
            case ACTIVE -> 2;
            case DEACTIVATED -> 3;
            case COMPROMISED -> 4;
            case DESTROYED -> 5;
        };
    }

    static Optional<State> stateOf(int code) {
        return Arrays.stream(State.values())
                .filter(state -> state(state) == code)
                .findFirst();
    }
}
