// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.interop.walk.operator;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.Signature;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.ferrohsm.audit.cbor.RecordFields;
import org.ferrohsm.client.Cryptoki;
import org.ferrohsm.client.Session;
import org.ferrohsm.core.admin.Administration;
import org.ferrohsm.core.admin.ClientOperations.Client;
import org.ferrohsm.core.admin.ClientOperations.Right;
import org.ferrohsm.core.admin.PeopleOperations.PersonKey;
import org.ferrohsm.core.boot.TestTokens;
import org.ferrohsm.core.ck.Cku;
import org.ferrohsm.core.governance.approval.Request;
import org.ferrohsm.core.governance.approval.RequestState;
import org.ferrohsm.core.governance.approval.Verdict;
import org.ferrohsm.core.governance.approval.Vote;
import org.ferrohsm.core.session.Caller;
import org.ferrohsm.interop.walk.Answer;
import org.ferrohsm.interop.walk.Node;

/** A token with three approvers, of whom two make a quorum. It uses only what release 1.0.0 has. */
final class Site implements AutoCloseable {
    /** The login with the shared SO PIN. Any other is {@code NAME:PIN}. */
    static final String SO = Node.SO_PIN;

    static final String ADMINISTRATION =
            "'ferrohsm-policy': 3, 'administration': {'approvals': [{'group': 'all', 'count': 2}]}";
    static final List<Right> HOLDER = List.of(Right.KMIP, Right.CREATE, Right.FETCH, Right.EDIT, Right.DESTROY);

    private static final Map<String, KeyPair> APPROVERS = Stream.of("ann", "bob", "eve")
            .collect(Collectors.toMap(
                    name -> name,
                    name -> Node.unchecked(
                            () -> KeyPairGenerator.getInstance("Ed25519").generateKeyPair())));

    final Node node;
    final Administration admin;

    /** A program that has logged in with the user PIN. */
    final Session user;

    /** The account of this process, and so of the service. */
    final String account;

    private final Cryptoki cryptoki;
    private int policies;

    Site(Path folder) {
        this(folder, Node::start);
    }

    Site(Path folder, Consumer<Node> start) {
        node = new Node(folder, "memory:");
        Node.unchecked(() -> Files.writeString(
                node.file("ferrohsm.conf"),
                "serve.clients.folder = " + node.file("clients") + "\n",
                StandardOpenOption.APPEND));
        account = Caller.accountOf((Integer) Node.unchecked(() -> Files.getAttribute(node.file(""), "unix:uid")));
        start.accept(node);
        node.asOfficer("token init --label acme --pin env:PIN").succeeded();
        // A backup needs a seal that outlasts the process.
        node.run("seal add spare --type file").succeeded();
        cryptoki = node.connect();
        admin = cryptoki.administration();
        user = cryptoki.open(0);
        user.login(TestTokens.pin(Node.PIN));
        APPROVERS.forEach((name, pair) -> as(SO, (hsm, session) -> {
                    hsm.people()
                            .enroll(
                                    session.handle(),
                                    List.of(new PersonKey(
                                            name, name, publicKey(pair), List.of("all"), List.of(), List.of())));
                    return "";
                })
                .succeeded());
    }

    /** Runs a program with this login. What it returns is the answer's result. */
    Answer as(String login, BiFunction<Administration, Session, String> program) {
        try (Cryptoki own = node.connect()) {
            Session session = own.open(0);
            session.login(login.equals(SO) ? Cku.CKU_SO : Cku.CKU_USER, TestTokens.pin(login));
            return new Answer(true, 0, program.apply(own.administration(), session), "");
        } catch (RuntimeException e) {
            return new Answer(false, 1, "", e.toString());
        }
    }

    /** Puts a policy in force with votes. JSON is written with single quotes. */
    Answer govern(String version, String rules) {
        String policy = "{%s, 'version': %d, 'default': 'allow', 'rules': [%s]}".formatted(version, ++policies, rules);
        Path file = node.write("policy.json", policy.replace('\'', '"').getBytes(UTF_8));
        return approved(() -> node.asOfficer("policy apply {}", file));
    }

    Answer putClient(String name, List<String> owners, List<Right> rights) {
        return as(SO, (hsm, session) -> {
            boolean exists = hsm.clients().list(session.handle()).stream()
                    .anyMatch(each -> each.client().name().equals(name));
            Client client = new Client(name, owners, rights, List.of(name + "/*"), List.of(), List.of());
            hsm.clients().put(session.handle(), client, exists);
            return "";
        });
    }

    Answer removeClient(String name) {
        return as(SO, (hsm, session) -> {
            hsm.clients().remove(session.handle(), name);
            return "";
        });
    }

    /** Enrols a KMIP certificate. The result is the secret that the service keeps for it. */
    Answer enrol(String login, String client, String fingerprint) {
        long in2100 = 4_102_444_800_000L;
        return as(
                login,
                (hsm, session) -> hsm.clients()
                        .createKmipCredential(session.handle(), client, fingerprint, in2100, account)
                        .secret());
    }

    /** Revokes all credentials of a client. */
    Answer revoke(String login, String client) {
        return as(login, (hsm, session) -> {
            hsm.clients().list(session.handle()).stream()
                    .filter(each -> each.client().name().equals(client))
                    .flatMap(each -> each.credentials().stream())
                    .forEach(each -> hsm.clients().revokeCredential(session.handle(), client, each.id()));
            return "";
        });
    }

    /** The SO chooses a person's first PIN. */
    Answer addUser(String name, String pin) {
        return as(SO, (hsm, session) -> {
            hsm.tokens().addUser(session.handle(), name, false, TestTokens.pin(pin));
            return "";
        });
    }

    /** The SO chooses a person's next PIN. */
    Answer resetPin(String login) {
        return as(SO, (hsm, session) -> {
            session.initPin(TestTokens.pin(login));
            return "";
        });
    }

    Answer changePin(String login, String next) {
        return as(login, (hsm, session) -> {
            session.setPin(TestTokens.pin(login), TestTokens.pin(next));
            return "";
        });
    }

    /** The requests that wait for votes. The class of their records has another name in release 1.0.0. */
    List<Request> pending() {
        return admin.governance().requests(user.handle()).stream()
                .map(RecordFields::parseSealed)
                .filter(record -> record.text(3).equals(RequestState.PENDING.name()))
                .map(record -> Request.decode(record.anyBytes(2)))
                .toList();
    }

    /** Does something, with the votes of Ann and Bob if it opens a request. */
    Answer approved(Supplier<Answer> work) {
        Answer first = work.get();
        List<Request> open = pending();
        if (first.done() || open.isEmpty()) {
            return first;
        }
        open.forEach(request -> Stream.of("ann", "bob").forEach(name -> vote(name, request, Verdict.APPROVE)));
        return work.get();
    }

    void vote(String name, Request request, Verdict verdict) {
        KeyPair pair = Objects.requireNonNull(APPROVERS.get(name));
        long now = System.currentTimeMillis();
        Vote vote = Node.unchecked(() -> {
            Signature signature = Signature.getInstance("Ed25519");
            signature.initSign(pair.getPrivate());
            signature.update(Vote.signed(request.digest(), verdict, publicKey(pair), now));
            return new Vote(request.digest(), verdict, publicKey(pair), now, signature.sign());
        });
        admin.governance().vote(user.handle(), request.id(), vote.encode());
    }

    private static byte[] publicKey(KeyPair pair) {
        return Arrays.copyOfRange(pair.getPublic().getEncoded(), 12, 44);
    }

    @Override
    public void close() {
        try (node) {
            cryptoki.close();
        }
    }
}
