// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.interop.walk.held;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.ferrohsm.client.Cryptoki;
import org.ferrohsm.client.Session;
import org.ferrohsm.core.admin.KmipOperations;
import org.ferrohsm.core.admin.KmipOperations.Attribute;
import org.ferrohsm.core.admin.KmipOperations.Details;
import org.ferrohsm.core.admin.KmipOperations.Kind;
import org.ferrohsm.core.admin.KmipOperations.Query;
import org.ferrohsm.core.admin.KmipOperations.State;
import org.ferrohsm.core.boot.TestTokens;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.governance.ApproverFiles;
import org.ferrohsm.core.governance.people.ApproverKey;
import org.ferrohsm.crypto.engine.Engines;
import org.ferrohsm.interop.walk.Answer;
import org.ferrohsm.interop.walk.Node;
import org.junit.jupiter.api.function.Executable;

/** A token with the KMIP client "db", an operator who has both PINs, and one approver. */
final class KeyServer implements AutoCloseable {
    static final String EVERY_RIGHT = "kmip,create,fetch,edit,destroy,encrypt,decrypt";
    private static final ApproverKey.Files ANN = ApproverFiles.generate("a long passphrase");
    private static final ApproverKey ANN_OPEN =
            ApproverKey.open(new Engines(), ANN.secret(), TestTokens.pin("a long passphrase"));

    final Node node;
    final Cryptoki cryptoki;
    final KmipOperations kmip;
    final String db;
    private final AtomicLong millis =
            new AtomicLong(Instant.parse("2026-06-01T12:00:00Z").toEpochMilli());

    KeyServer(Path folder) {
        this(folder, "memory:", "default");
    }

    KeyServer(Path folder, String store, String profile) {
        node = new Node(folder, store);
        node.start(((InstantSource) () -> Instant.ofEpochMilli(millis.get())).withZone(ZoneOffset.UTC), raw -> raw);
        node.asOfficer("token init --label acme --pin env:PIN --profile {}", profile)
                .succeeded();
        db = client("db", EVERY_RIGHT, "db/*");
        cryptoki = node.connect();
        kmip = cryptoki.administration().kmip();
    }

    /** Adds a client, and returns its credential. */
    String client(String name, String rights, String keys) {
        node.asOfficer("client add {} --owner dba --allow {} --keys {}", name, rights, keys)
                .succeeded();
        return node.asOfficer("client token {}", name).succeeded().result().strip();
    }

    static Details named(String name, Attribute... attributes) {
        return new Details(Optional.of(name).filter(given -> !given.isEmpty()), List.of(attributes));
    }

    static byte[] value(int seed) {
        byte[] value = new byte[32];
        new Random(seed).nextBytes(value);
        return value;
    }

    /** A pre-active key with {@code value(1)}, which is newer than all others. */
    UUID register(String name, Attribute... attributes) {
        pass(Duration.ofMillis(1));
        return kmip.register(db, Kind.SYMMETRIC_KEY, value(1), named(name, attributes))
                .id();
    }

    UUID active(String name) {
        UUID id = register(name);
        move(id, State.ACTIVE);
        return id;
    }

    void move(UUID id, State state) {
        kmip.changeState(db, id, state, "");
    }

    byte[] fetch(UUID id) {
        return kmip.fetch(db, id).value();
    }

    State state(UUID id) {
        return kmip.describe(db, id).state();
    }

    void edit(UUID id, Details details) {
        kmip.edit(db, id, kmip.describe(db, id).revision(), details);
    }

    List<UUID> locate(Details details) {
        return kmip.locate(db, new Query(details, Optional.empty(), Optional.empty()), 0, Long.MAX_VALUE)
                .ids();
    }

    /** A PKCS#11 program that has logged in. */
    Session program() {
        Session session = cryptoki.open(0);
        session.login(TestTokens.pin(Node.PIN));
        return session;
    }

    /** Puts a policy with these fields in force. JSON is written with single quotes. */
    void govern(String fields) {
        node.asOfficer(
                        "approver enroll ann --group all --public {}",
                        node.write("ann.pub", ANN.open().getBytes(UTF_8)))
                .succeeded();
        String policy =
                "{'ferrohsm-policy': 3, 'version': 1, 'administration': {'approvals': [{'group': 'all', 'count': 1}]}, "
                        + fields + "}";
        Path file = node.write("policy.json", policy.replace('\'', '"').getBytes(UTF_8));
        approved(() -> node.asOfficer("policy apply {}", file));
    }

    /** Asserts that a call waits for approval, and then succeeds. */
    void approved(Supplier<Answer> call) {
        Answer first = call.get();
        assertFalse(first.done(), first.text());
        approve();
        call.get().succeeded();
    }

    void approve() {
        node.approveAll(ANN_OPEN);
    }

    void pass(Duration time) {
        millis.addAndGet(time.toMillis());
    }

    static HsmException refused(Fault fault, String words, Executable call) {
        HsmException refusal = assertThrows(HsmException.class, call);
        assertEquals(fault, refusal.fault(), refusal.getMessage());
        assertTrue(refusal.toString().contains(words), refusal.getMessage());
        return refusal;
    }

    @Override
    public void close() {
        try (node) {
            cryptoki.close();
        }
    }
}
