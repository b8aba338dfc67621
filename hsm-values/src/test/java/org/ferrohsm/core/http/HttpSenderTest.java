// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.http;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.time.Duration;
import java.util.Map;
import org.ferrohsm.core.ChildJvm;
import org.junit.jupiter.api.Test;

class HttpSenderTest {
    /** Sends one request, and prints why it fails. */
    public static final class Sender {
        private Sender() {}

        public static void main(String[] arguments) {
            try {
                new HttpSender(Duration.ofSeconds(1), null, Proxies.NONE)
                        .send("GET", URI.create(arguments[0]), Map.of(), new byte[0]);
            } catch (IOException e) {
                System.out.println(e.getMessage());
            }
        }
    }

    @Test
    void a_jvm_without_the_module_for_http_is_told_how_to_add_it() throws IOException {
        try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            Process child = new ProcessBuilder(ChildJvm.command(
                            "--limit-modules=java.base",
                            "-XX:+BytecodeVerificationRemote",
                            Sender.class.getName(),
                            "http://127.0.0.1:" + server.getLocalPort()))
                    .redirectErrorStream(true)
                    .start();
            String said = new String(child.getInputStream().readAllBytes(), UTF_8);
            assertTrue(said.contains("without the module java.net.http"), said);
        }
    }
}
