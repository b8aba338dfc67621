// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.client.remote;

import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.security.cert.X509Certificate;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLEngineResult;
import javax.net.ssl.SSLEngineResult.HandshakeStatus;
import javax.net.ssl.SSLException;

/** TLS over a {@link TcpLink}. An SSLSocket would not do: its writes to a frozen node never end. */
final class TlsLink implements AutoCloseable {
    private final TcpLink tcp;
    private final SSLEngine engine;
    private final ByteBuffer outgoing;
    private final ByteBuffer incoming;

    /** Decrypted and not yet read. */
    private final ByteBuffer plain;

    /** Takes the link over, and finishes the handshake that the engine has begun. */
    TlsLink(TcpLink tcp, SSLEngine engine) throws IOException {
        this.tcp = tcp;
        this.engine = engine;
        outgoing = ByteBuffer.allocate(engine.getSession().getPacketBufferSize());
        incoming = ByteBuffer.allocate(engine.getSession().getPacketBufferSize());
        plain = ByteBuffer.allocate(engine.getSession().getApplicationBufferSize())
                .flip();
        try {
            handshake();
        } catch (IOException | RuntimeException e) {
            tcp.close();
            throw e;
        }
    }

    private void handshake() throws IOException {
        respond();
        while (engine.getHandshakeStatus() != HandshakeStatus.NOT_HANDSHAKING) {
            receiveRecord();
        }
    }

    /** The node's, with its own certificate first. */
    List<X509Certificate> chain() throws SSLException {
        return Stream.of(engine.getSession().getPeerCertificates())
                .map(X509Certificate.class::cast)
                .toList();
    }

    void write(ByteBuffer... parts) throws IOException {
        do {
            requireOpen(engine.wrap(parts, outgoing.clear()));
            tcp.write(outgoing.flip());
        } while (parts.length > 0 && parts[parts.length - 1].hasRemaining());
    }

    /** Reads exactly {@code length} bytes. An announced length is not trusted, so the array grows only as bytes arrive. */
    byte[] read(int length) throws IOException {
        byte[] bytes = new byte[Math.min(length, plain.capacity())];
        for (int got = 0; got < length; ) {
            while (!plain.hasRemaining()) {
                receiveRecord();
            }
            if (got == bytes.length) {
                byte[] smaller = bytes;
                bytes = Arrays.copyOf(smaller, (int) Math.min(length, 2L * got));
                Arrays.fill(smaller, (byte) 0);
            }
            int count = Math.min(plain.remaining(), bytes.length - got);
            plain.get(bytes, got, count);
            Arrays.fill(plain.array(), plain.position() - count, plain.position(), (byte) 0);
            got += count;
        }
        return bytes;
    }

    /** Whether there is something to read, without waiting for it. */
    boolean hasInput() throws IOException {
        while (!plain.hasRemaining()) {
            boolean whole = incoming.position() > 0 && unwrap().getStatus() != SSLEngineResult.Status.BUFFER_UNDERFLOW;
            if (whole) {
                respond();
            } else if (!tcp.readNow(incoming)) {
                return false;
            }
        }
        return true;
    }

    void limit(Deadline limit) {
        tcp.limit(limit);
    }

    private void receiveRecord() throws IOException {
        while (unwrap().getStatus() == SSLEngineResult.Status.BUFFER_UNDERFLOW) {
            if (!incoming.hasRemaining()) {
                throw new SSLException("a TLS record is too long");
            }
            tcp.read(incoming);
        }
        respond();
    }

    private SSLEngineResult unwrap() throws IOException {
        try {
            return requireOpen(engine.unwrap(incoming.flip(), plain.clear()));
        } finally {
            incoming.compact();
            plain.flip();
        }
    }

    /** Does what the handshake, or a change of keys, needs from this side. */
    private void respond() throws IOException {
        while (true) {
            switch (engine.getHandshakeStatus()) {
                case NEED_TASK -> engine.getDelegatedTask().run();
                case NEED_WRAP -> write();
                default -> {
                    return;
                }
            }
        }
    }

    private static SSLEngineResult requireOpen(SSLEngineResult result) throws IOException {
        if (result.getStatus() == SSLEngineResult.Status.CLOSED) {
            throw new EOFException("the node closed the connection");
        }
        if (result.getStatus() == SSLEngineResult.Status.BUFFER_OVERFLOW) {
            throw new SSLException("a TLS record is too long");
        }
        return result;
    }

    @Override
    public void close() {
        tcp.close();
    }
}
