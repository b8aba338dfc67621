// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.interop.walk.keys;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicLong;
import javax.net.ssl.SSLContext;
import org.ferrohsm.client.Cryptoki;
import org.ferrohsm.client.Session;
import org.ferrohsm.core.boot.TestTokens;
import org.ferrohsm.core.ck.Cku;
import org.ferrohsm.interop.walk.Node;
import org.ferrohsm.interop.walk.Web;
import org.ferrohsm.rest.boot.ServiceInThisJvm;
import org.ferrohsm.rest.kmip.KmipClient;
import org.jspecify.annotations.Nullable;

/** The machine and the service that all rounds share, with a clock that stands still until a step moves it. */
final class Site implements AutoCloseable {
    private final AtomicLong millis =
            new AtomicLong(Instant.parse("2026-06-01T12:00:00Z").toEpochMilli());

    final Clock clock;
    final Writes writes = new Writes();
    final Node node;
    final ServiceInThisJvm service;
    private @Nullable SSLContext kmipIdentity;

    Site(Path folder) throws IOException {
        InstantSource still = () -> Instant.ofEpochMilli(millis.get());
        clock = still.withZone(ZoneOffset.UTC);
        node = new Node(folder, "memory:");
        Files.writeString(node.file("ferrohsm.conf"), "serve.listen-kmip = 127.0.0.1:0\n", StandardOpenOption.APPEND);
        node.start(clock, writes::around);
        service = new ServiceInThisJvm(node.environment(), clock);
    }

    /** Begins again with an empty store, and gives it a token and a client that can do everything with keys. */
    Web reset(Policy policy) {
        node.stop();
        node.start(clock, writes::around);
        node.asOfficer("token init --label walk --pin env:PIN").succeeded();
        node.asOfficer(
                        "client add app --owner owner --keys * --allow create,rotate,destroy,edit,suspend,encrypt,decrypt,sign,verify,wrap,unwrap,kmip,fetch")
                .succeeded();
        Web web = new Web(
                service.url(),
                node.asOfficer("client token app").succeeded().result().strip());
        kmipIdentity = Node.unchecked(() -> KmipClient.enrol(node, "app"));
        if (policy != Policy.NONE) {
            try (Cryptoki cryptoki = node.connect()) {
                Session officer = cryptoki.open(0);
                officer.login(Cku.CKU_SO, TestTokens.pin(Node.SO_PIN));
                new Approvers(cryptoki.administration(), officer.handle(), clock).putInForce(policy);
            }
        }
        return web;
    }

    KmipClient connectKmip() {
        return new KmipClient(Objects.requireNonNull(kmipIdentity), service.kmipPort());
    }

    void pass(Duration time) {
        millis.addAndGet(time.toMillis());
    }

    @Override
    public void close() throws IOException {
        try (node) {
            service.close();
        }
    }
}
