// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.interop.walk.compliance;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Clock;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.ferrohsm.interop.walk.Answer;
import org.ferrohsm.interop.walk.Node;
import org.ferrohsm.interop.walk.Web;
import org.ferrohsm.rest.boot.ServiceInThisJvm;

/** A store with a year of mixed use that ends today, and with the things that an auditor should find. */
final class Year implements AutoCloseable {
    private static final String POLICY = """
            {"ferrohsm-policy": 3, "version": %d, "default": "allow",
             "administration": {"approvals": [{"group": "board", "count": 2}]},
             "rules": [{"name": "release", "keys": {"tags": ["release"]}, "operations": ["sign"],
                        "approvals": [{"group": "board", "count": 2}], "decide-within": "P7D",
                        "break-glass": {"approvals": [{"group": "board", "count": 1}], "after": "PT1H"}},
                       {"name": "keep", "keys": {"tags": ["release"]}, "operations": ["destroy"], "effect": "deny"}],
             "lifecycle": [{"tags": ["data"], "rotate-after": "P90D", "trash": "P30D"}, {"tags": ["case"], "hold": "=ask the lawyers"}]}""";

    private static final String AS_ALICE = " --token acme --pin env:ALICE";
    private static final String AS_OLGA = " --token acme --so-pin env:OLGA";

    final Node node;

    /** Everything that must not reach an auditor. */
    final List<String> secrets = new ArrayList<>(List.of("MARKED", Node.PIN, Node.SO_PIN));

    private final Path folder;
    private final Past clock = new Past();
    private final Deque<AutoCloseable> running = new ArrayDeque<>();
    private final Board board;

    Year(Path folder) throws IOException {
        this.folder = folder;
        node = new Node(folder.resolve("hsm-1"), "sqlite:" + folder.resolve("store/hsm.db"));
        node.environment()
                .putAll(Map.of(
                        "ALICE",
                        "alice:MARKED-1",
                        "OLGA",
                        "olga:MARKED-2",
                        "A",
                        "MARKED-1",
                        "O",
                        "MARKED-2",
                        "HOOK",
                        "https://hooks.example.org/services/MARKED-3"));
        Files.writeString(node.file("ferrohsm.conf"), """
                audit.anchors = file:%s
                approval.purpose = MARKED-4
                serve.otlp.headers-file = /MARKED-5
                audit.anchor.git.remote = https://MARKED-6@git.example.org/MARKED-7.git
                """.formatted(file("anchor")), StandardOpenOption.APPEND);
        board = new Board(node, folder);
        clock.days = 400;
        node.start(clock, UnaryOperator.identity());
        running.push(node);
    }

    Path file(String name) {
        return folder.resolve(name);
    }

    void live() throws IOException {
        setUp();
        clock.days = 370;
        String shop = client("shop --allow encrypt,decrypt --keys orders");
        String batch = client("batch --allow encrypt --keys *");
        client("forgotten --allow sign --keys web");
        approved("issuer create login --url https://hsm.example.org/issuers/login --audience shop" + AS_OLGA);
        ServiceInThisJvm service = new ServiceInThisJvm(node.environment(), clock);
        running.push(service);
        for (int month = 12; month >= 1; month--) {
            clock.days = 30 * month;
            encrypt(new Web(service.url(), shop), 20);
            if (month > 5) {
                encrypt(new Web(service.url(), batch), 5);
            }
            month(month);
            endDay();
        }
        clock.days = 3;
        run("backup create {}", file("last.backup"));
        endDay();
        clock.days = 0;
        approved("client add newcomer --owner alice --allow verify --keys web" + AS_OLGA);
        rehearse();
    }

    /**
     * Anchors all of the day's records. A daemon closes tallied leases in the background and anchors those records a minute later, but
     * the clock jumps before that. After a restart it has no leases left to close.
     */
    private void endDay() {
        node.stop();
        node.start(clock, UnaryOperator.identity());
        run("audit anchor");
    }

    private void setUp() throws IOException {
        run("token init --label acme --so-pin env:SO_PIN --pin env:PIN");
        run("user add alice --new-pin env:A --so-pin env:SO_PIN");
        run("user add bob --new-pin env:A --so-pin env:SO_PIN");
        run("user add olga --so --new-pin env:O --so-pin env:SO_PIN");
        run("token init --label =1+1 --so-pin env:SO_PIN --pin env:PIN");
        board.enrol(node, AS_OLGA);
        run("webhook add chat --format slack --url env:HOOK --out {}" + AS_OLGA, Files.createDirectory(file("hooks")));
        applyPolicy(1);
        for (String key : List.of(
                "release --type ec:P-384 --tags release",
                "orders --type aes:256 --tags data",
                "invoices --type aes:256 --tags data",
                "web --type rsa:2048",
                "mail --type aes:128 --tags case",
                "firmware --type ml-dsa:87")) {
            run("key generate --label " + key + AS_ALICE);
        }
        for (String label : List.of("=1+1", "../x", "a;@SUM(1)", "<script>alert(1)</script>\"\u202e\n-2")) {
            run("key generate --type ed25519 --label={} --token =1+1 --pin env:PIN", label);
        }
        run("cert self-sign web --subject CN=www.example.org --days 20" + AS_ALICE);
        Files.writeString(file("log.keys"), run("audit checkpoint --keys").result());
    }

