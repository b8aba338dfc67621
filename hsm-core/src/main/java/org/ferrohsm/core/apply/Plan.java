// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.apply;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.ferrohsm.core.access.Clients;
import org.ferrohsm.core.admin.ChangeOperations.MissingPerson;
import org.ferrohsm.core.admin.ChangeOperations.Options;
import org.ferrohsm.core.admin.ChangeOperations.Outcome;
import org.ferrohsm.core.admin.ChangeOperations.Status;
import org.ferrohsm.core.admin.KeySpec;
import org.ferrohsm.core.admin.KeyType;
import org.ferrohsm.core.governance.Administration;
import org.ferrohsm.core.governance.change.ChangeText;
import org.ferrohsm.core.governance.change.Fields;
import org.ferrohsm.core.governance.change.GovernanceFields;
import org.ferrohsm.core.governance.change.Item;
import org.ferrohsm.core.governance.change.Kind;
import org.ferrohsm.core.governance.people.Approver;
import org.ferrohsm.core.governance.policy.FetchRules;
import org.ferrohsm.core.governance.policy.FetchRules.Fetcher;
import org.ferrohsm.core.governance.policy.PolicyDifference;
import org.ferrohsm.core.governance.policy.PolicyDocument;
import org.ferrohsm.core.governance.policy.PolicyReader;
import org.ferrohsm.core.issuer.Issuers;
import org.ferrohsm.core.named.KnownTags;
import org.ferrohsm.core.protection.PolicyFailures;

/** The change that makes a token what the file declares, and what it leaves alone. It follows from its inputs, and reads nothing. */
public final class Plan {
    private static final int MOST_UNGUARDED = 5;
    private static final Fields NEW_ISSUER = Fields.NONE
            .with("algorithm", "ES256")
            .with("max-lifetime", "1h")
            .with("rotate-after", "30d")
            .with("cache-for", "5m");

    final DeclaredToken file;
    final TokenState held;
    final Options options;
    final Removals removals;
    final List<String> notes = new ArrayList<>();
    final List<MissingPerson> missing = new ArrayList<>();

    /** What to remember while the change waits, and what to add to that once it is made. */
    final Set<String> seen = new TreeSet<>();

    final Set<String> made = new TreeSet<>();

    /** False if a quorum still lacks people who have been invited. */
    boolean isComplete = true;

    /** Which keys clients can no longer fetch, where the change's text does not show it. */
    private final List<String> lostFetches = new ArrayList<>();

    /** Which keys clients can fetch because of a new owner. */
    private final List<String> gainedFetches = new ArrayList<>();

    /** Which rights of clients the policy does not let them use. */
    private final List<String> uselessRights = new ArrayList<>();

    /** On a new policy. Once it is in force, the verdict on its keys says the same. */
    private final List<String> warnings = new ArrayList<>();

    private final Map<String, Item> items = new TreeMap<>();
    private final Optional<PolicyDocument> policy;
    private final ChangeText change;

    Plan(DeclaredToken file, TokenState held, Options options) {
        this.file = file;
        this.held = held;
        this.options = options;
        removals = new Removals(file, held, options.again());
        seen.addAll(removals.remembered());
        policy = planPolicy();
        new PeoplePlan(this, policy).plan();
        file.all(Kind.KEY).forEach(this::planKey);
        file.all(Kind.ISSUER).forEach(this::planIssuer);
        file.all(Kind.CLIENT).forEach(this::planClient);
        file.all(Kind.WEBHOOK).forEach(this::planWebhook);
        for (Kind kind : List.of(Kind.CLIENT, Kind.CREDENTIAL, Kind.ISSUER, Kind.WEBHOOK)) {
            held.all(kind).keySet().stream()
                    .filter(name -> !file.all(kind).containsKey(name) && !items.containsKey(kind + " " + name))
                    .forEach(name -> unwanted(kind, name));
        }
        file.task.ifPresent(task -> {
            task.items().forEach(item -> items.put(item.title(), item));
            notes.addAll(task.notes());
            // An older file must not bring back what a task has removed, or what was held back before it.
            seen.addAll(held.seen);
            made.addAll(task.remembered());
            // Otherwise a person's replacement would take two rounds of votes.
            isComplete &= missing.isEmpty();
        });
        policy.ifPresent(document -> uselessRights.addAll(new KeyQuorums(this, document).uselessRights()));
        uselessRights.forEach(clause -> notes.add("Warning: " + clause + "."));
        boolean isFirst = held.policy.isEmpty() && policy.isPresent();
        change = new ChangeText(
                items.values().stream().filter(item -> isFirst || item.isStep()).toList());
        if (change.hasSteps()) {
            policy.ifPresent(document -> new KeyQuorums(this, document).check());
            items.values().stream().filter(item -> item.kind() == Kind.CLIENT).forEach(this::predictFetches);
        }
        if (change.encode().length > ChangeText.MAX_LENGTH) {
            throw file.line.wrong("the change is too long for approvers (over 256 KiB): apply it in parts");
        }
    }

