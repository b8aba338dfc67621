// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.apply;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.ferrohsm.core.governance.change.Fields;
import org.ferrohsm.core.governance.change.Kind;

/** Keeps an older file from bringing back what has been removed, by hand or by a task. {@code --again} undoes the removals that the file names. */
final class Removals {
    private static final String PERSON = "leaver ";
    private static final String PROJECT = "project ";

    private final DeclaredToken file;
    private final TokenState held;
    private final boolean again;
    private final Set<String> remembered = new HashSet<>();

    /** The titles of what the file names of removed people and projects. */
    private final Set<String> titles = new HashSet<>();

    Removals(DeclaredToken file, TokenState held, boolean again) {
        this.file = file;
        this.held = held;
        this.again = again;
        Map<String, List<String>> named = new HashMap<>();
        file.clients().forEach(client -> {
            named.put(ofProject(client.name()), List.of(Kind.CLIENT + " " + client.name()));
            client.owners().forEach(owner -> named.put(ofPerson(owner), List.of()));
        });
        file.people.keySet().forEach(person -> named.put(ofPerson(person), titlesOf(person)));
        for (String line : held.seen) {
            if ((line.startsWith(PERSON) || line.startsWith(PROJECT)) && !(again && named.containsKey(line))) {
                remembered.add(line);
                titles.addAll(named.getOrDefault(line, List.of()));
            }
        }
    }

    /** The line in {@link TokenState#seen}. */
    static String ofPerson(String name) {
        return PERSON + name;
    }

    static String ofProject(String name) {
        return PROJECT + name;
    }

    /** The lines for the tasks' removals that still hold, whichever file is applied. */
    Set<String> remembered() {
        return remembered;
    }

    /** Whether something that the token lacks was there before, and must be left out. */
    boolean holdsBack(String title) {
        return !again && !file.isFromToken() && (held.seen.contains(title) || titles.contains(title));
    }

    private List<String> titlesOf(String person) {
        return Stream.concat(
                        Stream.of("person " + person, "key file of " + person),
                        file.all(Kind.APPROVER).entrySet().stream()
                                .filter(key ->
                                        key.getValue().fields().text("person").equals(person))
                                .map(key -> Kind.APPROVER + " " + key.getKey()))
                .toList();
    }

    /** Those of a client's declared owners who have left, and would become owners again. */
    List<String> returningOwners(String name, Fields client) {
        List<String> present = held.get(Kind.CLIENT, name).orElse(Fields.NONE).list("owners");
        return client.list("owners").stream()
                .filter(owner -> !file.isFromToken()
                        && remembered.contains(ofPerson(owner))
                        && !present.contains(owner)
                        && held.people.all().stream()
                                .noneMatch(key -> key.person().equals(owner)))
                .toList();
    }
}
