// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.bridge.server;

import java.io.IOException;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.ferrohsm.bridge.Bridge;
import org.ferrohsm.bridge.DebugLog;
import org.ferrohsm.bridge.handler.Handlers;
import org.ferrohsm.bridge.handler.Library;
import org.ferrohsm.bridge.limit.Throttle;
import org.ferrohsm.bridge.limit.User;
import org.ferrohsm.bridge.limit.Users;
import org.ferrohsm.bridge.platform.ClientStream;
import org.ferrohsm.bridge.platform.Descriptor;
import org.ferrohsm.bridge.platform.LibC;
import org.ferrohsm.bridge.platform.Mailbox;
import org.ferrohsm.bridge.platform.Peer;
import org.ferrohsm.bridge.platform.UnixStream;
import org.ferrohsm.core.admin.Release;
import org.ferrohsm.core.boot.DaemonSettings;
import org.ferrohsm.core.boot.HsmHost;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.quota.MemoryCharge;
import org.ferrohsm.core.session.Caller;
import org.ferrohsm.wire.Call;
import org.ferrohsm.wire.Protocol;
import org.jspecify.annotations.Nullable;

/** One connection, served by a thread of its own until either side ends it. */
final class Connection implements Runnable, RemoteConnection.Carrier {
    /** How long a client may take for its introduction, and for a frame that it has begun. */
    static final int PATIENCE_SECONDS = 30;
    /** How long a read blocks before the deadline is checked. */
    private static final int TICK_SECONDS = 5;

    /** What all connections share. */
    record Surroundings(
            HsmHost host,
            SharedApplications applications,
            RemoteApplications remoteApplications,
            Users users,
            Handlers handlers,
            DebugLog debug,
            ServerLog log,
            LongSupplier nanoTime) {
        static Surroundings of(
                HsmHost host,
                ApplicationListener listener,
                Users users,
                DebugLog debug,
                ServerLog log,
                LongSupplier nanoTime) {
            host.whenOpen(runtime -> runtime.auditLog().onRecord(users::recorded));
            return new Surroundings(
                    host,
                    new SharedApplications(host, listener),
                    new RemoteApplications(host, debug),
                    users,
                    new Handlers(),
                    debug,
                    log,
                    nanoTime);
        }
    }

    private final ClientStream stream;
    private final Peer peer;
    private final Caller.Privilege privilege;
    private User user;
    private final int idleSeconds;
    private final Surroundings around;
    private final boolean sharesMemory;
    private final MemoryCharge mailboxCharge;
    private @Nullable Mailbox mailbox;
    private volatile boolean stopped;
    private volatile boolean calling;
    private volatile boolean called;

    Connection(
            ClientStream stream,
            Peer peer,
            Caller.Privilege privilege,
            User user,
            DaemonSettings settings,
            Surroundings around) {
        this.stream = stream;
        this.peer = peer;
        this.privilege = privilege;
        this.user = user;
        this.idleSeconds = settings.idleSeconds();
        this.sharesMemory = settings.sharesMemory();
        this.mailboxCharge = user.quota().charge();
        this.around = around;
    }

    @Override
    public void run() {
        try {
            Optional<RemoteConnection> relayed;
            try (Throttle throttle = user.throttle(stream::hasEnded)) {
                relayed = serve(throttle);
                if (relayed.isPresent()) {
                    throttle.handOver();
                }
            }
            if (relayed.isPresent()) {
                relayed.get().serve(user.quota(), idleSeconds);
            }
        } catch (IOException | HsmException e) {
            around.debug().dropped("a connection", e);
            around.log().detail("closed a connection: " + e.getMessage());
        }
    }

    @Override
    public void chargeTo(User client) {
        client.connectRelayed();
        user.disconnect();
        user = client;
    }

    @Override
    public void calling(boolean now) {
        calling = now;
        if (now) {
            called = true;
        }
    }

    @Override
    public boolean isStopped() {
        return stopped;
    }

    /** Whether a call is being answered. */
    boolean isCalling() {
        return calling;
    }

    /** Whether a call has come since this was last asked. */
    boolean pollCalled() {
        boolean result = called;
        if (result) {
            called = false;
        }
        return result;
    }

