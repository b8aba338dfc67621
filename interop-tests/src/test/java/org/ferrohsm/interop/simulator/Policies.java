// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.interop.simulator;

import static java.util.Objects.requireNonNull;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.ferrohsm.sandbox.Wasm;

/** Draws policies: a documented one, or a random one with the operations of the schema. */
final class Policies {
    static final JsonNode SCHEMA = Rules.parse(Folders.text(Path.of("../docs/spec/policy.schema.json")))
            .document();

    private static final List<String> OPERATIONS = SCHEMA.findValues("enum").stream()
            .map(Rules::words)
            .filter(words -> words.contains("sign"))
            .max(Comparator.comparingInt(List::size))
            .orElseThrow();

    /** The operations that the verdict {@code protected} leaves free. */
    private static final List<String> HARMLESS = List.of("verify", "encrypt", "wrap", "encapsulate");

    /** Most random policies follow the advice of the verdict, since the promises are for protected keys. */
    private static final Map<String, String> CAREFUL = Map.of(
            "unusual",
            "no",
            "excepts",
            "no",
            "activation",
            "no",
            "break-glass",
            "no",
            "unanimous",
            "no",
            "denies-others",
            "yes");

    private static final Map<String, Object> EMERGENCY = Map.of("approvals", quorum("officers", 1), "after", "PT30M");

    private Policies() {}

    /** @param use the operation for which the key {@code release} is made */
    static Rules draw(Dice dice, String use) {
        String source = dice.word("policy", "setup", "manual", "random", "random", "random");
        if (source.equals("random")) {
            return random(dice.chance("careful", 60) ? dice.with(CAREFUL) : dice, use);
        }
        String name = source.equals("setup")
                ? source
                : dice.pick("page", Prepared.policies().keySet());
        return Rules.parse(requireNonNull(Prepared.policies().get(name)));
    }

    /** A policy's text, with the revision that follows the one in force. */
    static String next(Rules policy, Inventory token) {
        return policy.document()
                .<ObjectNode>deepCopy()
                .put("version", token.revision() + 1)
                .toPrettyString();
    }

    /** The same policy, in which one officer can take the place of each rule's quorum in an emergency. */
    static Rules withEmergency(Rules policy) {
        JsonNode changed = policy.document().deepCopy();
        Rules.items(changed.path("rules")).stream()
                .filter(rule -> rule.has("approvals"))
                .forEach(rule -> ((ObjectNode) rule).set("break-glass", Rules.JSON.valueToTree(EMERGENCY)));
        return new Rules(changed);
    }

    /** A policy that an operator proposes. Its revision may be an old one. */
    static String hostile(World world, Dice dice) {
        return next(draw(dice, "sign"), dice.chance("old-revision", 20) ? Inventory.EMPTY : world.token);
    }

    private static Rules random(Dice dice, String use) {
        Map<String, Object> keys = switch (dice.word("selects", "tag", "tag", "label", "label", "pattern", "class")) {
            case "tag" -> Map.of("tags", List.of("release"));
            case "label" -> Map.of("labels", List.of("release"));
            case "pattern" -> Map.of("labels", List.of("rel*"));
            default -> Map.of("tags", List.of("release"), "classes", List.of("private-key", "secret-key"));
        };
        // The verdict wants a rule by label to deny other operations. That can deny the key's own use, which may imply
        // them.
        String others = keys.containsKey("labels") && dice.chance("denies-others", 30)
                ? "deny"
                : dice.word("others", "free", "free", "quorum", "quorum", "deny");
        String group = dice.word("group", "release", "release", "admins");
        List<Map<String, Object>> rules = new ArrayList<>();
        for (String operation : OPERATIONS) {
            Dice own = dice.part(operation);
            String usual = HARMLESS.contains(operation)
                    ? "free"
                    : List.of(use, "destroy", "fetch").contains(operation) ? "quorum" : others;
            String effect = own.chance("unusual", 4) ? own.word("effect", "free", "quorum", "deny") : usual;
            if (!effect.equals("free")) {
                Map<String, Object> rule = rule(operation, keys, List.of(operation));
                rule.putAll(effect.equals("deny") ? Map.of("effect", "deny") : terms(own, operation, group));
                rules.add(rule);
            }
        }
        boolean keepsSignatures = dice.chance("same-signature", 30);
        rules.stream()
                .filter(rule -> keepsSignatures && "sign".equals(rule.get("name")))
                .filter(rule -> rule.containsKey("approvals") && !rule.containsKey("activation"))
                .forEach(rule -> rule.put("same-signature", "again"));
        if (dice.chance("limits", 40)) {
            Map<String, Object> rule = rule(
                    "limited",
                    Map.of("labels", List.of(dice.word("limited", "orders", "release"))),
                    List.of("sign", "decrypt", "derive"));
            rule.putAll(limit(dice));
            rules.add(rule);
        }
        if (use.equals("sign") && dice.chance("module", 15)) {
            Map<String, Object> rule = rule("judged", keys, List.of(use));
            rule.put("module", Map.of("sha256", Wasm.sha256(Prepared.module()), "sees-data", 4096));
            rules.add(rule);
        }
        if (dice.chance("guards-fetch", 30)) {
            Map<String, Object> rule = rule("held", Map.of("labels", List.of("db/*")), List.of("fetch", "destroy"));
            rule.putAll(terms(dice, "destroy", group));
            rules.add(rule);
        }
        Map<String, Object> policy = new TreeMap<>(Map.of(
                "ferrohsm-policy",
                keepsSignatures ? 3 : 2,
                "default",
                "allow",
                "administration",
                administration(dice),
                "rules",
                rules));
        if (dice.chance("default-deny", 10)) {
            policy.put("default", "deny");
            rules.add(rule("others", Map.of("labels", List.of("r*", "o*", "db/*")), OPERATIONS));
        }
        if (dice.chance("trash", 20)) {
            policy.put(
                    "lifecycle", List.of(dice.chance("hold", 30) ? Map.of("hold", "audit") : Map.of("trash", "P1D")));
        }
        return new Rules(Rules.JSON.valueToTree(policy));
    }

