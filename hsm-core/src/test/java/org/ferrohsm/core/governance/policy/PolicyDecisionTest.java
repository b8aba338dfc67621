// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.governance.policy;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNull;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.ferrohsm.audit.record.RequesterId;
import org.ferrohsm.core.ck.Ckm;
import org.ferrohsm.core.ck.Cko;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What rules say of an operation (docs/spec/policy.md). */
class PolicyDecisionTest {
    private static final String ACCOUNT = "uid:1000";
    private static final Instant MONDAY_NOON = Instant.parse("2026-12-14T12:00:00Z");
    private static final KeyFacts KEY = new KeyFacts(Set.of(), Cko.CKO_PRIVATE_KEY, "web");

    private static PolicyDocument policy(String byDefault, String... rules) {
        return PolicyReader.read(
                """
                {"ferrohsm-policy": 3, "version": 1, "default": "%s",
                 "administration": {"approvals": [{"group": "officers", "count": 1}]},
                 "rules": [
                %s]}
                """.formatted(byDefault, String.join(",\n", rules)).getBytes(UTF_8));
    }

    private static Decision sign(PolicyDocument policy, KeyFacts key, String account, Instant now) {
        return policy.decide(
                List.of(Ask.called(GovernedOperation.SIGN, key)), Ckm.CKM_ECDSA, RequesterId.parse(account), now);
    }

    private static Decision sign(PolicyDocument policy) {
        return sign(policy, KEY, ACCOUNT, MONDAY_NOON);
    }

    @ParameterizedTest(name = "\"{0}\" is {2} for \"{1}\"")
    @CsvSource({
        "web, web, true",
        "web, web2, false",
        "*, '', true",
        "*, web, true",
        "web*, web, true",
        "web*, my-web, false",
        "*web, my-web, true",
        "*web, web2, false",
        "a*a, a, false",
        "a*a, aa, true",
        "a*b*c, a.b.b.c, true",
        "a*b*c, acb, false",
        "a*bc*c, abc, false",
        "a**c, abc, true",
        "w.b, web, false",
        "\\Q*, web, false",
    })
    void a_star_in_a_label_stands_for_any_characters_and_nothing_else_does(String pattern, String label, boolean fits) {
        KeyMatch match = new KeyMatch(Set.of(), Set.of(), List.of(pattern));
        assertEquals(fits, match.fits(new KeyFacts(Set.of(), Cko.CKO_PRIVATE_KEY, label)));
    }

    @Test
    void a_pattern_of_many_stars_is_decided_for_a_long_label_too() {
        KeyMatch match = new KeyMatch(Set.of(), Set.of(), List.of("*a".repeat(60) + "*b"));
        assertEquals(false, match.fits(new KeyFacts(Set.of(), Cko.CKO_PRIVATE_KEY, "a".repeat(10_000))));
    }

    @ParameterizedTest(name = "{0}: {1}")
    @CsvSource({
        "2026-12-14T07:59:59Z, false",
        "2026-12-14T08:00:00Z, true",
        "2026-12-14T15:59:59Z, true",
        "2026-12-14T16:00:00Z, false",
        "2026-12-19T12:00:00Z, false", // a Saturday
        "2026-07-13T07:00:00Z, true", // summer time
        "2026-12-18T21:00:00Z, true", // the second window, to the day's end
        "2026-12-18T23:00:00Z, false", // Saturday there
    })
    void a_rule_with_times_denies_what_is_asked_for_outside_of_them(Instant now, boolean allowed) {
        PolicyDocument policy = policy("allow", """
                {"name": "office", "keys": {}, "operations": ["sign"], "times": [
                  {"days": ["Monday", "friday"], "from": "09:00", "to": "17:00", "zone": "Europe/Prague"},
                  {"days": ["friday"], "from": "20:00", "to": "00:00", "zone": "Europe/Prague"}]}""");
        Decision decision = sign(policy, KEY, ACCOUNT, now);
        assertEquals(allowed, decision instanceof Decision.Allow, decision.reason());
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(
            delimiter = '|',
            value = {
                "'\"mechanisms\": [\"CKM_SHA256_HMAC\"]' | CKM_ECDSA is not among CKM_SHA256_HMAC",
                "'\"accounts\": [\"uid:33\", \"uid:7\"]' | uid:1000 is not among uid:33, uid:7",
                "'\"effect\": \"deny\"' | it is forbidden",
            })
    void a_denial_names_the_rule_its_line_and_what_does_not_fit(String condition, String why) {
        Decision decision = sign(policy("allow", """
                {"name": "web", "keys": {"classes": ["private-key"]}, "operations": ["sign"], %s}""".formatted(condition)));
        assertInstanceOf(Decision.Deny.class, decision);
        assertEquals("rule \"web\" (line 4): " + why, decision.reason());
    }

    @Test
    void what_no_rule_covers_is_as_the_default_says() {
        String other = """
                {"name": "other", "keys": {"classes": ["secret-key"]}, "operations": ["sign"]}""";
        assertInstanceOf(Decision.Allow.class, sign(policy("allow", other)));
        assertInstanceOf(Decision.Deny.class, sign(policy("deny", other)));
    }

    @Test
    void of_two_rules_each_must_be_satisfied_so_that_the_stricter_terms_hold() {
        Decision decision = sign(policy("allow", """
                {"name": "one", "keys": {}, "operations": ["sign"], "approvals": [{"group": "a", "count": 2}],
                 "decide-within": "PT3H", "use-within": "PT1M", "activation": {"uses": 5}, "total": 9}""", """
                {"name": "two", "keys": {}, "operations": ["sign"],
                 "approvals": [{"group": "a", "count": 1}, {"group": "b", "count": 1}],
                 "decide-within": "PT2H", "rate": {"uses": 3, "per": "PT1H"}}"""));
        Decision.NeedsApproval needed = assertInstanceOf(Decision.NeedsApproval.class, decision);
        assertEquals(Map.of("a", 2, "b", 1), needed.terms().quorum().counts());
        assertEquals(Duration.ofHours(2), needed.terms().decideWithin());
        assertEquals(Duration.ofMinutes(1), needed.terms().useWithin());
        assertNull(needed.terms().activationUses(), "one of the rules wants each operation approved");
        assertEquals(
                List.of(new UseLimit("one", 9, null), new UseLimit("two", 3, Duration.ofHours(1))), needed.limits());
        assertEquals("rule \"one\" (line 4) and rule \"two\" (line 6)", needed.reason());
    }

    @Test
    void a_rule_that_denies_is_stronger_than_one_that_allows() {
        String allows = """
                {"name": "yes", "keys": {}, "operations": ["sign"]}""";
        String denies = """
                {"name": "no", "keys": {"labels": ["w*"]}, "operations": ["sign"], "effect": "deny"}""";
        assertInstanceOf(Decision.Deny.class, sign(policy("allow", allows, denies)));
        assertInstanceOf(Decision.Deny.class, sign(policy("allow", denies, allows)));
    }
}
