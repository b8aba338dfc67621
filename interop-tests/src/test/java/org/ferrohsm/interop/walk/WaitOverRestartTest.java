// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.interop.walk;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.ferrohsm.cli.Main;
import org.ferrohsm.cli.input.ConsoleTerminal;
import org.ferrohsm.core.boot.TestTokens;
import org.ferrohsm.core.governance.ApproverFiles;
import org.ferrohsm.core.governance.people.ApproverKey;
import org.ferrohsm.crypto.engine.Engines;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A command that waits for approval while its daemon restarts. */
@Tag("slow")
@Timeout(300)
class WaitOverRestartTest {
    private static final String POLICY = """
            {"ferrohsm-policy": 3, "version": 1, "default": "allow",
             "administration": {"approvals": [{"group": "all", "count": 1}]}}
            """;

    @Test
    void it_goes_on_with_the_same_request(@TempDir Path folder) {
        try (Node node = new Node(folder, "sqlite:" + folder.resolve("store.db"))) {
            node.start();
            node.asOfficer("token init --label acme --pin env:PIN").succeeded();
            Engines engines = new Engines();
            ApproverKey.Files files = ApproverFiles.generate("a long passphrase");
            ApproverKey ann = ApproverKey.open(engines, files.secret(), TestTokens.pin("a long passphrase"));
            node.asOfficer(
                            "approver enroll ann --group all --account GitHub:Ann --public {}",
                            node.write("ann.pub", files.open().getBytes(StandardCharsets.UTF_8)))
                    .succeeded();
            Path policy = node.write("policy.json", POLICY.getBytes(StandardCharsets.UTF_8));

            List<String> requests = new ArrayList<>();
            StringWriter err = new StringWriter() {
                private int read;

                @Override
                public void flush() {
                    String remark = toString().substring(read);
                    read += remark.length();
                    if (remark.startsWith("The daemon has stopped")) {
                        node.start();
                    } else if (remark.startsWith("Waiting for") && requests.add(remark) && requests.size() == 1) {
                        node.stop();
                    } else if (remark.startsWith("Waiting for")) {
                        node.approveAll(ann);
                    }
                }
            };
            int code = Main.run(
                    new String[] {"policy", "apply", policy.toString(), "--so-pin", "env:SO_PIN", "--wait"},
                    node.environment(),
                    new PrintWriter(new StringWriter()),
                    new PrintWriter(err),
                    new ConsoleTerminal());

            assertEquals(0, code, err.toString());
            assertEquals(List.of(requests.get(0), requests.get(0)), requests);
            assertTrue(node.run("approver list --json").text().contains("github:ann"));
        }
    }
}