    /** The client's process, 0 if it is not known. */
    long process() {
        return peer.pid();
    }

    /** Whether the client is a user other than {@code uid}. */
    boolean isOfAnother(long uid) {
        return peer.uid() != uid;
    }

    /** Returns early, with what goes on from there, if a relay hands the connection to a network client. */
    private Optional<RemoteConnection> serve(Throttle throttle) throws IOException {
        stream.timeout(idleSeconds == 0 ? TICK_SECONDS : Math.min(TICK_SECONDS, idleSeconds));
        Frames frames = new Frames(stream, around.nanoTime(), PATIENCE_SECONDS, user.quota());
        Library library = new Library(around.applications().of(peer, privilege, user.quota(), stream::hasEnded));
        library.sendNoticesTo(frames::notice);
        try {
            byte greeting = frames.greet();
            library.greetedBy(Release.of(greeting));
            Protocol protocol = Protocol.upTo(Byte.toUnsignedInt(greeting));
            Bridge bridge = new Bridge(library, around.handlers(), protocol, around.debug());
            Consumer<Call> admission = call -> {
                // Such a call is a whole operation, and the HTTP service answers its caller before it sends another.
                if (call == Call.C_Administer) {
                    frames.expectPause();
                }
                throttle.admit(call, !frames.skipped());
            };
            while (!(stopped && mailbox != null) && frames.next(library.isOpen() ? idleSeconds : PATIENCE_SECONDS)) {
                if (!library.isOpen() && mailbox == null && RemoteConnection.begins(frames)) {
                    return Optional.of(RemoteConnection.accept(frames, stream, around, this));
                }
                calling(true);
                int answer = call(frames, bridge, admission);
                throttle.suspend();
                answer(frames, answer, library);
                calling(false);
            }
            return Optional.empty();
        } finally {
            frames.close();
            try {
                library.leave();
            } finally {
                closeMailbox();
            }
        }
    }

    static int call(Frames frames, Bridge bridge, Consumer<Call> admission) {
        int answer = bridge.call(frames.message(), frames.length(), admission);
        if (answer < 0) {
            frames.reserve(-answer);
            answer = bridge.fetch(frames.message());
        }
        return answer;
    }

    private void answer(Frames frames, int answer, Library library) throws IOException {
        FrameOption option = frames.option();
        try (Descriptor passed = descriptorFor(option, library).orElse(null)) {
            frames.answer(answer, passed);
        }
        if (option == FrameOption.SWITCH && mailbox != null) {
            frames.switchTo(mailbox);
        }
    }

    private Optional<Descriptor> descriptorFor(FrameOption option, Library library) {
        if (!(stream instanceof UnixStream)) {
            return Optional.empty();
        }
        LibC libc = LibC.load();
        if (option == FrameOption.BELL) {
            return library.bell().flatMap(file -> Descriptor.forReading(libc, file));
        }
        return option == FrameOption.MEMORY ? openMailbox(libc) : Optional.empty();
    }

    /** It only saves time, so a user who is short of memory does without. */
    private Optional<Descriptor> openMailbox(LibC libc) {
        if (!sharesMemory || mailbox != null || user.quota().exceedsHalfOfMemory()) {
            return Optional.empty();
        }
        Optional<Descriptor> memory = Descriptor.forMailbox(libc);
        mailbox = memory.flatMap(made -> Mailbox.map(libc, made)).orElse(null);
        if (mailbox == null) {
            memory.ifPresent(Descriptor::close);
            return Optional.empty();
        }
        mailboxCharge.set(Mailbox.SIZE);
        return memory;
    }

    private void closeMailbox() {
        if (mailbox != null) {
            // When the daemon stops, the client has yet to read its last answer, and wipes the memory itself.
            mailbox.close(!stopped);
            mailboxCharge.release();
        }
    }

    /** Finishes the current call and accepts no more. */
    void stop() {
        stopped = true;
        stream.stop();
    }

    /** Ends it now. */
    void abort() {
        stream.abort();
    }

    /** Releases the connection's quota, after or instead of {@link #run}. */
    void close() {
        user.disconnect();
        stream.close();
    }
}
