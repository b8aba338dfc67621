// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.governance.policy;

import static org.ferrohsm.core.fault.FaultAssertions.assertFault;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.ferrohsm.audit.record.RequesterId;
import org.ferrohsm.core.ck.Ckm;
import org.ferrohsm.core.ck.Cko;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.crypto.engine.Engines;
import org.ferrohsm.crypto.mechanism.family.Families;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RuleModuleTest {
    private static final String DIGEST = "ab".repeat(32);

    private static PolicyDocument policy(String rule) {
        return PolicyReader.read(
                """
                {"ferrohsm-policy": 3, "version": 1, "default": "allow",
                 "administration": {"approvals": [{"group": "board", "count": 1}]},
                 "rules": [{"name": "it", "keys": {}, %s}]}""".formatted(rule.replace('\'', '"').replace("DIGEST", DIGEST)).getBytes(StandardCharsets.UTF_8));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            'operations': ['sign'], 'module': {'sha256': '9f2c'}                         | 64 hexadecimal digits
            'operations': ['sign'], 'module': {'sha256': 'DIGEST', 'sees-data': 65537}   | from 1 to 65536
            'operations': ['sign'], 'module': {'sha256': 'DIGEST', 'sees-data': 0}       | from 1 to 65536
            'operations': ['sign'], 'module': {'sha256': 'DIGEST', 'file': 'pay.wasm'}   | unknown field
            'operations': ['sign', 'wrap'], 'module': {'sha256': 'DIGEST', 'sees-data': 1} | their own rule
            'operations': ['sign'], 'module': {'sha256': 'DIGEST'}, 'effect': 'deny'     | never ask its module
            'operations': ['sign'], 'module': {'sha256': 'DIGEST'}, 'approvals': [{'group': 'a', 'count': 1}], 'activation': {'uses': 2} | activation
            'operations': ['sign'], 'module': {'sha256': 'DIGEST', 'approvals': [{'group': 'a', 'count': 1}], 'activation': {'uses': 2}} | activation
            """)
    void a_wrong_module_is_refused_with_the_cause(String rule, String cause) {
        assertFault(Fault.ARGUMENTS_BAD, () -> policy(rule), cause);
    }

    @ParameterizedTest
    @CsvSource({
        "CKM_ECDSA, CKM_ECDSA_SHA256", "CKM_RSA_PKCS, CKM_SHA256_RSA_PKCS", "CKM_RSA_X_509, CKM_SHA256_RSA_PKCS",
        "CKM_SHA1_RSA_PKCS, CKM_SHA256_RSA_PKCS", "CKM_RSA_PKCS_PSS, CKM_SHA256_RSA_PKCS_PSS",
                "CKM_DSA, CKM_DSA_SHA256",
        "CKM_HASH_ML_DSA, CKM_ML_DSA", "CKM_HASH_SLH_DSA, CKM_SLH_DSA", "CKM_AES_MAC, CKM_AES_CMAC",
        "CKM_AES_GMAC, CKM_AES_CMAC", "CKM_TLS_MAC, CKM_SHA256_HMAC"
    })
    void a_mechanism_that_hides_the_message_is_denied_and_the_one_that_is_named_works(String hiding, String instead) {
        String objection = objection(hiding).orElseThrow();
        assertTrue(objection.matches(".*use " + instead + "[, ].*"), objection);
        assertEquals(Optional.empty(), objection(instead));
    }

    private static Optional<String> objection(String name) {
        long type = Families.table(new Engines()).types().stream()
                .filter(each -> Ckm.name(each).equals(name))
                .findFirst()
                .orElseThrow();
        return new RuleModule(DIGEST, 1, null).objection(GovernedOperation.SIGN, type);
    }

    @Test
    void one_rule_can_have_a_module_for_both_decrypting_and_unwrapping() {
        KeyFacts key = new KeyFacts(Set.of(), Cko.CKO_SECRET_KEY, "");
        List<Ask> asks = List.of(
                Ask.called(GovernedOperation.DECRYPT, key), new Ask(GovernedOperation.UNWRAP, key, Ask.Why.GIVEN));
        Function<String, Decision> under =
                operations -> policy("'operations': [" + operations + "], 'module': {'sha256': 'DIGEST'}")
                        .decide(asks, null, RequesterId.parse("uid:1"), java.time.Instant.EPOCH);
        assertInstanceOf(Decision.AsksModules.class, under.apply("'decrypt', 'unwrap'"));
        assertInstanceOf(Decision.Deny.class, under.apply("'unwrap'"));
    }

    @Test
    void a_key_under_a_module_can_be_split_but_not_exported() {
        KeyFacts key = new KeyFacts(Set.of(), Cko.CKO_PRIVATE_KEY, "");
        Function<Ask.Why, Decision> leaving = why -> policy(
                        "'operations': ['sign'], 'module': {'sha256': 'DIGEST', 'sees-data': 9}")
                .decide(
                        List.of(Ask.called(GovernedOperation.EXPORT, key), new Ask(GovernedOperation.SIGN, key, why)),
                        null,
                        RequesterId.parse("uid:1"),
                        java.time.Instant.EPOCH);
        assertInstanceOf(Decision.Allow.class, leaving.apply(Ask.Why.SPLIT));
        assertInstanceOf(Decision.Deny.class, leaving.apply(Ask.Why.LEAVES));
    }

    @Test
    void every_change_of_a_module_is_a_difference() {
        PolicyDocument before = policy("'operations': ['sign'], 'module': {'sha256': 'DIGEST', 'sees-data': 9,"
                + " 'approvals': [{'group': 'a', 'count': 2}]}");
        PolicyDocument after = policy("'operations': ['sign'], 'module': {'sha256': '" + "CD".repeat(32) + "',"
                + " 'approvals': [{'group': 'a', 'count': 1}]}");
        assertEquals(
                List.of(
                        "module " + DIGEST + " → " + "cd".repeat(32),
                        "sees-data 9 bytes → (none)",
                        "module's approvals 2 → 1 of a"),
                PolicyDifference.between(Optional.of(before), after).get(0).details());
    }
}
