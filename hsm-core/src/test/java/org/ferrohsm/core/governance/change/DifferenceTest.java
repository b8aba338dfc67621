// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.governance.change;

import static org.ferrohsm.core.fault.FaultAssertions.assertFault;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.IntStream;
import org.ferrohsm.audit.cbor.CborValue;
import org.ferrohsm.audit.cbor.CborWriter;
import org.ferrohsm.audit.cbor.RecordFields;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.governance.approval.Digests;
import org.ferrohsm.core.governance.approval.Request;
import org.ferrohsm.core.governance.policy.GovernedOperation;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class DifferenceTest {
    private static final String POLICY = """
            {"ferrohsm-policy": 3, "version": 7, "default": "deny",
             "administration": {"approvals": [{"group": "officers", "count": 3}], "backups": "approve"},
             "lifecycle": [{"tags": ["release"], "trash": "P7D"}],
             "rules": [
              {"name": "release", "keys": {"tags": ["release"], "classes": ["private-key"], "labels": ["r*"]},
               "operations": ["sign"], "effect": "allow", "mechanisms": ["CKM_ECDSA"], "accounts": ["uid:7"],
               "times": [{"days": ["monday"], "from": "09:00", "to": "17:00", "zone": "UTC"}],
               "rate": {"uses": 3, "per": "PT1H"}, "total": 100, "activation": {"uses": 4}, "passkeys": "deny",
               "approvals": [{"group": "release", "count": 2}], "decide-within": "PT2H", "use-within": "PT1M",
               "break-glass": {"approvals": [{"group": "officers", "count": 1}], "after": "PT30M"}}]}
            """;

    private static byte[] utf8(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    private static Request request(GovernedOperation operation, byte[] data) {
        RecordFields fields = new RecordFields();
        fields.put(1, 1);
        fields.put(2, new UUID(3, 4));
        fields.put(3, new byte[32]);
        fields.put(4, new UUID(1, 2));
        fields.put(5, operation.name());
        fields.put(10, data);
        fields.put(11, "uid:1");
        fields.put(16, Digests.ofPolicy(utf8(POLICY)));
        fields.put(
                17,
                new CborValue.Dictionary(
                        new TreeMap<>(Map.of(new CborValue.Text("officers"), new CborValue.Unsigned(3)))));
        IntStream.of(15, 18, 19, 20, 21).forEach(field -> fields.put(field, 1));
        return Request.decode(CborWriter.encode(fields.dictionary()));
    }

    @ParameterizedTest(name = "{2}")
    @CsvSource(delimiter = '|', quoteCharacter = '^', textBlock = """
            "default": "deny" | "default": "allow" | default: effect deny → allow
            "count": 3    | "count": 1    | administration: approvals 3 → 1 of officers
            "approve"     | "allow"       | administration: backups approve → allow
            "P7D"         | "PT1S"        | lifecycle: now for tags release; trash 1s
            "count": 2    | "count": 1    | rule release: approvals 2 → 1 of release
            "group": "release" | "group": "all" | rule release: approvals 2 of release → 2 of all
            ["release"], "classes" | ["other"], "classes" | rule release: tags release → other
            "private-key" | "secret-key"  | rule release: classes private-key → secret-key
            "r*"          | "a\\", \\"b\\n" | rule release: labels "r*" → "a\\", \\"b\\u{a}"
            ["sign"]      | ["sign", "export"] | rule release: operations sign → export, sign
            "effect": "allow" | "effect": "deny" | rule release: effect allow → deny
            "mechanisms": ["CKM_ECDSA"], | ^^ | rule release: mechanisms CKM_ECDSA → (any)
            "uid:7"       | "uid:8"       | rule release: accounts "uid:7" → "uid:8"
            "UTC"         | "Asia/Tokyo"  | rule release: times monday 09:00 to 17:00 UTC → monday 09:00 to 17:00 Asia/Tokyo
            "PT1H"        | "PT1.5S"      | rule release: limits 100 uses in total, 3 uses per 1h → 100 uses in total, 3 uses per PT1.5S
            "uses": 4     | "uses": 400   | rule release: activation for 4 uses → for 400 uses
            "passkeys": "deny" | "passkeys": "allow" | rule release: passkeys deny → allow
            "PT2H"        | "P9D"         | rule release: decide-within 2h → 9d
            "PT1M"        | "PT1H"        | rule release: use-within 1m → 1h
            "PT30M"       | "PT1S"        | rule release: break-glass 1 of officers after 30m → 1 of officers after 1s
            """)
    void every_field_of_a_policy_shows_when_it_changes(String before, String after, String line) {
        byte[] next = utf8(POLICY.replace("\"version\": 7", "\"version\": 8").replace(before, after));
        byte[] text = ChangeText.ofPolicy(Optional.of(utf8(POLICY)), next).encode();
        List<String> lines =
                Difference.of(request(GovernedOperation.POLICY, Digests.ofPolicy(next)), Optional.of(text)).stream()
                        .map(Object::toString)
                        .toList();
        assertEquals("~ policy: version 7 → 8", lines.get(0));
        assertEquals("~ " + line, lines.get(lines.size() - 1));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void no_byte_of_the_text_can_be_altered(boolean policyAlone) {
        byte[] next = utf8(POLICY.replace("\"version\": 7", "\"version\": 8"));
        ChangeText change = ChangeText.ofPolicy(Optional.of(utf8(POLICY)), next);
        Request request = policyAlone
                ? request(GovernedOperation.POLICY, Digests.ofPolicy(next))
                : request(GovernedOperation.CHANGE, change.digest());
        byte[] text = change.encode();
        assertEquals(1, Difference.of(request, Optional.of(text)).size());
        for (int at = 0; at < text.length; at++) {
            byte[] altered = text.clone();
            altered[at] ^= 1;
            assertFault(Fault.DATA_INVALID, () -> Difference.of(request, Optional.of(altered)));
        }
        byte[] asFirst = ChangeText.ofPolicy(Optional.empty(), next).encode();
        assertFault(Fault.DATA_INVALID, () -> Difference.of(request, Optional.of(asFirst)));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{\"after\":{\"owners\":[\"a\"]},\"kind\":\"seal\",\"name\":\"x\"}",
                "{\"after\":{\"owners\":[\"a\"],\"root\":\"yes\"},\"kind\":\"client\",\"name\":\"x\"}",
                "{\"before\":{\"type\":\"ed25519\"},\"kind\":\"key\",\"name\":\"x\"}",
                "{\"after\":{},\"kind\":\"client\",\"name\":\"x\"},{\"after\":{},\"kind\":\"client\",\"name\":\"x\"}",
                "{\"after\":{}, \"kind\":\"client\",\"name\":\"x\"}"
            })
    void an_unknown_step_stops_the_vote_although_the_digest_is_right(String items) {
        byte[] text = utf8("{\"ferrohsm-change\":1,\"items\":[" + items + "]}");
        Request request = request(GovernedOperation.CHANGE, ChangeText.digestOf(text));
        assertFault(Fault.DATA_INVALID, () -> Difference.of(request, Optional.of(text)), "must not be approved");
    }

    @ParameterizedTest
    @CsvSource({"ann ann bob bob eve, 3 approvers", "ann ann, the approver ann"})
    void a_summary_counts_people_and_not_their_keys(String owners, String counted) {
        List<String> people = List.of(owners.split(" ", -1));
        List<Item> keys = IntStream.range(0, people.size())
                .mapToObj(at -> new Item(
                        Kind.APPROVER,
                        "key-" + at,
                        Optional.empty(),
                        Optional.of(Fields.NONE.with("person", people.get(at)))))
                .toList();
        assertEquals("apply a change to " + counted, new ChangeText(keys).summary());
    }

    @Test
    void a_change_without_its_text_cannot_be_shown() {
        assertFault(
                Fault.DATA_INVALID,
                () -> Difference.of(request(GovernedOperation.CHANGE, new byte[32]), Optional.empty()),
                "missing");
    }
}
