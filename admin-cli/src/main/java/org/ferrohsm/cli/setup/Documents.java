// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.setup;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.util.DefaultPrettyPrinter;
import com.fasterxml.jackson.core.util.Separators;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.ferrohsm.audit.record.RequesterId;
import org.ferrohsm.core.governance.policy.PolicyDocument;

/** The policy, and the file for {@code apply}. */
public final class Documents {
    static final String POLICY = "policy.json";
    static final String APPLY = "ferrohsm.json";
    static final String OPENPGP_KEY = "release-openpgp";

    /** The rules for the label keep the key from being renamed, and cover its public key and certificate, which have no tags. */
    private static final String POLICY_TEXT = """
            {
              "ferrohsm-policy": 3,
              "version": 1,
              "description": "It takes a quorum to use, destroy, retire or replace a release key.",
              "default": "allow",
              "administration": {"approvals": [{"group": "admins", "count": %1$d}]},
              "rules": [
                {"name": "release", "keys": {"tags": ["release"]}, "operations": ["sign"], "formats": ["bare"],
                 "approvals": [{"group": "release", "count": %1$d}], "passkeys": "allow", "same-signature": "again"%3$s},
                {"name": "release-openpgp", "keys": {"tags": ["release-openpgp"]}, "operations": ["sign"], "formats": ["openpgp"],
                 "approvals": [{"group": "release", "count": %1$d}], "passkeys": "allow", "same-signature": "again"%3$s},
                {"name": "release-only-signs", "keys": {"tags": ["release", "release-openpgp"]}, "effect": "deny",
                 "operations": ["export", "decrypt", "unwrap", "derive", "decapsulate", "digest"]},
                {"name": "release-stays", "keys": {"tags": ["release", "release-openpgp"]}, "operations": ["destroy"],
                 "approvals": [{"group": "admins", "count": %1$d}]},
                {"name": "release-label", "keys": {"labels": ["release", "release-openpgp"]}, "operations": ["destroy"],
                 "approvals": [{"group": "admins", "count": %1$d}]}%2$s
              ]
            }
            """;

    private static final String AUTHORITY_RULES = """
            ,
                {"name": "ca-formats", "keys": {"tags": ["ca"]}, "operations": ["sign"], "formats": ["x509"]},
                {"name": "ca-stays", "keys": {"tags": ["ca"]}, "operations": ["destroy"],
                 "approvals": [{"group": "admins", "count": %1$d}]},
                {"name": "ca-label", "keys": {"labels": ["root"]}, "operations": ["destroy"],
                 "approvals": [{"group": "admins", "count": %1$d}]},
                {"name": "ca-no-export", "keys": {"tags": ["ca"]}, "operations": ["export"], "effect": "deny"}\
            """;

    private Documents() {}

    static String policy(Plan plan) {
        return POLICY_TEXT.formatted(
                plan.quorum(), plan.hasAuthority() ? AUTHORITY_RULES.formatted(plan.quorum()) : "", accounts(plan));
    }

    /**
     * Who can ask. Without that, an approver could ask under the shared PIN, and then vote on that request. It names no client, and if
     * possible no person, because the other file says who they are and which keys a client may use.
     */
    private static String accounts(Plan plan) {
        boolean areApprovers = Set.copyOf(plan.requesters()).equals(Set.copyOf(plan.approvers()));
        return plan.requesters().isEmpty()
                ? ""
                : Stream.concat(
                                Stream.of(RequesterId.clientLogin("*")),
                                areApprovers ? Stream.of(PolicyDocument.GROUP + "release") : plan.requesters().stream())
                        .collect(Collectors.joining("\", \"", ",\n     \"accounts\": [\"", "\"]"));
    }

