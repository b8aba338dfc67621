// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.bridge.server;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.function.LongSupplier;
import org.ferrohsm.bridge.Bridge;
import org.ferrohsm.bridge.DebugLog;
import org.ferrohsm.bridge.handler.Handlers;
import org.ferrohsm.bridge.handler.Library;
import org.ferrohsm.bridge.platform.Peer;
import org.ferrohsm.bridge.platform.UnixStream;
import org.ferrohsm.core.boot.DaemonSettings;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.wire.Protocol;
import org.jspecify.annotations.Nullable;

/** One connection, served by a thread of its own until either side ends it. */
final class Connection implements Runnable {
    /** How long a client may take for its introduction, and for a frame that it has begun. */
    private static final int PATIENCE_SECONDS = 30;
    /** The most that one read waits before the clock is looked at. */
    private static final int TICK_SECONDS = 5;

    /** What all connections share. */
    record Surroundings(
            SharedApplications applications, Handlers handlers, DebugLog debug, ServerLog log, LongSupplier nanoTime) {}

    private final UnixStream stream;
    private final AllowList allowed;
    private final int idleSeconds;
    private final Surroundings around;
    private volatile boolean calling;
    private volatile boolean called;
    private volatile @Nullable Peer served;

    Connection(UnixStream stream, AllowList allowed, DaemonSettings settings, Surroundings around) {
        this.stream = stream;
        this.allowed = allowed;
        this.idleSeconds = settings.idleSeconds();
        this.around = around;
    }

    @Override
    public void run() {
        try (UnixStream open = stream) {
            Peer peer = open.peer();
            if (allowed.permits(peer)) {
                serve(peer);
            } else {
                turnAway();
                around.log().say("refused process " + peer.pid() + " of user " + peer.uid() + ": see daemon.allow");
            }
        } catch (IOException | HsmException e) {
            around.log().detail("ended a connection: " + e.getMessage());
        }
    }

    /** Reads what the client says first, so that it finds a clean end: a connection that breaks means a daemon in trouble. */
    private void turnAway() throws IOException {
        stream.timeout(TICK_SECONDS);
        stream.receive(ByteBuffer.allocateDirect(1));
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
        Peer peer = served;
        return peer == null ? 0 : peer.pid();
    }

    /** Whether somebody else than {@code user} is served. */
    boolean isOfAnother(long user) {
        Peer peer = served;
        return peer != null && peer.uid() != user;
    }

    private void serve(Peer peer) throws IOException {
        served = peer;
        stream.timeout(idleSeconds == 0 ? TICK_SECONDS : Math.min(TICK_SECONDS, idleSeconds));
        Frames frames = new Frames(stream, around.nanoTime(), PATIENCE_SECONDS);
        Library library = new Library(around.applications().of(peer, allowed.privilege(peer), stream::hasEnded));
        try {
            Protocol protocol = frames.greet();
            Bridge bridge = new Bridge(library, around.handlers(), protocol, around.debug());
            while (frames.next(library.isOpen() ? idleSeconds : PATIENCE_SECONDS)) {
                answer(frames, bridge);
            }
        } finally {
            frames.wipe();
            library.leave();
        }
    }

    private void answer(Frames frames, Bridge bridge) throws IOException {
        calling = true;
        called = true;
        int answer = bridge.call(frames.message(), frames.length());
        if (answer < 0) {
            frames.reserve(-answer);
            answer = bridge.fetch(frames.message());
        }
        frames.answer(answer);
        calling = false;
    }

    /** Lets the call that is running end and be answered, and no other begin. */
    void stop() {
        stream.stop();
    }

    /** Ends it now. */
    void abort() {
        stream.abort();
    }

    /** Ends it before it has run. */
    void close() {
        stream.close();
    }
}
