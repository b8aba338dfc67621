// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.interop.walk.seals;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.ferrohsm.client.Cryptoki;
import org.ferrohsm.interop.walk.Answer;
import org.ferrohsm.interop.walk.Node;

/** What the token must have today, on every node and in every restored store: its keys, its PIN and its credentials. */
final class Contents {
    private static final byte[] MESSAGE = "an order".getBytes(UTF_8);
    private static final int WRONG_PIN = 5;

    private final Node desk;

    /** Whether each API token is still valid, oldest first. */
    private final Map<JsonNode, Boolean> credentials = new LinkedHashMap<>();

    private Map<String, String> keys = Map.of();
    private String pin = Node.PIN;
    private String formerPin = "never a PIN";
    private int count;

    /** Keeps an encrypted file for each key on {@code desk}, which no step loses. */
    Contents(Node desk) {
        this.desk = desk;
    }

    private Answer asUser(Node node, String line, Object... values) {
        node.environment().put("PIN", pin);
        return node.asUser(line, values);
    }

    /** The label and state of each key, by CKA_ID. */
    private Map<String, String> listing(Answer answer) {
        Map<String, String> found = new HashMap<>();
        answer.json()
                .forEach(key -> found.put(
                        key.path("id").asText(),
                        key.path("label").asText() + " " + key.path("state").asText()));
        return found;
    }

    Answer generate(Node node) {
        return change(node, "key generate --type aes:256 --label {}", "key" + ++count);
    }

    /** Applies a verb to one of the active keys, if there is one. */
    Optional<Answer> apply(Node node, String verb, int pick) {
        List<String> labels = keys.values().stream()
                .filter(key -> key.endsWith(" active"))
                .map(key -> key.replace(" active", ""))
                .sorted()
                .toList();
        return labels.isEmpty()
                ? Optional.empty()
                : Optional.of(change(node, "key {} {}", verb, labels.get(pick % labels.size())));
    }

    /** The other walk judges such changes. Here they only have to last. */
    private Answer change(Node node, String line, Object... values) {
        Answer answer = asUser(node, line, values);
        keys = listing(asUser(node, "key list --json").succeeded());
        for (String id : keys.keySet()) {
            if (Files.notExists(desk.file(id))) {
                asUser(node, "key encrypt --id {} --in {} --out {}", id, desk.write("message", MESSAGE), desk.file(id))
                        .succeeded();
            }
        }
        return answer;
    }

    Answer changePin(Node node) {
        String next = "pin-" + (1000 + ++count);
        node.environment().put("NEW_PIN", next);
        Answer answer = asUser(node, "token set-pin --new-pin env:NEW_PIN");
        if (answer.done()) {
            formerPin = pin;
            pin = next;
        }
        return answer;
    }

    /** Creates an API token, and revokes the one before. */
    Answer replaceCredential(Node node) {
        credentials.forEach((old, valid) -> {
            if (valid) {
                node.asOfficer("client revoke app {}", old.path("id").asText()).succeeded();
            }
        });
        credentials.replaceAll((old, valid) -> false);
        Answer answer = node.asOfficer("client token app --json").succeeded();
        credentials.put(answer.json(), true);
        return answer;
    }

    /** What a machine has that it should not have, or lacks. */
    Optional<String> difference(Node node) {
        node.environment().put("FORMER_PIN", formerPin);
        Answer former = node.run("key list --pin env:FORMER_PIN");
        Answer listed = asUser(node, "key list --json");
        if (!listed.done() || former.code() != WRONG_PIN) {
            return Optional.of(
                    "does not take today's PIN, or takes the one before: " + (listed.done() ? former : listed).text());
        }
        if (!listing(listed).equals(keys)) {
            return Optional.of(
                    "has other keys than today's: " + listing(listed).values() + " instead of " + keys.values());
        }
        if (!keys.keySet().stream()
                .allMatch(id -> decrypts(node, id)
                        == !Objects.requireNonNull(keys.get(id)).endsWith(" compromised"))) {
            return Optional.of("cannot decrypt with a key, or decrypts with a compromised one");
        }
        try (Cryptoki daemon = node.connect()) {
            boolean same = credentials.entrySet().stream()
                    .allMatch(credential -> credential.getValue()
                            == Answer.of(() -> daemon.administration()
                                            .service()
                                            .identify(credential
                                                    .getKey()
                                                    .path("secret")
                                                    .asText()))
                                    .done());
            return same ? Optional.empty() : Optional.of("takes a revoked API token, or refuses a valid one");
        }
    }

    private boolean decrypts(Node node, String id) {
        Path out = desk.file("decrypted" + ++count);
        return asUser(node, "key decrypt --id {} --in {} --out {}", id, desk.file(id), out)
                        .done()
                && Arrays.equals(MESSAGE, Node.unchecked(() -> Files.readAllBytes(out)));
    }
}
