// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.interop.walk.years;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PublicKey;
import java.security.cert.CertificateFactory;
import java.security.cert.X509CRL;
import java.security.cert.X509Certificate;
import java.security.spec.X509EncodedKeySpec;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.ferrohsm.core.admin.AuthorityOperations;
import org.ferrohsm.core.admin.NamedChange;
import org.ferrohsm.core.attribute.Template;
import org.ferrohsm.core.call.MechanismCall;
import org.ferrohsm.core.call.Output;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.ck.Ckm;
import org.ferrohsm.core.ck.Cko;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.service.CryptoService;
import org.ferrohsm.core.session.Session;
import org.ferrohsm.crypto.object.HsmObject;
import org.ferrohsm.interop.walk.Node;
import org.ferrohsm.interop.walk.keys.Authority;
import org.ferrohsm.rest.tls.ServerCertificate;
import org.junit.jupiter.api.function.Executable;

/** The token's own keys, and the programs on the machine and the verifiers elsewhere that rely on them. */
final class Keys {
    private static final byte[] P256 = HexFormat.of().parseHex("06082a8648ce3d030107");
    private static final String HOST = "hsm.example";

    /** The keys that only lie in the token. */
    private static final int IDLE = 9;

    private final Server server;
    private final OutsideCa ca;
    private final ServerCertificate service;

    /** What the service's clients were given on the first day. */
    private final X509Certificate serviceCa;

    Keys(Server server) throws IOException {
        this.server = server;
        ca = new OutsideCa(server.clock);
        for (String label : Stream.concat(
                        Stream.of("web", "release", "devices"),
                        IntStream.range(0, IDLE).mapToObj(i -> "idle-" + i))
                .toList()) {
            Template.Builder key = Template.builder().put(Cka.CKA_TOKEN, true).put(Cka.CKA_LABEL, label);
            Template secret = key.build().toBuilder().put(Cka.CKA_SIGN, true).build();
            server.runtime()
                    .keys()
                    .generatePair(
                            server.user(),
                            MechanismCall.of(Ckm.CKM_EC_KEY_PAIR_GEN),
                            key.put(Cka.CKA_EC_PARAMS, P256).build(),
                            secret);
        }
        certify("devices", ca.authorityChain(publicKey("devices")));
        renewCertificate();
        signList();
        service = new ServerCertificate(server.home.resolve("service"));
        service.createIfAbsent(HOST, server.clock.instant());
        serviceCa = (X509Certificate)
                Authority.read(Files.readAllBytes(service.file().resolveSibling("ca.crt")))
                        .get(0);
    }

    private long handle(Session session, long objectClass, String label) {
        Template wanted = Template.builder()
                .put(Cka.CKA_CLASS, objectClass)
                .put(Cka.CKA_LABEL, label)
                .build();
        return server.runtime().objects().search(session, wanted)[0];
    }

    private HsmObject object(long objectClass, String label) {
        return server.user().access().open(handle(server.user(), objectClass, label), Fault.OBJECT_HANDLE_INVALID);
    }

    private PublicKey publicKey(String label) {
        byte[] info = object(Cko.CKO_PUBLIC_KEY, label).attributes().bytes(Cka.CKA_PUBLIC_KEY_INFO);
        return Node.unchecked(() -> KeyFactory.getInstance("EC").generatePublic(new X509EncodedKeySpec(info)));
    }

    private void certify(String label, List<byte[]> chain) {
        server.asUser()
                .named()
                .apply(server.user().handle(), NamedChange.certify(NamedChange.Target.named(label), chain), "");
    }

    void shortenIntermediate() {
        certify("web", ca.shortLivedChain(publicKey("web")));
    }

    void renewCertificate() {
        certify("web", ca.serverChain(publicKey("web")));
    }

    void signList() {
        AuthorityOperations lists = server.asUser().authorities();
        long session = server.user().handle();
        UUID key = object(Cko.CKO_PRIVATE_KEY, "devices").id();
        lists.sign(
                session,
                key,
                lists.prepare(session, key, Decade.life(3), AuthorityOperations.ListHash.SHA256, Optional.empty()));
    }

    void sign(Session session, String label) {
        CryptoService crypto = server.runtime().crypto();
        crypto.signInit(session, MechanismCall.of(Ckm.CKM_ECDSA), handle(session, Cko.CKO_PRIVATE_KEY, label));
        crypto.sign(session, new byte[32], Output.UNLIMITED);
    }

    /** What the service does by itself. */
    void tendService() throws IOException {
        service.renewIfDue(HOST, server.clock.instant());
    }

    /** One use by each of them, by name. */
    Map<String, Executable> uses() {
        return Map.of(
                "a program with the PIN", () -> sign(server.user(), "web"),
                "a release with votes", () -> server.approved(() -> sign(server.user(), "release")),
                "a verifier of the chain", this::verifyChain,
                "a verifier of the revocation list", this::verifyList,
                "a client that trusts the service's first CA",
                        () -> OutsideCa.verify(
                                Authority.read(Files.readAllBytes(service.file()))
                                        .subList(0, 1),
                                serviceCa,
                                server.clock.trueTime()));
    }

    private void verifyChain() throws GeneralSecurityException {
        ca.verify(
                server
                        .asUser()
                        .named()
                        .chain(
                                server.user().handle(),
                                object(Cko.CKO_CERTIFICATE, "web").id())
                        .stream()
                        .map(der -> Authority.read(der).get(0))
                        .toList());
    }

    private void verifyList() throws GeneralSecurityException {
        String id = server.asUser()
                .authorities()
                .status(
                        server.user().handle(),
                        object(Cko.CKO_PRIVATE_KEY, "devices").id())
                .id();
        byte[] der = server.service().authorities().published(id).orElseThrow();
        X509CRL list = (X509CRL) CertificateFactory.getInstance("X.509").generateCRL(new ByteArrayInputStream(der));
        Instant now = server.clock.trueTime();
        assertTrue(!list.getThisUpdate().toInstant().isAfter(now)
                && list.getNextUpdate().toInstant().isAfter(now));
    }
}
