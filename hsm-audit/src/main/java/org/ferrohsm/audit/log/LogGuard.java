// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.audit.log;

import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Function;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.store.api.StoreException;
import org.ferrohsm.store.api.StoreReader;
import org.ferrohsm.store.api.TokenStore;
import org.jspecify.annotations.Nullable;

/** Stops a process whose log has gone back, or is contradicted by an anchor, and reports why. */
final class LogGuard {

    private final TokenStore store;
    private final LongestHead longest;
    private final AtomicReference<@Nullable String> reported = new AtomicReference<>();
    private volatile Consumer<String> listener = reason -> {};
    private volatile Hold hold = Hold.NONE;

    /** The store's revision and the size of the longest head when the log was last found in order. */
    private record Confirmed(long revision, long size) {
        static final Confirmed NEVER = new Confirmed(TokenStore.NO_REVISION, -1);
    }

    private volatile Confirmed confirmed = Confirmed.NEVER;

    LogGuard(TokenStore store, LongestHead longest) {
        this.store = store;
        this.longest = longest;
    }

    void onStop(Consumer<String> listener) {
        this.listener = listener;
        String earlier = reported.get();
        if (earlier != null) {
            listener.accept(earlier);
        }
    }

    /** Fails unless {@code head} extends the longest that this process has seen. */
    void requireExtended(StoreReader tx, AuditHead head) {
        AuditHead lost = longest.accept(tx, head);
        if (lost != null) {
            throw refuseStore(LogHistory.wentBack(lost.count())
                    + ", or the log is damaged. If this lasts, follow docs/runbooks/history.md");
        }
    }

    /** Its cause tells callers that the whole store has failed, so that they do not skip one token or object as damaged. */
    HsmException refuseStore(String reason) {
        return refuse(
                Fault.DEVICE_ERROR.because(reason, new StoreException(StoreException.Kind.CONFLICT, reason, null)));
    }

    void appended(AuditHead head) {
        longest.accepted(head);
    }

    /** Reports the failure of a head that cannot be used. Uses under a lease fail too, until it is in order again. */
    HsmException refuse(HsmException failure) {
        confirmed = Confirmed.NEVER;
        report("no key can be used: " + failure.getMessage());
        return failure;
    }

    void impose(Hold next) {
        boolean wasHeld = !hold.isNone();
        hold = next;
        if (!next.isNone()) {
            report(next.summary() + ". " + Hold.WAY_OUT);
        } else if (wasHeld) {
            report("the store's other history is settled, and nothing waits for it any more");
        }
    }

    /** Stops all keys for the moment that it takes to find out what was lost. */
    void pause(String reason) {
        hold = Hold.ofAll(reason);
        report(reason + ". No key works until it is known what was lost");
    }

    Hold hold() {
        return hold;
    }

    /**
     * Runs {@code check} if, since it last passed, this process has seen new records and the store has changed. Only then can something that
     * it has learned have been undone.
     */
    void ifChanged(Function<StoreReader, AuditHead> check) {
        Confirmed last = confirmed;
        if (last.size == longest.size()) {
            return;
        }
        long recent = store.recentRevision();
        long revision = recent == TokenStore.NO_REVISION ? store.revision() : recent;
        if (revision != last.revision) {
            confirmed = store.read(tx -> new Confirmed(revision, check.apply(tx).count()));
        }
    }

    /** Another reader has found the log in order at this revision, so {@link #ifChanged} need not read it again. */
    void passedAt(long revision) {
        confirmed = new Confirmed(revision, confirmed.size);
    }

    private void report(String reason) {
        if (!reason.equals(reported.getAndSet(reason))) {
            listener.accept(reason);
        }
    }
}