    /** Notes which keys a client loses or gains. A change's text shows a loss only if both the policy and that client change. */
    private void predictFetches(Item client) {
        if (held.policy.isEmpty() || client.before().isEmpty() || client.after().isEmpty()) {
            return;
        }
        Fetcher before =
                Fetcher.of(ItemFields.client(client.name(), client.before().get()));
        Fetcher after =
                Fetcher.of(ItemFields.client(client.name(), client.after().get()));
        if (!client.isStep() || change.newPolicy().isEmpty()) {
            FetchRules.loss(held.policy, before, policy.orElseThrow(), after).ifPresent(loss -> {
                lostFetches.add(loss);
                notes.add("Warning: " + loss + ".");
            });
        }
        FetchRules.gain(held.policy.get(), before, policy.orElseThrow(), after).ifPresent(gainedFetches::add);
    }

    /** What applying the file to a token that does not exist yet would do. */
    public static Outcome forNewToken(DeclaredToken file, Options options) {
        return forNewToken(file, options, Instant.EPOCH);
    }

    /** The same without the certificates that have expired by {@code now}. */
    public static Outcome forNewToken(DeclaredToken file, Options options, Instant now) {
        Plan plan = new Plan(file, TokenState.nothing(now), options);
        return plan.outcome(plan.isComplete ? Status.PLANNED : Status.INCOMPLETE, Optional.empty());
    }

    /** Which keys clients gain, which work without approval, and which clients lose or cannot use. Losses come last, so that they push nothing out of a request. */
    List<String> remarks() {
        List<String> unguarded = policy.map(document -> new KeyQuorums(this, document).unguarded())
                .orElse(List.of());
        List<String> first =
                new ArrayList<>(unguarded.stream().limit(MOST_UNGUARDED).toList());
        if (unguarded.size() > MOST_UNGUARDED) {
            first.add((unguarded.size() - MOST_UNGUARDED) + " more keys work WITHOUT approval");
        }
        boolean concernsClients = Stream.of(Kind.POLICY, Kind.KEY, Kind.CLIENT, Kind.CREDENTIAL)
                .anyMatch(kind -> !change.steps(kind).isEmpty());
        return Stream.of(gainedFetches, first, lostFetches, concernsClients ? uselessRights : List.<String>of())
                .flatMap(List::stream)
                .toList();
    }

    /** What to remember once the token is as it was asked to be. */
    Set<String> seenAfterwards() {
        return Stream.concat(seen.stream(), made.stream()).collect(Collectors.toSet());
    }

    ChangeText change() {
        return change;
    }

    Outcome outcome(Status status, Optional<UUID> request) {
        return new Outcome(
                status,
                Optional.of(change).filter(ChangeText::hasSteps).map(ChangeText::encode),
                request,
                missing,
                status == Status.APPLIED
                                && policy.filter(PolicyDocument::hasQuorum).isPresent()
                        ? notes
                        : Stream.concat(warnings.stream(), notes.stream()).toList());
    }

    private void put(Kind kind, String name, Optional<Fields> after) {
        Item item = new Item(kind, name, held.get(kind, name), after);
        items.put(item.title(), item);
    }

