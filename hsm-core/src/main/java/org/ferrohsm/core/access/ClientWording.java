// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.access;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.ferrohsm.core.admin.ClientOperations.Client;
import org.ferrohsm.core.admin.ClientOperations.ClientInfo;
import org.ferrohsm.core.admin.ClientOperations.CredentialInfo;
import org.ferrohsm.core.admin.ClientOperations.Right;
import org.ferrohsm.core.governance.Registry;
import org.ferrohsm.core.governance.policy.FetchRules;
import org.ferrohsm.core.governance.policy.FetchRules.Fetcher;
import org.ferrohsm.core.governance.policy.GovernedOperation;
import org.ferrohsm.core.governance.policy.PolicyDocument;
import org.ferrohsm.core.token.PinGuard;

/** What approvers read about clients, their owners and their credentials. */
final class ClientWording {
    private ClientWording() {}

    static String describe(Client client) {
        return "the client " + client.name() + part("owners", client.owners()) + part("rights", client.rights())
                + part("keys", client.keys()) + part("issuers", client.issuers()) + part("subjects", client.subjects());
    }

    private static String part(String name, List<?> items) {
        return items.isEmpty() ? "" : "; " + name + ": " + list(items);
    }

    private static String list(List<?> items) {
        return items.stream().map(Object::toString).collect(Collectors.joining(", "));
    }

    static String inheritance(List<Right> before, Client after) {
        return canFetch(after) && !before.contains(Right.FETCH) ? "; " + Client.INHERITS : "";
    }

    static String kind(CredentialInfo credential) {
        if (credential.isRemote()) {
            return "a credential for PKCS#11 and Java over the network,";
        }
        return credential.certificate() ? "a credential for certificates or JWTs," : "an API token";
    }

    static boolean canFetch(Client client) {
        return client.rights().contains(Right.FETCH);
    }

    static String fetching(Client client) {
        return "can fetch its keys " + list(client.keys());
    }

    static String mayKnow(String person) {
        return "the SO may know the PIN of " + person;
    }

    /** Who gains what if a client is stored like this. The request for an owner's later PIN says what that grants. */
    static List<String> grants(Registry.Rows rows, PinGuard pins, Optional<ClientRow> before, Client client) {
        List<String> grants = new ArrayList<>();
        List<String> kept = before
                .filter(row -> !canFetch(row.client()) && canFetch(client))
                .filter(row -> client.owners().containsAll(row.client().owners()))
                .stream()
                .flatMap(row -> row.credentials().stream())
                .map(credential -> credential.info().id())
                .toList();
        if (!kept.isEmpty()) {
            grants.add("whoever holds a credential that " + client.name() + " already has (" + list(kept) + ") "
                    + fetching(client));
        }
        boolean arePinsFree = rows.hasPolicy() && !rows.administers(GovernedOperation.PIN);
        for (String owner : client.owners()) {
            PinGuard.Standing pin = ClientReview.standing(rows, pins, owner);
            if (pin == PinGuard.Standing.NONE && !canFetch(client)) {
                continue;
            }
            grants.add(owner + " " + credentials(rows, client) + " for " + client.name()
                    + (canFetch(client) ? ", which " + fetching(client) : ""));
            if (arePinsFree) {
                grants.add("the SO can set the PIN of " + owner + " without votes");
            } else if (pin == PinGuard.Standing.UNCONFIRMED) {
                grants.add(mayKnow(owner));
            }
        }
        return grants;
    }

    /** The keys that a client loses or gains by a change of its owners, under the policy in force. */
    static List<String> fetchesByOwners(Registry.Rows rows, Client client) {
        Optional<Fetcher> before = ClientRow.find(rows, client.name()).map(row -> Fetcher.of(row.client()));
        Optional<PolicyDocument> policy = rows.policy();
        if (before.isEmpty() || policy.isEmpty()) {
            return List.of();
        }
        Fetcher after = Fetcher.of(client);
        return Stream.concat(
                        FetchRules.gain(policy.get(), before.get(), policy.get(), after).stream(),
                        FetchRules.loss(policy, before.get(), policy.get(), after).stream())
                .toList();
    }

    /** The first policy comes with the change, so it cannot be asked yet. */
    private static String credentials(Registry.Rows rows, Client client) {
        if (!rows.hasPolicy()) {
            return "can get credentials";
        }
        return canFetch(client) && rows.administers(GovernedOperation.CREDENTIAL)
                ? "can ask for credentials"
                : "needs no votes to get credentials";
    }

    /** What a person can do as an owner, with the clients that can fetch first; empty if they own none. */
    static List<String> ownership(Registry.Rows rows, String person) {
        return Clients.list(rows).stream()
                .map(ClientInfo::client)
                .filter(client -> client.owners().contains(person))
                .sorted(Comparator.comparing(client -> !canFetch(client)))
                .map(client -> person + " owns the client " + client.name() + ", which " + abilities(client) + ", and "
                        + person + " " + credentials(rows, client) + " for it")
                .toList();
    }

    private static String abilities(Client client) {
        String rights = client.rights().isEmpty() ? "no rights" : "the rights " + list(client.rights());
        String issuers = client.issuers().isEmpty() ? "" : " and gets JWTs from " + list(client.issuers());
        if (canFetch(client)) {
            return fetching(client) + " and has " + rights + issuers;
        }
        return "has " + rights + (client.keys().isEmpty() ? "" : " for the keys " + list(client.keys())) + issuers;
    }
}
