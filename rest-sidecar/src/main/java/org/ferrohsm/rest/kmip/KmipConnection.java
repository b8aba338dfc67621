// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.rest.kmip;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.security.cert.X509Certificate;
import java.util.Arrays;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import javax.net.ssl.SSLHandshakeException;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSocket;
import org.ferrohsm.rest.relay.Connection;
import org.ferrohsm.rest.relay.TlsListener;
import org.ferrohsm.rest.watch.ListenerMetrics.Refusal;

/** One KMIP client's connection. It may stay idle for any time, but a message that has begun must arrive and be read quickly. */
final class KmipConnection extends Connection {
    private final KmipServer server;

    KmipConnection(TlsListener listener, Socket socket, KmipServer server) {
        super(listener, socket);
        this.server = server;
    }

    @Override
    protected void serve(SSLSocket tls) throws IOException {
        tls.setWantClientAuth(true);
        tls.setEnabledCipherSuites(server.allowed(tls.getEnabledCipherSuites()));
        try {
            handshake(tls, "TLSv1.3", "TLSv1.2");
        } catch (SSLHandshakeException e) {
            server.failedHandshake(e);
            throw e;
        }
        Optional<X509Certificate> peer = peerOf(tls);
        String client;
        try {
            client = server.clientOf(server.credentialOf(peer));
        } catch (RuntimeException refusal) {
            metrics.refused(ResultReason.of(refusal) == ResultReason.GENERAL_FAILURE ? Refusal.DAEMON : Refusal.ATTACH);
            turnAway(tls, refusal);
            return;
        }
        if (!admit(client)) {
            turnAway(
                    tls,
                    ResultReason.GENERAL_FAILURE.because(
                            "the service has no room for another connection: see serve.connections"));
            return;
        }
        byte[] header = new byte[Ttlv.HEADER];
        // The certificate is checked for each message: a connection can outlast it.
        while (awaitMessage(tls.getInputStream(), header)
                && answerInTurn(tls, header, client, () -> server.credentialOf(peer))) {}
        goodbye(tls);
    }

    private static Optional<X509Certificate> peerOf(SSLSocket tls) {
        try {
            return Optional.of((X509Certificate) tls.getSession().getPeerCertificates()[0]);
        } catch (SSLPeerUnverifiedException none) {
            return Optional.empty();
        }
    }

    /** Gives the reason in the response to the first message, which has a stranger's time. A failed handshake could not say why. */
    private void turnAway(SSLSocket tls, RuntimeException refusal) throws IOException {
        allowAMoment();
        byte[] header = new byte[Ttlv.HEADER];
        fill(tls.getInputStream(), header, 0);
        answer(tls, header, () -> {
            throw refusal;
        });
        goodbye(tls);
    }

    /** Reads the first byte. False if the client should leave instead. */
    private boolean awaitMessage(InputStream in, byte[] header) throws IOException {
        beIdle();
        while (serves(false)) {
            // A read also answers TLS's own messages, so it can stall on a client that reads nothing.
            bePatient();
            if (read(in, header, 0, 1) == 1) {
                return true;
            }
        }
        return false;
    }

    /** A client's messages wait for a turn before they take memory, so that it cannot fill the heap. */
    private boolean answerInTurn(SSLSocket tls, byte[] header, String client, Supplier<String> credential)
            throws IOException {
        long began = beginCall();
        fill(tls.getInputStream(), header, 1);
        Semaphore turns = server.turnsOf(client);
        try {
            while (!turns.tryAcquire(1, TimeUnit.SECONDS)) {
                if (socket.isClosed() || !serves(false)) {
                    return false;
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
        try {
            return answer(tls, header, credential);
        } finally {
            turns.release();
            metrics.answered(nanos.getAsLong() - began);
        }
    }

    /** False if the header does not say where the next message begins. */
    private boolean answer(SSLSocket tls, byte[] header, Supplier<String> credential) throws IOException {
        Batch batch = server.newBatch(credential);
        byte[] request;
        try {
            request = Arrays.copyOf(header, Ttlv.sizeOfRequest(header));
        } catch (KmipException e) {
            send(tls, batch.refuse(e));
            return false;
        }
        try {
            fill(tls.getInputStream(), request, Ttlv.HEADER);
            // Each call to the daemon has serve.timeout.
            suspendDeadline();
            send(tls, batch.respond(request));
            return true;
        } finally {
            Arrays.fill(request, (byte) 0);
        }
    }

    private void send(SSLSocket tls, byte[] response) throws IOException {
        try {
            bePatient();
            tls.getOutputStream().write(response);
        } finally {
            Arrays.fill(response, (byte) 0);
        }
    }

    /** Reads on for a moment: closing with unread input would reset the connection before the client has the response. */
    private void goodbye(SSLSocket tls) throws IOException {
        allowAMoment();
        tls.shutdownOutput();
        byte[] scratch = new byte[1024];
        while (read(tls.getInputStream(), scratch, 0, scratch.length) > 0) {}
    }

    /** The deadline ends a stall, by closing the socket. */
    private static void fill(InputStream in, byte[] into, int from) throws IOException {
        for (int at = from; at < into.length; ) {
            at += read(in, into, at, into.length - at);
        }
    }

    /** 0 if nothing came within a second. */
    private static int read(InputStream in, byte[] into, int at, int most) throws IOException {
        try {
            int count = in.read(into, at, most);
            if (count < 0) {
                throw new EOFException("the client closed the connection");
            }
            return count;
        } catch (SocketTimeoutException e) {
            return 0;
        }
    }
}
