// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.apply;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.ferrohsm.core.governance.change.Fields;
import org.ferrohsm.core.governance.change.Kind;

/** Keeps an older file from bringing back the people and the projects that tasks have removed. */
record Removals(Plan plan) {
    private static final String PERSON = "leaver ";
    private static final String PROJECT = "project ";

    /** The line in {@link TokenState#seen}. */
    static String ofPerson(String name) {
        return PERSON + name;
    }

    static String ofProject(String name) {
        return PROJECT + name;
    }

    /** Remembers each removal, whichever file is applied, until {@code --again} undoes it. What this file names of them is held back. */
    void holdBack() {
        DeclaredToken file = plan.file;
        Map<String, List<String>> named = new HashMap<>();
        file.clients().forEach(client -> {
            named.put(ofProject(client.name()), List.of(Kind.CLIENT + " " + client.name()));
            client.owners().forEach(owner -> named.put(ofPerson(owner), List.of()));
        });
        file.people.keySet().forEach(person -> named.put(ofPerson(person), titlesOf(person)));
        for (String line : List.copyOf(plan.held.seen)) {
            if ((line.startsWith(PERSON) || line.startsWith(PROJECT))
                    && !(plan.options.again() && named.containsKey(line))) {
                plan.seen.add(line);
                plan.held.seen.addAll(named.getOrDefault(line, List.of()));
            }
        }
    }

    private List<String> titlesOf(String person) {
        return Stream.concat(
                        Stream.of("person " + person, "key file of " + person),
                        plan.file.all(Kind.APPROVER).entrySet().stream()
                                .filter(key ->
                                        key.getValue().fields().text("person").equals(person))
                                .map(key -> Kind.APPROVER + " " + key.getKey()))
                .toList();
    }

    /** Those of a client's declared owners who have left, and would become owners again. */
    List<String> returningOwners(String name, Fields client) {
        List<String> present =
                plan.held.get(Kind.CLIENT, name).orElse(Fields.NONE).list("owners");
        return client.list("owners").stream()
                .filter(owner -> plan.file.task.isEmpty()
                        && plan.seen.contains(ofPerson(owner))
                        && !present.contains(owner)
                        && plan.held.people.all().stream()
                                .noneMatch(key -> key.person().equals(owner)))
                .toList();
    }
}