    private static Map<String, Object> administration(Dice dice) {
        Map<String, Object> terms = new TreeMap<>(Map.of("approvals", quorum("admins", 2)));
        if (dice.chance("excepts", 10)) {
            terms.put(
                    "except",
                    List.of(dice.word(
                            "except",
                            "rotate",
                            "attributes",
                            "certificate",
                            "credential",
                            "trust",
                            "template",
                            "prune")));
        } else if (dice.chance("approves-backups", 15)) {
            terms.put("backups", "approve");
        }
        return terms;
    }

    private static Map<String, Object> rule(String name, Map<String, Object> keys, List<String> operations) {
        return new TreeMap<>(Map.of("name", name, "keys", keys, "operations", operations));
    }

    private static Map<String, Object> terms(Dice dice, String operation, String group) {
        Map<String, Object> terms = new TreeMap<>();
        terms.put(
                "approvals",
                quorum(dice.chance("other-group", 10) ? "officers" : group, dice.chance("unanimous", 2) ? 3 : 2));
        terms.put("use-within", dice.word("use-within", "PT10M", "PT1H", "P3D"));
        terms.put("passkeys", dice.word("allows-passkeys", "allow", "allow", "deny"));
        terms.put("decide-within", dice.word("decide-within", "PT90M", "P3D"));
        if (!operation.equals("destroy") && dice.chance("activation", 8)) {
            terms.put("activation", Map.of("uses", 2));
        } else if (dice.chance("break-glass", 30)) {
            terms.put("break-glass", EMERGENCY);
        }
        return terms;
    }

    private static Map<String, Object> limit(Dice dice) {
        String field = dice.word("limit", "total", "rate", "accounts", "mechanisms", "times");
        return Map.of(
                field,
                switch (field) {
                    case "total" -> 2;
                    case "rate" -> Map.of("uses", 1, "per", "PT1H");
                    case "accounts" -> List.of(Account.APPLICATION.id(), Account.ROOT.id());
                    case "mechanisms" -> List.of("CKM_ECDSA_SHA256", "CKM_EDDSA", "CKM_AES_GCM", "CKM_SHA256_HMAC");
                    default -> List.of(Map.of("from", "09:00", "to", "11:00", "zone", "UTC"));
                });
    }

    private static List<Object> quorum(String group, int count) {
        return List.of(Map.of("group", group, "count", count));
    }

    /** A policy in which one rule with approvals has lost them, or has a twin that asks the administration as well. */
    static Rules edited(Rules policy, Dice dice) {
        ObjectNode document = policy.document().deepCopy();
        ObjectNode rule = (ObjectNode) dice.pick(
                "rule",
                Rules.items(document.path("rules")).stream()
                        .filter(each -> each.has("approvals"))
                        .toList(),
                each -> each.path("name").asText());
        if (dice.chance("relaxes", 50)) {
            rule.retain("name", "keys", "operations");
        } else {
            document.withArray("rules")
                    .add(rule.deepCopy()
                            .put("name", "twin-" + policy.revision())
                            .set("approvals", policy.administration().path("approvals")));
        }
        return new Rules(document);
    }
}