    private void month(int ago) throws IOException {
        Path data = node.write("data-" + ago, new byte[] {(byte) ago});
        String release = "key sign release --in " + data + " --out " + data + ".sig" + AS_ALICE;
        if (ago == 2) {
            assertEquals(17, node.run(release).code());
            // No restart: it would reset the monotonic time that the request waits by. Today's leases have no tally
            // yet.
            run("audit anchor");
            clock.days = 59;
            board.vote(node, clock, "ann");
            run(release);
        } else {
            approved(release);
        }
        run("key sign web --in {} --out {}.web" + AS_ALICE, data, data);
        if (ago % 3 == 1) {
            approved("key rotate orders" + AS_ALICE);
        }
        switch (ago) {
            case 11 ->
                assertEquals(
                        5, node.run("key list --token acme --pin env:SO_PIN").code());
            case 10 ->
                assertEquals(8, node.run("key destroy release --yes" + AS_ALICE).code());
            case 9 -> applyPolicy(2);
            case 8 -> addKmsSeal();
            case 7 -> run("key suspend firmware --reason {}" + AS_ALICE, "=lost laptop");
            case 6 -> approved("audit prune " + file("MARKED.archive"));
            case 5 -> approved("seal rotate-root --yes");
            case 4 -> run("key list --token acme --pin env:PIN");
            default -> run("backup create {}", file(ago + ".backup"));
        }
    }

    /** The KMS is another FerroHSM, through Vault's API. */
    private void addKmsSeal() throws IOException {
        Node kms = new Node(file("kms"), "sqlite:" + file("kms/hsm.db"));
        kms.start();
        running.addLast(kms);
        kms.run("token init --label kms --so-pin env:SO_PIN --pin env:PIN").succeeded();
        kms.asUser("key generate --type aes:256 --label seal").succeeded();
        kms.asOfficer("client add hsm --owner ann --allow encrypt,decrypt --keys seal")
                .succeeded();
        String token = kms.asOfficer("client token hsm").succeeded().result().strip();
        secrets.add(token);
        ServiceInThisJvm service = new ServiceInThisJvm(kms.environment(), Clock.systemUTC());
        running.push(service);
        node.write(
                ".config/ferrohsm/seals/kms.conf",
                "type = transit\naddress = %s\nkey = seal\ntoken-file = %s\n"
                        .formatted(service.url(), node.write("MARKED.token", token.getBytes(UTF_8)))
                        .getBytes(UTF_8));
        approved("seal add kms");
    }

    private void rehearse() throws IOException {
        try (Node trial = new Node(file("trial"), "sqlite:" + file("trial/hsm.db"))) {
            trial.write(".config/ferrohsm/seal.key", Files.readAllBytes(node.file(".config/ferrohsm/seal.key")));
            trial.run("backup restore {}", file("last.backup")).succeeded();
            trial.start();
            trial.run("audit checkpoint").succeeded();
            trial.run("audit prove --record 1 --out {}", file("restore.proof")).succeeded();
            trial.run("compliance collect --out {}", file("restored.zip")).succeeded();
        }
    }

    private void applyPolicy(int version) {
        approved("policy apply "
                + node.write("policy.json", POLICY.formatted(version).getBytes(UTF_8)) + AS_OLGA);
    }

    private String client(String options) {
        approved("client add " + options + " --owner alice" + AS_OLGA);
        String token = approved("client token " + options.split(" ", -1)[0] + " --days 366" + AS_OLGA)
                .result()
                .strip();
        secrets.add(token);
        return token;
    }

    private static void encrypt(Web web, int times) {
        for (int i = 0; i < times; i++) {
            web.post("keys/orders/encrypt", "{'plaintext': 'AAAA'}").succeeded();
        }
    }

    private Answer run(String line, Object... values) {
        return node.run(line, values).succeeded();
    }

    private Answer approved(String line) {
        return board.approved(node, clock, line);
    }

    @Override
    public void close() {
        running.forEach(each -> Node.unchecked(() -> {
            each.close();
            return true;
        }));
    }
}
