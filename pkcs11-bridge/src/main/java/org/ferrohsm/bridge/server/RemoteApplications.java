// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.bridge.server;

import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.IntSupplier;
import org.ferrohsm.bridge.DebugLog;
import org.ferrohsm.bridge.handler.Attachment;
import org.ferrohsm.bridge.handler.Resumption;
import org.ferrohsm.bridge.limit.User;
import org.ferrohsm.core.boot.HsmHost;
import org.ferrohsm.core.boot.HsmRuntime;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.quota.Quota;
import org.ferrohsm.core.session.Application;
import org.ferrohsm.core.session.RemoteClient;
import org.ferrohsm.wire.Call;
import org.jspecify.annotations.Nullable;

/**
 * The applications of network clients (docs/spec/remote.md, "The first call"). To reach one takes a valid credential of its client,
 * and its instance, which only the program knows.
 */
final class RemoteApplications {
    /** Programs that end without C_Finalize look like those that have lost their connections. */
    private static final int MOST_KEPT = 1024;

    private final HsmHost host;
    private final DebugLog log;
    private final Map<String, RemoteApplication> known = new HashMap<>();
    private final Map<RemoteApplication, Integer> holders = new HashMap<>();

    /** For each client, those without a connection, oldest first, with what will end them. */
    private final Map<String, Map<RemoteApplication, Future<?>>> kept = new HashMap<>();

    private @Nullable ScheduledThreadPoolExecutor timer;

    RemoteApplications(HsmHost host, DebugLog log) {
        this.host = host;
        this.log = log;
    }

    /**
     * Begins, joins or resumes an application, for the connection that this thread serves.
     *
     * @throws HsmException CRYPTOKI_NOT_INITIALIZED if there is none to join or resume, or the move is not the latest
     */
    Hold attach(RemoteClient client, AttachRequest request, User user, BooleanSupplier gone) {
        String key = client.id() + " " + request.who().instance();
        RemoteApplication earlier;
        RemoteApplication chosen;
        synchronized (this) {
            earlier = known.get(key);
            if (earlier != null && earlier.program.isRenewedBy(client)) {
                user.requireRecords();
            }
            chosen = earlier != null && goesOn(earlier, client, request)
                    ? earlier
                    : begin(key, client, request, user.quota());
            known.put(key, chosen);
            holders.merge(chosen, 1, Integer::sum);
            stopKeeping(chosen);
        }
        boolean resumed =
                chosen.equals(earlier) && (!request.joins() || request.who().resumes() != 0);
        try {
            chosen.program.connect(client, chosen.application.name());
            return new Hold(chosen, request.move(), resumed, chosen.equals(earlier) ? null : earlier, gone);
        } catch (RuntimeException e) {
            release(chosen, true);
            throw e;
        }
    }

    private static boolean goesOn(RemoteApplication earlier, RemoteClient client, AttachRequest request) {
        boolean usable = earlier.program.accepts(client) && !earlier.application.isClosed();
        if (request.joins() && request.who().resumes() == 0) {
            return usable && earlier.move() == request.move();
        }
        if (earlier.move() >= request.move()) {
            throw Fault.CRYPTOKI_NOT_INITIALIZED.because("this node has already seen a later move");
        }
        // A client that does not ask to resume cannot have been elsewhere if this is its very next move.
        long from = request.who().resumes() != 0 ? request.who().resumes() : request.move() - 1;
        if (!usable || !earlier.wasInUse(from)) {
            return false;
        }
        earlier.advanceTo(request.move());
        return request.joins() || earlier.isIdle();
    }

    private RemoteApplication begin(String key, RemoteClient client, AttachRequest request, Quota quota) {
        if (request.joins()) {
            throw Fault.CRYPTOKI_NOT_INITIALIZED.because("this node does not have the application");
        }
        return new RemoteApplication(key, host.runtime(), client, request, quota);
    }

    private void release(RemoteApplication left, boolean mayReturn) {
        Duration time = host.config().resumeTime();
        boolean keeps;
        synchronized (this) {
            if (holders.computeIfPresent(left, (application, count) -> count == 1 ? null : count - 1) != null) {
                return;
            }
            keeps = mayReturn
                    && !time.isZero()
                    && left.equals(known.get(left.key))
                    && left.application.hasSessionObjectsOrOperations();
            if (keeps) {
                kept.computeIfAbsent(left.program.id(), client -> new LinkedHashMap<>())
                        .put(left, timer().schedule(() -> expireOnTimer(left), time.toSeconds(), TimeUnit.SECONDS));
            } else {
                known.remove(left.key, left);
            }
        }
        if (keeps) {
            endOldestKept(left.program.id(), MOST_KEPT);
        } else {
            left.close();
        }
    }

