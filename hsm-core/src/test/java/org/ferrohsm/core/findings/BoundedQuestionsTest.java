// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.findings;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class BoundedQuestionsTest {
    @Test
    void a_question_that_hangs_is_answered_with_no_and_is_not_asked_again_meanwhile() {
        BoundedQuestions questions = new BoundedQuestions(Duration.ofMillis(100));
        CompletableFuture<Boolean> frozen = new CompletableFuture<>();

        assertFalse(questions.ask("mount", frozen::join));
        assertFalse(questions.ask("mount", () -> true));
        frozen.complete(true);
        assertTrue(new BoundedQuestions(Duration.ofMinutes(2)).ask("mount", frozen::join));
    }
}
