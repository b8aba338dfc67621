// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.rest.relay;

import java.io.IOException;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import javax.net.ssl.SSLSocket;
import org.ferrohsm.client.daemon.RelayConnection;
import org.ferrohsm.rest.http.Causes;
import org.ferrohsm.rest.watch.ListenerMetrics.Refusal;
import org.ferrohsm.wire.Remote;

/** Copies frames between one client and the daemon (docs/spec/remote.md). It reads their headers and flags, and never a call. */
public final class Relay extends Connection {
    /** What one TLS record holds. Longer frames pass in parts. */
    private static final int BUFFER = 16 << 10;

    /** Proxies close connections that carry no data, whatever TCP's keepalives say. */
    private static final long IDLE_BEAT = TimeUnit.SECONDS.toNanos(15);

    /** An idle client reads nothing, so more than its socket holds would end the connection. */
    private static final int MOST_IDLE_BEATS = 2000;

    /** How long a call may still take on a connection that has lost its place. */
    private static final int LAST_CALL_SECONDS = 20;

    private final DaemonAccess daemons;
    private final ByteBuffer buffer = ByteBuffer.allocate(BUFFER);

    /** Whether the client skips beats between its calls. */
    private boolean takesIdleBeats;

    /** Whether the client may have an operation that a move would lose. */
    private boolean stays;

    private Relay(TlsListener listener, Socket socket, DaemonAccess daemons) {
        super(listener, socket);
        this.daemons = daemons;
    }

    /** Relays to the daemon at one of these sockets. */
    public static TlsListener.Protocol to(List<Path> sockets, LongSupplier nanos) {
        DaemonAccess daemons = new DaemonAccess(sockets, nanos);
        return (listener, socket) -> new Relay(listener, socket, daemons);
    }

    @Override
    protected void serve(SSLSocket tls) throws IOException {
        try {
            handshake(tls, "TLSv1.3");
            ClientStream client = new ClientStream(tls);
            if (readFirstFrame(client)) {
                attachAndRelay(client);
            }
        } finally {
            Arrays.fill(buffer.array(), (byte) 0);
        }
    }

    private boolean readFirstFrame(ClientStream client) throws IOException {
        fill(client, buffer.clear().limit(Remote.HEADER));
        long size = frameSize();
        if (size > Remote.LONGEST_FIRST_FRAME) {
            metrics.refused(Refusal.FRAME);
            return false;
        }
        fill(client, buffer.limit((int) size));
        bePatient();
        takesIdleBeats = buffer.getInt(4) == 0 || (buffer.get(Remote.HEADER) & Remote.BEATS) != 0;
        if (!listener.serves(false)) {
            goodbye(client);
            return false;
        }
        return true;
    }

    private void attachAndRelay(ClientStream client) throws IOException {
        RelayConnection connected;
        try {
            connected = connect();
        } catch (IOException e) {
            log.say("refused a network client: " + Causes.of(e));
            metrics.refused(Refusal.DAEMON);
            goodbye(client);
            return;
        }
        try (RelayConnection daemon = connected) {
            try {
                daemon.write(buffer.flip());
                awaitAnswer(client, daemon);
            } finally {
                daemons.presented();
            }
            if (hasAnswerFlag(Remote.REFUSED)) {
                metrics.refused(Refusal.ATTACH);
            } else if (!admit(clientOf(daemon))) {
                goodbye(client);
                return;
            }
            passAnswer(client, daemon);
            while (isAdmitted() && awaitRequest(client, daemon) && relayCall(client, daemon)) {}
            if (isAdmitted()) {
                goodbye(client);
            }
        }
    }

    /** Whose connection this is, from the options of the answer to C_Attach. */
    private String clientOf(RelayConnection daemon) throws IOException {
        int end = (int) Math.min(Remote.HEADER + Integer.toUnsignedLong(buffer.getInt(4)), BUFFER);
        while (buffer.position() < end) {
            readOn(daemon);
        }
        return RelayConnection.clientIn(Arrays.copyOfRange(buffer.array(), Remote.HEADER, end));
    }

    private RelayConnection connect() throws IOException {
        daemons.awaitTurn();
        try {
            return daemons.connect(socket.getInetAddress().getHostAddress());
        } catch (IOException e) {
            daemons.presented();
            throw e;
        }
    }

