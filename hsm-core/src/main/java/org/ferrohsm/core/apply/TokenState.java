// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.apply;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import org.ferrohsm.core.access.Clients;
import org.ferrohsm.core.access.Enrolments;
import org.ferrohsm.core.admin.ClientOperations.ClientInfo;
import org.ferrohsm.core.admin.ClientOperations.CredentialInfo;
import org.ferrohsm.core.admin.IssuerOperations.IssuerInfo;
import org.ferrohsm.core.admin.IssuerOperations.KeyState;
import org.ferrohsm.core.admin.IssuerOperations.PublishedKey;
import org.ferrohsm.core.admin.WebhookOperations.Webhook;
import org.ferrohsm.core.governance.ActivePolicy;
import org.ferrohsm.core.governance.Changes;
import org.ferrohsm.core.governance.Registry;
import org.ferrohsm.core.governance.change.ChangeText;
import org.ferrohsm.core.governance.change.Fields;
import org.ferrohsm.core.governance.change.GovernanceFields;
import org.ferrohsm.core.governance.change.Kind;
import org.ferrohsm.core.governance.people.People;
import org.ferrohsm.core.governance.policy.PolicyDocument;
import org.ferrohsm.core.issuer.Issuers;
import org.ferrohsm.core.named.NamedKey;
import org.ferrohsm.core.token.Holder;
import org.ferrohsm.core.token.Role;
import org.ferrohsm.core.webhook.WebhookRow;

/** What a token has at one moment, as items. Of its keys, only those that the file or a client names are read. */
final class TokenState {
    static final Duration RENEW_BEFORE = Duration.ofDays(30);

    final Optional<PolicyDocument> policy;
    final People people;

    /** See {@link Changes.State#seen}. */
    final Set<String> seen;

    /** The clients whose credential expires soon. */
    final Set<String> due = new HashSet<>();

    /** The labels that are taken, but not by a key in use, each with the reason. */
    final Map<String, String> obstacles = new HashMap<>();

    /** For each client, the credentials that no file can declare. */
    final Map<String, List<CredentialInfo>> otherCredentials = new HashMap<>();

    /** Who has a PIN under their own name. */
    final Set<Holder> pins = new TreeSet<>();

    /** The active keys of the client that a task is about. */
    final Set<String> active = new HashSet<>();

    /** What the clock shows. */
    final Instant now;

    private final Map<Kind, SortedMap<String, Fields>> items = new EnumMap<>(Kind.class);

    private TokenState(Optional<PolicyDocument> policy, People people, Set<String> seen, Instant now) {
        this.now = now;
        this.policy = policy;
        this.people = people;
        this.seen = new HashSet<>(seen);
    }

    /** What a new token has. */
    static TokenState nothing(Instant now) {
        return new TokenState(Optional.empty(), People.NOBODY, Set.of(), now);
    }

    static TokenState of(Changes.State state, Collection<NamedKey> keys) {
        Optional<ActivePolicy> activePolicy = state.policy();
        TokenState held = new TokenState(
                activePolicy.map(ActivePolicy::policy),
                state.people(),
                state.seen(),
                Instant.ofEpochMilli(state.rows().state().byClock()));
        activePolicy.ifPresent(policy -> held.all(Kind.POLICY).put("", GovernanceFields.ofPolicy(policy.text())));
        held.people.all().forEach(each -> held.all(Kind.APPROVER).put(each.name(), GovernanceFields.of(each)));
        keys.forEach(held::add);
        Clients.list(state.rows()).forEach(client -> held.add(state.rows(), client));
        Issuers.list(state.rows()).forEach(held::add);
        WebhookRow.all(state.rows()).forEach(row -> held.add(state.rows(), row.webhook()));
        return held;
    }

    SortedMap<String, Fields> all(Kind kind) {
        return items.computeIfAbsent(kind, absent -> new TreeMap<>());
    }

    Optional<Fields> get(Kind kind, String name) {
        return Optional.ofNullable(all(kind).get(name));
    }

    boolean hasPerson(String name) {
        return !people.keysOf(name).isEmpty();
    }

