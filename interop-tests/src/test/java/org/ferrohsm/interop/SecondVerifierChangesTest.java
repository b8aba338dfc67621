// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.interop;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import org.ferrohsm.cli.Main;
import org.ferrohsm.cli.input.ConsoleTerminal;
import org.ferrohsm.core.governance.ApproverFiles;
import org.ferrohsm.interop.fixture.SecondVerifier;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The second verifier reads requests that carry a text, from docs/spec/approval.md and apply.md alone. */
@Tag("slow")
class SecondVerifierChangesTest {
    private static final String PIN = "24681357";
    private static final String SO = " --so-pin env:PIN";
    private static final String POLICY = """
            {"ferrohsm-policy": 3, "version": %d, "default": "allow", "description": "Vydání %1$d",
             "administration": {"approvals": [{"group": "admins", "count": 1}]}}
            """;

    @TempDir
    static Path folder;

    @BeforeAll
    static void approveTwoPoliciesAndAChange() throws IOException {
        Files.writeString(folder.resolve("conf"), """
                mode = embedded
                pin.argon2.memory-kib = 19456
                pin.argon2.passes = 2
                """);
        Files.writeString(folder.resolve("1.json"), POLICY.formatted(1));
        Files.writeString(folder.resolve("2.json"), POLICY.formatted(2));
        Files.writeString(folder.resolve("acme.json"), """
                {"ferrohsm-apply": 1, "tokens": {"acme": {"clients": {"ops": {"owners": ["dev"], "allow": ["monitor"]}}}}}
                """);
        run(0, "token init --label acme --pin env:PIN" + SO);
        ApproverFiles.write(folder.resolve("ann.key"), PIN);
        run(0, "approver enroll ann --group admins --public @/ann.key.pub" + SO);
        approve("first", "policy apply @/1.json" + SO);
        approve("second", "policy apply @/2.json" + SO);
        approve("change", "apply @/acme.json" + SO);
        run(0, "audit export @/log");
    }

    @ParameterizedTest
    @CsvSource({
        "first, allow, allox",
        "second, ' 1\\\"', ' 3\\\"'",
        "second, ' 2\\\"', ' 3\\\"'",
        "change, monitor, destroy"
    })
    void it_accepts_only_the_text_that_was_approved(String name, String word, String other) throws Exception {
        Path request = folder.resolve(name);
        SecondVerifier.Said said = verify(request, name);
        assertEquals(0, said.exitCode(), said.toString());
        assertTrue(said.toString().contains("approved by ann"), said.toString());
        assertEquals(name.equals("change"), said.toString().contains("its change was applied"), said.toString());

        List<String> lines = Files.readAllLines(request);
        String content = new String(Base64.getDecoder().decode(lines.get(1)), ISO_8859_1);
        int at = content.lastIndexOf(word);
        String altered = content.substring(0, at) + other + content.substring(at + word.length());
        said = verify(
                Files.writeString(
                        folder.resolve("altered"),
                        lines.get(0) + "\n" + Base64.getEncoder().encodeToString(altered.getBytes(ISO_8859_1)) + "\n"),
                name);
        assertEquals(1, said.exitCode(), said.toString());
        assertTrue(said.toString().contains("IS NOT about the text"), said.toString());
    }

    private static SecondVerifier.Said verify(Path request, String name) throws Exception {
        return SecondVerifier.run(
                List.of(folder + "/log", "--request", request.toString(), "--vote", folder + "/" + name + ".vote"));
    }

    private static void approve(String name, String line) {
        run(17, line);
        String id = run(0, "approval list").lines().toList().get(1).substring(0, 36);
        run(0, "approval export " + id + " --out @/" + name);
        run(0, "approval sign @/%s --key @/ann.key --passphrase env:PIN --yes --out @/%1$s.vote".formatted(name));
        run(0, "approval import @/" + name + ".vote");
        run(0, line);
    }

    private static String run(int expected, String line) {
        StringWriter out = new StringWriter();
        StringWriter err = new StringWriter();
        int exit = Main.run(
                line.replace("@/", folder + "/").split(" ", -1),
                Map.of(
                        "HOME",
                        folder.toString(),
                        "FERROHSM_CONF",
                        folder + "/conf",
                        "FERROHSM_STORE",
                        "sqlite:" + folder + "/store.db",
                        "PIN",
                        PIN),
                new PrintWriter(out),
                new PrintWriter(err),
                new ConsoleTerminal());
        assertEquals(expected, exit, line + ": " + err);
        return out.toString();
    }
}
