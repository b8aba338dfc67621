// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.interop.walk.database;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.List;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.ferrohsm.core.governance.ApproverFiles;
import org.ferrohsm.interop.walk.Answer;
import org.ferrohsm.interop.walk.Node;

/** A token with a policy, and the ordinary changes that its people make. Each leaves something that must not be undone. */
final class Firm {
    private static final String PASSPHRASE = "a long passphrase";

    static final String TOKEN = "acme";
    static final String OLD_PIN = "13572468";
    static final byte[] DATA = "the release".getBytes(UTF_8);

    private static final Pattern REQUEST = Pattern.compile("request ([0-9a-f-]{36})");

    private static final String POLICY = """
            {"ferrohsm-policy": 3, "version": %d, "default": "allow",
             "administration": {"approvals": [{"group": "all", "count": 1}], "backups": "approve"},
             "rules": [
              {"name": "release", "keys": {"tags": ["release"%s]}, "operations": ["sign", "destroy"],
               "approvals": [{"group": "all", "count": 1}]},
              {"name": "inside", "keys": {"tags": ["stricter"]}, "operations": ["export"], "effect": "deny"},
              {"name": "label", "keys": {"labels": ["release"]}, "operations": ["destroy"],
               "approvals": [{"group": "all", "count": 1}]},
              {"name": "once", "keys": {"tags": ["once"]}, "operations": ["sign"], "total": 1}]}
            """;

    private final Node node;

    private String credential = "";

    Firm(Node node) {
        this.node = node;
        node.environment().put("OLD_PIN", OLD_PIN);
        node.environment().put("PASSPHRASE", PASSPHRASE);
    }

    /** The API token of a client that has been removed. */
    String credential() {
        return credential;
    }

    /** The steps of its history, in their order. */
    List<Runnable> history() {
        return List.of(
                this::begin,
                () -> applyPolicy(1, ""),
                () -> generate("release", "release"),
                () -> generate("gone", "release"),
                () -> generate("late", ""),
                () -> generate("stricter", "stricter"),
                () -> generate("once", "once"),
                () -> generate("paused", ""),
                () -> generate("free", ""),
                () -> approved(() -> asUser("key tag late --tags release")),
                () -> approved(() -> asUser("key destroy gone --yes")),
                () -> approved(() -> asUser("key suspend paused")),
                () -> sign("once"),
                () -> sign("release"),
                () -> approved(() -> node.asOfficer("client remove app")),
                () -> applyPolicy(2, ", \"stricter\""),
                this::forgetOfficersPin,
                this::replaceOfficersPin,
                () -> approved(() -> node.run("token set-pin --pin env:OLD_PIN --new-pin env:PIN")));
    }

    private void forgetOfficersPin() {
        approved(() -> node.run("token set-pin --so --pin env:SO_PIN --new-pin env:OLD_PIN"));
    }

    private void replaceOfficersPin() {
        approved(() -> asUser("token reset-so-pin --new-pin env:SO_PIN"));
    }

    private void begin() {
        node.asOfficer("token init --label {} --pin env:OLD_PIN", TOKEN).succeeded();
        node.asOfficer("client add app --owner owner --keys * --allow sign,verify")
                .succeeded();
        credential = node.asOfficer("client token app").succeeded().result().strip();
        ApproverFiles.write(node.file("ann.key"), PASSPHRASE);
        node.asOfficer("approver enroll ann --group all --public {}", node.file("ann.key.pub"))
                .succeeded();
    }

    private void applyPolicy(int version, String moreTags) {
        Object file =
                node.write("policy.json", POLICY.formatted(version, moreTags).getBytes(UTF_8));
        approved(() -> node.asOfficer("policy apply {}", file));
    }

    private void generate(String label, String tags) {
        approved(() ->
                asUser("key generate --type ec:P-256 --label " + label + (tags.isEmpty() ? "" : " --tags " + tags)));
    }

    private void sign(String label) {
        node.write("data", DATA);
        approved(() -> asUser("key sign " + label + " --in " + node.file("data") + " --out " + node.file(label)));
    }

    private Answer asUser(String line) {
        return node.run(line + " --pin env:OLD_PIN");
    }

    private void approved(Supplier<Answer> call) {
        Answer first = call.get();
        Matcher request = REQUEST.matcher(first.text());
        if (first.done() || !request.find()) {
            first.succeeded();
            return;
        }
        node.run(
                        "approval approve {} --key {} --passphrase env:PASSPHRASE --yes",
                        request.group(1),
                        node.file("ann.key"))
                .succeeded();
        call.get().succeeded();
    }
}
