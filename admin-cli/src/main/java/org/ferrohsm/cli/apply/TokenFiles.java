// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.apply;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.ferrohsm.core.admin.ChangeOperations.Contents;
import org.ferrohsm.core.admin.ChangeOperations.Field;
import org.ferrohsm.core.admin.ChangeOperations.HeldItem;
import org.ferrohsm.core.admin.JwtConditions;
import org.ferrohsm.core.admin.KeySpec;
import org.ferrohsm.core.admin.KeyUsage;
import org.ferrohsm.core.apply.SignInCredential;
import org.ferrohsm.core.governance.change.Fields;
import org.ferrohsm.core.governance.change.GovernanceFields;
import org.ferrohsm.core.governance.change.Kind;
import org.ferrohsm.core.governance.people.PublicKeyFile;

/** One token as a part of the file for {@code apply}, with the files that it refers to. None of them has a secret. */
final class TokenFiles {
    private static final List<String> ROLES = List.of("groups", "allow", "accounts");

    final ObjectNode declaration = JsonNodeFactory.instance.objectNode();

    /** By their paths from the file. */
    final Map<String, byte[]> files = new LinkedHashMap<>();

    final List<String> notes;

    /** Whether it refers to what only the token has, which takes version 2 of the file. */
    boolean refersToToken;

    private final Contents contents;
    private final String prefix;

    /** {@code prefix} begins the path of each file. */
    TokenFiles(Contents contents, String prefix) {
        this.contents = contents;
        this.prefix = prefix;
        notes = new ArrayList<>(contents.notes());
        declaration.put("profile", contents.profile());
        all(Kind.POLICY)
                .values()
                .forEach(policy -> declaration.put("policy", file("policy.json", GovernanceFields.policy(policy))));
        contents.modules()
                .forEach(module -> declaration
                        .withArrayProperty("modules")
                        .add(file("modules/" + module.reference() + ".wasm", module.content())));
        all(Kind.KEY).forEach(this::addKey);
        all(Kind.APPROVER).entrySet().stream()
                .collect(Collectors.groupingBy(key -> key.getValue().text("person"), TreeMap::new, Collectors.toList()))
                .forEach(this::addPerson);
        all(Kind.CLIENT).forEach(this::addClient);
        all(Kind.ISSUER).forEach((name, issuer) -> {
            ObjectNode node = entry("issuers", name);
            putLists(node, issuer, List.of("audiences"));
            putTexts(node, issuer, List.of("url", "algorithm", "max-lifetime", "rotate-after", "cache-for"));
        });
        all(Kind.WEBHOOK).forEach((name, webhook) -> {
            entry("webhooks", name).put("format", webhook.text("format"));
            refersToToken = true;
        });
    }

    private Map<String, Fields> all(Kind kind) {
        Map<String, Fields> items = new TreeMap<>();
        for (HeldItem item : contents.items()) {
            if (item.kind().equals(kind.toString())) {
                items.put(
                        item.name(),
                        new Fields(new TreeMap<>(
                                item.fields().stream().collect(Collectors.toMap(Field::name, Field::values)))));
            }
        }
        return items;
    }

    /** A program may have given a key a usage that no file can ask for. An existing key keeps its own if the file names none. */
    private void addKey(String label, Fields key) {
        ObjectNode node = entry("keys", label).put("type", key.text("type"));
        boolean isUsual =
                KeySpec.parse(key.text("type")).type().uses().containsAll(KeyUsage.parseAll(key.list("usage")));
        putLists(node, key, isUsual ? List.of("usage", "tags") : List.of("tags"));
    }

    private void addPerson(String person, List<Map.Entry<String, Fields>> keys) {
        if (keys.stream().map(key -> key.getValue().without("key")).distinct().count() > 1) {
            notes.add("Warning: " + person
                    + " is left out, because their keys differ in groups, rights or accounts, which no file can say."
                    + " `ferrohsm approver list` shows them.");
            return;
        }
        ObjectNode node = entry("people", person);
        putLists(node, keys.get(0).getValue(), ROLES);
        for (Map.Entry<String, Fields> key : keys) {
            String text =
                    PublicKeyFile.write(HexFormat.of().parseHex(key.getValue().text("key")));
            node.withObjectProperty("keys")
                    .put(key.getKey(), file("people/" + key.getKey() + ".pub", text.getBytes(StandardCharsets.UTF_8)));
        }
    }

    private void addClient(String name, Fields client) {
        // The people who may suspend keys imply it.
        if (SignInCredential.isImplied(name, client)) {
            return;
        }
        ObjectNode node = entry("clients", name);
        putLists(node, client, List.of("owners", "allow", "keys", "issuers", "subjects"));
        all(Kind.CREDENTIAL).forEach((item, credential) -> {
            if (item.equals(name)) {
                addIdentity(node.putObject("jwt"), name, credential);
            } else if (item.startsWith(name + "/")) {
                node.withArrayProperty("kmip").add(item.substring(name.length() + 1));
                refersToToken = true;
            }
        });
    }

    private void addIdentity(ObjectNode jwt, String client, Fields identity) {
        putTexts(jwt, identity, List.of("issuer", "subject", "audience", "jwks", "jwks-token-file"));
        new JwtConditions("", identity.list("claims"))
                .patterns()
                .forEach((claim, patterns) ->
                        patterns.forEach(jwt.withObjectProperty("claims").putArray(claim)::add));
        putLists(jwt, identity, List.of("algorithms"));
        identity.list("ca")
                .forEach(pem ->
                        jwt.put("ca", file("clients/" + client + "-ca.pem", pem.getBytes(StandardCharsets.UTF_8))));
    }

    private ObjectNode entry(String section, String name) {
        return declaration.withObjectProperty(section).putObject(name);
    }

    private String file(String path, byte[] content) {
        files.put(prefix + path, content);
        return prefix + path;
    }

    private static void putTexts(ObjectNode node, Fields fields, List<String> names) {
        names.forEach(name -> fields.list(name).forEach(text -> node.put(name, text)));
    }

    private static void putLists(ObjectNode node, Fields fields, List<String> names) {
        names.forEach(name ->
                fields.list(name).forEach(word -> node.withArrayProperty(name).add(word)));
    }
}
