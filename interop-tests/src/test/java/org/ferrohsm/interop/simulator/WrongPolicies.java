// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.interop.simulator;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonPointer;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.IntNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.networknt.schema.InputFormat;
import com.networknt.schema.Schema;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SpecificationVersion;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.ferrohsm.core.admin.GovernanceOperations;

/** Proposes policies with one mistake. What the specification forbids must be refused, since a field that is ignored is a rule that is lost. */
final class WrongPolicies {
    private static final Schema SCHEMA = SchemaRegistry.withDefaultDialect(SpecificationVersion.DRAFT_2020_12)
            .getSchema(Policies.SCHEMA.toString());

    private static final List<JsonNode> VALUES = Rules.items(Rules.parse("""
            [null, true, 0, -1, 1.5, 2, 17, 99999999999, "", "No Name", "allow", "deny", "PT0S", "08:00", "12:00", "P9999D", "P9D", [], ["No Name"], ["derive"], [1], {}, {"unknown": 1}]""").document());

    /** A right policy with every field, so that each can be spoilt or moved to where it does not belong. */
    static final JsonNode FULL = Rules.parse("""
            {"ferrohsm-policy": 3, "version": 99, "description": "All fields.", "default": "allow",
             "administration": {"approvals": [{"group": "admins", "count": 2}], "except": ["rotate"], "backups": "allow"},
             "lifecycle": [{"tags": ["a"], "rotate-after": "P90D", "trash": "P30D", "purge-after": "P60D", "recover": "deny"}, {"hold": "audit"}],
             "rules": [
              {"name": "each", "keys": {"tags": ["a"], "classes": ["private-key"]}, "operations": ["sign"], "formats": ["bare"],
               "approvals": [{"group": "release", "count": 2}], "passkeys": "allow", "run-starter": "deny", "decide-within": "PT2H", "same-signature": "again",
               "break-glass": {"approvals": [{"group": "admins", "count": 1}], "after": "PT1H"}},
              {"name": "series", "keys": {"labels": ["b"]}, "operations": ["decrypt"], "approvals": [{"group": "release", "count": 2}],
               "activation": {"uses": 2}, "use-within": "PT1H"},
              {"name": "limited", "keys": {"labels": ["c"]}, "operations": ["sign"], "mechanisms": ["CKM_EDDSA"], "accounts": ["uid:1"],
               "total": 5, "rate": {"uses": 1, "per": "PT1H"}, "times": [{"days": ["monday"], "from": "09:00", "to": "11:00", "zone": "UTC"}],
               "module": {"sha256": "%s", "sees-data": 64}},
              {"name": "never", "keys": {"labels": ["d"]}, "operations": ["sign"], "effect": "deny"}]}
            """.formatted("ab".repeat(32))).document();

    private static final int MOST_BYTES = 24 * 1024;
    private static final int MOST_MODULES = 16;

    /** The full policy has about 2,500 mistakes. */
    private static final int TRIES = 600;

    /** A change to one of a policy's objects. */
    private record Mistake(JsonPointer at, Consumer<ObjectNode> change) {
        JsonNode madeIn(JsonNode right) {
            JsonNode policy = right.deepCopy();
            change.accept((ObjectNode) policy.at(at));
            return policy;
        }
    }

    private WrongPolicies() {}

    static Outcome propose(World world, Dice dice) {
        JsonNode right = dice.chance("full", 70)
                ? FULL
                : Rules.parse(Policies.next(Policies.draw(dice, "sign"), world.token))
                        .document();
        GovernanceOperations governance =
                world.node.user(Account.OPERATOR).admin.governance();
        governance.checkPolicy(right.toString().getBytes(UTF_8));
        Predicate<String> isAccepted = text ->
                Outcome.of(() -> governance.checkPolicy(text.getBytes(UTF_8))).isDone();

        List<Mistake> mistakes = mistakesIn(right);
        Collections.shuffle(mistakes, new Random(dice.seed()));
        Stream.concat(
                        mistakes.stream()
                                .limit(TRIES)
                                .map(mistake -> mistake.madeIn(right))
                                .filter(policy -> isAccepted.test(policy.toString()) && isForbidden(policy))
                                .map(JsonNode::toString),
                        wrongAsWhole(right).filter(isAccepted))
                .forEach(text -> world.fail(
                        Check.TRUTH, "a policy that the specification forbids is accepted", "%.3000s".formatted(text)));
        return Outcome.DONE;
    }

