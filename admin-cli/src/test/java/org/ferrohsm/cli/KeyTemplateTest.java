// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import org.ferrohsm.cli.Operator.Outcome;
import org.ferrohsm.cli.output.ExitCode;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class KeyTemplateTest extends CliTest {
    private static final String MASTERS =
            "CKA_DERIVE=true,CKA_DERIVE_TEMPLATE={CKA_SENSITIVE=true,CKA_EXTRACTABLE=false}";

    @BeforeEach
    void makeToken() {
        operator.hasToken("demo");
    }

    private Outcome template(String text) {
        return operator.runs(
                "key", "template", "--label", "zone", "--so-pin", "env:SO_PIN", "--yes", "--unwrap-template", text);
    }

    @Test
    void the_officer_says_once_what_a_key_lets_in() {
        operator.makesKey("aes:256", "zone", "--usage", "unwrap");
        Outcome outcome = template(MASTERS);
        assertEquals("Gave the secret key aes:256", outcome.out().substring(0, 27), outcome.err());
        assertEquals(ExitCode.OK.code(), template(MASTERS).code());
        Outcome other = template("CKA_UNWRAP=true");
        assertTrue(other.err().contains("already"), other.err());
    }

    @Test
    void a_key_is_made_with_what_it_lets_in() {
        operator.makesKey("aes:256", "zone", "--usage", "unwrap", "--unwrap-template", MASTERS);
        assertTrue(template("CKA_UNWRAP=true").err().contains("already"));
    }

    @Test
    void a_template_that_cannot_be_read_is_refused_with_where_and_how() {
        operator.makesKey("aes:256", "zone", "--usage", "unwrap");
        for (String wrong :
                new String[] {"derive", "CKA_DERIVE", "CKA_DERIVE=yes", "CKA_DERIVE=true,", "CKA_DERIVE=true}"}) {
            Outcome outcome = template(wrong);
            assertEquals(ExitCode.USAGE.code(), outcome.code(), wrong);
            assertTrue(outcome.err().contains("CKA_DERIVE=true,CKA_SENSITIVE=true"), outcome.err());
        }
    }

    @Test
    void the_log_says_who_gave_which_template_to_which_key() {
        operator.makesKey("aes:256", "zone", "--usage", "unwrap");
        template(MASTERS);
        JsonNode record =
                operator.records("--operation", "OBJECT_CHANGE", "--tail", "1").get(0);
        assertEquals("ok", record.get("result").asText());
        assertEquals("zone", record.get("detail").get("label").asText());
        assertEquals("CKA_UNWRAP_TEMPLATE", record.get("detail").get("bound-by").asText());
        assertEquals(MASTERS, record.get("detail").get("template").asText());
    }
}
