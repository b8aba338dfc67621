// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.search;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.ferrohsm.core.profile.Profile;
import org.ferrohsm.core.profile.ProfileRules;
import org.ferrohsm.core.profile.Rule;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * No calls of a program that is logged in show it a sensitive key (docs/testing.md). Each search makes its calls to a real token
 * in memory, under the rules of the product.
 */
@Tag("one-jdk")
@Tag("slow")
class KeySearchTest {
    private static final int DEPTH = Integer.getInteger("ferrohsm.search.depth", 2);

    /** Rules that refuse everything would show nothing either. */
    private static final Set<String> ORDINARY = Set.of(
            "C_WrapKey CKM_AES_KEY_WRAP",
            "C_WrapKey CKM_RSA_AES_KEY_WRAP",
            "C_WrapKey CKM_ECDH_AES_KEY_WRAP",
            "C_UnwrapKey CKM_AES_KEY_WRAP to decrypt",
            "C_UnwrapKey CKM_AES_KEY_WRAP to derive",
            "C_UnwrapKey CKM_AES_KEY_WRAP as an EC private key",
            "C_UnwrapKey CKM_RSA_PKCS_OAEP to unwrap",
            "C_DecapsulateKey to sign",
            "C_DeriveKey CKM_HKDF_DERIVE a key that signs",
            "C_DeriveKey CKM_HKDF_DERIVE, to expand a key that derives",
            "C_DeriveKey CKM_HKDF_DERIVE, to expand a key that unwraps",
            "C_DeriveKey CKM_CONCATENATE_BASE_AND_KEY a key that derives",
            "C_DeriveKey CKM_ECDH1_DERIVE with a KDF a key that decrypts");

    @ParameterizedTest
    @EnumSource(
            value = Profile.class,
            names = {"DEFAULT", "STRICT"})
    void no_calls_show_a_sensitive_key(Profile profile) {
        try (World world = new World(Rules.today(profile))) {
            KeySearch search = searched(world);
            assertEquals(Map.of(), search.findings());
            Set<String> lost = new TreeSet<>(ORDINARY);
            lost.removeAll(search.succeeded());
            assertEquals(Set.of(), lost, "ordinary use is refused");
            assertEquals(List.of(), new RepeatedNonces(world).find());
            // What strict serves is served by default too, where keys of several roles take more calls.
            assertEquals(
                    List.of(),
                    profile == Profile.DEFAULT ? Kinds.missing(ProfileRules.of(profile), world.called) : List.of());
        }
    }

    /** Everything, with what it takes; the time is that of the processor. */
    private static KeySearch searched(World world) {
        ThreadMXBean threads = ManagementFactory.getThreadMXBean();
        long begun = threads.getCurrentThreadCpuTime();
        KeySearch search = new KeySearch(world, DEPTH, any -> true).run();
        System.out.printf(
                "%s: %s, %d findings, %.1f s%n",
                world.rules, search, search.findings().size(), (threads.getCurrentThreadCpuTime() - begun) / 1e9);
        return search;
    }

    /** What the invariants are good for all together: nearly every secret is shown without them. */
    @ParameterizedTest
    @EnumSource(
            value = Profile.class,
            names = {"DEFAULT", "STRICT"})
    @EnabledIfSystemProperty(named = "ferrohsm.search.depth", matches = ".+", disabledReason = "make rules runs it")
    void rules_that_forbid_single_sequences_show_most_secrets(Profile profile) {
        try (World world = new World(Rules.bySequence(profile))) {
            assertTrue(searched(world).findings().size() > world.start().secrets.size() / 2);
        }
    }

    /** What each invariant is good for: without it there is a way, which leads to the value in another token too. */
    @ParameterizedTest
    @EnumSource(
            value = Rule.class,
            names = {
                "ONE_PURPOSE",
                "COMES_BACK_ALIKE",
                "ONE_WAY_IN",
                "STAYS_PRIVATE",
                "ONE_WAY_ALONE",
                "SOURCES_BIND",
                "NO_TRUNCATION",
                "STAYS_SENSITIVE",
                "WRAPPING_KEY_UNKNOWN"
            })
    void there_is_a_way_where_a_rule_is_switched_off(Rule rule) {
        Rules rules = Rules.without(Profile.DEFAULT, rule);
        try (World world = new World(rules);
                World other = new World(rules)) {
            Map<String, Finding> findings =
                    new KeySearch(world, DEPTH, any -> true).runToFirst().findings();
            assertFalse(findings.isEmpty());
            findings.forEach((what, finding) -> assertTrue(finding.happensIn(other), () -> what + finding));
        }
    }

    @Test
    void a_nonce_repeats_where_it_is_not_counted() {
        try (World world = new World(Rules.without(Profile.DEFAULT, Rule.IV_ONCE))) {
            assertFalse(new RepeatedNonces(world).find().isEmpty());
        }
    }

    @Test
    void rules_that_forbid_single_sequences_leave_the_ways_that_are_known() {
        Rules rules = Rules.bySequence(Profile.DEFAULT);
        try (World world = new World(rules);
                World other = new World(rules)) {
            List<String> lost = new ArrayList<>();
            KnownWays.ALL.forEach((what, way) -> {
                KeySearch search = new KeySearch(world, DEPTH, way.calls()::contains).run();
                Finding finding = search.findings().get(way.secret());
                if (finding == null || !finding.happensIn(other)) {
                    lost.add(what + ": " + search);
                }
            });
            assertEquals(List.of(), lost);
        }
    }
}
