// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.interop.simulator;

import static org.ferrohsm.interop.walk.Node.unchecked;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.StreamSupport;
import org.ferrohsm.core.ck.Cko;

/**
 * A policy as docs/spec/policy.md explains it. It uses none of the product's code, whose faults it could not find otherwise. It says the
 * least that the product must demand.
 */
record Rules(JsonNode document) {
    static final ObjectMapper JSON = new ObjectMapper();
    static final List<String> SECRET_USES = List.of("sign", "decrypt", "unwrap", "derive", "decapsulate");

    /** Stands for the acts that no policy can leave free. */
    static final String ALWAYS = "always";

    /** The word of version 3 that lets every client ask. */
    static final String ALL_CLIENTS = "client:*";

    static Rules parse(String text) {
        return new Rules(unchecked(() -> JSON.readTree(text)));
    }

    static List<JsonNode> items(JsonNode list) {
        return StreamSupport.stream(list.spliterator(), false).toList();
    }

    static List<String> words(JsonNode list) {
        return items(list).stream().map(JsonNode::asText).toList();
    }

    /** How many people of each group a rule's terms ask for. */
    static Map<String, Integer> seats(JsonNode terms) {
        return items(terms.path("approvals")).stream()
                .collect(Collectors.toMap(
                        each -> each.path("group").asText(),
                        each -> each.path("count").asInt()));
    }

    static Duration duration(JsonNode terms, String field, String otherwise) {
        return Duration.parse(terms.path(field).asText(otherwise));
    }

    /** Whether a rule has no such list, or one with this word. */
    static boolean admits(JsonNode rule, String list, String word) {
        return !rule.has(list) || words(rule.path(list)).contains(word);
    }

    static boolean matchesAny(List<String> patterns, String name) {
        return patterns.stream().anyMatch(pattern -> name.matches(pattern.replace("*", ".*")));
    }

    long revision() {
        return document.path("version").asLong();
    }

    JsonNode administration() {
        return document.path("administration");
    }

    /** Whether an act needs the administration. */
    boolean administers(String act) {
        if (act.equals(ALWAYS)) {
            return true;
        }

        return act.equals("backup")
                ? administration().path("backups").asText().equals("approve")
                : !words(administration().path("except")).contains(act);
    }

    /** How long every destroyed key must stay in the trash. */
    Duration trashTerm() {
        return items(document.path("lifecycle")).stream()
                .filter(rule -> !rule.has("tags"))
                .map(rule -> duration(rule, "trash", "PT0S"))
                .max(Duration::compareTo)
                .orElse(Duration.ZERO);
    }

    /** Each group's largest count, in the rules for destruction or in all others. One use can imply another, and then needs both rules. */
    Map<String, Integer> mostSeats(boolean forDestruction) {
        Map<String, Integer> most = new HashMap<>();
        items(document.path("rules")).stream()
                .filter(rule -> words(rule.path("operations")).stream()
                        .anyMatch(each -> each.equals("destroy") == forDestruction))
                .forEach(rule -> seats(rule).forEach((group, count) -> most.merge(group, count, Math::max)));
        return most;
    }

    boolean hasModule() {
        return document.findValue("module") != null;
    }

    boolean namesTag(String tag) {
        return document.findValues("tags").stream().anyMatch(list -> words(list).contains(tag));
    }

    List<JsonNode> covering(Key key, String operation) {
        return items(document.path("rules")).stream()
                .filter(rule -> admits(rule, "operations", operation) && selects(rule.path("keys"), key))
                .toList();
    }

    /** The rules that ask for approval. */
    List<JsonNode> asking(Key key, String operation) {
        return covering(key, operation).stream()
                .filter(rule -> rule.has("approvals"))
                .toList();
    }

    boolean asksForUseOf(Key key) {
        return SECRET_USES.stream().anyMatch(use -> !asking(key, use).isEmpty());
    }

    boolean denies(Key key, String operation) {
        List<JsonNode> rules = covering(key, operation);
        return !key.tags().stream().allMatch(this::namesTag)
                || (rules.isEmpty() && operation.equals("export") && !key.tags().isEmpty())
                || (rules.isEmpty() && document.path("default").asText().equals("deny"))
                || rules.stream().anyMatch(rule -> rule.path("effect").asText().equals("deny"));
    }

    /** Whether the key's rules explain this refusal of an OpenPGP signature, by their module or their list of formats. */
    boolean explainsOpenPgpRefusal(Key key, String refusal) {
        return covering(key, "sign").stream()
                .anyMatch(rule -> (rule.has("module") && refusal.contains("module"))
                        || (!admits(rule, "formats", "openpgp") && refusal.contains("by the \"formats\" of")));
    }

    /** Whether nobody may do this alone. */
    boolean guards(Key key, String operation) {
        return denies(key, operation) || !asking(key, operation).isEmpty();
    }

    private static boolean selects(JsonNode keys, Key key) {
        return (!keys.has("tags") || !Collections.disjoint(words(keys.path("tags")), key.tags()))
                && admits(keys, "classes", key.objectClass() == Cko.CKO_SECRET_KEY ? "secret-key" : "private-key")
                && (!keys.has("labels") || matchesAny(words(keys.path("labels")), key.name()));
    }
}
