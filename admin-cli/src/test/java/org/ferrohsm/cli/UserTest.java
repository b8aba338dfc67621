// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.ferrohsm.cli.Operator.Outcome;
import org.ferrohsm.cli.output.ExitCode;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class UserTest extends CliTest {
    @BeforeEach
    void makeToken() {
        operator.hasToken("demo");
    }

    private Outcome adds(String... who) {
        return operator.runs(
                words(new String[] {"user", "add", "--so-pin", "env:SO_PIN", "--new-pin", "env:PIN"}, who));
    }

    private static String[] words(String[] first, String... more) {
        String[] all = java.util.Arrays.copyOf(first, first.length + more.length);
        System.arraycopy(more, 0, all, first.length, more.length);
        return all;
    }

    @Test
    void who_is_added_is_listed_with_their_role_until_removed() {
        assertTrue(adds("alice").out().contains("\"alice:PIN\""));
        assertTrue(adds("olga", "--so").out().contains("asks for the SO PIN"));
        String list = operator.runs("user", "list").out();
        assertTrue(list.matches("(?s).*olga +SO +3.*alice +USER +3.*"), list);
        assertEquals(
                ExitCode.OK.code(),
                operator.runs("user", "remove", "alice", "--so-pin", "env:SO_PIN")
                        .code());
        assertTrue(!operator.runs("user", "list").out().contains("alice"));
    }

    @Test
    void a_second_one_of_a_name_and_a_name_that_is_none_are_refused_with_words() {
        adds("alice");
        assertTrue(adds("alice").err().contains("the user alice already exists"));
        assertTrue(adds("Alice Smith").err().contains("is not a valid user name"));
        assertTrue(operator.runs("user", "remove", "bob", "--so-pin", "env:SO_PIN")
                .err()
                .contains("has no PIN for the user bob"));
    }
}
