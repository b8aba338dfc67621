// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.governance.policy;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.networknt.schema.Error;
import com.networknt.schema.InputFormat;
import com.networknt.schema.Schema;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SpecificationVersion;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Documents that are right and wrong, by the reader and by the published schema. */
class PolicyReaderTest {
    /** Has every field that there is. */
    private static final String WHOLE = """
            {"ferrohsm-policy": 3, "version": 7, "description": "all of it", "default": "deny",
             "administration": {"approvals": [{"group": "officers", "count": 2}], "except": ["pin", "prune"], "backups": "approve",
              "decide-within": "PT4H", "use-within": "PT5M"},
             "rules": [
              {"name": "release", "keys": {"tags": ["release"], "classes": ["private-key"], "labels": ["r*"]},
               "operations": ["sign", "export"], "effect": "allow", "mechanisms": ["CKM_ECDSA"], "accounts": ["uid:7"],
               "times": [{"days": ["monday"], "from": "09:00", "to": "17:00", "zone": "UTC"}],
               "rate": {"uses": 3, "per": "PT1H"}, "total": 100, "activation": {"uses": 4},
               "approvals": [{"group": "release", "count": 2}], "decide-within": "PT2H", "use-within": "PT1M",
               "break-glass": {"approvals": [{"group": "officers", "count": 1}], "after": "PT1H"}}]}
            """;

    private static List<Error> bySchema(String document) {
        try {
            Schema schema = SchemaRegistry.withDefaultDialect(SpecificationVersion.DRAFT_2020_12)
                    .getSchema(Files.readString(Path.of("../docs/spec/policy.schema.json")));
            return schema.validate(document, InputFormat.JSON);
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }

    @Test
    void a_document_with_every_field_is_read_and_fits_the_schema() {
        assertEquals(7, PolicyReader.read(WHOLE.getBytes(UTF_8)).version());
        assertEquals(List.of(), bySchema(WHOLE));
    }

    @ParameterizedTest(name = "{1} for {0}")
    @CsvSource(
            delimiter = '|',
            value = {
                // What is replaced | by what | the line and words of the refusal | whether the schema sees it
                "'\"ferrohsm-policy\": 3' | '\"ferrohsm-policy\": 4' | line 1: \"ferrohsm-policy\" must be 1, 2 or 3 | true",
                "'\"version\": 7' | '\"version\": 0' | line 1: \"version\" must be 1 or higher | true",
                "'\"version\": 7, ' | '' | line 1: \"version\" is missing | true",
                "'\"version\": 7' | '\"version\": 7.5' | line 1: 7.5 is not allowed here | true",
                "'\"version\": 7' | '\"version\": \"7\"' | line 1: \"version\" must be a whole number | true",
                "'\"version\": 7' | '\"version\": 7, \"version\": 8' | line 1: Duplicate field | false",
                "'\"description\"' | '\"comment\"' | line 1: unknown field \"comment\" | true",
                "'\"deny\"' | '\"maybe\"' | line 1: \"default\" must be | true",
                "'[\"pin\", \"prune\"]' | '[\"sign\"]' | line 2: \"except\" cannot name \"sign\" | true",
                "'[\"pin\", \"prune\"]' | '[]' | line 2: \"except\" is empty: leave it out | true",
                "'\"name\": \"release\"' | '\"name\": \"Release\"' | line 5: \"Release\" is not a valid name | true",
                "'\"private-key\"' | '\"certificate\"' | line 5: \"classes\" can only contain private-key, public-key, secret-key | true",
                "'\"sign\", \"export\"' | '\"policy\"' | line 5: there is no operation \"policy\" | true",
                "'\"CKM_ECDSA\"' | '\"ECDSA\"' | line 6: \"ECDSA\" is not a mechanism name | true",
                "'\"monday\"' | '\"moonday\"' | line 7: \"moonday\" is not a day such as monday | false",
                "'\"09:00\"' | '\"18:00\"' | line 7: \"from\" is not before \"to\" | false",
                "'\"UTC\"' | '\"Utopia\"' | line 7: \"Utopia\" is not a time zone | false",
                "'\"uses\": 3' | '\"uses\": 0' | line 8: \"uses\" is not positive | true",
                "'\"total\": 100' | '\"total\": -1' | line 8: \"total\" is not positive | true",
                "'\"PT1M\"' | '\"PT0S\"' | line 5: \"PT0S\" is not between a second and ten years | false",
                "'\"PT1M\"' | '\"a minute\"' | line 5: \"a minute\" is not a duration such as PT15M | false",
                "'\"after\": \"PT1H\"' | '\"after\": \"PT2H\"' | line 5: \"break-glass\" would begin after | false",
                "'{\"group\": \"release\", \"count\": 2}' | '{\"group\": \"release\", \"count\": 17}' | line 9: at most 16 | true",
                "'\"approvals\": [{\"group\": \"release\", \"count\": 2}], ' | '' | line 5: approval settings need | false",
            })
    void a_wrong_document_is_refused_with_its_line(String right, String wrong, String why, boolean schemaSeesIt) {
        String document = WHOLE.replaceFirst(java.util.regex.Pattern.quote(right), wrong);
        assertNotEquals(WHOLE, document);
        HsmException refusal = assertThrows(HsmException.class, () -> PolicyReader.read(document.getBytes(UTF_8)));
        assertEquals(Fault.ARGUMENTS_BAD, refusal.fault());
        assertTrue(String.valueOf(refusal.getMessage()).contains(why), refusal.getMessage());
        assertEquals(schemaSeesIt, !bySchema(document).isEmpty());
    }

    @Test
    void format_1_administers_everything_and_backups_only_if_it_lists_them() {
        String first = WHOLE.replace("\"ferrohsm-policy\": 3", "\"ferrohsm-policy\": 1")
                .replace("\"except\": [\"pin\", \"prune\"], \"backups\": \"approve\"", "\"operations\": [\"pin\"]");

        PolicyDocument policy = PolicyReader.read(first.getBytes(UTF_8));
        PolicyDocument withBackups =
                PolicyReader.read(first.replace("\"pin\"", "\"backup\"").getBytes(UTF_8));

        assertEquals(List.of(), policy.excepted());
        assertFalse(policy.administered().contains(GovernedOperation.BACKUP));
        assertEquals(List.of(), withBackups.excepted());
        assertTrue(withBackups.administered().contains(GovernedOperation.BACKUP));
        assertEquals(List.of(), bySchema(first));
    }

    @Test
    void two_rules_of_one_name_are_refused() {
        String rule = "{\"name\": \"a\", \"keys\": {}, \"operations\": [\"sign\"]}";
        String document = WHOLE.substring(0, WHOLE.indexOf("\"rules\"")) + "\"rules\": [" + rule + ", " + rule + "]}";
        HsmException refusal = assertThrows(HsmException.class, () -> PolicyReader.read(document.getBytes(UTF_8)));
        assertTrue(String.valueOf(refusal.getMessage()).contains("another rule \"a\""), refusal.getMessage());
    }
}