    private boolean endOldestKept(String client, int allowed) {
        RemoteApplication oldest;
        synchronized (this) {
            Set<RemoteApplication> all = kept.getOrDefault(client, Map.of()).keySet();
            if (all.size() <= allowed) {
                return false;
            }
            oldest = all.iterator().next();
        }
        expire(oldest);
        return true;
    }

    /** Logs what fails, because the timer would drop it. */
    private void expireOnTimer(RemoteApplication application) {
        try {
            expire(application);
        } catch (RuntimeException | Error e) {
            log.dropped("ending a network client's application", e);
        }
    }

    /** Ends it, unless its program has just come back. */
    private void expire(RemoteApplication application) {
        synchronized (this) {
            if (!stopKeeping(application)) {
                return;
            }
            known.remove(application.key, application);
        }
        application.close();
    }

    private void end(RemoteApplication application) {
        synchronized (this) {
            stopKeeping(application);
            known.remove(application.key, application);
        }
        application.close();
    }

    private synchronized boolean stopKeeping(RemoteApplication application) {
        Map<RemoteApplication, Future<?>> all = kept.get(application.program.id());
        Future<?> ending = all == null ? null : all.remove(application);
        if (ending != null) {
            ending.cancel(false);
        }
        return ending != null;
    }

    private synchronized ScheduledThreadPoolExecutor timer() {
        if (timer == null) {
            timer = new ScheduledThreadPoolExecutor(1, task -> {
                Thread thread = new Thread(task, "kept-applications");
                thread.setDaemon(true);
                return thread;
            });
            timer.setRemoveOnCancelPolicy(true);
        }
        return timer;
    }

    /** One connection's hold on an application. */
    final class Hold implements Attachment {
        private final RemoteApplication held;
        private final long move;
        private final boolean resumed;
        private final BooleanSupplier gone;
        private @Nullable RemoteApplication replaced;
        private boolean mayReturn = true;

        private Hold(
                RemoteApplication held,
                long move,
                boolean resumed,
                @Nullable RemoteApplication replaced,
                BooleanSupplier gone) {
            this.replaced = replaced;
            this.held = held;
            this.move = move;
            this.resumed = resumed;
            this.gone = gone;
        }

        boolean hasResumed() {
            return resumed;
        }

        /** Ends or resumes the application of the earlier move, before the first call. False if one of its calls prevents that. */
        boolean takeOver() {
            endReplaced();
            return !resumed || held.resume(move);
        }

        private void endReplaced() {
            if (replaced != null) {
                RemoteApplications.this.end(replaced);
                replaced = null;
            }
        }

        /** Runs the calls of a frame, which a later move waits for. */
        int run(IntSupplier calls) {
            held.beginCall();
            try {
                return calls.getAsInt();
            } finally {
                held.endCall();
            }
        }

        /** Comes before each call. */
        void admit(Call call) {
            if (call == Call.C_Finalize || call == Call.C_CloseSession || call == Call.C_CloseAllSessions) {
                held.program.requireMayClose();
            }
            // A client's running programs come before those that may never return.
            while (held.application.quota().exceedsHalfOfMemory() && endOldestKept(held.program.id(), 0)) {}
        }

        /** Whether a later move has the application now. */
        boolean isSuperseded() {
            return held.move() != move;
        }

        /** The node itself closes the connection, so nothing is kept for the program's return. */
        void dismiss() {
            mayReturn = false;
        }

        @Override
        public HsmRuntime runtime() {
            return host.runtime();
        }

        @Override
        public Application application() {
            if (isSuperseded() || held.application.isClosed()) {
                throw Fault.CRYPTOKI_NOT_INITIALIZED.because("another thread has called C_Finalize, or has moved");
            }
            return held.application;
        }

        @Override
        public Resumption resumption() {
            return isSuperseded() ? Resumption.NONE : held.resumption();
        }

        @Override
        public OptionalLong slotEvent() {
            synchronized (held.watch) {
                return runtime().slots().seenBy(held.application.caller()).event(held.watch);
            }
        }

        @Override
        public boolean isAbandoned() {
            return gone.getAsBoolean() || isSuperseded();
        }

        @Override
        public void end() {
            try {
                application();
                RemoteApplications.this.end(held);
            } finally {
                leave();
            }
        }

        @Override
        public void leave() {
            endReplaced();
            held.program.disconnect();
            release(held, mayReturn);
        }
    }
}
