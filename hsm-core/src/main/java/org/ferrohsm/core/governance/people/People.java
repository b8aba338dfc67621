// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.governance.people;

import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.ferrohsm.audit.cbor.CborException;
import org.ferrohsm.audit.cbor.CborValue;
import org.ferrohsm.audit.cbor.CborWriter;
import org.ferrohsm.audit.cbor.RecordFields;
import org.ferrohsm.audit.record.RequesterId;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.governance.policy.ApprovalTerms;
import org.ferrohsm.core.governance.policy.BreakGlass;
import org.ferrohsm.core.governance.policy.Quorum;
import org.ferrohsm.crypto.object.PolicyTags;

/** The approvers of a token. Immutable. */
public final class People {
    /** Nobody. */
    public static final People NOBODY = new People(new TreeMap<>());

    private static final long FORMAT = 1;
    private static final long WITH_PASSKEYS = 2;
    private static final long WITH_ALLOW = 3;
    private static final int MAX_APPROVERS = 64;

    private final SortedMap<String, Approver> approvers;

    private People(SortedMap<String, Approver> approvers) {
        this.approvers = approvers;
    }

    /** All, by name. */
    public Collection<Approver> all() {
        return Collections.unmodifiableCollection(approvers.values());
    }

    /** The approver with a name. */
    public Optional<Approver> named(String name) {
        return Optional.ofNullable(approvers.get(name));
    }

    /** The keys of a person. */
    public List<Approver> keysOf(String person) {
        return all().stream().filter(key -> key.person().equals(person)).toList();
    }

    /** The approver with a key. */
    public Optional<Approver> with(byte[] key) {
        return approvers.values().stream()
                .filter(approver -> Arrays.equals(approver.key(), key))
                .findFirst();
    }

    /**
     * These and one more, or one changed.
     *
     * @throws org.ferrohsm.core.fault.HsmException ARGUMENTS_BAD if the name is none, the key another approver's, or
     *     there are too many
     */
    public People plus(Approver approver) {
        requireName(approver.name());
        requireName(approver.person());
        requireRoles(approver.groups(), approver.allow());
        if (!Approver.isKey(approver.key())) {
            throw Fault.ARGUMENTS_BAD.because("an approver needs an Ed25519 key or a passkey");
        }
        all().stream()
                .filter(other -> other.hasKey(approver.key()) && !other.name().equals(approver.name()))
                .findFirst()
                .ifPresent(other -> {
                    throw Fault.ARGUMENTS_BAD.because("the key already belongs to " + other.name());
                });
        SortedMap<String, Approver> more = new TreeMap<>(approvers);
        more.put(approver.name(), approver);
        if (more.size() > MAX_APPROVERS) {
            throw Fault.ARGUMENTS_BAD.because("a token has at most " + MAX_APPROVERS + " approvers");
        }
        return new People(more);
    }

    /** Requires groups and permissions that a person can have. */
    public static void requireRoles(Collection<String> groups, Collection<String> allow) {
        groups.forEach(People::requireName);
        if (groups.isEmpty() && allow.isEmpty()) {
            throw Fault.ARGUMENTS_BAD.because("an approver needs a group, or must be allowed to read something");
        }
        for (String word : allow) {
            if (!Approver.ALLOWABLE.contains(word)) {
                throw Fault.ARGUMENTS_BAD.because("a person cannot be allowed \"" + word + "\": use "
                        + String.join(", ", Approver.ALLOWABLE) + ", or add a client for anything else");
            }
        }
    }

    /**
     * These without one.
     *
     * @throws org.ferrohsm.core.fault.HsmException ARGUMENTS_BAD if there is no such approver
     */
    public People without(String name) {
        SortedMap<String, Approver> fewer = new TreeMap<>(approvers);
        if (fewer.remove(name) == null) {
            throw Fault.ARGUMENTS_BAD.because("there is no approver \"" + name + "\"");
        }
        return new People(fewer);
    }

    /** These without any key of a person, who must have one. */
    public People withoutPerson(String person) {
        SortedMap<String, Approver> fewer = new TreeMap<>(approvers);
        if (!fewer.values().removeIf(approver -> approver.person().equals(person))) {
            throw Fault.ARGUMENTS_BAD.because("no approver's key belongs to \"" + person + "\"");
        }
        return new People(fewer);
    }

    /** Whether a requester has logged in by the name of a person of this group. Neither a client nor an account is that person. */
    public boolean hasIn(String group, RequesterId requester) {
        return requester.isAmong(members(group));
    }

    /** The persons who have a key in a group. */
    public Set<String> members(String group) {
        return all().stream()
                .filter(key -> key.groups().contains(group))
                .map(Approver::person)
                .collect(Collectors.toSet());
    }

