// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.apply;

import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.ferrohsm.core.admin.ChangeOperations.InvitedKey;
import org.ferrohsm.core.admin.ChangeOperations.MissingPerson;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.governance.change.Fields;
import org.ferrohsm.core.governance.change.Kind;
import org.ferrohsm.core.governance.people.Approver;
import org.ferrohsm.core.governance.people.Passkey;
import org.ferrohsm.core.governance.people.People;
import org.ferrohsm.core.governance.policy.PolicyDocument;
import org.ferrohsm.core.governance.policy.Quorum;

/** The part of a plan that is about people: their keys, who still lacks one, and whether every quorum can be met. */
final class PeoplePlan {
    /** Marks in {@link TokenState#seen} somebody who is to join, so that `person remove` knows them. */
    static final String JOINING = "joining ";

    private static final Pattern KEY_TITLE = Pattern.compile("key (?:[0-9a-f]{4} ){6}of \\S+");

    private final Plan plan;
    private final DeclaredToken file;
    private final TokenState held;
    private final Optional<PolicyDocument> policy;

    /** {@code policy} is the one that will be in force. */
    PeoplePlan(Plan plan, Optional<PolicyDocument> policy) {
        this.plan = plan;
        this.file = plan.file;
        this.held = plan.held;
        this.policy = policy;
    }

    void plan() {
        Map<String, Declared> keys = keys();
        keys.forEach((name, key) -> want(name, key.fields()));
        held.people.all().stream()
                .map(Approver::name)
                .filter(name -> !keys.containsKey(name))
                .forEach(name -> plan.unwanted(Kind.APPROVER, name));
        People after = People.NOBODY;
        for (Approver approver : plan.approvers()) {
            People others = after;
            after = Optional.ofNullable(keys.get(approver.name()))
                    .map(Declared::line)
                    .orElse(file.line)
                    .get(() -> others.plus(approver));
        }
        People enrolled = after;
        if (!file.isFromToken()) {
            People.groupsByPerson(held.people.all()).keySet().stream()
                    .filter(person -> enrolled.keysOf(person).isEmpty())
                    .sorted()
                    .forEach(this::noteRemains);
        }
        file.people.forEach((person, declared) -> {
            requireKnownGroups(person, declared);
            findMissing(person, declared, enrolled);
            if (!held.hasPerson(person)) {
                plan.seen.add(JOINING + person);
            }
        });
        policy.ifPresent(
                document -> document.quorums().forEach((quorum, passkeys) -> check(quorum, passkeys, enrolled)));
    }

    /** A file removes only a person's keys. */
    private void noteRemains(String person) {
        List<String> remains = Stream.concat(
                        held.pinsOf(person).stream().limit(1).map(role -> "a PIN of their own"),
                        held.ownedBy(person).stream()
                                .filter(client -> Optional.ofNullable(
                                                file.all(Kind.CLIENT).get(client))
                                        .map(declared ->
                                                declared.fields().list("owners").contains(person))
                                        .orElse(!plan.options.prune()))
                                .map(client -> "the client " + client))
                .toList();
        if (!remains.isEmpty()) {
            plan.notes.add("Warning: " + person + " keeps " + String.join(" and ", remains)
                    + ". `ferrohsm person remove " + person + "` takes all that a person has.");
        }
    }

    /** How notes and {@link TokenState#seen} name a person's having any key, or a key file. */
    static String titleOfPerson(String person, boolean withKeyFile) {
        return (withKeyFile ? "key file of " : "person ") + person;
    }

    /** How notes and {@link TokenState#seen} name one particular key of an approver. */
    static String titleOfKey(String name, Fields key) {
        return "key " + Passkey.fingerprint(HexFormat.of().parseHex(key.text("key"))) + " of " + name;
    }

    static boolean isTitleOfKey(String line) {
        return KEY_TITLE.matcher(line).matches();
    }

    /** A key that somebody has replaced by hand may have been stolen, so it is held back like one that was removed. */
    private void want(String name, Fields wanted) {
        String key = wanted.text("key");
        String title = titleOfKey(name, wanted);
        Optional<String> enrolled = held.get(Kind.APPROVER, name).map(before -> before.text("key"));
        if (enrolled.filter(other -> !other.equals(key)).isPresent() && plan.isHeldBack(title)) {
            plan.keep(Kind.APPROVER, name);
        } else if (plan.want(Kind.APPROVER, name, wanted)) {
            (enrolled.equals(Optional.of(key)) ? plan.seen : plan.made).add(title);
        } else if (held.seen.contains(title)) {
            plan.seen.add(title);
        }
    }

