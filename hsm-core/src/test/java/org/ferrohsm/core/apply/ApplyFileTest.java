// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.apply;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.networknt.schema.InputFormat;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SpecificationVersion;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Files that are right and wrong, by the reader and by the published schema. */
class ApplyFileTest {
    private static final Path WHOLE = Path.of("src/test/fuzz/apply/whole.json");

    private static boolean fitsSchema(String file) throws IOException {
        return SchemaRegistry.withDefaultDialect(SpecificationVersion.DRAFT_2020_12)
                .getSchema(Files.readString(Path.of("../docs/spec/apply.schema.json")))
                .validate(file, InputFormat.JSON)
                .isEmpty();
    }

    @Test
    void a_file_with_every_field_fits_the_schema_and_gives_the_text_of_version_2() throws IOException {
        assertTrue(fitsSchema(Files.readString(WHOLE)));
        assertEquals(
                Files.readString(Path.of("src/test/fuzz/change/second.json")),
                new String(ApplyFuzzTest.changes(Files.readAllBytes(WHOLE)).get(0), StandardCharsets.UTF_8));
    }

    @Test
    void the_example_in_the_manual_fits_the_schema() throws IOException {
        assertTrue(fitsSchema(Files.readString(Path.of("../docs/use/apply.md")).split("```(json)?", -1)[1]));
    }

    @ParameterizedTest(name = "{2}")
    @CsvSource(delimiter = '|', quoteCharacter = '^', textBlock = """
            "ferrohsm-apply": 1 | "ferrohsm-apply": 3  | line 1: "ferrohsm-apply" must be 1 or 2 | true
            "ferrohsm-apply"    | "ferrohsm-policy"    | line 1: this is a policy | true
            "acme"              | "slot:1"             | line 1: a token's label | false
            "strict"            | "hard"               | line 2: | true
            "keys": {"release"  | "key": {"release"    | line 3: unknown field "key" | true
            "ec:P-256"          | "ec:P-255"           | line 3: the key type "ec:P-255" is not supported | false
            "usage": ["sign"]   | "usage": ["decrypt"] | line 3: a key of type ec cannot have the usage "decrypt" | false
            "usage": ["sign"]   | "usage": "sign"      | line 3: "usage" must be a list | true
            "allow": ["audit"]  | "allow": ["sign"]    | line 4: a person cannot be allowed "sign" | true
            "uid:1000"          | "ann"                | line 4: an account must look like uid:1000 | true
            "ann.key.pub"       | "policy.json"        | line 4: policy.json: the file has no PUBLIC KEY | false
            "verify"            | "verfy"              | line 5: there is no right "verfy" | true
            "keys": ["rel*"],   | ^^                   | line 5: say which keys | false
            "issuers": ["login"] | "issuers": ["logon"] | line 5: there is no issuer logon | false
            "repo:acme/app"     | "repo:acme/app "     | line 6: "subject" is empty, has invisible characters | false
            "ES256"             | "HS256"              | line 6: an algorithm must be | true
            "keys.json"         | "http://ci.example/k" | line 6: name the issuer's key set | false
            "keys.json"         | "keys.json", "ca": "policy.json" | line 6: policy.json is not a CA's certificate | false
            "keys.json"         | "keys.json", "jwks-token-file": "t" | line 6: "jwks-token-file" does not apply | false
            "EdDSA"             | ""                   | line 7: the algorithm must be | true
            "90m"               | "PT90M"              | line 8: "PT90M" is not a duration | true
            "7d"                | "7d", "rotate-after": "8d" | line 8: Duplicate field | false
            "teams"             | "irc"                | line 9: a webhook's format | true
            "env:CHAT"          | "https://chat.example/hook" | line 9: a webhook's address is a secret | true
            """)
    void a_wrong_file_is_refused_with_its_line(String right, String wrong, String why, boolean schemaSeesIt)
            throws IOException {
        String whole = Files.readString(WHOLE);
        String file = whole.replace(right, wrong);
        assertNotEquals(whole, file);
        HsmException refusal =
                assertThrows(HsmException.class, () -> ApplyFuzzTest.changes(file.getBytes(StandardCharsets.UTF_8)));
        assertEquals(Fault.ARGUMENTS_BAD, refusal.fault());
        assertTrue(String.valueOf(refusal.getMessage()).contains(why), refusal.getMessage());
        assertEquals(schemaSeesIt, !fitsSchema(file));
    }
}