    /** Whether there are enough persons for a quorum even where one of them asks and does not count. */
    public boolean canMeet(Quorum quorum) {
        return quorum.isMetBy(groupsByPerson(approvers.values()).values());
    }

    /** Whether the others can meet the terms of somebody's request, regularly or in an emergency. */
    public boolean canApprove(ApprovalTerms terms, RequesterId requester) {
        SortedMap<String, Approver> rest = new TreeMap<>(approvers);
        rest.values().removeIf(approver -> approver.asks(requester));
        People others = new People(rest);
        BreakGlass emergency = terms.breakGlass();
        return others.canApproveRegularly(terms)
                || (emergency != null && others.withoutPasskeys().canMeet(emergency.quorum()));
    }

    /** Whether these people can meet the terms without an emergency. */
    public boolean canApproveRegularly(ApprovalTerms terms) {
        List<Quorum> parts = terms.quorum().parts();
        return (terms.passkeys() ? this : withoutPasskeys()).canMeet(parts.get(0))
                && parts.stream().skip(1).allMatch(withoutPasskeys()::canMeet);
    }

    /**
     * The persons who lose a key, if {@code after} differs from these in nothing else than that, and in new keys for the same persons.
     * A new key must bring no group and no permission that its person did not have, and keep the accounts whose requests they cannot approve.
     */
    public Set<String> onlyLosingKeysIn(People after) {
        Set<String> losing = all().stream()
                .filter(old -> after.with(old.key()).isEmpty())
                .map(Approver::person)
                .collect(Collectors.toSet());
        boolean isAll = after.all().stream()
                .allMatch(key -> with(key.key())
                        .map(old -> old.name().equals(key.name())
                                && Arrays.equals(CborWriter.encode(old.encode()), CborWriter.encode(key.encode())))
                        .orElseGet(() -> losing.contains(key.person()) && hadRolesOf(key)));
        return isAll ? losing : Set.of();
    }

    private boolean hadRolesOf(Approver key) {
        List<Approver> earlier = keysOf(key.person());
        return earlier.stream().allMatch(old -> key.accounts().containsAll(old.accounts()))
                && key.groups().stream()
                        .allMatch(group ->
                                earlier.stream().anyMatch(old -> old.groups().contains(group)))
                && key.allow().stream()
                        .allMatch(word ->
                                earlier.stream().anyMatch(old -> old.allow().contains(word)));
    }

    /** Those who vote with key files. */
    public People withoutPasskeys() {
        SortedMap<String, Approver> fewer = new TreeMap<>(approvers);
        fewer.values().removeIf(Approver::hasPasskey);
        return new People(fewer);
    }

    /** The groups of each person among some approvers. */
    public static Map<String, Set<String>> groupsByPerson(Collection<Approver> some) {
        Map<String, Set<String>> groups = new HashMap<>();
        some.forEach(approver -> groups.computeIfAbsent(approver.person(), person -> new HashSet<>())
                .addAll(approver.groups()));
        return groups;
    }

    /** The canonical bytes. */
    public byte[] encode() {
        SortedMap<CborValue.Key, CborValue> entries = new TreeMap<>();
        approvers.forEach((name, approver) -> entries.put(new CborValue.Text(name), approver.encode()));
        RecordFields fields = new RecordFields();
        fields.put(1, format());
        if (!entries.isEmpty()) {
            fields.put(2, new CborValue.Dictionary(entries));
        }
        return CborWriter.encode(fields.dictionary());
    }

    /** The oldest format that can hold these people, so that older releases can read it for as long as possible. */
    private long format() {
        if (all().stream().anyMatch(each -> !each.allow().isEmpty())) {
            return WITH_ALLOW;
        }
        return all().stream().anyMatch(Approver::hasPasskey) ? WITH_PASSKEYS : FORMAT;
    }

    /** What {@link #encode} gave; {@link CborException} if it is something else. */
    public static People decode(byte[] bytes) {
        RecordFields fields = RecordFields.parseSealed(bytes);
        long format = fields.number(1);
        if (format < FORMAT || format > WITH_ALLOW) {
            throw new CborException("unsupported format version");
        }
        SortedMap<String, Approver> approvers = new TreeMap<>();
        fields.optionalDictionary(2).entries().forEach((key, value) -> {
            if (!(key instanceof CborValue.Text name)) {
                throw new CborException("an approver has no name");
            }
            approvers.put(name.value(), Approver.decode(name.value(), value));
        });
        fields.requireNoMore();
        People people = new People(approvers);
        if (people.format() != format) {
            throw new CborException("the format version does not match the approvers");
        }
        return people;
    }

    private static void requireName(String name) {
        if (!PolicyTags.NAME.matcher(name).matches()) {
            throw Fault.ARGUMENTS_BAD.because(
                    "\"" + name + "\" is not a valid name: use lower-case letters, digits, dot, dash and underscore");
        }
    }
}