    /** The keys of the people in the file: those that it names, those that are enrolled, and those that came by invitation. */
    private Map<String, Declared> keys() {
        Map<String, Declared> keys = new TreeMap<>(file.all(Kind.APPROVER));
        Set<String> listed =
                keys.values().stream().map(key -> key.fields().text("person")).collect(Collectors.toSet());
        Stream.concat(
                        held.people.all().stream().map(each -> new InvitedKey(each.name(), each.person(), each.key())),
                        plan.options.keys().stream()
                                .filter(each -> held.people.with(each.key()).isEmpty()))
                .forEach(key -> {
                    Declared person = file.people.get(key.person());
                    if (person == null
                            || (plan.options.prune() && listed.contains(key.person()) && !staysAsInvited(key))) {
                        return;
                    }
                    if (!Approver.isKey(key.key())) {
                        throw Fault.ARGUMENTS_BAD.because("an invited key must be an Ed25519 key or a passkey");
                    }
                    Fields fields = person.fields().with("key", HexFormat.of().formatHex(key.key()));
                    // An invitation can replace the person's own key, but no other, and none that the file names.
                    if (!file.all(Kind.APPROVER).containsKey(key.name())
                            && held.people
                                    .named(key.name())
                                    .map(Approver::person)
                                    .orElse(key.person())
                                    .equals(key.person())) {
                        keys.put(key.name(), new Declared(fields, person.line()));
                    }
                });
        return keys;
    }

    /** A file can hardly name a passkey that came by invitation, so listing a person's key files says nothing about it. */
    private boolean staysAsInvited(InvitedKey key) {
        boolean stays = key.name().equals(Approver.passkeyName(key.person()))
                && Passkey.decode(key.key()).isPresent()
                && file.all(Kind.APPROVER).values().stream()
                        .map(Declared::fields)
                        .noneMatch(named -> named.text("person").equals(key.person())
                                && named.text("key").length() != 2 * Approver.KEY_LENGTH);
        if (stays) {
            plan.notes.add("The passkey " + key.name()
                    + " is not in the file, and stays, because the file names no passkey of " + key.person()
                    + ". `ferrohsm approver remove " + key.name() + "` removes it.");
        }
        return stays;
    }

    /** A misspelt group would go unnoticed until somebody's vote does not count. */
    private void requireKnownGroups(String person, Declared declared) {
        if (policy.isEmpty()) {
            return;
        }
        Set<String> known = policy.get().groups();
        Set<String> enrolled = People.groupsByPerson(held.people.all()).getOrDefault(person, Set.of());
        for (String group : declared.fields().list("groups")) {
            if (!known.contains(group) && !enrolled.contains(group)) {
                throw declared.line()
                        .wrong("the policy has no group \"" + group + "\": it has " + String.join(", ", known));
            }
        }
    }

    private void findMissing(String person, Declared declared, People enrolled) {
        List<String> groups = declared.fields().list("groups");
        boolean needsKeyFile = policy.stream()
                .flatMap(document -> document.quorums().entrySet().stream())
                .anyMatch(each -> !each.getValue()
                        && !Collections.disjoint(each.getKey().counts().keySet(), groups));
        Predicate<People> hasKey =
                people -> people.keysOf(person).stream().anyMatch(key -> !(needsKeyFile && key.hasPasskey()));
        String title = titleOfPerson(person, needsKeyFile);
        if (hasKey.test(enrolled)) {
            (hasKey.test(held.people) ? plan.seen : plan.made).add(title);
        } else if (isLeftOut(person)) {
            plan.seen.add(title);
        } else if (!plan.isHeldBack(title)) {
            plan.missing.add(new MissingPerson(person, needsKeyFile));
        }
    }

    /** Whether the file names a key of this person that somebody has removed, of which there is a note already. */
    private boolean isLeftOut(String person) {
        return file.all(Kind.APPROVER).entrySet().stream()
                .anyMatch(key -> key.getValue().fields().text("person").equals(person)
                        && plan.approvers().stream()
                                .noneMatch(each -> each.name().equals(key.getKey())));
    }

    private void check(Quorum quorum, boolean passkeys, People enrolled) {
        People counting = passkeys ? enrolled : enrolled.withoutPasskeys();
        if (counting.canMeet(quorum)) {
            return;
        }
        Map<String, Set<String>> hoped = new TreeMap<>(People.groupsByPerson(counting.all()));
        for (MissingPerson each : plan.missing) {
            hoped.put(
                    each.person(),
                    Set.copyOf(Objects.requireNonNull(file.people.get(each.person()))
                            .fields()
                            .list("groups")));
        }
        if (!quorum.isMetBy(hoped.values())) {
            hoped.values()
                    .removeIf(groups ->
                            Collections.disjoint(groups, quorum.counts().keySet()));
            SourceLine line = Optional.ofNullable(file.all(Kind.POLICY).get(""))
                    .map(Declared::line)
                    .orElse(file.line);
            throw line.wrong("the policy needs " + quorum + ", but "
                    + (hoped.isEmpty() ? "nobody" : "only " + String.join(", ", hoped.keySet()))
                    + " could vote" + (passkeys ? "" : " with a key file") + ": add people, or lower the count");
        }
        plan.isComplete = false;
    }
}