    /** In each object: a field is left out, has another value, repeats an item of its list, is unknown, or belongs elsewhere. */
    private static List<Mistake> mistakesIn(JsonNode policy) {
        List<JsonPointer> objects = objectsIn(policy, JsonPointer.empty()).toList();
        Map<String, JsonNode> fields = new TreeMap<>(Map.of("unknown", IntNode.valueOf(1)));
        objects.forEach(at -> policy.at(at).forEachEntry(fields::putIfAbsent));
        List<Mistake> mistakes = new ArrayList<>();
        for (JsonPointer at : objects) {
            policy.at(at).forEachEntry((name, value) -> {
                mistakes.add(new Mistake(at, object -> object.remove(name)));
                VALUES.forEach(other -> mistakes.add(new Mistake(at, object -> object.set(name, other))));
                if (value.isArray()) {
                    mistakes.add(
                            new Mistake(at, object -> object.withArray(name).add(value.get(0))));
                }
            });
            fields.forEach((name, value) -> mistakes.add(new Mistake(at, object -> object.set(name, value))));
        }
        mistakes.add(new Mistake(JsonPointer.empty(), WrongPolicies::inVersion1));
        return mistakes;
    }

    private static Stream<JsonPointer> objectsIn(JsonNode policy, JsonPointer at) {
        JsonNode node = policy.at(at);
        Stream<JsonPointer> children = node.isArray()
                ? IntStream.range(0, node.size()).mapToObj(at::appendIndex)
                : node.propertyStream().map(field -> at.appendProperty(field.getKey()));
        return Stream.concat(
                Stream.of(at).filter(any -> node.isObject()), children.flatMap(child -> objectsIn(policy, child)));
    }

    /** Changes the version, and only the fields of the administration with it. */
    private static void inVersion1(ObjectNode policy) {
        policy.put("ferrohsm-policy", 1).withObject("administration").remove(List.of("except", "backups"));
    }

    /** Documents that are no single object, or are past a limit. */
    private static Stream<String> wrongAsWhole(JsonNode right) {
        ObjectNode manyModules = right.deepCopy();
        IntStream.rangeClosed(0, MOST_MODULES)
                .forEach(i -> manyModules
                        .withArray("rules")
                        .add(Rules.parse("""
                {"name": "m%d", "keys": {}, "operations": ["sign"], "module": {"sha256": "%1$064d"}}""".formatted(i)).document()));
        return Stream.of("[" + right + "]", "1", right + "{}", right + " ".repeat(MOST_BYTES), manyModules.toString());
    }

    /** Whether the schema forbids a policy, or docs/spec/policy.md does. */
    private static boolean isForbidden(JsonNode policy) {
        return !SCHEMA.validate(policy.toString(), InputFormat.JSON).isEmpty()
                || policy.path("ferrohsm-policy").asInt() == 1
                || (policy.path("ferrohsm-policy").asInt() < 3 && policy.findValue("same-signature") != null)
                || repeats(policy.path("rules"), "name")
                || policy.findValues("approvals").stream().anyMatch(quorum -> repeats(quorum, "group"))
                || policy.findValuesAsText("from").stream()
                        .anyMatch(from -> from.compareTo(policy.findPath("to").asText()) >= 0)
                || Stream.of("decide-within", "use-within", "after", "per")
                        .flatMap(field -> policy.findValuesAsText(field).stream())
                        .map(Duration::parse)
                        .anyMatch(duration -> duration.isZero() || duration.toDays() > 3660)
                || Rules.items(policy.path("lifecycle")).stream().anyMatch(WrongPolicies::isWrongLifecycle)
                || Rules.items(policy.path("rules")).stream().anyMatch(WrongPolicies::isWrongRule);
    }

    private static boolean isWrongLifecycle(JsonNode rule) {
        return rule.size() == (rule.has("tags") ? 1 : 0)
                || Rules.duration(rule, "purge-after", "P9999D").compareTo(Rules.duration(rule, "trash", "PT0S")) < 0;
    }

    private static boolean isWrongRule(JsonNode rule) {
        boolean denies = rule.path("effect").asText().equals("deny");
        return (rule.has("formats") && (denies || !Rules.admits(rule, "operations", "sign")))
                || (rule.path("same-signature").asText().equals("again")
                        && (denies || rule.has("activation") || !Rules.admits(rule, "operations", "sign")))
                || (rule.has("module") && (denies || rule.has("activation")))
                || (rule.path("module").has("sees-data")
                        && !List.of("sign", "encrypt", "decrypt").containsAll(Rules.words(rule.path("operations"))))
                || (rule.has("activation") && rule.path("run-starter").asText().equals("deny"))
                || Rules.duration(rule.path("break-glass"), "after", "PT0S")
                                .compareTo(Rules.duration(rule, "decide-within", "PT24H"))
                        >= 0
                || (!rule.has("approvals")
                        && Stream.of(
                                        "activation",
                                        "break-glass",
                                        "use-within",
                                        "decide-within",
                                        "passkeys",
                                        "same-signature",
                                        "run-starter")
                                .anyMatch(rule::has));
    }

    private static boolean repeats(JsonNode list, String field) {
        return Rules.items(list).stream()
                        .map(item -> item.path(field))
                        .distinct()
                        .count()
                < list.size();
    }
}