    /** The approvers after the change. */
    List<Approver> approvers() {
        return items.values().stream()
                .filter(item -> item.kind() == Kind.APPROVER)
                .flatMap(item -> item.after().map(fields -> GovernanceFields.approver(item.name(), fields)).stream())
                .toList();
    }

    /** All items of a kind after the change. Of the keys, it has those that were read. */
    Map<String, Fields> after(Kind kind) {
        Map<String, Fields> after = new TreeMap<>(held.all(kind));
        items.values().stream()
                .filter(item -> item.kind() == kind)
                .forEach(item -> after.compute(
                        item.name(), (name, before) -> item.after().orElse(null)));
        return after;
    }

    /** An item after the change. */
    Optional<Fields> after(Kind kind, String name) {
        return Optional.ofNullable(items.get(kind + " " + name)).flatMap(Item::after);
    }

    /** Asks for an item, unless somebody has removed it. Returns whether the token will have it. */
    boolean want(Kind kind, String name, Fields fields) {
        String title = kind + " " + name;
        boolean exists = held.get(kind, name).isPresent();
        if (!exists && isHeldBack(title)) {
            return false;
        }
        (exists ? seen : made).add(title);
        put(kind, name, Optional.of(fields));
        return true;
    }

    /** Whether something that is missing stays out, which it then notes. A repeat must not undo an emergency measure. */
    boolean isHeldBack(String title) {
        if (!removals.holdsBack(title)) {
            return false;
        }
        seen.add(title);
        notes.add(
                "The " + title
                        + " was removed or revoked, and is left out. Delete it from the file, or use --again to bring it back.");
        return true;
    }

    /** Deals with an item that the token has, and the file lacks. */
    void unwanted(Kind kind, String name) {
        String title = kind + " " + name;
        if (kind == Kind.CLIENT && !evidence(name).isEmpty()) {
            // Its nodes would stay sealed at their next start, and no file could bring the evidence back.
            keep(kind, name);
            notes.add(
                    "The " + title
                            + " is not in the file, and stays, because it has evidence with which another store is opened. `ferrohsm client remove` removes it.");
            return;
        }
        boolean isRevoked = kind == Kind.CREDENTIAL && losesCredentials(KmipCredential.clientOf(name));
        if (((options.prune() || file.isFromToken()) && kind != Kind.ISSUER) || isRevoked) {
            put(kind, name, Optional.empty());
            return;
        }
        keep(kind, name);
        notes.add("The " + title + " is not in the file, and stays. "
                + (kind == Kind.ISSUER
                        ? "`ferrohsm issuer remove` destroys it with its keys."
                        : "--prune removes it."));
    }

    void keep(Kind kind, String name) {
        put(kind, name, held.get(kind, name));
        if (held.seen.contains(kind + " " + name)) {
            seen.add(kind + " " + name);
        }
    }

    /** The policy that will be in force. One that differs only in layout or description is the same. */
    private Optional<PolicyDocument> planPolicy() {
        Declared declared = file.all(Kind.POLICY).get("");
        if (declared == null) {
            return held.policy;
        }
        PolicyDocument wanted = PolicyReader.read(GovernanceFields.policy(declared.fields()));
        if (held.policy.isPresent()) {
            PolicyDocument before = held.policy.get();
            if (before.version() == wanted.version()
                    && PolicyDifference.between(held.policy, wanted).isEmpty()) {
                return held.policy;
            }
            declared.line().check(() -> Administration.requireNewer(wanted, before));
        }
        declared.line().check(wanted::requireCurrent);
        put(Kind.POLICY, "", Optional.of(declared.fields()));
        PolicyFailures.warnings(wanted).forEach(warning -> warnings.add("Warning: " + warning + "."));
        return Optional.of(wanted);
    }

