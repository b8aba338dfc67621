// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.apply;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.ferrohsm.core.governance.change.Fields;
import org.ferrohsm.core.governance.change.Kind;

/**
 * Keeps an older file from bringing back what has been removed, unless {@code --again} is given. A removal by hand is remembered for as
 * long as the files name it. A task's removal is remembered until the token has the person, the key, the owner, the project or the
 * credential again.
 */
final class Removals {
    private static final String PERSON = "leaver ";
    private static final String KEY = "revoked ";
    private static final String OWNER = "former owner ";
    private static final String PROJECT = "project ";
    private static final String CREDENTIAL = "ended ";

    private final DeclaredToken file;
    private final TokenState held;
    private final boolean applies;
    private final Set<String> remembered = new HashSet<>();

    /** The titles of what the file names, and a task has removed. */
    private final Set<String> titles = new HashSet<>();

    Removals(DeclaredToken file, TokenState held, boolean again) {
        this.file = file;
        this.held = held;
        this.applies = !again && !file.isFromToken();
        Set<String> owners = new HashSet<>();
        held.all(Kind.CLIENT)
                .forEach((name, client) -> client.list("owners").forEach(owner -> owners.add(ofOwner(owner, name))));
        for (String line : held.seen) {
            String name = line.substring(line.indexOf(' ') + 1);
            if (line.startsWith(PERSON) && !held.hasPerson(name)) {
                remember(line, file.people.containsKey(name), titlesOfPerson(name));
            } else if (line.startsWith(KEY)) {
                rememberKey(line, name);
            } else if (line.startsWith(OWNER) && !owners.contains(line)) {
                remembered.add(line);
            } else if (line.startsWith(PROJECT) && held.get(Kind.CLIENT, name).isEmpty()) {
                remember(line, file.all(Kind.CLIENT).containsKey(name), titlesOfProject(name));
            } else if (line.startsWith(CREDENTIAL)
                    && held.get(Kind.CREDENTIAL, name).isEmpty()) {
                remember(line, file.all(Kind.CREDENTIAL).containsKey(name), Stream.of(Kind.CREDENTIAL + " " + name));
            }
        }
    }

    /** The line in {@link TokenState#seen}. */
    static String ofPerson(String name) {
        return PERSON + name;
    }

    static String ofKey(String name, Fields key) {
        return KEY + PeoplePlan.titleOfKey(name, key);
    }

    /**
     * The lines for approvers' keys that were removed by hand, as a stolen key is before its person leaves. The token no longer knows whose
     * they were, so a leaver's removal remembers them all.
     */
    static List<String> ofKeysRemovedByHand(TokenState held) {
        Set<String> titles = new HashSet<>(held.seen);
        held.all(Kind.APPROVER).forEach((name, key) -> titles.remove(PeoplePlan.titleOfKey(name, key)));
        return titles.stream().filter(PeoplePlan::isTitleOfKey).map(KEY::concat).toList();
    }

    static String ofOwner(String person, String client) {
        return OWNER + person + " of " + client;
    }

    static String ofProject(String name) {
        return PROJECT + name;
    }

    static String ofCredential(String item) {
        return CREDENTIAL + item;
    }

    private void remember(String line, boolean isInFile, Stream<String> its) {
        remembered.add(line);
        if (isInFile) {
            its.forEach(titles::add);
        }
    }

    /** Remembers a leaver's key, which stays out even if they rejoin with another. */
    private void rememberKey(String line, String title) {
        String name = title.substring(title.lastIndexOf(' ') + 1);
        Predicate<Fields> isMeant = key -> ofKey(name, key).equals(line);
        if (held.get(Kind.APPROVER, name).filter(isMeant).isEmpty()) {
            Declared declared = file.all(Kind.APPROVER).get(name);
            remember(
                    line,
                    declared != null && isMeant.test(declared.fields()),
                    Stream.of(title, Kind.APPROVER + " " + name));
        }
    }

    private Stream<String> titlesOfPerson(String person) {
        return Stream.concat(
                Stream.of(PeoplePlan.titleOfPerson(person, false), PeoplePlan.titleOfPerson(person, true)),
                file.all(Kind.APPROVER).entrySet().stream()
                        .filter(key -> key.getValue().fields().text("person").equals(person))
                        .map(key -> Kind.APPROVER + " " + key.getKey()));
    }

    private static Stream<String> titlesOfProject(String project) {
        return Stream.concat(
                Stream.of(Kind.CLIENT + " " + project),
                ProjectKeys.of(project).stream().map(label -> Kind.KEY + " " + label));
    }

    /** The lines for the tasks' removals that still hold, whichever file is applied. */
    Set<String> remembered() {
        return remembered;
    }

    /** Whether something that the token lacks was there before, and must be left out. */
    boolean holdsBack(String title) {
        return applies && (held.seen.contains(title) || titles.contains(title));
    }

    /** Whether anything of the file is left out because of a task. */
    boolean concernFile() {
        return (applies && !titles.isEmpty())
                || file.all(Kind.CLIENT).entrySet().stream()
                        .anyMatch(client -> !returningOwners(
                                        client.getKey(), client.getValue().fields())
                                .isEmpty());
    }

    /**
     * The owners that the file names for this client, and that stay out: those from whom a task has taken it, and leavers who have been
     * given neither a key nor a client since.
     */
    List<String> returningOwners(String name, Fields client) {
        return client.list("owners").stream()
                .filter(owner -> applies && (remembered.contains(ofOwner(owner, name)) || isAway(owner)))
                .toList();
    }

    private boolean isAway(String person) {
        return remembered.contains(ofPerson(person)) && held.ownedBy(person).isEmpty();
    }
}
