// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.http;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import javax.net.ssl.SSLSocketFactory;

/** Java's default TLS sockets, set up only when one is needed. That parses all of Java's CAs. */
final class LazySockets extends SSLSocketFactory {
    private static SSLSocketFactory javas() {
        return (SSLSocketFactory) SSLSocketFactory.getDefault();
    }

    @Override
    public String[] getDefaultCipherSuites() {
        return javas().getDefaultCipherSuites();
    }

    @Override
    public String[] getSupportedCipherSuites() {
        return javas().getSupportedCipherSuites();
    }

    @Override
    public Socket createSocket() throws IOException {
        return javas().createSocket();
    }

    @Override
    public Socket createSocket(Socket plain, String host, int port, boolean closes) throws IOException {
        return javas().createSocket(plain, host, port, closes);
    }

    @Override
    public Socket createSocket(String host, int port) throws IOException {
        return javas().createSocket(host, port);
    }

    @Override
    public Socket createSocket(String host, int port, InetAddress from, int fromPort) throws IOException {
        return javas().createSocket(host, port, from, fromPort);
    }

    @Override
    public Socket createSocket(InetAddress host, int port) throws IOException {
        return javas().createSocket(host, port);
    }

    @Override
    public Socket createSocket(InetAddress host, int port, InetAddress from, int fromPort) throws IOException {
        return javas().createSocket(host, port, from, fromPort);
    }
}
