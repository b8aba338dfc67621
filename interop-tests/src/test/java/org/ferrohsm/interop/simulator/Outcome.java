// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.interop.simulator;

import java.util.Locale;
import java.util.UUID;
import java.util.function.Supplier;
import org.ferrohsm.cli.output.ExitCode;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.store.api.StoreException;

/** How the product has answered a call or a command, and all that it has said. */
record Outcome(Kind kind, String text) {
    static final Outcome DONE = new Outcome(Kind.DONE, "");

    enum Kind {
        DONE,
        /** It needs approval. The text has the request's id. */
        WAITING,
        /** The caller may not do this, or has asked wrongly. */
        REFUSED,
        /** Something is wrong with the store, a place, an anchor or the node. */
        FAULT,
        IMPOSSIBLE
    }

    /** Makes a call, for which an exception is the refusal. */
    static Outcome of(Runnable call) {
        return from(() -> {
            call.run();
            return DONE;
        });
    }

    static Outcome from(Supplier<Outcome> call) {
        try {
            return call.get();
        } catch (HsmException e) {
            return e.request() == null
                    ? ofExit(ExitCode.of(e.fault()), e.fault() + ": " + e.getMessage())
                    : new Outcome(Kind.WAITING, "request " + e.request() + ": " + e.getMessage());
        } catch (StoreException e) {
            return new Outcome(Kind.FAULT, String.valueOf(e.getMessage()));
        }
    }

    static Outcome waiting(UUID request) {
        return new Outcome(Kind.WAITING, "request " + request);
    }

    static Outcome ofExit(ExitCode code, String text) {
        return new Outcome(
                switch (code) {
                    case OK -> Kind.DONE;
                    case APPROVAL_NEEDED -> Kind.WAITING;
                    case FAILED, DAMAGED, STORE_FULL, ANCHOR_AWAY -> Kind.FAULT;
                    default -> Kind.REFUSED;
                },
                text);
    }

    boolean isDone() {
        return kind == Kind.DONE;
    }

    boolean isWaiting() {
        return kind == Kind.WAITING;
    }

    boolean isFault() {
        return kind == Kind.FAULT;
    }

    /** The fault with which a call was refused. */
    String code() {
        return text.split(":", -1)[0];
    }

    /** All that was said, without what tells two twins apart anyway: ids, times and the numbers in their labels. */
    String anonymous() {
        return text.replaceAll("[0-9a-f-]{36}|[0-9a-f]{8,}|(?<=release)-\\d+|\\d\\d:\\d\\d:\\d\\d", "");
    }

    /** For what a step needs before it can begin. */
    Outcome required() {
        Impossible.unless(isDone(), toString());
        return this;
    }

    @Override
    public String toString() {
        return kind.name().toLowerCase(Locale.ROOT)
                + (isDone() || isWaiting() ? "" : ": " + text.strip().replace('\n', ' '));
    }
}
