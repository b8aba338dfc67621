// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.access;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.ferrohsm.audit.cbor.CborWriter;
import org.ferrohsm.audit.cbor.RecordFields;
import org.ferrohsm.audit.cbor.RowFields;
import org.ferrohsm.core.admin.ClientOperations.ClientInfo;
import org.ferrohsm.core.admin.ClientOperations.CredentialInfo;
import org.ferrohsm.core.governance.Registry;
import org.ferrohsm.core.quota.Quota;
import org.ferrohsm.core.token.Holder;
import org.ferrohsm.core.token.PinGuard;
import org.ferrohsm.core.token.Role;

/** Tells who can act as a token's clients without approvers having agreed to that. It needs no login. */
public final class ClientReview {
    /** Has the ids of the credentials that were approved for clients that can fetch. */
    private static final String APPROVED = "approved-credentials";

    private final Registry registry;
    private final PinGuard pins;

    public ClientReview(Registry registry, PinGuard pins) {
        this.registry = registry;
        this.pins = pins;
    }

    /** All who have a PIN. */
    public Set<Holder> pinHolders(UUID token) {
        return pins.states(token, Quota.NONE).entrySet().stream()
                .filter(pin -> pin.getValue().initialized())
                .map(Map.Entry::getKey)
                .collect(Collectors.toSet());
    }

    /** Lists all PINs and all valid credentials, in clauses for the approvers who review them after a migration. */
    public List<String> logins(UUID token) {
        List<String> clauses = new ArrayList<>();
        clauses.add(
                "approving CONFIRMS that the following PINs and credentials are genuine, so deny this if one is unknown");
        pinHolders(token).stream().sorted().forEach(holder -> clauses.add("a PIN of " + holder));
        collect(token, (rows, found) -> Clients.list(rows).forEach(each -> note(found, each, validIds(rows, each))))
                .forEach((client, ids) ->
                        clauses.add("the credentials " + String.join(", ", ids) + " of the client " + client));
        return clauses;
    }

    /** The owners whose PIN the SO may know, each with their clients. */
    public SortedMap<String, List<String>> unconfirmedOwners(UUID token) {
        return collect(token, (rows, found) -> {
            for (ClientInfo each : Clients.list(rows)) {
                each.client()
                        .owners()
                        .forEach(owner -> found.computeIfAbsent(owner, name -> new ArrayList<>())
                                .add(each.client().name()));
            }
            found.keySet().removeIf(owner -> standing(rows, pins, owner) != PinGuard.Standing.UNCONFIRMED);
        });
    }

    /** The clients that can fetch keys, each with the ids of its valid credentials that are not known to have had votes. */
    public SortedMap<String, List<String>> unapprovedCredentials(UUID token) {
        return collect(token, (rows, found) -> {
            Set<String> approved = approved(rows);
            for (ClientInfo each : Clients.list(rows)) {
                if (ClientWording.canFetch(each.client())) {
                    note(found, each, validIds(rows, each).filter(id -> !approved.contains(id)));
                }
            }
        });
    }

    private static Stream<String> validIds(Registry.Rows rows, ClientInfo client) {
        return client.credentials().stream()
                .filter(credential -> credential.expires() > rows.state().now())
                .map(CredentialInfo::id);
    }

    private static void note(Map<String, List<String>> found, ClientInfo client, Stream<String> ids) {
        ids.forEach(id -> found.computeIfAbsent(client.client().name(), name -> new ArrayList<>())
                .add(id));
    }

    private SortedMap<String, List<String>> collect(
            UUID token, BiConsumer<Registry.Rows, SortedMap<String, List<String>>> collector) {
        return registry.read(token, rows -> {
                    SortedMap<String, List<String>> found = new TreeMap<>();
                    collector.accept(rows, found);
                    return Optional.of(found);
                })
                .orElseGet(TreeMap::new);
    }

    /** What a person can do as the owner of clients, in words for approvers; empty if they own none. */
    public List<String> ownership(UUID token, String person) {
        return registry.read(token, rows -> Optional.of(ClientWording.ownership(rows, person)))
                .orElse(List.of());
    }

    static PinGuard.Standing standing(Registry.Rows rows, PinGuard pins, String owner) {
        return pins.standing(rows.tx(), rows.state().token(), new Holder(Role.USER, owner));
    }

    private static Set<String> approved(Registry.Rows rows) {
        return Set.copyOf(rows.get(APPROVED)
                .map(row -> RowFields.decode(row, fields -> RowFields.words(fields.text(2))))
                .orElse(List.of()));
    }

    /** The row with one more approved credential, and without those that are gone. */
    static Map<String, byte[]> withApproved(Registry.Rows rows, String id) {
        Stream<String> staying = Clients.list(rows).stream()
                .flatMap(client -> client.credentials().stream())
                .map(CredentialInfo::id)
                .filter(approved(rows)::contains);
        return row(Stream.concat(staying, Stream.of(id)));
    }

    /** The row after some credentials have got other ids; none if it stays as it is. */
    static Map<String, byte[]> withNewIds(Registry.Rows rows, Map<String, String> ids) {
        Set<String> approved = approved(rows);
        return approved.stream().anyMatch(ids::containsKey)
                ? row(approved.stream().map(id -> ids.getOrDefault(id, id)))
                : Map.of();
    }

    private static Map<String, byte[]> row(Stream<String> ids) {
        RecordFields fields = RowFields.begin();
        fields.put(2, ids.collect(Collectors.joining(" ")));
        return Map.of(APPROVED, CborWriter.encode(fields.dictionary()));
    }
}
