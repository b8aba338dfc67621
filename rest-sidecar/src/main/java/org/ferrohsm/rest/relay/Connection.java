// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.rest.relay;

import java.io.IOException;
import java.net.Socket;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSocket;
import jdk.net.ExtendedSocketOptions;
import org.ferrohsm.rest.http.Causes;
import org.ferrohsm.rest.watch.ListenerMetrics;
import org.ferrohsm.rest.watch.ListenerMetrics.Refusal;
import org.ferrohsm.rest.watch.Log;

/** One connection of a {@link TlsListener}, with its deadline and its place. A subclass speaks the protocol. */
public abstract class Connection {
    /** For a stranger to show a credential, and for a goodbye. */
    private static final long MOMENT = TimeUnit.SECONDS.toNanos(5);

    /** For each part of a message that has begun, in either direction. */
    protected static final long PATIENCE = TimeUnit.SECONDS.toNanos(30);

    private static final int TICK_MILLIS = 1000;
    private static final int KEEPALIVE_SECONDS = 30;
    private static final int PROBE_SECONDS = 10;
    private static final int PROBES = 3;

    protected final TlsListener listener;
    protected final Socket socket;
    protected final ListenerMetrics metrics;
    protected final Log log;
    protected final LongSupplier nanos;

    private volatile long deadline;
    private volatile boolean hasDeadline = true;
    private volatile boolean admitted;
    private volatile boolean dismissed;
    private volatile boolean calling;
    private volatile long lastCall;

    protected Connection(TlsListener listener, Socket socket) {
        this.listener = listener;
        this.socket = socket;
        this.metrics = listener.metrics;
        this.log = listener.log;
        this.nanos = listener.nanos;
        this.lastCall = nanos.getAsLong();
        this.deadline = lastCall + MOMENT;
    }

    /** Serves the connection until it ends. It has had no handshake yet. */
    protected abstract void serve(SSLSocket tls) throws IOException;

    final void run(SSLContext context) {
        try {
            socket.setTcpNoDelay(true);
            socket.setKeepAlive(true);
            socket.setOption(ExtendedSocketOptions.TCP_KEEPIDLE, KEEPALIVE_SECONDS);
            socket.setOption(ExtendedSocketOptions.TCP_KEEPINTERVAL, PROBE_SECONDS);
            socket.setOption(ExtendedSocketOptions.TCP_KEEPCOUNT, PROBES);
            serve((SSLSocket) context.getSocketFactory().createSocket(socket, null, true));
        } catch (IOException e) {
            // Clients come and go, and balancers connect only to look.
            if (e instanceof SSLException && !admitted && !socket.isClosed()) {
                metrics.refused(Refusal.TLS);
            }
        }
    }

    /** If the client stalls, this ends only when the socket is closed. Afterwards, a read times out after a second. */
    protected static void handshake(SSLSocket tls, String... protocols) throws IOException {
        tls.setEnabledProtocols(protocols);
        tls.startHandshake();
        tls.setSoTimeout(TICK_MILLIS);
    }

    /** The daemon has accepted this connection's credential. False if there is no place for it. */
    protected final boolean admit(String client) {
        admitted = listener.admit(this, client);
        return admitted;
    }

    protected final boolean isAdmitted() {
        return admitted;
    }

    /** Whether a call is run, which is {@code staying} if a move would lose an operation. */
    protected final boolean serves(boolean staying) {
        return !dismissed && listener.serves(staying);
    }

    /** Its place has gone to another client. It ends as it would on a stopping node. */
    final void dismiss() {
        dismissed = true;
    }

    final boolean isDismissed() {
        return dismissed;
    }

    /** Returns the time. */
    protected final long beginCall() {
        lastCall = bePatient();
        calling = true;
        return lastCall;
    }

    /** No deadline runs until the next one is set. */
    protected final void beIdle() {
        hasDeadline = false;
        calling = false;
    }

    final boolean isCalling() {
        return calling;
    }

    final long lastCall() {
        return lastCall;
    }

    /** Returns the time. */
    protected final long bePatient() {
        return allow(PATIENCE);
    }

    protected final void allowAMoment() {
        allow(MOMENT);
    }

    /** For a wait that has a limit of its own. */
    protected final void suspendDeadline() {
        hasDeadline = false;
    }

    private long allow(long time) {
        long now = nanos.getAsLong();
        deadline = now + time;
        hasDeadline = true;
        return now;
    }

    final void closeIfOverdue() {
        if (hasDeadline && nanos.getAsLong() - deadline > 0) {
            drop(Refusal.TIMEOUT);
        }
    }

    final void drop(Refusal reason) {
        if (!admitted && !socket.isClosed()) {
            metrics.refused(reason);
        }
        close();
    }

    /** Closes the socket below TLS, which never blocks. */
    final void close() {
        try {
            socket.close();
        } catch (IOException e) {
            log.say("cannot close a client's connection: " + Causes.of(e));
        }
    }
}
