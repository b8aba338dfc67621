// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.apply;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.ferrohsm.core.admin.ClientOperations.Client;
import org.ferrohsm.core.governance.change.GovernanceFields;
import org.ferrohsm.core.governance.change.Kind;
import org.ferrohsm.core.governance.module.ModuleCode;
import org.ferrohsm.core.governance.module.Sandbox;
import org.ferrohsm.platform.Locations;

/** What the file says about one token, or what a task makes of the token's present state. */
public final class DeclaredToken {
    final SourceLine line;
    final String serviceUrl;

    /** Each person's groups, permissions and accounts. The keys that the file names are items. */
    final SortedMap<String, Declared> people = new TreeMap<>();

    /** These are secret, so they are not in the items. */
    final Map<String, String> webhookUrls = new HashMap<>();

    /** The code of the policy's modules. The policy has their digests, so they are not in the items. */
    final List<ModuleCode> modules = new ArrayList<>();

    /** Empty for a file. */
    Optional<TaskSteps> task = Optional.empty();

    private final String label;
    private final Optional<String> profile;
    private final Map<Kind, SortedMap<String, Declared>> items = new EnumMap<>(Kind.class);

    DeclaredToken(String label, Optional<String> profile, SourceLine line, String serviceUrl) {
        this.label = label;
        this.profile = profile;
        this.line = line;
        this.serviceUrl = serviceUrl;
    }

    public String label() {
        return label;
    }

    public Optional<String> profile() {
        return profile;
    }

    SortedMap<String, Declared> all(Kind kind) {
        return items.computeIfAbsent(kind, absent -> new TreeMap<>());
    }

    /** Whether it was made from what the token has now. It is then not outdated, and whatever it lacks has been taken out on purpose. */
    boolean isFromToken() {
        return task.isPresent();
    }

    /** The labels of its keys. */
    public Set<String> keys() {
        return Set.copyOf(all(Kind.KEY).keySet());
    }

    public Set<String> issuers() {
        return Set.copyOf(all(Kind.ISSUER).keySet());
    }

    public Set<String> people() {
        return Set.copyOf(people.keySet());
    }

    /** The groups of its people. */
    public Set<String> groups() {
        return people.values().stream()
                .flatMap(person -> person.fields().list("groups").stream())
                .collect(Collectors.toSet());
    }

    public List<Client> clients() {
        return all(Kind.CLIENT).entrySet().stream()
                .map(client ->
                        ItemFields.client(client.getKey(), client.getValue().fields()))
                .toList();
    }

    /** The policy that the file names. */
    public Optional<byte[]> policy() {
        return Optional.ofNullable(all(Kind.POLICY).get("")).map(policy -> GovernanceFields.policy(policy.fields()));
    }

    /** Refuses an unfit module before the token exists. One that exists checks them itself. */
    public void checkModules() {
        try (Sandbox sandbox = new Sandbox()) {
            modules.forEach(module -> line.check(() -> sandbox.check(module, module.described())));
        }
    }

    /** Whether applying it writes files for the service. */
    public boolean hasServiceFiles() {
        return !all(Kind.CREDENTIAL).isEmpty() || !all(Kind.WEBHOOK).isEmpty();
    }

    /** Checks each key set that the service is to read from a file. A refusal gets the line that names the file. */
    public void checkKeySets(Consumer<Path> check) {
        for (Declared credential : all(Kind.CREDENTIAL).values()) {
            String jwks = credential.fields().text("jwks");
            if (Locations.isAbsoluteAnywhere(jwks)) {
                credential.line().check(() -> check.accept(Path.of(jwks)));
            }
        }
    }
}
