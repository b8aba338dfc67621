// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.governance.policy;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.ferrohsm.core.admin.OverviewOperations.Effect;
import org.ferrohsm.core.admin.OverviewOperations.Rule;
import org.ferrohsm.core.ck.Cko;
import org.junit.jupiter.api.Test;

class PolicyWordingTest {
    private static final PolicyDocument POLICY = PolicyReader.read("""
            {"ferrohsm-policy": 3, "version": 1, "default": "deny",
             "administration": {"approvals": [{"group": "admins", "count": 2}]},
             "rules": [
              {"name": "release", "keys": {"tags": ["release", "beta"]}, "operations": ["sign"], "passkeys": "allow",
               "mechanisms": ["CKM_ECDSA"], "accounts": ["client:ci"], "activation": {"uses": 5}, "decide-within": "P3D", "use-within": "PT90M",
               "approvals": [{"group": "release", "count": 2}, {"group": "legal", "count": 1}],
               "break-glass": {"approvals": [{"group": "admins", "count": 1}], "after": "PT2H"}},
              {"name": "office", "keys": {"classes": ["secret-key"], "labels": ["a\\" or \\"*"]}, "operations": ["decrypt", "encrypt"],
               "times": [{"days": ["friday", "monday"], "from": "08:00", "to": "00:00", "zone": "Europe/Prague"}],
               "rate": {"uses": 1000, "per": "PT1H"}, "total": 1},
              {"name": "keep", "keys": {"tags": ["release"]}, "operations": ["export", "destroy"], "effect": "deny"}],
             "lifecycle": [{"tags": ["beta"], "rotate-after": "P90D", "hold": "case 17"}]}
            """.getBytes(StandardCharsets.UTF_8));

    @Test
    void every_field_of_a_policy_is_in_its_sentences() {
        assertEquals(
                """
                Keys tagged "beta" or "release" can sign only with the approval of 1 person from "legal" and 2 from "release".
                - Only "client:ci" can ask.
                - Only with CKM_ECDSA.
                - One approval covers 5 uses, whatever the data.
                - Approvers have 3 days to decide, with a passkey or key file. An approval lasts 90 minutes.
                - In an emergency, 1 person from "admins" can approve instead, once the request has waited 2 hours. That use is reviewed afterwards.
                Secret keys labelled "a' or '*" can encrypt and decrypt on these terms.
                - Only on Monday and Friday from 08:00 to midnight (Europe/Prague).
                - At most 1,000 uses of each key in 1 hour.
                - At most 1 use of each key, ever.
                Keys tagged "release" cannot be exported or destroyed.
                What no rule covers is denied.
                Keys tagged "beta" are on hold, and cannot be destroyed: "case 17".
                - They are rotated after 90 days.
                Administration needs the approval of 2 people from "admins".
                - This covers every administrative act, also those that later releases add.
                - Making a backup needs no approval.
                - Suspending a key, removing a client and revoking a credential never wait for approval.
                - Approvers have 24 hours to decide, with a key file. An approval lasts 1 hour.
                """,
                PolicyWording.of(POLICY).stream()
                        .map(rule -> rule.sentence() + "\n"
                                + rule.terms().stream()
                                        .map(term -> "- " + term + "\n")
                                        .collect(Collectors.joining()))
                        .collect(Collectors.joining()));
    }

    @Test
    void a_key_gets_only_the_parts_that_apply_to_it() {
        assertEquals(
                List.of("release", "default", "lifecycle", "administration"),
                forKey("beta").stream().map(Rule::name).toList());
    }

    @Test
    void a_key_with_a_tag_that_no_rule_mentions_is_said_to_be_unusable() {
        assertEquals(
                "The key cannot be used or destroyed: no rule mentions its tag \"relase\".",
                forKey("relase").get(0).sentence());
        assertEquals(Effect.DENY, PolicyWording.withoutPolicy(key("release")).effect());
    }

    private static List<Rule> forKey(String tag) {
        return PolicyWording.forKey(POLICY, List.of(key(tag)));
    }

    private static KeyFacts key(String tag) {
        return new KeyFacts(Set.of(tag), Cko.CKO_PRIVATE_KEY, "key");
    }
}