    private void planKey(String label, Declared declared) {
        String obstacle = held.obstacles.get(label);
        if (obstacle != null) {
            if (!held.seen.contains(Kind.KEY + " " + label)) {
                throw declared.line().wrong("the key " + label + " cannot be created: " + obstacle);
            }
            notes.add("The key " + label + " is left as it is: " + obstacle + ".");
            seen.add(Kind.KEY + " " + label);
            return;
        }
        Fields before = held.get(Kind.KEY, label).orElse(null);
        KeyType type = KeySpec.parse(declared.fields().text("type")).type();
        Fields usual = Fields.NONE.with("usage", type.uses().get(0).toString());
        Fields after = (before == null ? usual : before).with(declared.fields().without("existing-types"));
        if (before != null
                && !before.list("type").equals(after.list("type"))
                && declared.fields().list("existing-types").contains(before.text("type"))) {
            notes.add("The key " + label + " exists, and keeps the type " + before.text("type")
                    + ". A new one would have " + after.text("type") + ".");
            after = after.with("type", before.list("type"));
        }
        for (String field : List.of("type", "usage")) {
            if (before != null && !before.list(field).equals(after.list(field))) {
                throw declared.line()
                        .wrong("the key " + label + " has the " + field + " " + String.join(", ", before.list(field))
                                + ", and `apply` never replaces a key: correct the file, or choose another label");
            }
        }
        List<String> tags = after.list("tags");
        if (policy.isPresent()) {
            declared.line().check(() -> KnownTags.require(policy.get(), tags));
        } else if (!tags.isEmpty() && !after.equals(before)) {
            throw declared.line()
                    .wrong("a key with tags cannot be used without a policy: "
                            + (file.isFromToken() ? "begin with `ferrohsm setup`" : "name one in \"policy\""));
        }
        want(Kind.KEY, label, after);
    }

    private void planIssuer(String name, Declared declared) {
        Fields before = held.get(Kind.ISSUER, name).orElse(null);
        String url = file.serviceUrl.isEmpty() ? "" : file.serviceUrl + "/issuers/" + name;
        Fields after = (before == null ? NEW_ISSUER.with("url", url) : before)
                .with(declared.fields())
                .with("audiences", declared.fields().list("audiences"));
        if (after.list("url").isEmpty()) {
            throw declared.line().wrong("the issuer needs a \"url\", because serve.url is not set");
        }
        declared.line().check(() -> Issuers.check(ItemFields.issuer(name, after)));
        for (String field : declared.fields().without("audiences").values().keySet()) {
            if (before != null && !before.list(field).equals(after.list(field))) {
                throw declared.line()
                        .wrong("the issuer " + name + " has the " + field + " " + before.text(field)
                                + ", and only its audiences can change: correct the file, or choose another name");
            }
        }
        want(Kind.ISSUER, name, after);
    }

    private void planClient(String name, Declared declared) {
        List<String> returning = removals.returningOwners(name, wanted(name, declared));
        if (!returning.isEmpty()) {
            notes.add("The client " + name + " is left as it is, because its owner " + returning.get(0)
                    + " in the file has left. Correct the file, or use --again.");
            Stream.of(Kind.CLIENT, Kind.CREDENTIAL)
                    .forEach(kind ->
                            KmipCredential.ofClient(name, held.all(kind)).forEach(item -> keep(kind, item)));
            return;
        }
        List<String> earlier = held.get(Kind.CLIENT, name).orElse(Fields.NONE).list("issuers");
        for (String issuer : declared.fields().list("issuers")) {
            if (!file.all(Kind.ISSUER).containsKey(issuer)
                    && !earlier.contains(issuer)
                    && held.get(Kind.ISSUER, issuer).isEmpty()) {
                throw declared.line().wrong("there is no issuer " + issuer + ", in the file or in the token");
            }
        }
        List<String> credentials = held.get(Kind.CLIENT, name)
                .filter(before -> !losesCredentials(name))
                .map(before -> before.list("credentials"))
                .orElse(List.of());
        Fields client = wanted(name, declared).with("credentials", credentials).with("evidence", evidence(name));
        Set<String> renewals = file.task.map(TaskSteps::renewals).orElse(held.due);
        if (want(Kind.CLIENT, name, client)) {
            file.all(Kind.CREDENTIAL).forEach((item, credential) -> {
                if (KmipCredential.clientOf(item).equals(name)) {
                    planCredential(item, credential, !renewals.contains(item) && !losesCredentials(name));
                }
            });
        }
    }

