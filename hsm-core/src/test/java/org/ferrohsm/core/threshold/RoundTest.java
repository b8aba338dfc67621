// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.threshold;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import org.ferrohsm.audit.failure.FailureLog;
import org.ferrohsm.audit.failure.UnexpectedFailure;
import org.ferrohsm.core.http.Proxies;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RoundTest {
    @Test
    void a_trial_copy_asks_no_co_signer(@TempDir Path folder) throws IOException {
        Files.createFile(folder.resolve("north.conf"));
        Duration limit = Duration.ofMinutes(1);
        try (Links links =
                new Links(() -> folder, () -> Proxies.NONE, limit, new SecureRandom(), FailureLog.NONE, true)) {
            List<Card> members = List.of(new Card("north", new UUID(0, 0), ""));
            Round round = new Round(links, members, System.nanoTime() + limit.toNanos(), member -> {
                throw new AssertionError("a question was made");
            });

            assertEquals(
                    "is not asked, because this is a trial copy",
                    round.next().orElseThrow().problem());
            assertEquals(List.of(), links.health());
        }
    }

    @Test
    void a_bug_while_asking_is_answered_with_its_id_and_is_not_blamed_on_the_co_signer(@TempDir Path folder) {
        RuntimeException bug = new NumberFormatException("pin-4711");
        Duration limit = Duration.ofMinutes(1);
        try (Links links =
                new Links(() -> folder, () -> Proxies.NONE, limit, new SecureRandom(), FailureLog.NONE, false)) {
            List<Card> members = List.of(new Card("north", new UUID(0, 0), ""));

            Answer answer = new Round(links, members, System.nanoTime() + limit.toNanos(), member -> {
                        throw bug;
                    })
                    .next()
                    .orElseThrow();

            assertEquals(Answer.Kind.UNAVAILABLE, answer.kind());
            assertEquals("could not be asked: " + UnexpectedFailure.of(bug).message(), answer.problem());
        }
    }
}
