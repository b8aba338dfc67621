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

/** Proposes policies with one mistake. What the schema forbids must be refused, since a field that is ignored is a rule that is lost. */
final class WrongPolicies {
    private static final Schema SCHEMA = SchemaRegistry.withDefaultDialect(SpecificationVersion.DRAFT_2020_12)
            .getSchema(Policies.SCHEMA.toString());

    private static final List<JsonNode> VALUES = Rules.items(Rules.parse("""
            [null, true, 0, -1, 1.5, 17, 99999999999, "", "No Name", "deny", "PT0S", "P9999D", [], ["No Name"], [1], {}, {"unknown": 1}]""").document());

    private static final int TRIES = 100;

    private WrongPolicies() {}

    static Outcome propose(World world, Dice dice) {
        Client operator = world.node.user(Account.OPERATOR);
        JsonNode right = Rules.parse(Policies.next(Policies.draw(dice, "sign"), world.token))
                .document();
        for (int i = 0; i < TRIES; i++) {
            JsonNode policy = right.deepCopy();
            String mistake = spoil(policy, dice.part(i));
            String text = policy.toString();
            if (Outcome.of(() -> operator.admin.governance().checkPolicy(text.getBytes(UTF_8)))
                            .isDone()
                    && !SCHEMA.validate(text, InputFormat.JSON).isEmpty()) {
                world.fail(
                        Check.TRUTH,
                        "a policy that the schema forbids is accepted",
                        mistake + ": " + SCHEMA.validate(text, InputFormat.JSON));
            }
        }
        return Outcome.DONE;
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
        String way = dice.word("way", "removed", "changed", "changed", "changed", "repeated", "misplaced");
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
