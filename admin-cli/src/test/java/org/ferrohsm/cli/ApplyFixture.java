// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.stream.StreamSupport;
import org.ferrohsm.core.governance.approval.Verdict;
import org.junit.jupiter.api.BeforeEach;

/** A small company's file and policy, in the operator's folder. */
abstract class ApplyFixture extends CliTest {
    static final Voter ANN = Voter.named("ann");
    static final Voter BOB = Voter.named("bob");
    static final Voter CY = Voter.named("cy");
    static final String SO = " --so-pin env:SO_PIN";
    static final String USER = " --pin env:PIN";
    static final String APPLY = "apply @/ferrohsm.json" + SO + USER;

    static final String POLICY = """
            {"ferrohsm-policy": 3, "version": 1, "default": "allow",
             "administration": {"approvals": [{"group": "admins", "count": 2}]},
             "rules": [{"name": "release", "keys": {"tags": ["release"]}, "operations": ["sign"],
                        "approvals": [{"group": "release", "count": 2}]}]}
            """;

    static final String FILE = """
            {"ferrohsm-apply": 1, "tokens": {"acme": {
              "policy": "policy.json",
              "keys": {"release": {"type": "ec:P-256", "tags": ["release"]}, "files": {"type": "aes:256"}},
              "people": {
                "ann": {"groups": ["admins", "release"], "keys": {"ann": "ann.key.pub"}},
                "bob": {"groups": ["admins", "release"], "keys": {"bob": "bob.key.pub"}}},
              "clients": {
                "ci": {"owners": ["dev"], "allow": ["sign"], "keys": ["release"],
                       "jwt": {"issuer": "https://ci.example", "subject": "repo:acme/app", "audience": "hsm"}}},
              "issuers": {"login": {"audiences": ["shop"], "url": "https://hsm.example/issuers/login"}},
              "webhooks": {"team": {"format": "slack", "url": "file:slack.url"}}}}}
            """;

    @BeforeEach
    final void writeFiles() throws IOException {
        Files.writeString(
                operator.configuration(), "serve.clients.folder = " + clients() + "\n", StandardOpenOption.APPEND);
        Files.writeString(folder.resolve("ferrohsm.json"), FILE);
        Files.writeString(folder.resolve("policy.json"), POLICY);
        Files.writeString(folder.resolve("slack.url"), "https://chat.example/hooks/SECRET\r\n");
        for (Voter voter : List.of(ANN, BOB, CY)) {
            voter.writePublicKey(folder);
        }
    }

    final Path clients() {
        return folder.resolve("clients");
    }

    final void edit(String file, String old, String replacement) throws IOException {
        String text = Files.readString(folder.resolve(file));
        assertTrue(text.contains(old), old);
        Files.writeString(folder.resolve(file), text.replace(old, replacement));
    }

    final Operator.Outcome exits(int code, String line) {
        Operator.Outcome outcome = Voter.watching(operator, line, remark -> {});
        assertEquals(code, outcome.code(), line + ": " + outcome.out() + outcome.err());
        return outcome;
    }

    /** What the command says about the first token. */
    final JsonNode applies(int code, String options) {
        return exits(code, APPLY + options + " --json").json().get("tokens").get(0);
    }

    final void approve() {
        ANN.votes(operator, Verdict.APPROVE);
        BOB.votes(operator, Verdict.APPROVE);
    }

    /** Requests the change, has it approved, and makes it. Returns its difference. */
    final List<String> change(String options) {
        JsonNode pending = applies(17, options);
        approve();
        assertEquals("applied", applies(0, options).get("status").asText());
        return texts(pending.get("difference"));
    }

    final void setUp() {
        operator.hasToken("acme");
        change("");
    }

    static List<String> texts(JsonNode list) {
        return StreamSupport.stream(list.spliterator(), false)
                .map(JsonNode::asText)
                .toList();
    }

    /** The operations in the log, without the logins of the commands. */
    final List<String> changes() {
        return operator.recorded("operation").stream()
                .filter(name -> !name.matches("LOG(IN|OUT|_START)|CHECKPOINT.*|ENTRY_STATE"))
                .toList();
    }
}
