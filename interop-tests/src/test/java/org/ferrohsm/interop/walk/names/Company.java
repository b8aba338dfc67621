// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.interop.walk.names;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.KeyStore;
import java.security.Provider;
import java.security.Signature;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.ferrohsm.client.Cryptoki;
import org.ferrohsm.client.Session;
import org.ferrohsm.core.admin.GovernanceOperations;
import org.ferrohsm.core.admin.PeopleOperations.PersonKey;
import org.ferrohsm.core.attribute.Template;
import org.ferrohsm.core.boot.TestTokens;
import org.ferrohsm.core.call.MechanismCall;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.ck.Ckm;
import org.ferrohsm.core.ck.Cku;
import org.ferrohsm.core.governance.approval.Request;
import org.ferrohsm.core.governance.approval.RequestRecord;
import org.ferrohsm.core.governance.approval.RequestState;
import org.ferrohsm.core.governance.approval.Verdict;
import org.ferrohsm.core.governance.approval.Vote;
import org.ferrohsm.interop.walk.Answer;
import org.ferrohsm.interop.walk.Node;
import org.ferrohsm.interop.walk.Web;
import org.ferrohsm.jca.FerroHsmProvider;

/** A new store with the token of {@code setup}: the release key under its policy, three approvers, a CI job and a client. */
final class Company implements AutoCloseable {
    static final String TOKEN = "acme";
    static final String NAME = "release";
    static final MechanismCall KWP = MechanismCall.of(Ckm.CKM_AES_KEY_WRAP_KWP);

    private static final Pattern REQUEST = Pattern.compile("request ([0-9a-f-]{36})");
    private static final Map<String, KeyPair> APPROVERS = Stream.of("ann", "bob", "eve")
            .collect(Collectors.toMap(
                    name -> name,
                    name -> Node.unchecked(
                            () -> KeyPairGenerator.getInstance("Ed25519").generateKeyPair())));

    final Node node;
    final Web web;
    final List<String> kmipClients;
    final CiJob job;
    final Cryptoki cryptoki;
    final Session user;

    /** Another program, which has not logged in. */
    final Session guest;

    /** A key that unwraps, and the first version as it was wrapped before it had a policy. */
    final long carrier;

    final byte[] wrapped;

    private final Cryptoki other;
    private final FerroHsmProvider provider;

    /** {@code before} acts while there is no policy yet, and so can leave what earlier releases let anybody store. */
    Company(Node node, String url, String policy, Consumer<Company> before) {
        this.node = node;
        node.asOfficer("token init --label {} --pin env:PIN", TOKEN).succeeded();
        node.asOfficer("client add app --owner owner --keys * --allow create,rotate,destroy,edit,sign,verify")
                .succeeded();
        web = new Web(
                url, node.asOfficer("client token app").succeeded().result().strip());
        kmipClients = KmipMoves.enrol(node);
        cryptoki = node.connect();
        other = node.connect();
        user = cryptoki.open(0);
        user.login(TestTokens.pin(Node.PIN));
        carrier = user.generate(
                MechanismCall.of(Ckm.CKM_AES_KEY_GEN),
                Template.builder()
                        .put(Cka.CKA_VALUE_LEN, 32L)
                        .put(Cka.CKA_WRAP, true)
                        .put(Cka.CKA_UNWRAP, true)
                        .build());
        Template first = Template.builder()
                .put(Cka.CKA_TOKEN, true)
                .put(Cka.CKA_LABEL, NAME)
                .put(Cka.CKA_ID, new byte[] {1})
                .build();
        wrapped = user.wrap(
                KWP,
                carrier,
                generatePair(
                        user,
                        first,
                        first.toBuilder().put(Cka.CKA_EXTRACTABLE, true).build()));
        asUser("key tag {} --tags release", NAME).succeeded();
        job = new CiJob(node);
        before.accept(this);
        guest = other.open(0);
        guest.login(Cku.CKU_SO, TestTokens.pin(Node.SO_PIN));

        APPROVERS.forEach((name, pair) -> other.administration()
                .people()
                .enroll(
                        guest.handle(),
                        List.of(new PersonKey(
                                name, name, publicKey(pair), List.of("admins", "release"), List.of(), List.of()))));
        guest.logout();
        Path file = node.write("policy.json", policy.getBytes(UTF_8));
        approved(() -> node.asOfficer("policy apply {} --token slot:0", file)).succeeded();
        provider = (FerroHsmProvider) new FerroHsmProvider()
                .configure("mode = daemon\ntoken = " + TOKEN + "\ndaemon.socket = " + node.socket());
    }

