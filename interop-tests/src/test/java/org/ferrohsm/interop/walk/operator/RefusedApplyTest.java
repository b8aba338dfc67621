// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.interop.walk.operator;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.ferrohsm.interop.walk.Answer;
import org.ferrohsm.interop.walk.MovedClock;
import org.ferrohsm.interop.walk.Node;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What is left after {@code apply} has met a certificate that has expired, or has been refused. */
class RefusedApplyTest {
    @TempDir
    Path folder;

    private final MovedClock clock = new MovedClock();

    private Site site() {
        return new Site(folder, node -> node.start(clock, clock::nanos, store -> store));
    }

    private static Answer apply(Site site, String tokens) {
        String text = "{'ferrohsm-apply': 1, 'tokens': {" + tokens + "}}";
        return site.node.asOfficer(
                "apply {}",
                site.node.write("ferrohsm.json", text.replace('\'', '"').getBytes(UTF_8)));
    }

    private static void certificate(Site site, String name, int days) {
        String line =
                "openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -keyout %1$s.key -out %1$s.pem"
                        + " -subj /CN=%1$s -days %2$d -addext basicConstraints=CA:false";
        ProcessBuilder command = new ProcessBuilder(line.formatted(name, days).split(" ", -1))
                .directory(site.node.file("").toFile())
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD);
        assertEquals(0, Node.unchecked(() -> command.start().waitFor()));
    }

    @Test
    void an_expired_certificate_is_left_out_and_the_others_get_their_credentials_again() {
        String client = "'acme': {'clients': {'db': {'owners': ['%s'], 'allow': ['kmip', 'create'], 'keys': ['db/*'],"
                + " 'kmip': ['old.pem', 'new.pem']}}}";
        try (Site site = site()) {
            certificate(site, "old", 2);
            certificate(site, "new", 300);
            apply(site, client.formatted("dba")).succeeded();
            clock.pass(Duration.ofDays(3));

            // Another owner ends the credentials, so that both would have to be made again.
            Answer answer = apply(site, client.formatted("successor")).succeeded();
            assertTrue(answer.text().contains("expired at"), answer::text);
            assertEquals(
                    "1",
                    site.as(
                                    Site.SO,
                                    (hsm, session) -> ""
                                            + hsm.clients()
                                                    .list(session.handle())
                                                    .get(0)
                                                    .credentials()
                                                    .size())
                            .result());
            assertTrue(apply(site, client.formatted("successor"))
                    .succeeded()
                    .text()
                    .contains("Nothing to change"));
        }
    }

    @Test
    void a_token_that_was_created_for_a_refused_change_is_removed_and_one_that_existed_stays() {
        String client =
                "'%s': {'clients': {'%s': {'owners': ['dba'], 'allow': ['kmip'], 'keys': ['db/*'], 'kmip': ['db.pem']}, 'twin':"
                        + " {'owners': ['dba'], 'allow': ['kmip'], 'keys': ['db/*'], 'kmip': ['db.pem']}}}";
        try (Site site = site()) {
            certificate(site, "db", 300);
            for (String label : List.of("fresh", "acme")) {
                Answer refused = apply(site, client.formatted(label, "db"));
                assertFalse(refused.done());
                assertEquals(label.equals("fresh"), refused.text().contains("removed again"), refused::text);
            }

            String tokens = site.node.run("token list").succeeded().result();
            assertTrue(tokens.contains("acme") && !tokens.contains("fresh"), tokens);
        }
    }
}
