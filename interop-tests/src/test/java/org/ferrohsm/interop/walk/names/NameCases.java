// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.interop.walk.names;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.security.PublicKey;
import java.util.UUID;
import java.util.function.Consumer;
import org.ferrohsm.client.Session;
import org.ferrohsm.core.attribute.Template;
import org.ferrohsm.core.boot.MigratedPolicy;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.interop.walk.Answer;
import org.ferrohsm.interop.walk.Node;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

/** What the single cases share: a company of their own under one of two policies, and short ways to act in it. */
@SuppressWarnings("NullAway.Init") // Each test begins with found.
abstract class NameCases {
    static final int NEEDS_APPROVAL = 17;
    static final String GENERATE = "key generate --type ec:P-256 --label {}";

    /** It leaves changes of attributes free, and only the tag ties the key to its rule. */
    static final String BY_TAG = """
            {"ferrohsm-policy": 3, "version": 1, "default": "allow",
             "administration": {"except": ["attributes", "certificate", "initialise", "pin", "rotate"],
                                "approvals": [{"group": "admins", "count": 2}]},
             "rules": [{"name": "release", "keys": {"tags": ["release"]}, "operations": ["sign"],
                        "approvals": [{"group": "release", "count": 2}]}]}
            """;

    static final String BY_LABEL_TOO = BY_TAG.replace("\"attributes\", ", "").replace("2}]}]}", """
                    2}]}, {"name": "label", "keys": {"labels": ["release", "future"]}, "operations": ["destroy"],
                           "approvals": [{"group": "admins", "count": 2}]}]}""");

    /** It knows the tag, and protects no key. */
    static final String UNPROTECTED =
            BY_TAG.replace("\"approvals\": [{\"group\": \"release\", \"count\": 2}]", "\"total\": 99");

    @TempDir
    Path folder;

    Node node;
    Company company;

    void found(String policy, Consumer<Company> before) {
        node = Company.machine(folder.resolve("hsm"), "sqlite:" + folder.resolve("hsm/store.db"));
        company = new Company(node, "", policy, before);
    }

    /** Gives the token a policy without a look at its keys, as a migration does. */
    void migrateTo(String policy) {
        MigratedPolicy.put(node.runtime(), 0, policy);
    }

    void found(String policy) {
        found(policy, nothing -> {});
    }

    @AfterEach
    void stop() {
        company.close();
        node.close();
    }

    Answer doctor() {
        return company.asUser("doctor --keys");
    }

    Answer approved(String line, Object... values) {
        return company.approved(() -> company.asUser(line, values)).succeeded();
    }

    Answer sign(String name) {
        return company.asUser(
                "key sign {} --in {} --out {}", name, node.file("policy.json"), node.file(UUID.randomUUID() + ".sig"));
    }

    Stored key(String label) {
        return Stored.all(company.user).stream()
                .filter(key -> key.isPrivateKey() && key.label().equals(label))
                .findFirst()
                .orElseThrow();
    }

    static Template named(String label, int id) {
        return Template.builder()
                .put(Cka.CKA_TOKEN, true)
                .put(Cka.CKA_LABEL, label)
                .put(Cka.CKA_ID, new byte[] {(byte) id})
                .build();
    }

    void generate(String label, int id) {
        Company.generatePair(company.user, named(label, id), named(label, id));
    }

    static void certify(Session session, String label, int id, PublicKey key) {
        session.create(Moves.certificate(named(label, id).toBuilder(), key));
    }

    static void assertRefused(String words, Executable call) {
        HsmException refusal = assertThrows(HsmException.class, call);
        assertEquals(Fault.FUNCTION_REJECTED, refusal.fault(), refusal.getMessage());
        assertTrue(String.valueOf(refusal.getMessage()).contains(words), refusal.getMessage());
    }

    static void assertSays(int code, String words, Answer answer) {
        assertEquals(code, answer.code(), answer.text());
        assertTrue(answer.text().replaceAll("\\s+", " ").contains(words), answer.text());
    }
}
