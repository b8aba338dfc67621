// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.interop.walk.protection;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.ferrohsm.core.boot.MigratedPolicy;
import org.ferrohsm.core.boot.TestTokens;
import org.ferrohsm.core.governance.ApproverFiles;
import org.ferrohsm.core.governance.people.ApproverKey;
import org.ferrohsm.crypto.engine.Engines;
import org.ferrohsm.interop.walk.Answer;
import org.ferrohsm.interop.walk.Node;

/** The store of docs/start/release-signing.md, set up as docs/start/production.md says, until a test does something to it. */
final class ReleaseServer implements AutoCloseable {
    static final String DAEMON = "uid:4242";
    static final String SO = " --so-pin env:SO_PIN";
    static final String USER = " --pin env:PIN";
    static final String ACCOUNTS = "\"accounts\": [\"client:ci\"], ";
    static final String SAME_SIGNATURE = "\"same-signature\": \"again\"";

    private static final List<String> APPROVERS = List.of("ann", "bob", "eve");

    final Node node;
    private final List<ApproverKey> voters;

    private ReleaseServer(Path folder, List<ApproverKey> voters) {
        this.node = new Node(folder, "sqlite:" + folder.resolve("store/hsm.db"));
        this.voters = voters;
    }

    /** A running server with a token, and with the files of {@code setup}, which are not applied yet. */
    static ReleaseServer unapplied(Path folder, String profile) throws IOException {
        ReleaseServer server = new ReleaseServer(folder, new ArrayList<>());
        Node node = server.node;
        for (String name : APPROVERS) {
            ApproverKey.Files pair = ApproverFiles.generate(Node.PIN);
            node.write("keys/" + name + ".key.pub", pair.open().getBytes(UTF_8));
            server.voters.add(ApproverKey.open(new Engines(), pair.secret(), TestTokens.pin(Node.PIN)));
        }
        server.git("init", "-q", "--bare", "server.git");
        server.git("init", "-q", "anchor");
        server.git("-C", "anchor", "config", "url.../server.git.insteadOf", "server:log");
        server.restart();
        server.run(
                "setup --signs files --name acme --url http://localhost:8080 --approvers ann,bob,eve --ci token --ci-owner dev"
                        + " --public-keys " + node.file("keys") + " --out " + node.file("files"));
        server.run("token init --label acme --profile " + profile + SO + USER);
        server.keepOnlyTheFirstKey();
        server.edit("policy.json", "\"passkeys\"", ACCOUNTS + "\"passkeys\"");
        Files.delete(server.verificationKey());
        return server;
    }

    /** The cases count keys and lines, which a second key of the same kind would only double. */
    private void keepOnlyTheFirstKey() throws IOException {
        for (String name : List.of("ferrohsm.json", "policy.json")) {
            Files.writeString(
                    file(name),
                    Files.readString(file(name))
                            .replaceFirst(",\\s*\"release-openpgp\": \\{[^}]*}", "")
                            .replaceFirst("\\{\"name\": \"release-openpgp\".*\\s*.*\\s*", "")
                            .replace(", \"release-openpgp\"", ""));
        }
    }

    /** A running copy of a server that has been closed. */
    ReleaseServer copyTo(Path folder) throws IOException {
        try (Stream<Path> all = Files.walk(node.file(""))) {
            for (Path path : all.filter(path -> Files.isRegularFile(path) || Files.isDirectory(path))
                    .toList()) {
                Files.copy(path, folder.resolve(node.file("").relativize(path)), StandardCopyOption.COPY_ATTRIBUTES);
            }
        }
        ReleaseServer copy = new ReleaseServer(folder, voters);
        copy.restart();
        return copy;
    }

    /** Starts the daemon anew. The settings are pairs of a text in the good configuration, and what takes its place. */
    void restart(String... settings) throws IOException {
        node.stop();
        node.useStore(node.store());
        String text = """
                daemon.allow = 4243, 4244
                daemon.officers = 4244
                daemon.officers.first-policy = false
                audit.anchors = git:%s
                audit.anchor.git.remote = server:log
                """.formatted(node.file("anchor"));
        for (int i = 0; i < settings.length; i += 2) {
            text = text.replace(settings[i], settings[i + 1]);
        }
        Files.writeString(node.file("ferrohsm.conf"), text, StandardOpenOption.APPEND);
        node.start();
        node.pretendAccount(DAEMON);
    }

    void git(String... arguments) {
        List<String> line = new ArrayList<>(List.of("git"));
        line.addAll(List.of(arguments));
        assertEquals(
                0,
                Node.unchecked(() -> new ProcessBuilder(line)
                        .directory(node.file("").toFile())
                        .start()
                        .waitFor()));
    }

    Path verificationKey() {
        return node.file(".config/ferrohsm/audit-" + node.runtime().auditLog().id() + ".key");
    }

    Path file(String name) {
        return node.file("files/" + name);
    }

    void edit(String name, String before, String after) throws IOException {
        String text = Files.readString(file(name));
        assertTrue(text.contains(before), name + " lacks " + before);
        Files.writeString(file(name), text.replace(before, after));
    }

    /** Puts a policy in force in which one text is replaced. */
    void amend(String before, String after) throws IOException {
        edit("policy.json", before, after);
        edit("policy.json", "\"version\": ", "\"version\": 1");
        apply();
    }

    /** Applies the file as release 1 would have, with its policy in version 1 of the format. */
    void applyAsMigrated() throws IOException {
        String policy = Files.readString(file("policy.json"))
                .replace("\"ferrohsm-policy\": 3", "\"ferrohsm-policy\": 1")
                .replace(", " + SAME_SIGNATURE, "")
                .replaceAll("\"formats\": \\[[^]]*],", "");
        Files.writeString(file("policy.json"), """
                {"ferrohsm-policy": 3, "version": 1, "default": "allow",
                 "administration": {"approvals": [{"group": "admins", "count": 1}, {"group": "release", "count": 1}]},
                 "rules": [{"name": "counted", "keys": {"tags": ["release"]}, "operations": ["sign"], "total": 9}]}
                """);
        apply();
        Files.writeString(file("policy.json"), policy);
        MigratedPolicy.put(node.runtime(), 0, policy);
    }

    void upgrade() {
        run("policy upgrade " + file("policy.json"));
        apply();
    }

    Answer apply() {
        return approved("apply " + file("ferrohsm.json") + " --account 4243" + SO);
    }

    Answer run(String line) {
        return node.run(line).succeeded();
    }

    /** Runs a command, and again after the votes if it needs them. */
    Answer approved(String line) {
        Answer answer = node.run(line);
        if (answer.code() != 17) {
            return answer.succeeded();
        }
        // A vote is refused once the others have been enough.
        voters.forEach(voter -> Answer.of(() -> {
            node.approveAll(voter);
            return true;
        }));
        return run(line);
    }

    @Override
    public void close() {
        node.close();
    }
}
