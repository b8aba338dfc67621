// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.store.postgres;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.util.Properties;
import javax.net.SocketFactory;
import org.jspecify.annotations.Nullable;

/** Creates the driver's sockets. Public because the driver instantiates it by name. */
public final class Sockets extends SocketFactory {
    /** The connection property with the server's host, as {@link PostgresUrl#hosts} has it. */
    static final String HOST = "socketFactoryArg";

    private static final class TcpSocket extends Socket {
        private @Nullable InputStream input;

        /** Buffered, because TLS reads the header and the body of each record separately. */
        @Override
        public synchronized InputStream getInputStream() throws IOException {
            if (input == null) {
                input = new BufferedInputStream(polling(super.getInputStream()));
            }
            return input;
        }
    }

    private final String host;

    public Sockets(Properties connection) {
        host = connection.getProperty(HOST);
    }

    @Override
    public Socket createSocket() throws IOException {
        return PostgresUrl.isUnixSocket(host) ? new UnixSocket(host, Sockets::polling) : new TcpSocket();
    }

    /** With one processor, polling would keep a server on the same machine from answering. */
    private static InputStream polling(InputStream in) {
        return Runtime.getRuntime().availableProcessors() > 1 ? new PollingInput(in, System::nanoTime) : in;
    }

    @Override
    public Socket createSocket(String host, int port) {
        throw connectedByDriver();
    }

    @Override
    public Socket createSocket(String host, int port, InetAddress localHost, int localPort) {
        throw connectedByDriver();
    }

    @Override
    public Socket createSocket(InetAddress host, int port) {
        throw connectedByDriver();
    }

    @Override
    public Socket createSocket(InetAddress host, int port, InetAddress localHost, int localPort) {
        throw connectedByDriver();
    }

    private static UnsupportedOperationException connectedByDriver() {
        return new UnsupportedOperationException("The driver connects its sockets itself, with a timeout.");
    }
}
