// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.Writer;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import org.ferrohsm.cli.Operator.Outcome;
import org.ferrohsm.cli.command.Hsm;
import org.ferrohsm.cli.command.Invocation;
import org.ferrohsm.cli.command.StoredKey;
import org.ferrohsm.cli.output.ExitCode;
import org.ferrohsm.client.Session;
import org.ferrohsm.core.attribute.Template;
import org.ferrohsm.core.boot.TestTokens;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.ck.Cko;
import org.ferrohsm.core.ck.Cku;
import org.ferrohsm.core.governance.ApproverFiles;
import org.ferrohsm.core.secret.SecretBytes;
import org.junit.jupiter.api.BeforeEach;

/** An operator with one token, who types whole lines. A word that begins with % is a file in the test's folder. */
abstract class LineTest extends CliTest {
    @BeforeEach
    final void makeToken() {
        operator.hasToken("demo");
    }

    /** Runs a line, which must end with {@code exit}. */
    final Outcome run(ExitCode exit, String line) {
        Outcome outcome = operator.runs(Stream.of(line.split(" "))
                .map(word ->
                        word.startsWith("%") ? folder.resolve(word.substring(1)).toString() : word)
                .toArray(String[]::new));
        assertEquals(exit.code(), outcome.code(), line + ": " + outcome);
        return outcome;
    }

    final Outcome user(ExitCode exit, String line) {
        return run(exit, line + " --pin env:PIN");
    }

    final Outcome user(String line) {
        return user(ExitCode.OK, line);
    }

    /** The class and label of each key in this state, and the state. */
    final List<String> keys(String options) {
        List<String> keys = new ArrayList<>();
        user("key list --json" + options)
                .json()
                .forEach(key -> keys.add(key.get("class").asText() + " "
                        + key.get("label").asText() + " " + key.get("state").asText()));
        return keys;
    }

    final List<String> certificates() {
        return run(ExitCode.OK, "cert list --json").json().findValuesAsText("label");
    }

    /** Copies a key as any PKCS#11 program can. */
    final void copy(String label, String to) {
        asProgram(session -> session.copy(
                session.search(Template.builder()
                        .put(Cka.CKA_LABEL, label)
                        .put(Cka.CKA_PRIVATE, true)
                        .build())[0],
                Template.builder().put(Cka.CKA_LABEL, to).build()));
    }

    /** Relabels a secret key as any PKCS#11 program can, even if the label is in use. */
    final void relabel(String label, String to) {
        asProgram(session -> {
            session.change(
                    session.search(Template.builder().put(Cka.CKA_LABEL, label).build())[0],
                    Template.builder().put(Cka.CKA_LABEL, to).build());
            return to;
        });
    }

    final String publicKeyId(String label) {
        Template wanted = Template.builder()
                .put(Cka.CKA_LABEL, label)
                .put(Cka.CKA_CLASS, Cko.CKO_PUBLIC_KEY)
                .build();
        return asProgram(
                session -> StoredKey.read(session, session.search(wanted)[0]).uniqueId());
    }

    private <T> T asProgram(Function<Session, T> work) {
        PrintWriter nowhere = new PrintWriter(Writer.nullWriter());
        try (Hsm hsm = new Invocation(operator.environment(), nowhere, nowhere, operator).open();
                SecretBytes pin = TestTokens.pin(Operator.PIN)) {
            return work.apply(hsm.login(hsm.tokens().get(0), Cku.CKU_USER, pin));
        }
    }

    /** Puts a policy in force whose administration is one approver. {@code fields} go into its JSON. */
    final void enact(String fields) throws IOException {
        enact("", fields);
    }

    /** The same, where {@code free} lists the administrative operations that need no approval. */
    final void enact(String free, String fields) throws IOException {
        Files.writeString(
                folder.resolve("policy"), """
                {"ferrohsm-policy": 3, "version": 1, "default": "allow",
                 "administration": {%s"approvals": [{"group": "board", "count": 1}]}, %s}
                """.formatted(free.isEmpty() ? "" : "\"except\": [" + free + "], ", fields));
        ApproverFiles.write(folder.resolve("olga"), Operator.NEXT);
        run(ExitCode.OK, "approver enroll olga --group board --public %olga.pub --so-pin env:SO_PIN");
        approve(run(ExitCode.APPROVAL_NEEDED, "policy apply %policy --so-pin env:SO_PIN"));
        run(ExitCode.OK, "policy apply %policy --so-pin env:SO_PIN");
    }

    final void approve(Outcome refusal) {
        String request = refusal.err().replaceFirst("(?s).*?request ([0-9a-f-]{36}).*", "$1");
        run(ExitCode.OK, "approval approve " + request + " --key %olga --passphrase env:NEXT --yes");
    }

    static void assertContains(String text, String part) {
        assertTrue(text.replaceAll("\\s+", " ").contains(part), text);
    }
}
