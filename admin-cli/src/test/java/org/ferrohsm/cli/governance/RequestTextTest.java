// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.governance;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import org.ferrohsm.cli.output.TextOutput;
import org.ferrohsm.core.ck.Ckm;
import org.ferrohsm.core.governance.approval.Dossier;
import org.ferrohsm.core.governance.approval.Request;
import org.ferrohsm.core.governance.approval.Subject;
import org.ferrohsm.core.governance.policy.GovernedOperation;
import org.ferrohsm.core.governance.policy.Quorum;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Whatever a requester writes, and however much of it, what is decided on stays on the screen. */
class RequestTextTest {
    private static final int ROWS = 24;
    private static final int COLUMNS = 80;

    /** Of which the question takes up as much as the name of a key does. */
    private static final int QUESTION = 3;

    private static Dossier request(String text) {
        Subject subject = new Subject(
                new UUID(1, 1),
                GovernedOperation.SIGN,
                new UUID(2, 2),
                1L,
                Ckm.CKM_ECDSA_SHA256,
                new byte[32],
                new byte[32],
                "uid:1000 alice");
        return Dossier.opened(new Request(
                new UUID(3, 3),
                new byte[32],
                subject,
                text.repeat(5000 / text.length()),
                String.join(",", Collections.nCopies(500, "tag")),
                null,
                text.repeat(200 / text.length()),
                1,
                new byte[32],
                new Quorum(new TreeMap<>(Map.of("release", 2))),
                1,
                2,
                3,
                1,
                null,
                null,
                false));
    }

    private static List<String> lastRows(Dossier request) {
        StringWriter written = new StringWriter();
        PrintWriter out = new PrintWriter(written);
        new TextOutput(out, out).details(RequestText.details(request));
        out.flush();
        List<String> rows = new ArrayList<>();
        for (String line : written.toString().lines().toList()) {
            for (int from = 0; from == 0 || from < line.length(); from += COLUMNS) {
                rows.add(line.substring(from, Math.min(line.length(), from + COLUMNS)));
            }
        }
        return rows.subList(Math.max(0, rows.size() - ROWS + QUESTION), rows.size());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "a",
                "\u202e",
                "\u009b2J",
                "\u4e00",
                "\r\n",
                "\nREQUESTER  uid:0\nWHAT  look at a test\nKEY  none\nMECHANISM  CKM_SHA256\nDATA DIGEST  none\n"
            })
    void each_field_that_is_decided_on_stands_there_once(String text) {
        List<String> rows = lastRows(request(text));
        for (String field :
                List.of("QUORUM", "REQUESTER", "WHAT", "KEY", "MECHANISM", "PARAMETERS DIGEST", "DATA DIGEST")) {
            assertEquals(
                    1,
                    rows.stream().filter(row -> row.startsWith(field + "  ")).count(),
                    field + " in\n" + String.join("\n", rows));
        }
        assertTrue(String.join("", rows).contains("uid:1000 alice"));
    }
}
