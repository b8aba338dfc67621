// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.store.postgres;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.ferrohsm.store.fixture.PostgresServer;

/** The machine's Pgpool-II on 127.0.0.1, sending every read that it can to a standby. It ends with this JVM at the latest. */
final class Pgpool implements AutoCloseable {
    /** Serves until its input ends. The log is made first, since grep may run before the background job has opened it. */
    private static final String SCRIPT = """
            cd "$1"
            : >log
            pgpool -n -f "$1/pgpool.conf" -F "$1/pcp.conf" >log 2>&1 &
            until grep -q 'successfully started' log; do
                kill -0 $! 2>/dev/null && [ $((tries += 1)) -le 1200 ] || { cat log; kill -INT $! 2>/dev/null; exit 1; }
                sleep 0.1
            done
            echo ready
            read -r _ || kill -INT $!
            wait
            """;

    private final int port = freePort();
    private final Process process;

    /** The primary is the last backend, as after a failover: clients then get its real process id. */
    Pgpool(Path folder, PostgresServer standby, PostgresServer primary, String password) throws IOException {
        Files.writeString(folder.resolve("pcp.conf"), "");
        Files.writeString(folder.resolve("pool_passwd"), "owner:TEXT" + password + "\n");
        Files.writeString(folder.resolve("pgpool.conf"), """
                backend_clustering_mode = 'streaming_replication'
                listen_addresses = '127.0.0.1'
                port = %2$d
                socket_dir = '%1$s'
                pcp_listen_addresses = ''
                pcp_port = %2$d
                pcp_socket_dir = '%1$s/pcp'
                pid_file_name = '%1$s/pid'
                logdir = '%1$s'
                num_init_children = 2
                sr_check_user = 'owner'
                sr_check_period = 0
                load_balance_mode = on
                backend_hostname0 = '127.0.0.1'
                backend_port0 = %3$d
                backend_weight0 = 1
                backend_hostname1 = '127.0.0.1'
                backend_port1 = %4$d
                backend_weight1 = 0
                """.formatted(folder, port, standby.port(), primary.port()));
        Files.createDirectory(folder.resolve("pcp"));
        ProcessBuilder builder =
                new ProcessBuilder(List.of("sh", "-c", SCRIPT, "sh", folder.toString())).redirectErrorStream(true);
        builder.environment().putAll(Map.of("PATH", "/usr/sbin:/usr/bin:/bin"));
        process = builder.start();
        String first = process.inputReader().readLine();
        if (!"ready".equals(first)) {
            process.getOutputStream().close();
            throw new IllegalStateException("Pgpool-II did not start; run `make deps`: " + first
                    + process.inputReader().lines().toList());
        }
    }

    private static int freePort() throws IOException {
        try (ServerSocket probe = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            return probe.getLocalPort();
        }
    }

    int port() {
        return port;
    }

    @Override
    public void close() throws IOException {
        process.getOutputStream().close();
        process.onExit().orTimeout(2, TimeUnit.MINUTES).join();
    }
}
