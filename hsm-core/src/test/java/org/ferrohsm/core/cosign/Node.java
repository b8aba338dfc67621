// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.cosign;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.ferrohsm.audit.record.AuditAction;
import org.ferrohsm.audit.record.AuditEvent;
import org.ferrohsm.audit.record.AuditRecord;
import org.ferrohsm.core.admin.Administration;
import org.ferrohsm.core.admin.ClientOperations.Client;
import org.ferrohsm.core.admin.ClientOperations.Right;
import org.ferrohsm.core.admin.KeyOperations;
import org.ferrohsm.core.admin.NamedChange;
import org.ferrohsm.core.admin.local.LocalAdministration;
import org.ferrohsm.core.attribute.Template;
import org.ferrohsm.core.boot.HsmConfig;
import org.ferrohsm.core.boot.HsmRuntime;
import org.ferrohsm.core.boot.TestTokens;
import org.ferrohsm.core.call.MechanismCall;
import org.ferrohsm.core.call.Output;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.ck.Ckf;
import org.ferrohsm.core.ck.Cko;
import org.ferrohsm.core.ck.Cku;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.governance.Voter;
import org.ferrohsm.core.governance.approval.Request;
import org.ferrohsm.core.governance.approval.Verdict;
import org.ferrohsm.core.governance.module.ModuleCode;
import org.ferrohsm.core.profile.Profile;
import org.ferrohsm.core.remote.FlatJson;
import org.ferrohsm.core.session.Session;
import org.ferrohsm.core.threshold.Card;
import org.ferrohsm.core.threshold.Group;
import org.ferrohsm.core.threshold.Question;
import org.ferrohsm.crypto.object.HsmObject;

/**
 * A token in memory, or in a file. As a co-signer, it stands behind a small server on loopback instead of the service, so that a test can change or drop
 * its answers. {@code make cosigners} uses real services.
 */
final class Node {
    static final Voter OFFICER = Voter.of("olga", "officers");
    static final Voter ANN = Voter.of("ann", "release");
    static final Voter BOB = new Voter("bob", "bob", Set.of("release"), Set.of("github:bob"));
    static final String TWO_APPROVE =
            ", \"approvals\": [{\"group\": \"release\", \"count\": 2}], \"decide-within\": \"PT1H\", \"use-within\": \"PT15M\"";

    static final String PIN = "12345678";

    /** Gives the whole answer to a question. If it throws anything but a fault, the connection is dropped. */
    interface Behaviour {
        byte[] answer(Question question, Supplier<byte[]> honest);
    }

    static final Behaviour HONEST = (question, honest) -> honest.get();
    static final Behaviour DOWN = (question, honest) -> {
        throw new IllegalStateException("down");
    };

    final String name;
    final Path folder;
    final HsmRuntime hsm;
    final Session user;
    final Session so;
    final Administration asUser;
    final Administration asOfficer;
    volatile Behaviour behaviour = HONEST;

    private final List<AutoCloseable> servers = new ArrayList<>();
    private final Card card;
    private String credential = "";
    private int port;
    private int policies;

    Node(Path parent, String name) throws IOException {
        this(parent, name, "memory:", "");
    }

    /** Opens or creates {@code NAME/store.db}. */
    static Node onDisk(Path parent, String name) throws IOException {
        return onDisk(parent, name, "");
    }

    /** The same with more lines in its configuration. */
    static Node onDisk(Path parent, String name, String more) throws IOException {
        return new Node(parent, name, "sqlite:" + parent.resolve(name).resolve("store.db"), more);
    }

