// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.store.postgres;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.Socket;
import javax.net.SocketFactory;
import org.jspecify.annotations.Nullable;

/** Sockets that read through {@link PollingInput}. Public because the driver creates it by name. */
public final class PollingSockets extends SocketFactory {
    private static final class PollingSocket extends Socket {
        private @Nullable InputStream input;

        /** Buffered, because TLS reads the header and the body of each record separately. */
        @Override
        public synchronized InputStream getInputStream() throws IOException {
            if (input == null) {
                input = new BufferedInputStream(new PollingInput(super.getInputStream(), System::nanoTime));
            }
            return input;
        }
    }

    @Override
    public Socket createSocket() {
        return new PollingSocket();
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
