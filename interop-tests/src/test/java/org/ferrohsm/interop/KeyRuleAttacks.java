// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.interop;

import static org.ferrohsm.interop.AttacksIT.attack;
import static org.ferrohsm.interop.fixture.Attacker.NO_PARAMETER;
import static org.ferrohsm.interop.fixture.Attacker.and;
import static org.ferrohsm.interop.fixture.Attacker.handle;
import static org.ferrohsm.interop.fixture.Attacker.uses;
import static org.ferrohsm.interop.fixture.VectorFields.attribute;

import java.util.List;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.ck.Ckk;
import org.ferrohsm.core.ck.Ckm;
import org.ferrohsm.core.ck.Cko;
import org.ferrohsm.interop.AttacksIT.Attack;
import org.ferrohsm.interop.fixture.Attacker;

/** Attacks on what docs/reference/key-rules.md claims, through the C functions. In strict no key wraps that nobody trusts. */
final class KeyRuleAttacks {
    private static final String OK = "CKR_OK";
    private static final String TEMPLATE = "CKR_TEMPLATE_INCONSISTENT";
    private static final String READ_ONLY = "CKR_ATTRIBUTE_READ_ONLY";
    private static final String NOT_WRAPPABLE = "CKR_KEY_NOT_WRAPPABLE";
    private static final String BLOCK = "00".repeat(16);
    private static final String NOT_PRIVATE = attribute(Cka.CKA_PRIVATE, false);

    private KeyRuleAttacks() {}

    static List<Attack> all() {
        return List.of(
                new Attack("wraps after it has decrypted", "CKR_KEY_FUNCTION_NOT_PERMITTED", TEMPLATE, OK, a -> {
                    String[] both = uses(Cka.CKA_SENSITIVE, Cka.CKA_WRAP, Cka.CKA_DECRYPT);
                    String made =
                            a.result("generate", Ckm.CKM_AES_KEY_GEN, NO_PARAMETER, and(both, Attacker.length(32)));
                    if (!made.equals(OK)) {
                        return made;
                    }
                    String key = a.aes(32, both);
                    a.once("decrypt", Ckm.CKM_AES_ECB, NO_PARAMETER, key, BLOCK);
                    return wrapped(a, key, a.aes(32, uses(Cka.CKA_EXTRACTABLE)));
                }),
                attack("wrapped after it has given up wrapping", NOT_WRAPPABLE, OK, a -> {
                    String key = a.aes(32, uses(Cka.CKA_SENSITIVE, Cka.CKA_EXTRACTABLE, Cka.CKA_WRAP));
                    a.text("change", key, attribute(Cka.CKA_WRAP, false));
                    return wrapped(a, a.aes(32, uses(Cka.CKA_SENSITIVE, Cka.CKA_WRAP)), key);
                }),
                attack("a wrapping key's copy signs", READ_ONLY, OK, a -> {
                    String key = a.aes(32, uses(Cka.CKA_SENSITIVE, Cka.CKA_WRAP));
                    return a.plainly("copy", and(new String[] {key}, uses(Cka.CKA_SIGN)));
                }),
                new Attack("a private key as a secret one", "CKR_WRAPPED_KEY_INVALID", NOT_WRAPPABLE, OK, a -> {
                    String by = a.aes(32, uses(Cka.CKA_SENSITIVE, Cka.CKA_WRAP, Cka.CKA_UNWRAP));
                    String pair = a.text(
                            "generate-pair",
                            Ckm.CKM_EC_KEY_PAIR_GEN,
                            NO_PARAMETER,
                            and(
                                    new String[] {Cka.CKA_EC_PARAMS + ":06082a8648ce3d030107", "/"},
                                    uses(Cka.CKA_EXTRACTABLE)));
                    String key = pair.split(" ", -1)[1];
                    String result = a.result("wrap", Ckm.CKM_AES_KEY_WRAP_KWP, NO_PARAMETER, by, key);
                    if (!result.equals(OK)) {
                        return result;
                    }
                    String form = a.text("wrap", Ckm.CKM_AES_KEY_WRAP_KWP, NO_PARAMETER, by, key);
                    return a.result(
                            "unwrap",
                            Ckm.CKM_AES_KEY_WRAP_KWP,
                            NO_PARAMETER,
                            and(new String[] {by, "x" + form}, secret(Ckk.CKK_GENERIC_SECRET)));
                }),
                attack("a transport key comes in without a template", TEMPLATE, OK, a -> comesIn(a, Cka.CKA_UNWRAP)),
                attack("a master key comes in without a template", TEMPLATE, OK, a -> comesIn(a, Cka.CKA_DERIVE)),
                attack("a private key's copy is public", READ_ONLY, OK, a -> {
                    String key = a.aes(32, uses(Cka.CKA_SENSITIVE));
                    return a.plainly("copy", key, NOT_PRIVATE);
                }));
    }

    private static String[] secret(long type) {
        return new String[] {attribute(Cka.CKA_CLASS, Cko.CKO_SECRET_KEY), attribute(Cka.CKA_KEY_TYPE, type)};
    }

    private static String wrapped(Attacker a, String by, String key) {
        return a.result("wrap", Ckm.CKM_AES_KEY_WRAP, NO_PARAMETER, by, key);
    }

    /** Any wrapped form will do where the template is refused before it is looked at. */
    private static String comesIn(Attacker a, long use) {
        String by = handle(a.aes(32, uses(Cka.CKA_SENSITIVE, Cka.CKA_WRAP, Cka.CKA_UNWRAP)));
        String target = a.aes(32, uses(Cka.CKA_EXTRACTABLE));
        String form = wrapped(a, by, target).equals(OK)
                ? a.text("wrap", Ckm.CKM_AES_KEY_WRAP, NO_PARAMETER, by, target)
                : "00".repeat(40);
        return a.result(
                "unwrap",
                Ckm.CKM_AES_KEY_WRAP,
                NO_PARAMETER,
                and(new String[] {by, "x" + form}, and(secret(Ckk.CKK_AES), uses(use))));
    }
}
