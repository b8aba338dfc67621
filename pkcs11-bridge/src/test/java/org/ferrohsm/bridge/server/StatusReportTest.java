// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.bridge.server;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StatusReportTest {
    @TempDir
    Path folder;

    @Test
    void the_status_fails_while_programs_could_not_connect() throws IOException {
        Path socket = folder.resolve("daemon.sock");
        assertTrue(report("daemon").isBroken());
        assertFalse(report("auto").isBroken());

        try (ServerSocketChannel daemon = ServerSocketChannel.open(StandardProtocolFamily.UNIX)) {
            daemon.bind(UnixDomainSocketAddress.of(socket));
            assertFalse(report("daemon").isBroken());
        }

        assertTrue(report("auto").isBroken());
        assertTrue(report("auto").lines().get(0).contains("no daemon listens at " + socket));
        assertFalse(report("embedded").isBroken());
    }

    private StatusReport report(String mode) {
        return new StatusReport(
                Map.of(
                        "FERROHSM_CONF",
                        "/dev/null",
                        "HOME",
                        folder.toString(),
                        "FERROHSM_MODE",
                        mode,
                        "FERROHSM_SOCKET",
                        folder.resolve("daemon.sock").toString()),
                new PrivateDaemons());
    }
}
