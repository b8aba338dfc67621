// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import org.ferrohsm.cli.output.ExitCode;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A key has one certificate, and an import stores all of a file once, or nothing. */
class CertImportTest extends LineTest {
    private void issue(String key, String subject, String file) {
        user("cert request " + key + " --subject " + subject + " --name example.org --out %" + file + ".csr");
        user("cert sign root --request %" + file + ".csr --out %" + file);
    }

    private void root(String subject, String file) {
        user("cert self-sign root --ca --days 900 --subject " + subject);
        run(ExitCode.OK, "cert export root --out %" + file);
    }

    private void join(String target, String... files) throws IOException {
        StringBuilder text = new StringBuilder();
        for (String file : files) {
            text.append(Files.readString(folder.resolve(file)));
        }
        Files.writeString(folder.resolve(target), text);
    }

    @BeforeEach
    void makeAuthority() {
        operator.makesKey("ed25519", "root");
        operator.makesKey("ed25519", "web");
        root("CN=Root", "root.pem");
    }

    @Test
    void a_file_that_is_too_long_is_refused_whole_by_every_verb_that_reads_it_at_once() throws IOException {
        issue("web", "CN=web", "web.pem");
        Files.writeString(folder.resolve("padding"), "# a comment\n".repeat(100_000));
        join("long.pem", "web.pem", "padding", "root.pem");
        join("long.csr", "web.pem.csr", "padding", "web.pem.csr");

        for (String line : List.of(
                "cert import %long.pem",
                "cert sign root --request %long.csr", "key verify web --in %web.pem --signature %long.pem")) {
            assertContains(user(ExitCode.USAGE, line).err(), "too long");
        }
        assertEquals(List.of("root"), certificates());
    }
}