    /** False if the client should leave instead. */
    private boolean awaitRequest(ClientStream client, RelayConnection daemon) throws IOException {
        beIdle();
        buffer.clear().limit(Remote.HEADER);
        long lastSent = nanos.getAsLong();
        int beats = 0;
        while (!client.read(buffer)) {
            if (!serves(stays) || !daemon.isAlive()) {
                return false;
            }
            if (takesIdleBeats && beats < MOST_IDLE_BEATS && nanos.getAsLong() - lastSent >= IDLE_BEAT) {
                lastSent = bePatient();
                client.beat();
                beats++;
                beIdle();
            }
        }
        return true;
    }

    /** False if the daemon has gone before it got the whole request. */
    private boolean relayCall(ClientStream client, RelayConnection daemon) throws IOException {
        long began = beginCall();
        fill(client, buffer);
        int number = buffer.getInt(0);
        int options = buffer.getInt(4);
        if (Integer.compareUnsigned(options, Remote.MOST_REQUEST_OPTIONS) > 0
                || Integer.compareUnsigned(buffer.getInt(8), Remote.LONGEST_REQUEST) > 0) {
            throw new IOException("the frame is too long");
        }
        long left = frameSize();
        fill(client, buffer.limit((int) Math.min(left, BUFFER)));
        stays = options > 0 && (buffer.get(Remote.HEADER) & Remote.STAY) != 0;
        boolean runs = serves(stays);
        if (!daemon.isAlive()) {
            return false;
        }
        while (left > 0) {
            left -= buffer.position();
            if (runs && !forward(daemon)) {
                return false;
            }
            wipe();
            bePatient();
            fill(client, buffer.limit((int) Math.min(left, BUFFER)));
        }
        if (!runs) {
            client.notRun(number);
            // A client that never leaves would otherwise keep the node from stopping.
            return serves(true);
        }
        awaitAnswer(client, daemon);
        stays |= hasAnswerFlag(Remote.RUNNING);
        passAnswer(client, daemon);
        metrics.answered(nanos.getAsLong() - began);
        return true;
    }

    private boolean forward(RelayConnection daemon) {
        try {
            daemon.write(buffer.flip());
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    /** Reads an answer's header and flags, and beats meanwhile. */
    private void awaitAnswer(ClientStream client, RelayConnection daemon) throws IOException {
        wipe();
        for (int reads = 0; buffer.position() <= Remote.HEADER; reads++) {
            if (!listener.serves(true) || (isDismissed() && reads >= LAST_CALL_SECONDS)) {
                // A call that only waits for approval is then answered as not run, and can wait on another node.
                daemon.shutdownOutput();
            }
            // Without beats the client leaves after a few seconds, and the deadline frees this thread.
            if (!daemon.read(buffer, 1) && daemons.isAlive()) {
                bePatient();
                client.beat();
            } else if (socket.isClosed()) {
                throw new IOException("the daemon does not answer");
            }
        }
    }

    private boolean hasAnswerFlag(int flag) {
        return (buffer.get(Remote.HEADER) & flag) != 0;
    }

    private void passAnswer(ClientStream client, RelayConnection daemon) throws IOException {
        long left = frameSize();
        while (true) {
            left -= buffer.position();
            bePatient();
            client.write(buffer);
            wipe();
            if (left <= 0) {
                return;
            }
            readOn(daemon);
        }
    }

    private void readOn(RelayConnection daemon) throws IOException {
        if (!daemon.read(buffer, (int) TimeUnit.NANOSECONDS.toSeconds(PATIENCE))) {
            throw new IOException("the daemon sent half an answer");
        }
    }

    private void goodbye(ClientStream client) throws IOException {
        allowAMoment();
        client.goodbye(buffer);
    }

    private long frameSize() {
        return Remote.HEADER + Integer.toUnsignedLong(buffer.getInt(4)) + Integer.toUnsignedLong(buffer.getInt(8));
    }

    /** The deadline ends a stall, by closing the socket. */
    private static void fill(ClientStream client, ByteBuffer into) throws IOException {
        while (into.hasRemaining()) {
            client.read(into);
        }
    }

    /** Frames carry plaintexts and credentials. */
    private void wipe() {
        Arrays.fill(buffer.array(), 0, buffer.position(), (byte) 0);
        buffer.clear();
    }
}
