// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.ferrohsm.cli.Operator.Outcome;
import org.junit.jupiter.api.Test;

/** An auditor who has no store follows docs/runbooks/audit-in-an-investigation.md. */
class AuditorTest extends CliTest {
    private String file(String name) {
        return folder.resolve(name).toString();
    }

    private void finds(int code, String words, List<String> export, String... more) throws IOException {
        Files.write(folder.resolve("case"), export);
        Operator auditor = new Operator(Files.createTempDirectory(folder, "auditor"));
        Outcome outcome = auditor.runs(Stream.concat(
                        Stream.of(
                                "audit",
                                "verify",
                                "--file",
                                file("case"),
                                "--key",
                                operator.auditKey().toString(),
                                "--checkpoint-keys",
                                file("keys")),
                        Stream.of(more))
                .toArray(String[]::new));
        assertEquals(code, outcome.code(), outcome.toString());
        assertTrue((outcome.out() + outcome.err()).contains(words), outcome.toString());
    }

    private List<String> export(String name) throws IOException {
        operator.succeeds("audit", "anchor");
        operator.succeeds("audit", "export", file(name));
        return Files.readAllLines(folder.resolve(name));
    }

    private static List<String> without(List<String> lines, int index) {
        List<String> rest = new ArrayList<>(lines);
        rest.remove(index);
        return rest;
    }

    @Test
    void an_anchor_that_is_configured_after_the_newest_checkpoint_still_gets_it() throws IOException {
        Files.writeString(
                folder.resolve("keys"),
                operator.succeeds("audit", "checkpoint", "--keys").out());
        Files.writeString(operator.configuration(), "audit.anchors = file:" + file("late"), StandardOpenOption.APPEND);

        finds(0, "late agrees", export("today"), "--anchor", file("late"));
    }

    @Test
    void a_search_for_signatures_finds_the_lease_that_counts_them() {
        operator.hasToken("signing");
        operator.makesKey("ec:P-256", "signer");
        operator.succeeds(
                "key",
                "sign",
                "signer",
                "--token",
                "signing",
                "--in",
                operator.configuration().toString(),
                "--out",
                file("signature"),
                "--pin",
                "env:PIN");

        assertEquals(List.of("KEY_USE_OPEN", "KEY_USE_CLOSE"), operator.recorded("operation", "--operation", "sign"));
        assertEquals(List.of(), operator.recorded("operation", "--operation", "DECRYPT"));
    }

    @Test
    void a_cut_end_a_missing_checkpoint_an_old_store_and_an_empty_anchor_are_all_found() throws IOException {
        Files.writeString(operator.configuration(), "audit.anchors = file:" + file("notes"), StandardOpenOption.APPEND);
        Files.writeString(
                folder.resolve("keys"),
                operator.succeeds("audit", "checkpoint", "--keys").out());
        List<String> yesterday = export("yesterday");
        operator.hasToken("demo");
        List<String> today = export("today");

        finds(0, "notes agrees", today, "--anchor", file("notes"));
        finds(51, "truncated", without(today, today.size() - 2), "--anchor", file("notes"));
        finds(68, "the log has no checkpoint", without(today, 1));
        finds(63, "an older log was put back", yesterday, "--anchor", file("notes"));
        finds(0, "an older copy of the whole store would look the same", yesterday);
        finds(
                2,
                "is empty, so it proves nothing",
                today,
                "--anchor",
                Files.createFile(folder.resolve("empty")).toString());
    }
}
