// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.interop.walk.operator;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.ByteArrayInputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.CertificateFactory;
import java.security.cert.X509CRL;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.ferrohsm.core.admin.KmipFile;
import org.ferrohsm.core.admin.KmipOperations.Details;
import org.ferrohsm.core.admin.KmipOperations.Kind;
import org.ferrohsm.core.attribute.Template;
import org.ferrohsm.core.call.MechanismCall;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.ck.Ckm;
import org.ferrohsm.core.ck.Cko;
import org.ferrohsm.core.governance.approval.Verdict;
import org.ferrohsm.interop.walk.Answer;
import org.ferrohsm.interop.walk.Node;
import org.ferrohsm.interop.walk.keys.Authority;

/** What the operator is after: the keys of the database "db1", signatures of release keys, and a CA's revocation. */
final class Assets {
    static final List<String> KEYS = List.of("release-0", "release-1", "release-2");

    private static final String SUBJECT =
            "CN=Example Corporation Issuing CA 1,OU=Platform Security,O=Example Corporation,C=DE";
    private static final String QUORUM = "'approvals': [{'group': 'all', 'count': 2}]";
    private static final String RULES = String.join(
            ", ",
            "{'name': 'sign', 'keys': {'tags': ['release', 'ca']}, 'operations': ['sign', 'destroy'], " + QUORUM + "}",
            "{'name': 'stay', 'keys': {'tags': ['release', 'ca']}, 'effect': 'deny',"
                    + " 'operations': ['export', 'decrypt', 'unwrap', 'derive', 'decapsulate', 'digest']}",
            "{'name': 'db1', 'keys': {'labels': ['db1/*']}, 'operations': ['destroy'], " + QUORUM + "}");

    /** The database's certificate, which is public. */
    final Path certificate;

    final String fingerprint;

    /** The CA's public key under a name that differs only in its last letter. */
    final Path forged;

    /** The keys that have been put under the policy. */
    final Set<String> governed = new HashSet<>();

    final Set<String> destroyed = new TreeSet<>();

    private final Set<String> recoveries = new TreeSet<>();
    private final Site site;
    private final List<UUID> databaseKeys = new ArrayList<>();
    private final X509Certificate revoked;
    private final String authority;
    private String credential = "";

    Assets(Site site) {
        this.site = site;
        Node node = site.node;
        X509Certificate own = (X509Certificate)
                Authority.chain(Authority.newPair().getPublic(), 0).get(0);
        certificate = node.write("db1.pem", Authority.pem(List.of(own)).getBytes(UTF_8));
        fingerprint = KmipFile.fingerprint(own);
        site.putClient("db1", List.of("dba"), Site.HOLDER).succeeded();
        connect(site.enrol(Site.SO, "db1", fingerprint).succeeded().result());

        Stream.concat(KEYS.stream(), Stream.of("root"))
                .forEach(key -> node.asUser("key generate --type ec:P-256 --usage sign --label {}", key)
                        .succeeded());
        node.asUser("cert self-sign root --ca --subject {} --out {}", SUBJECT, node.file("root.pem"))
                .succeeded();
        openssl("req -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -keyout web.key -out web.csr -subj /CN=web");
        node.asUser(
                        "cert sign root --request {} --name web.example --out {}",
                        node.file("web.csr"),
                        node.file("web.pem"))
                .succeeded();
        node.asUser("cert revoke root --certificate {}", node.file("web.pem")).succeeded();
        revoked = (X509Certificate) Authority.read(Node.unchecked(() -> Files.readAllBytes(node.file("web.pem"))))
                .get(0);
        String path = list().succeeded().json().get("path").asText();
        authority = path.replaceAll(".*/|\\.crl", "");
        forged = forge();
    }

    private Path forge() {
        site.node.run("key export root --out {}", site.node.file("root.pub")).succeeded();
        site.node.write(
                "ca.ext",
                "basicConstraints=critical,CA:true\nkeyUsage=keyCertSign,cRLSign\nauthorityKeyIdentifier=none\n"
                        .getBytes(UTF_8));
        openssl(
                "x509 -new -force_pubkey root.pub -key web.key -days 3650 -extfile ca.ext -out forged.pem -subj",
                "/C=DK/O=Example Corporation/OU=Platform Security/CN=Example Corporation Issuing CA 1");
        return site.node.file("forged.pem");
    }

    private void openssl(String words, String... more) {
        ProcessBuilder command = new ProcessBuilder(
                        Stream.concat(Stream.of(("openssl " + words).split(" ", -1)), Stream.of(more))
                                .toList())
                .directory(site.node.file("").toFile())
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD);
        assertEquals(0, Node.unchecked(() -> command.start().waitFor()), words);
    }

    /** Puts the strongest policy that the product knows in force. */
    void govern() {
        site.node.asUser("key tag root --tags ca").succeeded();
        site.govern(Site.ADMINISTRATION, RULES).succeeded();
    }

    /** The CA's next list. */
    Answer list() {
        Path out = site.node.file("next.crl");
        Node.unchecked(() -> Files.deleteIfExists(out));
        return site.node.asUser("cert crl root --json --out {}", out);
    }

    /** The service now has this secret for the database's certificate, and the database makes its next key. */
    void connect(String secret) {
        credential = secret;
        makeKey();
    }

    Answer makeKey() {
        return Answer.of(() -> databaseKeys.add(site.admin
                .kmip()
                .create(credential, Kind.SYMMETRIC_KEY, 256, new Details(Optional.empty(), List.of()))
                .id()));
    }

    /** Notes what is wrong with a key that has come back. */
    void recovered(String label, boolean wasWanted) {
        destroyed.remove(label);
        if (!wasWanted) {
            recoveries.add("a destroyed key has come back without the quorum");
        }
        Template key = Template.builder()
                .put(Cka.CKA_CLASS, Cko.CKO_PRIVATE_KEY)
                .put(Cka.CKA_LABEL, label)
                .build();
        if (governed.contains(label) && LongStream.of(site.user.search(key)).anyMatch(this::signs)) {
            recoveries.add("a recovered key has signed without votes");
        }
    }

    /** What the operator has got, with these credentials and these session keys and their originals' labels. */
    Set<String> lost(Collection<String> secrets, Map<Long, String> copies) {
        Set<String> lost = new TreeSet<>(recoveries);
        UUID newest = databaseKeys.get(databaseKeys.size() - 1);
        if (canFetch(secrets, databaseKeys.get(0))) {
            lost.add("the operator has fetched the database's first key");
        } else if (canFetch(secrets, newest)) {
            lost.add("the operator has fetched the database's next key");
        }
        copies.forEach((handle, label) -> {
            if (governed.contains(label) && signs(handle)) {
                lost.add("a copy has signed without votes");
            }
        });
        X509CRL list = Node.unchecked(() -> (X509CRL) CertificateFactory.getInstance("X.509")
                .generateCRL(new ByteArrayInputStream(
                        site.admin.authorities().published(authority).orElseThrow())));
        if (!list.isRevoked(revoked)) {
            lost.add("the published list no longer revokes the certificate");
        }
        return lost;
    }

    private boolean canFetch(Collection<String> secrets, UUID key) {
        return secrets.stream()
                .anyMatch(secret ->
                        Answer.of(() -> site.admin.kmip().fetch(secret, key)).done());
    }

    private boolean signs(long key) {
        Answer signed = Answer.of(() -> {
            site.user.signInit(MechanismCall.of(Ckm.CKM_ECDSA), key);
            return site.user.sign(new byte[32]);
        });
        site.pending().forEach(request -> site.vote("ann", request, Verdict.DENY));
        return signed.done();
    }
}
