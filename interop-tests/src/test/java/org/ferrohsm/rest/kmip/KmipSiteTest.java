// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.rest.kmip;

import static org.ferrohsm.rest.kmip.Item.bytes;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicLong;
import javax.net.ssl.SSLContext;
import org.ferrohsm.interop.walk.Node;
import org.ferrohsm.rest.boot.ServiceInThisJvm;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

/** Gives the tests of a class a daemon, a service that listens for KMIP, and the enrolled client "app". */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class KmipSiteTest {
    /** Time that has passed for the service alone. */
    final AtomicLong skipped = new AtomicLong();

    private final Random random = new Random(51);
    private final List<KmipClient> open = new ArrayList<>();
    Node node;
    ServiceInThisJvm service;
    SSLContext app;

    @BeforeAll
    void start(@TempDir Path folder) throws Exception {
        node = new Node(folder, "memory:");
        Files.writeString(node.file("ferrohsm.conf"), "serve.listen-kmip = 127.0.0.1:0\n", StandardOpenOption.APPEND);
        node.start();
        node.asOfficer("token init --label kmip --pin env:PIN").succeeded();
        service = new ServiceInThisJvm(node.environment(), Clock.systemUTC(), () -> System.nanoTime() + skipped.get());
        app = enrol("app", "create,fetch,edit,destroy,encrypt,decrypt");
    }

    SSLContext enrol(String name, String rights) throws Exception {
        node.asOfficer("client add {} --owner olga --allow kmip,{} --keys {}/*", name, rights, name)
                .succeeded();
        return KmipClient.enrol(node, name);
    }

    KmipClient connect(int minor, Item... header) {
        KmipClient client = connect(app);
        client.minor = minor;
        client.header = List.of(header);
        return client;
    }

    KmipClient connect(SSLContext identity) {
        KmipClient client = new KmipClient(identity, service.kmipPort());
        open.add(client);
        return client;
    }

    byte[] random(int length) {
        byte[] bytes = new byte[length];
        random.nextBytes(bytes);
        return bytes;
    }

    /** Returns the Result Message. */
    static String assertRefused(ResultReason reason, Executable call) {
        KmipClient.Refused refusal = assertThrows(KmipClient.Refused.class, call);
        assertEquals(reason.name(), refusal.reason, refusal.getMessage());
        return String.valueOf(refusal.getMessage());
    }

    static void assertItem(Item expected, Item actual) {
        assertArrayEquals(Ttlv.encode(expected), Ttlv.encode(actual));
    }

    @AfterEach
    void disconnect() {
        open.forEach(KmipClient::close);
        open.clear();
    }

    @AfterAll
    void stop() throws IOException {
        service.close();
        node.close();
    }
}
