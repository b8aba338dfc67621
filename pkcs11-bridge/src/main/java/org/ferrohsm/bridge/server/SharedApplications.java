// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.bridge.server;

import java.security.SecureRandom;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.BooleanSupplier;
import org.ferrohsm.bridge.handler.Applications;
import org.ferrohsm.bridge.handler.Attachment;
import org.ferrohsm.bridge.handler.Introduction;
import org.ferrohsm.bridge.platform.Peer;
import org.ferrohsm.core.admin.Administration;
import org.ferrohsm.core.admin.local.SealedAdministration;
import org.ferrohsm.core.boot.HsmHost;
import org.ferrohsm.core.boot.HsmRuntime;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.quota.Quota;
import org.ferrohsm.core.session.Application;
import org.ferrohsm.core.session.Caller;
import org.ferrohsm.core.session.SlotWatch;
import org.ferrohsm.core.token.HandleSource;
import org.jspecify.annotations.Nullable;

/**
 * The applications of one store. Connections of one process that name the same instance hold the same application, so that
 * its threads need not wait for each other; nobody else can hold it.
 */
final class SharedApplications {

    private record Begun(Application application, SlotWatch watch) {}

    private final HsmHost host;
    private final ApplicationListener listener;
    private final Map<String, Shared> known = new HashMap<>();

    SharedApplications(HsmHost host, ApplicationListener listener) {
        this.host = host;
        this.listener = listener;
    }

    /** Those of the process at the other end of a connection, which may be {@code gone}. */
    Applications of(Peer peer, Caller.Privilege privilege, Quota quota, BooleanSupplier gone) {
        return listener.around(who -> attach(peer, privilege, quota, gone, who));
    }

    private Attachment attach(
            Peer peer, Caller.Privilege privilege, Quota quota, BooleanSupplier gone, Introduction who) {
        Hold hold = new Hold(share(peer, privilege, quota, who), gone);
        try {
            beginUnlessSealed(hold.shared);
        } catch (RuntimeException e) {
            // Without the lock, because the listener may wait for another application to end.
            hold.leave();
            throw e;
        }
        return hold;
    }

    private synchronized Shared share(Peer peer, Caller.Privilege privilege, Quota quota, Introduction who) {
        // Not a record: linking its hashCode would delay a new daemon's first answer by tens of milliseconds.
        String key = peer.pid() + " " + peer.uid() + " " + who.instance();
        Shared shared = who.instance().isEmpty() ? null : known.get(key);
        if (shared == null) {
            String program = listener.begins(who);
            shared = new Shared(key, new Caller(peer.account(), peer.pid(), program, privilege), quota, who);
            if (!who.instance().isEmpty()) {
                known.put(key, shared);
            }
        }
        shared.holders++;
        return shared;
    }

    private void close(Shared shared) {
        Begun begun = shared.begun;
        try {
            if (begun != null) {
                host.runtime().closeApplication(begun.application());
            }
        } finally {
            listener.ended(shared.who);
        }
    }

    private void beginUnlessSealed(Shared shared) {
        try {
            if (!host.isSealed()) {
                begin(shared);
            }
        } catch (HsmException e) {
            // This may have been the first read since the root key was rotated, and the client may bring a share.
            if (!host.isSealed()) {
                throw e;
            }
        }
    }

    private synchronized Begun begin(Shared shared) {
        Begun begun = shared.begun;
        if (begun == null) {
            requireRunning(shared);
            HsmRuntime runtime = host.runtime();
            SlotWatch watch = runtime.watchSlots(shared.caller);
            SecureRandom random = runtime.engines().random();
            begun = new Begun(
                    runtime.adopt(new Application(
                            shared.caller,
                            shared.quota,
                            shared.who.purpose(),
                            shared.who.settings(),
                            random,
                            new HandleSource(random))),
                    watch);
            shared.begun = begun;
        }
        return begun;
    }

    private static void requireRunning(Shared shared) {
        if (shared.ended) {
            throw Fault.CRYPTOKI_NOT_INITIALIZED.because("another thread has called C_Finalize");
        }
    }

    /** Forgets the application; true for the one caller that has to close it. */
    private synchronized boolean ends(Shared shared) {
        boolean first = !shared.ended;
        shared.ended = true;
        known.remove(shared.key, shared);
        return first;
    }

    private synchronized boolean isLast(Shared shared) {
        shared.holders--;
        return shared.holders == 0;
    }

    private static final class Shared {
        private final String key;
        private final Caller caller;
        private final Quota quota;
        private final Introduction who;

        /** Null if the client connected to a sealed daemon and has not called since. */
        private volatile @Nullable Begun begun;
        /** Guarded by the table of all. */
        private int holders;

        private volatile boolean ended;

        Shared(String key, Caller caller, Quota quota, Introduction who) {
            this.key = key;
            this.caller = caller;
            this.quota = quota;
            this.who = who;
        }
    }

    private final class Hold implements Attachment {
        private final Shared shared;
        private final BooleanSupplier gone;

        Hold(Shared shared, BooleanSupplier gone) {
            this.shared = shared;
            this.gone = gone;
        }

        @Override
        public OptionalLong slotEvent() {
            SlotWatch watch = begun().watch();
            synchronized (watch) {
                return runtime().slots().seenBy(shared.caller).event(watch);
            }
        }

        @Override
        public boolean isAbandoned() {
            return gone.getAsBoolean();
        }

        @Override
        public HsmRuntime runtime() {
            return host.runtime();
        }

        @Override
        public Application application() {
            requireRunning(shared);
            return begun().application();
        }

        @Override
        public Optional<Administration> whileSealed() {
            return host.isSealed()
                    ? Optional.of(new SealedAdministration(host, shared.caller).operations())
                    : Optional.empty();
        }

        private Begun begun() {
            Begun begun = shared.begun;
            return begun != null ? begun : begin(shared);
        }

        @Override
        public void end() {
            requireRunning(shared);
            leave();
            if (ends(shared)) {
                close(shared);
            }
        }

        @Override
        public void leave() {
            if (isLast(shared) && ends(shared)) {
                close(shared);
            }
        }
    }
}
