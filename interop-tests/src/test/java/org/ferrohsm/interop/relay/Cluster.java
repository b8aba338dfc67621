// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.interop.relay;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.ferrohsm.core.governance.ApproverFiles;
import org.ferrohsm.interop.fixture.Home;
import org.ferrohsm.interop.fixture.Outcome;
import org.ferrohsm.store.fixture.PostgresServer;

/** Two nodes on PostgreSQL, and their tokens and clients, which are made when they are first needed. */
final class Cluster implements AutoCloseable {
    static final String RIGHTS = "remote,create,destroy,sign,verify,encrypt,decrypt";
    /** The token of a node that has the cluster's certificate, and a store of its own. */
    static final String FOREIGN_TOKEN = "foreign";

    private static final String POLICY = """
            {"ferrohsm-policy": 3, "version": 1, "default": "allow",
             "administration": {"approvals": [{"group": "officers", "count": 1}]},
             "rules": [{"name": "approved", "keys": {"labels": ["web-approved"]}, "operations": ["sign"],
                        "approvals": [{"group": "officers", "count": 1}]}]}""";

    /** A credential of a client for the keys web*. */
    record Credential(String token, String client, String id, String text) {
        String file(String nodes) {
            return text.replaceFirst("nodes = .*", "nodes = " + nodes);
        }
    }

    private final Path folder;
    private final List<RunningNode> nodes = new ArrayList<>();
    private final Map<String, Credential> usual = new HashMap<>();
    private RunningNode foreign;
    private int made;

    Cluster(Path folder) {
        this.folder = folder;
    }

    void start() throws IOException {
        String store = PostgresServer.shared().newStore();
        for (String name : List.of("n1", "n2")) {
            nodes.add(new RunningNode(folder, name, store));
        }
        mend();
    }

    List<RunningNode> nodes() {
        return nodes;
    }

    RunningNode first() {
        return nodes.get(0);
    }

    RunningNode foreign() throws IOException {
        if (foreign == null) {
            foreign = new RunningNode(folder, "foreign", PostgresServer.shared().newStore());
            foreign.run();
        }
        return foreign;
    }

    Path certificate() {
        return folder.resolve("tls/tls.crt");
    }

    private Outcome admin(String words) {
        return (words.endsWith(" " + FOREIGN_TOKEN) ? foreign : first()).home.ferrohsm(words.split(" "));
    }

    JsonNode json(String words) throws IOException {
        return new ObjectMapper().readTree(admin(words + " --json").succeeded().output());
    }

    private Outcome asOfficer(String token, String words) {
        return admin(words + " --so-pin env:SO_PIN --token " + token).succeeded();
    }

    /** The credential that tests share, and so must leave as it is. */
    Credential usual(String token) throws IOException {
        if (!usual.containsKey(token)) {
            admin("token init --so-pin env:SO_PIN --pin env:PIN --label " + token)
                    .succeeded();
            usual.put(token, enrol(token));
        }
        return usual.get(token);
    }

    /** Adds a client. */
    Credential enrol(String token) throws IOException {
        String client = "web" + ++made;
        asOfficer(token, "client add " + client + " --owner alice --allow " + RIGHTS + " --keys web*");
        return renew(new Credential(token, client, "", ""));
    }

    Credential renew(Credential old) throws IOException {
        Path file = folder.resolve(++made + ".remote");
        Outcome written = asOfficer(
                old.token,
                "client remote %s --nodes 127.0.0.1:1 --ca %s --out %s --days 31 --json"
                        .formatted(old.client, certificate(), file));
        String id =
                new ObjectMapper().readTree(written.output()).findValue("id").asText();
        return new Credential(old.token, old.client, id, Files.readString(file));
    }

    void revoke(Credential credential) {
        asOfficer(credential.token, "client revoke " + credential.client + " " + credential.id);
    }

    void allow(Credential of, String rights) {
        asOfficer(of.token, "client add " + of.client + " --replace --owner alice --allow " + rights + " --keys web*");
    }

    /** A credential for the token governed, whose key web-approved needs an approval for every use. */
    Credential governed() throws IOException {
        if (usual.containsKey("governed")) {
            return usual("governed");
        }
        Credential credential = usual("governed");
        first().home.write("policy.json", POLICY.getBytes(UTF_8));
        admin("key generate --type hmac:256 --label web-approved --pin env:PIN --token governed")
                .succeeded();
        ApproverFiles.write(first().home.file("ann.key"), Home.PIN);
        asOfficer("governed", "approver enroll ann --group officers --public ann.key.pub");
        admin("policy apply policy.json --so-pin env:SO_PIN --token governed").failed();
        approve(" --file policy.json");
        asOfficer("governed", "policy apply policy.json");
        return credential;
    }

    String openRequest() throws IOException {
        return json("approval list --token governed").findValue("id").asText();
    }

    void approve(String options) throws IOException {
        admin("approval approve " + openRequest() + options
                        + " --key ann.key --passphrase env:PIN --yes --token governed")
                .succeeded();
    }

    void mend() throws IOException {
        for (RunningNode node : nodes) {
            node.run();
        }
    }

    @Override
    public void close() throws IOException {
        for (RunningNode node : nodes) {
            node.close();
        }
        if (foreign != null) {
            foreign.close();
        }
    }
}
