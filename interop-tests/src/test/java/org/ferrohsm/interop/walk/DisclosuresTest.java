// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.interop.walk;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.ferrohsm.core.governance.ApproverFiles;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Three days on two nodes, under a policy, with an archive and a new root key. Both checkers must agree on the files. */
@Tag("slow")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class DisclosuresTest {
    private static final Path EXAMPLES = Path.of("../hsm-audit/src/test/fuzz/proof");

    private static final String POLICY = """
            {"ferrohsm-policy": 3, "version": 1, "default": "allow",
             "administration": {"approvals": [{"group": "board", "count": 1}]},
             "rules": [{"name": "release", "keys": {"tags": ["release"]}, "operations": ["sign"],
                        "approvals": [{"group": "board", "count": 1}]}]}""";

    private final List<Node> nodes = new ArrayList<>();
    private final Days clock = new Days();
    private Path folder;

    /** The machine's time, some days ahead. */
    private static final class Days extends Clock {
        /** Late in the evening it starts on the next day, or midnight would add a day without an anchor. */
        private final int hours = LocalTime.now(ZoneOffset.UTC).getHour() == 23 ? 1 : 0;

        volatile int ahead;

        @Override
        public Instant instant() {
            return Instant.now().plus(Duration.ofDays(ahead).plusHours(hours));
        }

        @Override
        public ZoneId getZone() {
            return ZoneOffset.UTC;
        }

        @Override
        public Clock withZone(ZoneId zone) {
            throw new UnsupportedOperationException();
        }
    }

    @BeforeAll
    void live(@TempDir Path temporary) throws IOException {
        folder = temporary;
        Node first = start("n1");
        first.run("token init --label acme --so-pin env:SO_PIN --pin env:PIN").succeeded();
        first.asUser("key generate --type ec:P-256 --label crown-jewel --tags release")
                .succeeded();
        first.asUser("key generate --type ec:P-256 --label web").succeeded();
        Files.writeString(
                file("keys"), first.run("audit checkpoint --keys").succeeded().result());
        Node second = start("n2");
        Files.writeString(file("policy"), POLICY);
        ApproverFiles.write(file("ann"), Node.PIN);
        first.asOfficer("approver enroll ann --group board --public {}.pub", file("ann"))
                .succeeded();
        approved(first, "policy apply " + file("policy") + " --so-pin env:SO_PIN");

        sign(second, 1);
        clock.ahead = 1;
        sign(first, 2);
        approved(first, "audit prune " + file("archive"));
        second.run("key list --pin env:SO_PIN");
        approved(first, "seal rotate-root --yes");
        clock.ahead = 2;
        sign(second, 3);

        String log = " --archive " + file("archive") + " --out ";
        first.run("audit summarize --show SIGN/release:approved,sign/release:plain --at-most LOGIN:failed=5" + log
                        + file("summary"))
                .succeeded();
        second.run("audit disclose --show what,who" + log + file("disclosure")).succeeded();
        String drawn = check("disclosure", "--sample 25 --json").json().path("drawn").findValuesAsText("seq").stream()
                .collect(Collectors.joining(","));
        first.run("audit disclose --record " + drawn + log + file("samples")).succeeded();
        if (Boolean.getBoolean("ferrohsm.examples.write")) {
            for (String name : List.of("summary", "disclosure", "samples", "keys", "anchor")) {
                Files.copy(file(name), Files.createDirectories(EXAMPLES).resolve(name));
            }
            try (DirectoryStream<Path> closed = Files.newDirectoryStream(folder, "anchor.*.closed")) {
                for (Path part : closed) {
                    Files.copy(part, EXAMPLES.resolve(part.getFileName()));
                }
            }
        }
    }

    @AfterAll
    void stop() {
        nodes.forEach(Node::close);
    }

    @Test
    void the_summary_proves_the_approved_signatures_and_the_anchor_pins_it() throws Exception {
        Answer answer = check("summary", "--anchor " + file("anchor")).succeeded();
        assertContains(
                answer.result(),
                "- 3 approved signatures with `release` keys, and no others\n- at most 5 failed logins");
        assertContains(answer.result(), "The anchor pins the tallies up to");
        assertFalse(answer.result().contains("Reservation"), answer.result());
        String second = python(folder, "summary", "--anchor", "anchor");
        assertContains(second, "total SIGN/release:approved 3\n");
        assertFalse(second.contains("reservation"), second);
    }

    @Test
    void the_disclosure_is_complete_and_its_samples_fit() throws Exception {
        long rows = Files.readAllLines(file("disclosure")).stream()
                .filter(line -> line.startsWith("row "))
                .count();
        String result =
                check("disclosure", file("samples").toString()).succeeded().result();
        assertContains(result, "complete: " + rows + " of " + rows + " records");
        assertContains(result, "25 samples are in the log, and fit their rows");
        assertContains(python(folder, "disclosure", "--samples", "samples"), "OK\nperiod");
        assertFalse(Files.readString(file("disclosure")).contains("crown-jewel"));
    }

    @Test
    void the_second_checker_accepts_the_examples() throws Exception {
        assertContains(
                python(EXAMPLES, "disclosure", "--samples", "samples", "--anchor", "anchor"), "samples 25\npinned");
    }

    @Test
    void both_checkers_give_files_of_an_earlier_release_the_same_reservations() throws Exception {
        Path leased = Path.of("../hsm-audit/src/test/resources/org/ferrohsm/audit/disclosure/version-1");
        for (Path old : List.of(EXAMPLES, leased)) {
            String first = nodes.get(0)
                    .run("audit check {}/summary --checkpoint-keys {}/keys --anchor {}/anchor", old, old, old)
                    .succeeded()
                    .result();
            String second = python(old, "summary", "--anchor", "anchor");
            assertEquals(first.contains("has no proof for"), second.contains("reservation unproved-checkpoints"));
            assertEquals(old.equals(leased), first.contains("Reservation: A lease from before the period"), first);
            assertEquals(old.equals(leased), second.contains("reservation earlier-leases"), second);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "summary, approved 3, approved 2",
        "summary, (?m)^tally .*\\n, ''",
        "summary, (?m)^total SIGN/release:leases.*\\n, ''",
        "disclosure, (?m)^(size \\d+ ).{8}, $1AAAAAAAA",
        "disclosure, SIGN ok approved, SIGN ok plain",
        "disclosure, (?m)^row .*\\n, ''",
        "disclosure, (?s)\\nrow .*, ''"
    })
    void both_checkers_refuse_a_changed_file(String name, String pattern, String replacement) throws Exception {
        Files.writeString(file("changed"), Files.readString(file(name)).replaceFirst(pattern, replacement));
        Answer answer = check("changed", "");
        assertEquals(10, answer.code(), answer.text());
        assertContains(answer.text(), "REFUSED: ");
        assertContains(python(folder, "changed"), "REFUSED");
    }

    @Test
    void a_period_that_was_archived_needs_its_archive() {
        Answer answer = nodes.get(0).run("audit disclose --show what --since 2020-01-01 --out {}", file("short"));
        assertContains(answer.text(), "add --archive");
        assertFalse(Files.exists(file("short")));
    }

    @Test
    void the_log_verifies_with_and_without_its_archive() {
        nodes.get(0).run("audit verify").succeeded();
        nodes.get(1)
                .run("audit verify --archive {} --anchor {}", file("archive"), file("anchor"))
                .succeeded();
    }

    private Node start(String name) throws IOException {
        Node node = new Node(folder.resolve(name), "sqlite:" + folder.resolve("store/hsm.db"));
        Files.writeString(
                node.file("ferrohsm.conf"),
                "seal.key.file = %s\naudit.anchors = file:%s\n"
                        .formatted(folder.resolve("store/seal.key"), file("anchor")),
                StandardOpenOption.APPEND);
        node.start(clock, UnaryOperator.identity());
        nodes.add(node);
        return node;
    }

    private void sign(Node node, int number) throws IOException {
        String data = " --in " + Files.writeString(file("data"), "release " + number) + " --pin env:PIN --out ";
        approved(node, "key sign crown-jewel" + data + file("signature" + number));
        node.run("key sign web" + data + file("other" + number)).succeeded();
    }

    private void approved(Node node, String line) {
        String request = node.run(line).text().replaceFirst("(?s).*?request ([0-9a-f-]{36}).*", "$1");
        node.run("approval approve {} --key {} --passphrase env:PIN --yes", request, file("ann"))
                .succeeded();
        node.run(line).succeeded();
    }

    private Answer check(String name, String options) {
        return nodes.get(0).run("audit check {} " + options + " --checkpoint-keys {}", file(name), file("keys"));
    }

    private static String python(Path where, String... arguments) throws Exception {
        List<String> command = new ArrayList<>(List.of(
                "python3", "-B", Path.of("audit/check.py").toAbsolutePath().toString(), "--checkpoint-keys", "keys"));
        command.addAll(List.of(arguments));
        Process checker = new ProcessBuilder(command)
                .directory(where.toFile())
                .redirectErrorStream(true)
                .start();
        String said = new String(checker.getInputStream().readAllBytes(), UTF_8);
        assertEquals(said.contains("REFUSED") ? 10 : 0, checker.waitFor(), said);
        return said;
    }

    private Path file(String name) {
        return folder.resolve(name);
    }

    private static void assertContains(String text, String part) {
        assertTrue(text.contains(part), text);
    }
}