    /** The clients that a person owns, apart from the service's own. */
    List<String> ownedBy(String person) {
        return all(Kind.CLIENT).entrySet().stream()
                .filter(client -> client.getValue().list("owners").contains(person)
                        && !SignInCredential.isImplied(client.getKey(), client.getValue()))
                .map(Map.Entry::getKey)
                .toList();
    }

    /** The roles in which a person has a PIN under their own name. */
    List<Role> pinsOf(String person) {
        return pins.stream()
                .filter(holder -> holder.name().equals(person))
                .map(Holder::role)
                .toList();
    }

    private void add(NamedKey key) {
        if (key.damage().isPresent()) {
            throw key.damage().get();
        }
        if (key.current().isPresent()) {
            all(Kind.KEY).put(key.name(), ItemFields.of(key.current().get().key()));
        } else if (key.isAmbiguous()) {
            obstacles.put(key.name(), "several unrelated keys have this label; see `ferrohsm key repair`");
        } else if (!key.versions().isEmpty()) {
            obstacles.put(
                    key.name(),
                    "it has no current version; see `ferrohsm key restore`, `key recall` and `key generate`");
        } else if (!key.objects().isEmpty()) {
            obstacles.put(key.name(), "a public key or a certificate has this label; see `ferrohsm key generate`");
        }
    }

    private void add(Registry.Rows rows, ClientInfo info) {
        String name = info.client().name();
        Optional<IdentityRow> approved = IdentityRow.find(rows, name);
        List<String> own = approved.map(IdentityRow::credentials).orElseGet(() -> SignInCredential.ids(rows, name));
        List<CredentialInfo> others = new ArrayList<>();
        otherCredentials.put(name, others);
        for (CredentialInfo credential : info.credentials()) {
            int age = own.indexOf(credential.id());
            Optional<String> kmip = KmipCredential.nameOf(rows, name, credential);
            if (kmip.isPresent()) {
                all(Kind.CREDENTIAL).put(kmip.get(), KmipCredential.fieldsOf(credential));
            } else if (age < 0) {
                others.add(credential);
            } else if (age == 0) {
                all(Kind.CREDENTIAL)
                        .put(
                                name,
                                approved.map(row -> ItemFields.of(row.identity(), row.conditions()))
                                        .orElse(SignInCredential.PURPOSE)
                                        .with("account", credential.account().orElse(""))
                                        .with("id", credential.id()));
                if (credential.expires() - rows.state().now() < RENEW_BEFORE.toMillis()) {
                    due.add(name);
                }
            }
        }
        all(Kind.CLIENT)
                .put(
                        name,
                        ItemFields.of(info.client())
                                .withSet(
                                        "credentials",
                                        others.stream().map(CredentialInfo::id).toList())
                                .withSet("evidence", Enrolments.describe(rows, name)));
    }

    /** One from {@code webhook add} has no account, because the token does not keep its file. */
    private void add(Registry.Rows rows, Webhook webhook) {
        String account = KeptFile.find(rows, Kind.WEBHOOK, webhook.name())
                .map(KeptFile::account)
                .orElse("");
        all(Kind.WEBHOOK).put(webhook.name(), ItemFields.of(webhook).with("account", account));
    }

    /** Retired and imported keys come and go with time, so only the first change lists them. */
    private void add(IssuerInfo issuer) {
        List<String> others = issuer.keys().stream()
                .filter(key -> policy.isEmpty() && key.state() != KeyState.ACTIVE && key.state() != KeyState.NEXT)
                .map(PublishedKey::kid)
                .toList();
        all(Kind.ISSUER)
                .put(issuer.settings().name(), ItemFields.of(issuer.settings()).withSet("other-keys", others));
    }

    /** Whether a change that was planned earlier starts from something else. Keys and PINs are left out, since not all have been read. */
    boolean outdates(ChangeText change) {
        return change.items().stream()
                .anyMatch(item -> item.kind() != Kind.KEY
                        && item.kind() != Kind.PIN
                        && !item.before().equals(get(item.kind(), item.name())));
    }
}