    private Fields wanted(String client, Declared declared) {
        return SignInCredential.isImplied(client, declared.fields())
                ? SignInCredential.withOwner(this, declared.fields())
                : declared.fields();
    }

    /** A certificate that has expired can have no credential, and must not hold up the rest of the file. */
    private void skipExpired(String name, Instant end) {
        String title = Kind.CREDENTIAL + " " + name;
        if (held.get(Kind.CREDENTIAL, name).isPresent()) {
            boolean goes = options.prune() || losesCredentials(KmipCredential.clientOf(name));
            put(Kind.CREDENTIAL, name, goes ? Optional.empty() : held.get(Kind.CREDENTIAL, name));
        }
        if (held.seen.contains(title)) {
            seen.add(title);
        }
        notes.add("Warning: the certificate of the " + title + " expired at " + end
                + ", and is left out. Replace it in the file.");
    }

    private void planCredential(String name, Declared declared, boolean canStay) {
        Optional<Fields> before = held.get(Kind.CREDENTIAL, name);
        boolean isByFingerprint = declared.fields().equals(Fields.NONE);
        if (isByFingerprint && before.isEmpty()) {
            if (!isHeldBack(Kind.CREDENTIAL + " " + name)) {
                throw declared.line()
                        .wrong("the token has no credential " + name + ": name the certificate's file instead");
            }
            return;
        }
        Fields wanted = isByFingerprint ? before.orElseThrow().without("id") : declared.fields();
        Optional<Instant> expired = KmipCredential.end(name, wanted).filter(end -> !end.isAfter(held.now));
        if (expired.isPresent()) {
            skipExpired(name, expired.get());
            return;
        }
        Fields after = wanted.with("account", account(before));
        // Without an id, it stands for a new credential.
        want(
                Kind.CREDENTIAL,
                name,
                before.filter(old -> canStay && old.without("id").equals(after)).orElse(after));
    }

    /** A file cannot declare evidence, so a client keeps what it has. */
    private List<String> evidence(String client) {
        return held.get(Kind.CLIENT, client)
                .map(fields -> fields.list("evidence"))
                .orElse(List.of());
    }

    private void planWebhook(String name, Declared declared) {
        Optional<Fields> before = held.get(Kind.WEBHOOK, name);
        if (declared.fields().list("address").isEmpty()) {
            keepWebhook(name, declared, before);
            return;
        }
        boolean staysByHand = options.account().isEmpty() && before.equals(Optional.of(declared.fields()));
        want(Kind.WEBHOOK, name, declared.fields().with("account", staysByHand ? "" : account(before)));
    }

    /** Keeps a webhook that the file names without its address, and refuses any change to it. */
    private void keepWebhook(String name, Declared declared, Optional<Fields> before) {
        Optional<Fields> same = before.filter(old -> old.equals(old.with(declared.fields()))
                && options.account().stream().allMatch(old.text("account")::equals));
        if (same.isPresent()) {
            want(Kind.WEBHOOK, name, same.get());
        } else if (before.isPresent() || !isHeldBack(Kind.WEBHOOK + " " + name)) {
            throw declared.line().wrong("the webhook " + name + " needs a \"url\" to be added or changed");
        }
    }

    /** Who gets the service's file. */
    private String account(Optional<Fields> before) {
        return options.account()
                .or(() -> before.map(old -> old.text("account")).filter(account -> !account.isEmpty()))
                .orElse(options.defaultAccount());
    }

    private boolean losesCredentials(String client) {
        Declared declared = file.all(Kind.CLIENT).get(client);
        boolean hasEvidence = !evidence(client).isEmpty();
        return declared != null
                && held.get(Kind.CLIENT, client)
                        .filter(before -> !Clients.keepsCredentials(
                                ItemFields.client(client, before),
                                hasEvidence,
                                ItemFields.client(client, wanted(client, declared)),
                                hasEvidence))
                        .isPresent();
    }
}