    static String applyFile(Plan plan) {
        ObjectNode file = JsonNodeFactory.instance.objectNode().put("ferrohsm-apply", 1);
        ObjectNode token = file.putObject("tokens").putObject(plan.token()).put("policy", POLICY);
        ObjectNode release = addKey(token, "release", Product.keyType(plan.products(), false), "release");
        if (Product.leavesTypeOpen(plan.products())) {
            // A script may have generated this key already, with the type that the tutorial uses.
            release.putArray("existing-types").add("ec:P-256");
            file.put("ferrohsm-apply", 2);
        }
        addKey(token, OPENPGP_KEY, Product.keyType(plan.products(), true), OPENPGP_KEY);
        if (plan.hasAuthority()) {
            addKey(token, "root", "ec:P-256", "ca");
        }
        addPeople(token, plan);
        plan.ci()
                .ifPresent(job -> addClient(
                        token,
                        CiJob.CLIENT,
                        job,
                        List.of("release", OPENPGP_KEY),
                        plan.url().toString()));
        plan.issuerAudience()
                .ifPresent(audience -> token.putObject("issuers")
                        .putObject("login")
                        .put("url", plan.url() + "/issuers/login")
                        .putArray("audiences")
                        .add(audience));
        plan.chat()
                .ifPresent(chat -> token.putObject("webhooks")
                        .putObject("team")
                        .put("format", chat.format())
                        .put("url", chat.url()));
        return text(file);
    }

    /** A file for {@code apply} as people read it. */
    public static String text(ObjectNode file) {
        Separators separators =
                Separators.createDefaultInstance().withObjectFieldValueSpacing(Separators.Spacing.AFTER);
        try {
            return new ObjectMapper()
                            .writer(new DefaultPrettyPrinter(separators))
                            .writeValueAsString(file) + "\n";
        } catch (JsonProcessingException e) {
            throw new IllegalStateException("a tree can always be written", e);
        }
    }

    static ObjectNode addKey(ObjectNode token, String label, String type, String tag) {
        ObjectNode key = token.withObjectProperty("keys").putObject(label).put("type", type);
        key.putArray("usage").add("sign");
        key.putArray("tags").add(tag);
        return key;
    }

    private static void addPeople(ObjectNode token, Plan plan) {
        ObjectNode people = token.putObject("people");
        addTo(people, plan.administrators(), "groups", "admins");
        addTo(people, plan.approvers(), "groups", "release");
        // Otherwise nobody could open the Status and Audit pages, or stop a key from a browser.
        addTo(people, plan.administrators(), "allow", "monitor");
        addTo(people, plan.administrators(), "allow", "suspend");
        addTo(people, plan.auditors().isEmpty() ? plan.administrators() : plan.auditors(), "allow", "audit");
        plan.publicKeys()
                .forEach((name, file) ->
                        people.withObjectProperty(name).putObject("keys").put(name, file));
    }

    private static void addTo(ObjectNode people, List<String> names, String list, String word) {
        names.forEach(
                name -> people.withObjectProperty(name).withArrayProperty(list).add(word));
    }

    static void addClient(ObjectNode token, String name, CiJob job, List<String> keys, String url) {
        ObjectNode client = token.putObject("clients").putObject(name);
        client.putArray("owners").add(job.owner());
        client.putArray("allow").add("sign");
        keys.forEach(client.putArray("keys")::add);
        job.jwt().ifPresent(identity -> addIdentity(client.putObject("jwt"), identity, url));
    }

    private static void addIdentity(ObjectNode jwt, CiIdentity identity, String url) {
        jwt.put("issuer", identity.issuer());
        identity.claims().forEach((claim, patterns) -> {
            if (patterns.size() > 1) {
                patterns.forEach(jwt.withObjectProperty("claims").putArray(claim)::add);
            } else if (claim.equals(CiIdentity.SUBJECT)) {
                jwt.put("subject", patterns.get(0));
            } else {
                jwt.withObjectProperty("claims").put(claim, patterns.get(0));
            }
        });
        jwt.put("audience", url);
    }
}
