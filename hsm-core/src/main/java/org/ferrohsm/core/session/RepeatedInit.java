// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.session;

import java.util.Objects;
import org.ferrohsm.core.call.MechanismCall;
import org.ferrohsm.core.call.OperationKind;
import org.ferrohsm.core.token.TokenAccess;
import org.jspecify.annotations.Nullable;

/**
 * Saves a round trip to a remote store. An Init that repeats the session's last one, while nothing is known to have changed, succeeds
 * at once and runs at the start of the next call, which has to ask the store anyway (ADR 19). The session guards it.
 */
public final class RepeatedInit {
    /** An Init's arguments, and the revision of the store at the time. */
    public record Init(OperationKind kind, MechanismCall call, long handle, long revision) {}

    private final TokenAccess access;
    private @Nullable Init last;
    private long keyVersion;
    private @Nullable Runnable deferred;

    RepeatedInit(TokenAccess access) {
        this.access = access;
    }

    /** Notes an Init that would succeed again. Other kinds can return an IV or take a signature, so they never repeat exactly. */
    public void succeeded(Init init, long version) {
        if (deferred == null && (init.kind == OperationKind.SIGN || init.kind == OperationKind.DECRYPT)) {
            last = init;
            keyVersion = version;
        }
    }

    /** Keeps {@code work} for the next call if {@code init} is a repetition, and returns whether it is. */
    public boolean defer(Init init, Runnable work) {
        boolean repeats = init.equals(last) && access.stillHas(init.handle, keyVersion);
        if (repeats) {
            deferred = work;
        }
        return repeats;
    }

    boolean isDeferred(OperationKind kind) {
        return deferred != null && last != null && last.kind == kind;
    }

    /** Runs the deferred Init of this kind, if there is one, and throws what it throws. */
    void run(OperationKind kind) {
        if (isDeferred(kind)) {
            Runnable work = Objects.requireNonNull(deferred);
            cancel(kind);
            work.run();
        }
    }

    void cancel(OperationKind kind) {
        if (last != null && last.kind == kind) {
            cancel();
        }
    }

    void cancel() {
        deferred = null;
        last = null;
    }
}
