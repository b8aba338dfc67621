// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.anchor;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.ferrohsm.audit.log.AnchorException;
import org.ferrohsm.core.http.HttpAnswer;
import org.ferrohsm.core.http.Proxies;
import org.ferrohsm.core.remote.RequestSigner;
import org.ferrohsm.core.secret.SecretBytes;

/** VersityGW, a real S3 server with object lock, which {@code make s3} installs. */
public final class S3Server implements AutoCloseable {
    private static final Path PROGRAM = Path.of(System.getProperty("ferrohsm.s3.server", "../target/tools/versitygw"));
    private static final String ID = "KEYID";
    private static final String SECRET = "wJalrXUtnFEMI";

    private final HttpCall http = new HttpCall(Optional.empty(), Proxies.NONE);
    private final Process server;
    private final String url;

    /** Writes its access key to {@code folder/s3.key}. Skips the test if the server is not installed. */
    public S3Server(Path folder) throws IOException {
        assumeTrue(
                Files.isExecutable(PROGRAM), "no S3 server at " + PROGRAM + ": `make s3` installs one and runs this");
        Files.writeString(folder.resolve("s3.key"), "access-key-id = " + ID + "\nsecret-access-key = " + SECRET + "\n");
        int port;
        try (ServerSocket free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            port = free.getLocalPort();
        }
        url = "http://127.0.0.1:" + port;
        ProcessBuilder command = new ProcessBuilder(
                PROGRAM.toAbsolutePath().toString(),
                "--port",
                "127.0.0.1:" + port,
                "posix",
                "--sidecar",
                Files.createDirectory(folder.resolve("metadata")).toString(),
                "--versioning-dir",
                Files.createDirectory(folder.resolve("versions")).toString(),
                Files.createDirectory(folder.resolve("data")).toString());
        command.environment().putAll(Map.of("ROOT_ACCESS_KEY", ID, "ROOT_SECRET_KEY", SECRET));
        server = command.redirectErrorStream(true)
                .redirectOutput(folder.resolve("server.log").toFile())
                .start();
    }

    public String url() {
        return url;
    }

    @Override
    public void close() {
        server.destroyForcibly().onExit().join();
    }

    public HttpAnswer send(String method, String path, Map<String, String> headers) throws AnchorException {
        return send(method, path, headers, new byte[0]);
    }

    public HttpAnswer send(String method, String path, Map<String, String> headers, byte[] body)
            throws AnchorException {
        URI uri = URI.create(url + path);
        Map<String, String> signed = new LinkedHashMap<>(
                new RequestSigner(ID, SecretBytes.adopt(("AWS4" + SECRET).getBytes(UTF_8)), "us-east-1", "s3")
                        .sign(method, uri, new TreeMap<>(headers), body, Instant.now()));
        signed.remove("host");
        return http.send(method, uri, signed, body);
    }

    /** Asks until the server that has been started listens. */
    public void makeBucket(Map<String, String> headers) throws IOException {
        for (int tries = 0; tries < 100_000; tries++) {
            try {
                assertEquals(200, send("PUT", "/bucket", headers).status());
                return;
            } catch (AnchorException e) {
                assertTrue(server.isAlive(), String.valueOf(e.getMessage()));
            }
        }
        throw new IOException("the server does not answer");
    }
}
