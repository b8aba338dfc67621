// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.interop;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyFactory;
import java.security.interfaces.RSAPrivateCrtKey;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.ferrohsm.interop.fixture.CPrograms;
import org.ferrohsm.interop.fixture.Daemon;
import org.ferrohsm.interop.fixture.Home;
import org.ferrohsm.interop.fixture.Outcome;
import org.ferrohsm.interop.fixture.Product;
import org.ferrohsm.interop.fixture.TlsClients;
import org.ferrohsm.interop.fixture.Traces;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** nginx without executable memory, with little address space, with other people's Java options and with a file capability. */
class HardenedServerIT {
    private static final String WORKER = "www-data";
    private static final String CONFIGURATION = """
        pid server.pid;
        ssl_engine pkcs11;
        env FERROHSM_SOCKET;
        events {}
        http {
            access_log off;
            client_body_temp_path t; proxy_temp_path t; fastcgi_temp_path t; uwsgi_temp_path t; scgi_temp_path t;
            server {
                listen 127.0.0.1:PORT ssl;
                ssl_certificate web.pem;
                ssl_certificate_key "engine:pkcs11:pkcs11:token=work;object=web;type=private;pin-value=PIN";
                return 200 hello;
            }
        }
        """;

    @TempDir
    Path folder;

    private Home home;

    @BeforeEach
    void a_home() {
        home = new Home(folder, "daemon.allow = " + WORKER);
    }

    @Test
    void nginx_is_told_to_use_the_machines_daemon_and_then_serves_without_the_key_in_its_memory() throws Exception {
        assumeTrue(System.getProperty("user.name").equals("root"));
        assumeTrue(
                home.run(limited(), "--exec", "executable-memory", "0", "true").exit() == 0, "needs Linux 6.3");
        home.newToken("work");
        Traces key = importKey();
        int port;
        try (ServerSocket any = new ServerSocket(0)) {
            port = any.getLocalPort();
        }
        Files.writeString(
                home.file("nginx.conf"),
                CONFIGURATION.replace("PORT", Integer.toString(port)).replace("PIN", Home.PIN));
        // A tree that the server's user may read, wherever the project is.
        home.copyProduct();
        home.run("cp", "/usr/sbin/nginx", "nginx").succeeded();
        home.run("chown", "-R", WORKER + ":", ".").succeeded();
        home.run("/usr/sbin/setcap", "cap_net_bind_service=ep", "nginx").succeeded();
        home.with("PKCS11_MODULE_PATH", new Product(home.file("dist")).library().toString())
                .with("JAVA_TOOL_OPTIONS", "-javaagent:/nonexistent.jar")
                .with("FERROHSM_DEBUG", "1");

        Outcome alone = startNginx().says("use the machine's daemon").says("cannot load certificate key");
        assertEquals(1, alone.exit(), "nginx reports the error itself");

        try (Daemon daemon = home.daemon()) {
            home.run("chgrp", "-R", WORKER, "run").succeeded();
            startNginx().succeeded();
            try (TlsClients clients = new TlsClients(home.file("web.pem"), port)) {
                assertTrue(clients.ask().contains("hello"));
                assumeTrue(Traces.areVisible(daemon.pid()), "this process may not read another's memory");
                assertNotEquals(Set.of(), key.in(daemon.pid()), "the search finds the key where it is");
                assertEquals(Set.of(), key.in(server().pid()));
                assertEquals(
                        Set.of(),
                        key.in(server().children().findAny().orElseThrow().pid()));
            } finally {
                ProcessHandle server = server();
                server.destroy();
                server.onExit().get(1, TimeUnit.MINUTES);
            }
        }
    }

    private Traces importKey() throws Exception {
        home.newRsaCertificate("web.key", "web.pem");
        home.openssl("pkcs8", "-topk8", "-nocrypt", "-in", "web.key", "-outform", "DER", "-out", "web.der")
                .succeeded();
        home.asUser("--write-object", "web.der", "--type", "privkey", "--label", "web", "--usage-sign")
                .succeeded();
        RSAPrivateCrtKey key = (RSAPrivateCrtKey) KeyFactory.getInstance("RSA")
                .generatePrivate(new PKCS8EncodedKeySpec(Files.readAllBytes(home.file("web.der"))));
        return new Traces().number("p", key.getPrimeP()).number("d", key.getPrivateExponent());
    }

    private Outcome startNginx() {
        String command =
                "ulimit -v 500000; exec setpriv --reuid=$0 --regid=$0 --clear-groups ./nginx -p \"$PWD\" -e stderr -c nginx.conf -g 'error_log stderr;'";
        return home.byDefault().run(limited(), "--exec", "executable-memory", "0", "sh", "-c", command, WORKER);
    }

    private static String limited() {
        return CPrograms.named("limited").toString();
    }

    private ProcessHandle server() throws IOException {
        return ProcessHandle.of(
                        Long.parseLong(Files.readString(home.file("server.pid")).strip()))
                .orElseThrow();
    }
}