    private Node(Path parent, String name, String store, String more) throws IOException {
        this.name = name;
        folder = Files.createDirectories(parent.resolve(name).resolve("cosigners"));
        Path settings = Files.writeString(
                folder.resolveSibling("settings"), "cosigner.timeout = 120\ncosigner.folder = " + folder + "\n" + more);
        hsm = HsmRuntime.open(TestTokens.withCheapPins(HsmConfig.load(Map.of(
                "HOME",
                parent.resolve(name).toString(),
                "FERROHSM_STORE",
                store,
                "FERROHSM_CONF",
                settings.toString()))));
        if (hsm.slots().slotIds(false).length == 1) {
            TestTokens.create(hsm, hsm.newApplication("setup"), name, Profile.DEFAULT, PIN, PIN);
        }
        user = login(Cku.CKU_USER, 0);
        so = login(Cku.CKU_SO, 0);
        asUser = new LocalAdministration(hsm, user.application()).operations();
        asOfficer = new LocalAdministration(hsm, so.application()).operations();
        card = Card.decode(asOfficer.cosigners().card(so.handle(), name));
    }

    Session login(long role, long flags) {
        Session session =
                hsm.sessions().open(hsm.newApplication("test"), 0, Ckf.CKF_SERIAL_SESSION | Ckf.CKF_RW_SESSION | flags);
        hsm.sessions().login(session, role, TestTokens.pin(PIN));
        return session;
    }

    /** Makes it a co-signer that answers {@link #ask}. */
    Node admittingFront() {
        boolean exists = !asOfficer.clients().list(so.handle()).isEmpty();
        asOfficer
                .clients()
                .put(
                        so.handle(),
                        new Client(
                                "front",
                                List.of("ops"),
                                List.of(Right.COSIGN),
                                List.of("release*"),
                                List.of(),
                                List.of()),
                        exists);
        credential =
                asOfficer.clients().createCredential(so.handle(), "front", 1).secret();
        return this;
    }

    /** Makes it a co-signer that a front can reach. */
    Node serving(Node front) throws IOException {
        if (port == 0) {
            admittingFront().listen();
        }
        Files.writeString(front.folder.resolve(name + ".token"), credential);
        Files.writeString(
                front.folder.resolve(name + ".conf"),
                "address = http://127.0.0.1:" + port + "\ntoken-file = " + name + ".token\n");
        return this;
    }

    private void listen() throws IOException {
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        ExecutorService threads = Executors.newCachedThreadPool();
        server.setExecutor(threads);
        server.createContext("/api/v1/cosign", this::handle);
        server.start();
        servers.add(() -> {
            server.stop(0);
            threads.shutdown();
            assertTrue(threads.awaitTermination(1, TimeUnit.MINUTES));
        });
        port = server.getAddress().getPort();
    }

    private void handle(HttpExchange exchange) throws IOException {
        try (exchange) {
            Question question = Question.decode(exchange.getRequestBody().readAllBytes());
            int status = 200;
            byte[] body;
            try {
                body = behaviour.answer(question, () -> asUser.cosigners().answer(credential, question.encode()));
            } catch (HsmException e) {
                status = Map.of(Fault.OPERATION_ACTIVE, 409, Fault.SAVED_STATE_INVALID, 412, Fault.DEVICE_ERROR, 503)
                        .getOrDefault(e.fault(), 403);
                body = FlatJson.write(Map.of("detail", String.valueOf(e.getMessage())));
            }
            // This server writes the head and the body apart, which would stall an open connection for 40 ms.
            exchange.getResponseHeaders().add("Connection", "close");
            exchange.sendResponseHeaders(status, body.length);
            exchange.getResponseBody().write(body);
        }
    }

    Card card() {
        return card;
    }

    /** Asks as the front would, and returns the answer's content. */
    byte[] ask(Group group, Question.Step step, byte[] body, byte[] input) {
        Question question = new Question(
                step,
                group.digest(),
                group.token(),
                group.object(),
                card().publicKey(),
                UUID.randomUUID(),
                body,
                input);
        return question.contentOf(asUser.cosigners().answer(credential, question.encode()));
    }

    void join(Group group) {
        approved(() -> {
            asOfficer.cosigners().join(so.handle(), group.encode());
            return group;
        });
    }

