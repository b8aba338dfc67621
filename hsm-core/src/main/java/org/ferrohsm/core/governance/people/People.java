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
    /** The empty set of approvers. */
    public static final People NOBODY = new People(new TreeMap<>());

    private static final long FORMAT = 3;
    private static final int MAX_APPROVERS = 64;

    private final SortedMap<String, Approver> approvers;

    private People(SortedMap<String, Approver> approvers) {
        this.approvers = approvers;
    }

    /** Returns all approvers, ordered by name. */
    public Collection<Approver> all() {
        return Collections.unmodifiableCollection(approvers.values());
    }

    /** Finds an approver by the name of their key. */
    public Optional<Approver> named(String name) {
        return Optional.ofNullable(approvers.get(name));
    }

    /** Returns all keys of a person. */
    public List<Approver> keysOf(String person) {
        return all().stream().filter(key -> key.person().equals(person)).toList();
    }

    /** Finds an approver by their public key. */
    public Optional<Approver> with(byte[] key) {
        return approvers.values().stream()
                .filter(approver -> Arrays.equals(approver.key(), key))
                .findFirst();
    }

    /**
     * Returns a copy with an approver added, or replaced if one has the same name.
     *
     * @throws org.ferrohsm.core.fault.HsmException ARGUMENTS_BAD if a name, the permissions or the key are invalid, the
     *     key belongs to another approver, or there would be too many approvers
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

    /**
     * Throws ARGUMENTS_BAD unless the groups' names and the permissions are valid, and there is at least one group or
     * permission.
     */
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
     * Returns a copy without the approver of this name.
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

    /** Returns a copy without any key of a person. Throws ARGUMENTS_BAD if the person has no key. */
    public People withoutPerson(String person) {
        SortedMap<String, Approver> fewer = new TreeMap<>(approvers);
        if (!fewer.values().removeIf(approver -> approver.person().equals(person))) {
            throw Fault.ARGUMENTS_BAD.because("no approver's key belongs to \"" + person + "\"");
        }
        return new People(fewer);
    }

    /**
     * Whether the requester has logged in under the name of a person in this group. A client that the person owns, or
     * an account of theirs, does not count.
     */
    public boolean hasIn(String group, RequesterId requester) {
        return requester.isAmong(members(group));
    }

    /** Returns the persons who have a key in a group. */
    public Set<String> members(String group) {
        return all().stream()
                .filter(key -> key.groups().contains(group))
                .map(Approver::person)
                .collect(Collectors.toSet());
    }

    /**
     * Whether these approvers could meet a quorum if all of them approved. {@link #canApprove} also leaves out the
     * requester.
     */
    public boolean canMeet(Quorum quorum) {
        return quorum.isMetBy(groupsByPerson(approvers.values()).values());
    }

    /**
     * Whether the approvers other than the requester could meet these terms, by the regular quorum or by the
     * break-glass quorum.
     */
    public boolean canApprove(ApprovalTerms terms, RequesterId requester) {
        SortedMap<String, Approver> rest = new TreeMap<>(approvers);
        rest.values().removeIf(approver -> approver.asks(requester));
        People others = new People(rest);
        BreakGlass emergency = terms.breakGlass();
        return others.canApproveRegularly(terms)
                || (emergency != null && others.withoutPasskeys().canMeet(emergency.quorum()));
    }

    /** Whether these approvers could meet the regular quorum of these terms. */
    public boolean canApproveRegularly(ApprovalTerms terms) {
        List<Quorum> parts = terms.quorum().parts();
        return (terms.passkeys() ? this : withoutPasskeys()).canMeet(parts.get(0))
                && parts.stream().skip(1).allMatch(withoutPasskeys()::canMeet);
    }

    /**
     * Returns the persons who lose a key in {@code after}, provided that the change only removes keys and gives those
     * same persons new ones. Otherwise the set is empty.
     *
     * <p>A new key must bring no group and no permission that its person did not have, and must keep the accounts whose
     * requests the person cannot approve.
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

    /** Returns only the approvers who vote with key files. */
    public People withoutPasskeys() {
        SortedMap<String, Approver> fewer = new TreeMap<>(approvers);
        fewer.values().removeIf(Approver::hasPasskey);
        return new People(fewer);
    }

    /** Returns each person's groups, combined over those of their keys that are in {@code some}. */
    public static Map<String, Set<String>> groupsByPerson(Collection<Approver> some) {
        Map<String, Set<String>> groups = new HashMap<>();
        some.forEach(approver -> groups.computeIfAbsent(approver.person(), person -> new HashSet<>())
                .addAll(approver.groups()));
        return groups;
    }

    /** Encodes the approvers as canonical CBOR. */
    public byte[] encode() {
        SortedMap<CborValue.Key, CborValue> entries = new TreeMap<>();
        approvers.forEach((name, approver) -> entries.put(new CborValue.Text(name), approver.encode()));
        RecordFields fields = new RecordFields();
        fields.put(1, FORMAT);
        if (!entries.isEmpty()) {
            fields.put(2, new CborValue.Dictionary(entries));
        }
        return CborWriter.encode(fields.dictionary());
    }

    /** Parses the output of {@link #encode}. Throws {@link CborException} for any other input. */
    public static People decode(byte[] bytes) {
        RecordFields fields = RecordFields.parseSealed(bytes);
        long format = fields.number(1);
        if (format < 1 || format > FORMAT) {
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
        return new People(approvers);
    }

    private static void requireName(String name) {
        if (!PolicyTags.NAME.matcher(name).matches()) {
            throw Fault.ARGUMENTS_BAD.because(
                    "\"" + name + "\" is not a valid name: use lower-case letters, digits, dot, dash and underscore");
        }
    }
}
