// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.rest.boot;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.io.BufferedReader;
import java.io.IOException;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The service as a proxy or another container on the same machine reaches it. */
class UnixSocketTest {
    @Test
    void the_socket_serves_the_api_needs_a_credential_and_is_removed_at_the_end(@TempDir Path folder)
            throws IOException {
        Path socket = folder.resolve("api.sock");
        Site site = new Site(folder, Map.of("serve.listen-socket", socket.toString()));
        try (site) {
            assertEquals("HTTP/1.1 200 OK", statusLine(socket, "/health/ready"));
            assertEquals("HTTP/1.1 401 Unauthorized", statusLine(socket, "/api/v1/keys"));
        }
        assertFalse(Files.exists(socket));
    }

    private static String statusLine(Path socket, String path) throws IOException {
        try (SocketChannel channel = SocketChannel.open(UnixDomainSocketAddress.of(socket))) {
            channel.write(StandardCharsets.US_ASCII.encode("GET " + path + " HTTP/1.1\r\nHost: localhost\r\n\r\n"));
            return new BufferedReader(Channels.newReader(channel, StandardCharsets.US_ASCII)).readLine();
        }
    }
}
