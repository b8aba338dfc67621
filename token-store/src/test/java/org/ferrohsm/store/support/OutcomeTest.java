// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.store.support;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import org.ferrohsm.store.api.StoreException;
import org.junit.jupiter.api.Test;

class OutcomeTest {
    @Test
    void only_the_stores_own_failures_keep_their_messages() {
        assertEquals(
                "the disk is full",
                messageAfter(new StoreException(StoreException.Kind.FULL, "the disk is full", null)));
        assertEquals(
                "The transaction failed: java.lang.NumberFormatException",
                messageAfter(new NumberFormatException("a secret")));
    }

    private static String messageAfter(RuntimeException failure) {
        Outcome outcome = new Outcome();
        outcome.completeBy(() -> {
            throw failure;
        });
        return String.valueOf(
                assertThrows(StoreException.class, outcome::require).getMessage());
    }
}
