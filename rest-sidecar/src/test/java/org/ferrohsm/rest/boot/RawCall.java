// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.rest.boot;

import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A request on a connection of its own, which is sent and read only as far as a test says. */
final class RawCall implements AutoCloseable {
    private static final Pattern LENGTH = Pattern.compile("Content-Length: ([0-9]+)");

    private final Socket socket = new Socket();
    private String head = "";

    /** Sends the headers of a POST below /api/v1. With the 100 that it asks for, the service says that it is waiting for the body. */
    RawCall(Web client, String path, String... headers) throws IOException {
        socket.setReceiveBufferSize(32 * 1024);
        socket.setSoTimeout(300_000);
        socket.connect(new InetSocketAddress(
                InetAddress.getLoopbackAddress(), URI.create(client.url()).getPort()));
        send("POST /api/v1/" + path + " HTTP/1.1\r\nHost: localhost\r\nExpect: 100-continue\r\nAuthorization: Bearer "
                + client.token() + "\r\n" + String.join("\r\n", headers) + "\r\n\r\n");
    }

    static RawCall json(Web client, String path, int length) throws IOException {
        return new RawCall(client, path, "Content-Type: application/json", "Content-Length: " + length);
    }

    RawCall send(String bytes) throws IOException {
        socket.getOutputStream().write(bytes.getBytes(StandardCharsets.ISO_8859_1));
        return this;
    }

    /** Reads the head of the next answer. */
    int status() throws IOException {
        InputStream in = socket.getInputStream();
        for (head = ""; !head.endsWith("\r\n\r\n"); ) {
            int next = in.read();
            if (next < 0) {
                throw new IOException("the connection has ended after: " + head);
            }
            head += (char) next;
        }
        return Integer.parseInt(head.substring(9, 12));
    }

    String body() throws IOException {
        Matcher length = LENGTH.matcher(head);
        return new String(
                socket.getInputStream().readNBytes(length.find() ? Integer.parseInt(length.group(1)) : 0),
                StandardCharsets.ISO_8859_1);
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
