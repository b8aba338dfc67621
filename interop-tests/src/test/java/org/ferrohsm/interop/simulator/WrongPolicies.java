// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.interop.simulator;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.networknt.schema.InputFormat;
import com.networknt.schema.Schema;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SpecificationVersion;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Proposes policies with one mistake. What the specification forbids must be refused, since a field that is ignored is a rule that is lost. */
final class WrongPolicies {
    private static final Schema SCHEMA = SchemaRegistry.withDefaultDialect(SpecificationVersion.DRAFT_2020_12)
            .getSchema(Policies.SCHEMA.toString());

    private static final List<JsonNode> VALUES = Rules.items(Rules.parse("""
            [null, true, 0, -1, 1.5, 17, 99999999999, "", "No Name", "deny", "PT0S", "08:00", "12:00", "P9999D", [], ["No Name"], [1], {}, {"unknown": 1}]""").document());

    /** A right policy with every field, so that each can be spoilt or moved to where it does not belong. */
    private static final JsonNode FULL =
            Rules.parse("""
            {"ferrohsm-policy": 2, "version": 99, "description": "All fields.", "default": "allow",
             "administration": {"approvals": [{"group": "admins", "count": 2}], "except": ["rotate"], "backups": "allow"},
             "lifecycle": [{"tags": ["a"], "rotate-after": "P90D", "trash": "P30D"}],
             "rules": [
              {"name": "each", "keys": {"tags": ["a"], "classes": ["private-key"]}, "operations": ["sign"], "formats": ["bare"],
               "approvals": [{"group": "release", "count": 2}], "passkeys": "allow", "run-starter": "deny", "decide-within": "PT2H",
               "break-glass": {"approvals": [{"group": "admins", "count": 1}], "after": "PT1H"}},
              {"name": "series", "keys": {"labels": ["b"]}, "operations": ["decrypt"], "approvals": [{"group": "release", "count": 2}],
               "activation": {"uses": 2}, "use-within": "PT1H"},
              {"name": "limited", "keys": {"labels": ["c"]}, "operations": ["sign"], "mechanisms": ["CKM_EDDSA"], "accounts": ["uid:1"],
               "total": 5, "rate": {"uses": 1, "per": "PT1H"}, "times": [{"days": ["monday"], "from": "09:00", "to": "11:00", "zone": "UTC"}],
               "module": {"sha256": "%s"}},
              {"name": "never", "keys": {"labels": ["d"]}, "operations": ["sign"], "effect": "deny"}]}
            """.formatted("ab".repeat(32))).document();

    private static final int TRIES = 100;

    private WrongPolicies() {}

    static Outcome propose(World world, Dice dice) {
        Client operator = world.node.user(Account.OPERATOR);
        JsonNode right = dice.chance("full", 70)
                ? FULL
                : Rules.parse(Policies.next(Policies.draw(dice, "sign"), world.token))
                        .document();
        operator.admin.governance().checkPolicy(right.toString().getBytes(UTF_8));
        for (int i = 0; i < TRIES; i++) {
            JsonNode policy = right.deepCopy();
            String mistake = spoil(policy, dice.part(i));
            String text = policy.toString();
            if (Outcome.of(() -> operator.admin.governance().checkPolicy(text.getBytes(UTF_8)))
                            .isDone()
                    && (!SCHEMA.validate(text, InputFormat.JSON).isEmpty() || contradictsItself(policy))) {
                world.fail(Check.TRUTH, "a policy that the specification forbids is accepted", mistake + ": " + text);
            }
        }
        return Outcome.DONE;
    }

    /** What docs/spec/policy.md forbids beyond its schema. */
    private static boolean contradictsItself(JsonNode policy) {
        JsonNode administration = policy.path("administration");
        List<String> foreign =
                policy.path("ferrohsm-policy").asInt() == 2 ? List.of("operations") : List.of("except", "backups");
        return foreign.stream().anyMatch(administration::has)
                || repeats(policy.path("rules"), "name")
                || policy.findValues("approvals").stream().anyMatch(quorum -> repeats(quorum, "group"))
                || policy.findParents("from").stream()
                        .anyMatch(window -> window.path("from")
                                        .asText()
                                        .compareTo(window.path("to").asText())
                                >= 0)
                || Rules.items(policy.path("rules")).stream().anyMatch(WrongPolicies::isContradictory);
    }

    private static boolean isContradictory(JsonNode rule) {
        boolean denies = rule.path("effect").asText().equals("deny");
        return (rule.has("formats") && (denies || !Rules.admits(rule, "operations", "sign")))
                || (rule.has("module") && (denies || rule.has("activation")))
                || (rule.has("activation") && rule.path("run-starter").asText().equals("deny"))
                || (!rule.has("approvals")
                        && Stream.of("activation", "break-glass", "use-within", "decide-within")
                                .anyMatch(rule::has));
    }

    private static boolean repeats(JsonNode list, String field) {
        return Rules.items(list).stream()
                        .map(item -> item.path(field))
                        .distinct()
                        .count()
                < list.size();
    }

    /** Removes, changes or misplaces one field, or repeats an item of its list. */
    private static String spoil(JsonNode policy, Dice dice) {
        List<String> fields = Policies.SCHEMA.findValues("properties").stream()
                .flatMap(each -> each.propertyStream().map(Map.Entry::getKey))
                .distinct()
                .filter(name -> policy.findValue(name) != null)
                .toList();
        String field = dice.pick("field", fields);
        ObjectNode parent = (ObjectNode) dice.pick("parent", policy.findParents(field));
        String way = dice.word(
                "way", "removed", "changed", "changed", "changed", "repeated", "misplaced", "misplaced", "misplaced");
        switch (way) {
            case "removed" -> parent.remove(field);
            case "changed" -> parent.set(field, dice.pick("value", VALUES));
            case "misplaced" ->
                ((ObjectNode) dice.pick("other", policy.findParents(dice.pick("beside", fields))))
                        .set(field, parent.path(field).deepCopy());
            default -> {
                if (parent.path(field) instanceof ArrayNode list) {
                    list.add(list.get(0));
                }
            }
        }
        return field + " is " + way;
    }
}
