// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.interop.simulator;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.ferrohsm.core.admin.Administration;
import org.ferrohsm.core.admin.ClientOperations;
import org.ferrohsm.core.admin.PeopleOperations.PersonKey;
import org.ferrohsm.core.ck.Cko;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.governance.approval.RequestRecord;

/**
 * What the first token has at one moment.
 *
 * @param keys the private and secret keys, from the oldest
 * @param parts the public keys, certificates and other objects
 * @param grants the clients with their rights
 */
record Inventory(
        Map<UUID, Key> keys,
        Map<UUID, Key> parts,
        Optional<Rules> policy,
        List<PersonKey> people,
        Set<ClientOperations.Client> grants,
        List<String> seals,
        List<RequestRecord> requests) {
    static final Inventory EMPTY =
            new Inventory(Map.of(), Map.of(), Optional.empty(), List.of(), Set.of(), List.of(), List.of());

    /** Reads a node's token. A key whose row does not open is taken from {@code before}. */
    static Inventory read(Daemon node, Inventory before) {
        Client client = node.user(Account.ROOT);
        Administration admin = client.direct();
        long session = client.session();
        Map<UUID, Key> keys = new LinkedHashMap<>();
        Map<UUID, Key> parts = new LinkedHashMap<>();
        for (UUID id : client.storedIds()) {
            Optional<Key> key;
            try {
                key = Optional.ofNullable(client.inside().load(id)).map(client::describe);
            } catch (HsmException e) {
                key = Optional.ofNullable(before.keys.getOrDefault(id, before.parts.get(id)));
            }
            key.ifPresent(found -> (found.isSecret() ? keys : parts).put(id, found));
        }
        return new Inventory(
                keys,
                parts,
                admin.governance().policy(session).map(policy -> Rules.parse(new String(policy.text(), UTF_8))),
                admin.people().keys(session),
                admin.clients().list(session).stream()
                        .map(ClientOperations.ClientInfo::client)
                        .collect(Collectors.toSet()),
                admin.seals().status().seals().stream()
                        .map(seal -> seal.name() + " " + seal.fingerprint())
                        .toList(),
                admin.governance().requests(session).stream()
                        .map(RequestRecord::decode)
                        .toList());
    }

    /** The keys and all other objects. */
    Map<UUID, Key> objects() {
        Map<UUID, Key> all = new LinkedHashMap<>(keys);
        all.putAll(parts);
        return all;
    }

    /** What differs in another token, in words. Seals and requests are not compared. */
    List<String> differences(Inventory other) {
        Map<UUID, Key> unmatched = other.objects();
        List<String> found = new ArrayList<>();
        objects().forEach((id, object) -> {
            Key same = unmatched.remove(id);
            if (same == null || !same.isLike(object)) {
                found.add(object.toString());
            }
        });
        unmatched.values().forEach(object -> found.add(object.toString()));
        if (!policy.equals(other.policy)) {
            found.add("the policy");
        }
        if (!peopleInWords().equals(other.peopleInWords())) {
            found.add("the approvers");
        }
        if (!grants.equals(other.grants)) {
            found.add("the clients");
        }
        return found;
    }

    /** The versions and copies that have a name, from the oldest. */
    List<Key> named(String name) {
        return keys.values().stream().filter(key -> key.name().equals(name)).toList();
    }

    /** The ids of the stored certificates that have a key's public key. */
    Set<UUID> certificatesOf(Key key) {
        return parts.values().stream()
                .filter(part -> part.objectClass() == Cko.CKO_CERTIFICATE
                        && part.value().equals(key.value()))
                .map(Key::id)
                .collect(Collectors.toSet());
    }

    /** The revision of the policy, or 0 without one. */
    long revision() {
        return policy.map(Rules::revision).orElse(0L);
    }

    /** The keys that {@code other} lacks. */
    List<Key> notIn(Inventory other) {
        return keys.values().stream()
                .filter(key -> !other.keys.containsKey(key.id()))
                .toList();
    }

    /**
     * Whether the owners of the keys that count can fill each group's seats, with one seat for each person. By Hall's theorem they can if
     * every set of groups has as many people as seats.
     */
    boolean fills(Map<String, Integer> seats, Predicate<PersonKey> counts) {
        long members = people.stream()
                .filter(counts)
                .filter(key -> !Collections.disjoint(key.groups(), seats.keySet()))
                .map(PersonKey::person)
                .distinct()
                .count();
        return members >= seats.values().stream().mapToInt(Integer::intValue).sum()
                && seats.keySet().stream().allMatch(group -> {
                    Map<String, Integer> others = new HashMap<>(seats);
                    others.remove(group);
                    return fills(others, counts);
                });
    }

    /** The enrolled key that a voter has, such as {@code ann} or {@code ann-passkey}. */
    Optional<PersonKey> keyOf(String voter) {
        return people.stream()
                .filter(key -> Arrays.equals(key.key(), Prepared.publicKey(voter)))
                .findFirst();
    }

    Set<String> peopleInWords() {
        return people.stream()
                .map(key -> key.person() + " " + HexFormat.of().formatHex(key.key()) + key.groups() + key.accounts())
                .collect(Collectors.toSet());
    }
}
