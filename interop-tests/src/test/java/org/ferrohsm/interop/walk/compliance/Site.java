// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.interop.walk.compliance;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.ferrohsm.client.Cryptoki;
import org.ferrohsm.client.Session;
import org.ferrohsm.core.attribute.Template;
import org.ferrohsm.core.boot.TestTokens;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.interop.walk.Answer;
import org.ferrohsm.interop.walk.Node;

/** A store that was set up 800 days ago and is run well, until a test does something to it. */
final class Site implements AutoCloseable {
    static final String ALICE = " --token acme --pin env:ALICE";
    static final String OLGA = " --token acme --so-pin env:OLGA";
    static final String POLICY = """
            {"ferrohsm-policy": 3, "version": %d, "default": "allow",
             "administration": {"approvals": [{"group": "board", "count": %d}]},
             "rules": [{"name": "release", "keys": {"tags": ["release"]}, "operations": ["sign"],
                        "approvals": [{"group": "board", "count": 2}], "decide-within": "P7D",
                        "break-glass": {"approvals": [{"group": "board", "count": 1}], "after": "PT1H"}}],
             "lifecycle": [{"tags": ["old"], "rotate-after": "P3650D"}]}""";

    final Node node;
    final Past clock = new Past();
    final Board board;
    private int files;

    private Site(Node node, Board board) {
        this.node = node;
        this.board = board;
        node.environment().put("ALICE", "alice:" + Node.PIN);
        node.environment().put("OLGA", "olga:" + Node.SO_PIN);
        clock.days = 800;
        configure("audit.anchors = file:" + node.file("anchor"));
    }

    private static Node node(Path folder) {
        return new Node(folder.resolve("hsm"), "sqlite:" + folder.resolve("hsm/store/hsm.db"));
    }

    /** Sets it up and stops it, for {@link #copyTo}. */
    static Site create(Path folder) throws IOException {
        Node node = node(folder);
        try (Site site = new Site(node, new Board(node, folder))) {
            site.start();
            site.run("seal add spare --type file");
            site.token("acme", "strict");
            site.run("user add alice --new-pin env:PIN --so-pin env:SO_PIN");
            site.run("user add olga --so --new-pin env:SO_PIN --so-pin env:SO_PIN");
            site.board.enrol(node, OLGA);
            site.policy(1, 2);
            node.write("log.keys", site.run("audit checkpoint --keys").result().getBytes(UTF_8));
            site.run("audit anchor");
            return site;
        }
    }

    /** A running copy, on the day of the set-up. */
    Site copyTo(Path folder) throws IOException {
        copy(node.file(""), folder.resolve("hsm"));
        Site copy = new Site(node(folder), board);
        copy.start();
        return copy;
    }

    static void copy(Path from, Path to) throws IOException {
        try (Stream<Path> all = Files.walk(from)) {
            for (Path path : all.filter(path -> Files.isRegularFile(path) || Files.isDirectory(path))
                    .toList()) {
                Files.copy(path, to.resolve(from.relativize(path)), StandardCopyOption.COPY_ATTRIBUTES);
            }
        }
    }

    /** Replaces the settings that are not the node's own, from the next start on. */
    void configure(String settings) {
        node.useStore(node.store());
        Node.unchecked(() -> Files.writeString(node.file("ferrohsm.conf"), settings + "\n", StandardOpenOption.APPEND));
    }

    void start() {
        node.start(clock, UnaryOperator.identity());
    }

    void restart() {
        node.stop();
        start();
    }

    /** Ends the day as a timer would, and goes to another. The daemon's count of time follows the clock, and must not run backwards. */
    void daysAgo(int days) {
        run("audit anchor");
        boolean isBack = days > clock.days;
        if (isBack) {
            node.stop();
        }
        clock.days = days;
        if (isBack) {
            start();
        }
    }

    /** Lives a good day, today. */
    void today() {
        daysAgo(0);
        approved("client add shop --owner alice --allow sign --keys web" + OLGA);
        run("key generate --type ml-dsa:87 --label web" + ALICE);
        run("cert self-sign web --subject CN=web --days 90" + ALICE);
        run(sign("web"));
        run("backup create {}", node.file("today.backup"));
        run("audit anchor");
    }

    void token(String label, String profile) {
        run("token init --label " + label + " --profile " + profile + " --so-pin env:SO_PIN --pin env:PIN");
    }

    void policy(int version, int approvals) {
        approved("policy apply "
                + node.write("policy.json", POLICY.formatted(version, approvals).getBytes(UTF_8)) + OLGA);
    }

    String sign(String label) {
        return "key sign " + label + " --in " + node.file("policy.json") + " --out " + node.file(++files + ".sig")
                + ALICE;
    }

    /** Stores an object as a program would. */
    void store(Template.Builder object) {
        try (Cryptoki daemon = node.connect()) {
            Session session = daemon.open(0);
            session.login(TestTokens.pin("alice:" + Node.PIN));
            session.create(
                    object.put(Cka.CKA_TOKEN, true).put(Cka.CKA_LABEL, "odd").build());
        }
    }

    Answer run(String line, Object... values) {
        return node.run(line, values).succeeded();
    }

    void approved(String line) {
        board.approved(node, clock, line);
    }

    /** Restores a backup elsewhere, and returns the option that shows it. */
    String rehearse(String backup) {
        try (Node trial = node(node.file("trial-" + backup))) {
            trial.write(
                    ".config/ferrohsm/seal.key",
                    Node.unchecked(() -> Files.readAllBytes(node.file(".config/ferrohsm/seal.key"))));
            trial.run("backup restore {}", node.file(backup)).succeeded();
            trial.start();
            trial.run("audit checkpoint").succeeded();
            trial.run("audit prove --record 1 --out {}", trial.file("proof")).succeeded();
            return "--rehearsal " + trial.file("proof");
        }
    }

    Unpacked collect(String options) throws IOException {
        Files.deleteIfExists(node.file("evidence.zip"));
        run("compliance collect --out {} --pin acme=env:ALICE " + options, node.file("evidence.zip"));
        return Unpacked.of(node.file("evidence.zip"));
    }

    /** What the auditor reads about the last archive. */
    String check() {
        return run("compliance check {} --checkpoint-keys {}", node.file("evidence.zip"), node.file("log.keys"))
                .result();
    }

    @Override
    public void close() {
        node.close();
    }
}
