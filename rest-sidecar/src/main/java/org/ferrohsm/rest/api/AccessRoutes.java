// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.rest.api;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.function.Supplier;
import org.ferrohsm.core.admin.ClientOperations.Client;
import org.ferrohsm.core.admin.ClientOperations.ClientInfo;
import org.ferrohsm.core.admin.ClientOperations.CredentialInfo;
import org.ferrohsm.core.admin.OverviewOperations;
import org.ferrohsm.core.admin.OverviewOperations.Group;
import org.ferrohsm.core.admin.OverviewOperations.Membership;
import org.ferrohsm.core.admin.OverviewOperations.Memberships;
import org.ferrohsm.core.admin.OverviewOperations.Person;
import org.ferrohsm.core.admin.OverviewOperations.Roster;
import org.ferrohsm.core.admin.OverviewOperations.VotingKey;
import org.ferrohsm.rest.http.Exchange;
import org.ferrohsm.rest.http.Json;
import org.ferrohsm.rest.http.Reply;
import org.ferrohsm.rest.http.Router;
import org.ferrohsm.rest.identity.OutsideIdentity;

/** Who has access to a token: its approvers and its clients. {@code identities} are those of all tokens that this service knows. */
public record AccessRoutes(OverviewOperations overview, Supplier<List<OutsideIdentity>> identities) {
    public void addTo(Router router) {
        router.add("GET", "/api/v1/people", this::people);
        router.add("GET", "/api/v1/people/memberships", this::memberships);
        router.add("GET", "/api/v1/clients", this::clients);
    }

    private Reply people(Exchange call) {
        Roster roster = overview.people(call.credential());
        ObjectNode view = Json.object().set("people", Json.array(roster.people(), AccessRoutes::person));
        return Reply.json(view.set("groups", Json.array(roster.groups(), AccessRoutes::group)));
    }

    private static JsonNode person(Person person) {
        ObjectNode view = Json.object().put("name", person.name()).put("essential", person.essential());
        view.set("accounts", Json.texts(person.accounts()));
        view.set("allow", Json.texts(person.allow()));
        return view.set("keys", Json.array(person.keys(), AccessRoutes::key));
    }

    private static JsonNode key(VotingKey key) {
        ObjectNode view = Json.object().put("name", key.name()).put("fingerprint", key.fingerprint());
        key.origin().ifPresent(origin -> view.put("origin", origin));
        return view.set("groups", Json.texts(key.groups()));
    }

    private static JsonNode group(Group group) {
        return Json.object()
                .put("name", group.name())
                .put("needed", group.needed())
                .put("spare", group.spare())
                .set("members", Json.texts(group.members()));
    }

    private Reply memberships(Exchange call) {
        Memberships history = overview.memberships(call.credential());
        ObjectNode view = Json.object().set("items", Json.array(history.periods(), AccessRoutes::membership));
        history.knownSince().ifPresent(time -> view.put("knownSince", Json.time(time)));
        return Reply.json(view);
    }

    private static JsonNode membership(Membership period) {
        ObjectNode view = Json.object().put("person", period.person()).put("key", period.key());
        period.from().ifPresent(time -> view.put("from", Json.time(time)));
        period.until().ifPresent(time -> view.put("until", Json.time(time)));
        return view.set("groups", Json.texts(period.groups()));
    }

    private Reply clients(Exchange call) {
        List<ClientInfo> clients = overview.clients(call.credential());
        List<OutsideIdentity> known = identities.get();
        return Reply.json(Json.object().set("items", Json.array(clients, client -> client(client, known))));
    }

    private static JsonNode client(ClientInfo info, List<OutsideIdentity> known) {
        Client client = info.client();
        ObjectNode view = Json.object().put("name", client.name());
        view.set("owners", Json.texts(client.owners()));
        view.set("rights", Json.texts(client.rights()));
        view.set("keys", Json.texts(client.keys()));
        view.set("issuers", Json.texts(client.issuers()));
        view.set("subjects", Json.texts(client.subjects()));
        view.set("credentials", Json.array(info.credentials(), AccessRoutes::credential));
        List<OutsideIdentity> its = known.stream()
                .filter(each -> info.credentials().stream()
                        .anyMatch(credential -> credential.id().equals(each.credential())))
                .toList();
        return view.set("identities", Json.array(its, AccessRoutes::identity));
    }

    private static JsonNode credential(CredentialInfo credential) {
        ObjectNode view = Json.object()
                .put("id", credential.id())
                .put("kind", credential.isRemote() ? "remote" : credential.certificate() ? "certificate" : "token")
                .put("expires", Json.time(credential.expires()));
        credential.presenter().ifPresent(account -> view.put("account", account));
        credential.kmipCertificate().ifPresent(sha256 -> view.put("kmipCertificate", sha256));
        return view;
    }

    private static JsonNode identity(OutsideIdentity identity) {
        ObjectNode view = Json.object()
                .put("type", identity.issuer().isPresent() ? "jwt" : "certificate")
                .put("subject", identity.subject())
                .put("credential", identity.credential());
        identity.issuer().ifPresent(issuer -> view.put("issuer", issuer));
        identity.audience().ifPresent(audience -> view.put("audience", audience));
        return view;
    }
}