    /** A machine whose daemon lets programs store public objects without a login, as the library in a program's own process does. */
    static Node machine(Path home, String store) {
        Node node = new Node(home, store);
        Node.unchecked(() -> Files.writeString(
                node.file("ferrohsm.conf"),
                "daemon.require-login = false\nserve.clients.folder = " + node.file("clients") + "\n",
                StandardOpenOption.APPEND));
        node.start();
        return node;
    }

    /** What {@code key export} or {@code cert export} writes; empty if it fails. */
    Optional<String> export(String noun, String label) {
        Path out = node.file("exported.pem");
        return Node.unchecked(() -> {
            Files.deleteIfExists(out);
            return node.run("{} export {} --token {} --out {}", noun, label, TOKEN, out)
                            .done()
                    ? Optional.of(Files.readString(out))
                    : Optional.empty();
        });
    }

    /** A place for a command's output. */
    Path newFile() {
        Path file = node.file("output");
        Node.unchecked(() -> Files.deleteIfExists(file));
        return file;
    }

    /** Gives the current version the company's OpenPGP certificate. */
    Answer certifyOpenPgp() {
        return asUser("key export {} --format openpgp --user-id {} --out {}", NAME, TOKEN, newFile());
    }

    static long generatePair(Session session, Template open, Template secret) {
        return session.generatePair(
                        MechanismCall.of(Ckm.CKM_EC_KEY_PAIR_GEN),
                        open.toBuilder().put(Cka.CKA_EC_PARAMS, Stored.P256).build(),
                        secret.toBuilder()
                                .put(Cka.CKA_SIGN, true)
                                .put(Cka.CKA_DERIVE, false)
                                .build())
                .privateKey();
    }

    Answer asUser(String line, Object... values) {
        return node.asUser(line + " --token slot:0", values);
    }

    /** The key store, loaded anew. */
    KeyStore keyStore() throws GeneralSecurityException, IOException {
        KeyStore store = KeyStore.getInstance("FERROHSM", provider);
        store.load(null, Node.PIN.toCharArray());
        return store;
    }

    Provider provider() {
        return provider;
    }

    /** Does something, with the votes of two people on its own request if it opens one. */
    Answer approved(Supplier<Answer> work) {
        Answer first = work.get();
        Matcher request = REQUEST.matcher(first.text());
        if (first.done() || !request.find()) {
            return first;
        }
        Stream.of("bob", "eve").forEach(name -> vote(name, UUID.fromString(request.group(1)), Verdict.APPROVE));
        return work.get();
    }

    /** Casts one person's vote on every open request, and says whether there was one. */
    boolean voteOnAll(String name, Verdict verdict) {
        List<UUID> open = cryptoki.administration().governance().requests(user.handle()).stream()
                .map(RequestRecord::decode)
                .filter(record -> record.state() == RequestState.PENDING)
                .map(record -> record.request().id())
                .toList();
        open.forEach(request -> vote(name, request, verdict));
        return !open.isEmpty();
    }

    private void vote(String name, UUID request, Verdict verdict) {
        GovernanceOperations governance = cryptoki.administration().governance();
        KeyPair pair = Objects.requireNonNull(APPROVERS.get(name));
        Request asked = RequestRecord.decode(
                        governance.request(user.handle(), request).orElseThrow())
                .request();
        long now = System.currentTimeMillis();
        Answer.of(() -> {
            Signature signature = Signature.getInstance("Ed25519");
            signature.initSign(pair.getPrivate());
            signature.update(Vote.signed(asked.digest(), verdict, publicKey(pair), now));
            Vote vote = new Vote(asked.digest(), verdict, publicKey(pair), now, signature.sign());
            return governance.vote(user.handle(), request, vote.encode());
        });
    }

    private static byte[] publicKey(KeyPair pair) {
        return Arrays.copyOfRange(pair.getPublic().getEncoded(), 12, 44);
    }

    @Override
    public void close() {
        try (cryptoki;
                other) {
            provider.close();
        }
    }
}