    void leave(Group group) {
        approved(() -> {
            asOfficer.cosigners().leave(so.handle(), group.encode());
            return group;
        });
    }

    /** What {@code cosigner join} or {@code cosigner leave} shows before it asks. */
    List<String> screen(Group group, boolean leaving) {
        return asOfficer
                .cosigners()
                .review(so.handle(), group.encode(), leaving)
                .lines();
    }

    /** The group file of the share with this label, as {@code cosigner export} writes it. */
    Optional<Group> export(String label) {
        return asOfficer.cosigners().holdings(so.handle()).stream()
                .filter(each -> each.label().equals(label) && each.publicKey().length > 0)
                .map(each -> Group.decode(each.group()))
                .findFirst();
    }

    /** Each share or join, as its epoch and state. */
    List<String> holdings() {
        return asOfficer.cosigners().holdings(so.handle()).stream()
                .map(each -> Group.decode(each.group()).epoch() + " " + each.state())
                .toList();
    }

    /** Puts the tag "release" under a rule for signing, with these further fields. */
    void govern(String rule) {
        govern(rule, "");
    }

    void govern(String rule, String moreRules, ModuleCode... modules) {
        if (policies++ == 0) {
            hsm.governance().enroll(so, OFFICER.approver(), ANN.approver(), BOB.approver());
        }
        byte[] policy = ("{\"ferrohsm-policy\": 3, \"version\": "
                        + policies
                        + ", \"default\": \"allow\", \"administration\": {\"approvals\": [{\"group\": \"officers\", \"count\": 1}]},"
                        + " \"rules\": [{\"name\": \"release\", \"keys\": {\"tags\": [\"release\"]}, \"operations\": [\"sign\"]"
                        + rule + "}" + moreRules + "]}")
                .getBytes(StandardCharsets.UTF_8);
        approved(() -> {
            hsm.governance().apply(so, policy, modules);
            return policy;
        });
    }

    /** Does something, with the officer's approval if it needs one. */
    <T> T approved(Supplier<T> work) {
        try {
            return work.get();
        } catch (HsmException e) {
            if (e.request() == null) {
                throw e;
            }
            vote(e.request(), OFFICER);
            return work.get();
        }
    }

    Request vote(UUID id, Voter... voters) {
        UUID token = user.access().token();
        Request request = hsm.governance().request(token, id).orElseThrow().request();
        Stream.of(voters)
                .forEach(voter -> hsm.governance()
                        .vote(token, id, voter.vote(request.digest(), Verdict.APPROVE, System.currentTimeMillis())));
        return request;
    }

    long handle(String label) {
        long[] found = hsm.objects()
                .search(
                        user,
                        Template.builder()
                                .put(Cka.CKA_CLASS, Cko.CKO_PRIVATE_KEY)
                                .put(Cka.CKA_LABEL, label)
                                .build());
        assertEquals(1, found.length);
        return found[0];
    }

    HsmObject key(String label) {
        return user.access().open(handle(label), Fault.KEY_HANDLE_INVALID);
    }

    byte[] sign(String label, MechanismCall call, byte[] data) {
        hsm.crypto().signInit(user, call, handle(label));
        return hsm.crypto().sign(user, data, Output.UNLIMITED).require();
    }

    void move(String label, KeyOperations.Transition transition) {
        approved(() ->
                asUser.named().apply(user.handle(), NamedChange.move(NamedChange.Target.named(label), transition), ""));
    }

    List<AuditEvent> records(AuditAction action) {
        return hsm.store().read(tx -> tx.audit(0, 10_000)).stream()
                .map(row -> AuditRecord.of(row).orElseThrow().event())
                .filter(event -> event.is(action))
                .toList();
    }

    void close() throws Exception {
        for (AutoCloseable server : servers) {
            server.close();
        }
        hsm.close();
    }
}
