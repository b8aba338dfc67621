// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.governance.policy;

import java.time.Instant;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongPredicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.ferrohsm.audit.record.RequesterId;
import org.ferrohsm.core.admin.ClientOperations.Client;
import org.ferrohsm.core.admin.ClientOperations.Right;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.ck.Cko;
import org.ferrohsm.core.text.Glob;

/**
 * Predicts whether a KMIP client could fetch a key, so that a change can warn of lost access. A database keeps using
 * its own copy of a key until it restarts, so it would notice a refusal only long after the change that caused it.
 */
public final class FetchRules {

    private static final Set<Long> USES_OF_HELD_KEYS = Set.of(Cka.CKA_ENCRYPT, Cka.CKA_DECRYPT);

    /**
     * The properties of a client that decide what it can fetch. {@code patterns} are the label patterns of the keys
     * that its rights let it fetch.
     */
    public record Fetcher(String name, List<String> owners, List<String> patterns) {
        public static Fetcher of(Client client) {
            return new Fetcher(client.name(), client.owners(), fetchable(client));
        }

        private RequesterId requester() {
            return RequesterId.ofClient(name, owners);
        }
    }

    /**
     * A sample label that represents a group of labels. {@code patterns} describes the group, such as "db-*" or "db-*
     * that match *-old".
     */
    private record Sample(String label, String patterns) {}

    /** A hypothetical key with the label of a {@link Sample}. */
    private record Example(KeyFacts key, String patterns) {
        String describe() {
            return (key.tags().isEmpty() ? "" : "tagged ") + "keys " + patterns;
        }
    }

    private FetchRules() {}

    /**
     * Returns the operations that fetching a key implies: its export, and every use that the key permits.
     * {@code permits} tests a usage attribute of the key, such as CKA_ENCRYPT.
     */
    public static List<Ask> implied(KeyFacts key, LongPredicate permits) {
        return Stream.of(GovernedOperation.values())
                .filter(each ->
                        each == GovernedOperation.EXPORT || each.use().stream().anyMatch(permits))
                .sorted(Comparator.comparing(each -> each != GovernedOperation.EXPORT))
                .map(each -> new Ask(each, key, Ask.Why.FETCHED))
                .toList();
    }

    /**
     * Returns why the policy denies this client the key, or empty if it does not. A fetch that needs approval or is
     * subject to a limit does not count as denied.
     */
    public static Optional<String> denial(
            PolicyDocument policy, RequesterId client, KeyFacts key, LongPredicate permits, Instant now) {
        return decide(policy, client, key, permits, now) instanceof Decision.Deny deny
                ? Optional.of(deny.reason())
                : Optional.empty();
    }

    /**
     * Whether approvers or a module would decide each time that this client fetches a key with this label and these
     * tags.
     */
    public static boolean needsConsent(
            PolicyDocument policy, RequesterId client, String label, Set<String> tags, Instant now) {
        return Stream.of(Cko.CKO_SECRET_KEY, Cko.CKO_PRIVATE_KEY)
                .map(objectClass -> new KeyFacts(tags, objectClass, label))
                .map(key -> decide(policy, client, key, USES_OF_HELD_KEYS::contains, now))
                .anyMatch(each -> each instanceof Decision.NeedsApproval || each instanceof Decision.AsksModules);
    }

    private static Decision decide(
            PolicyDocument policy, RequesterId client, KeyFacts key, LongPredicate permits, Instant now) {
        List<Ask> asks = Stream.concat(
                        Stream.of(Ask.called(GovernedOperation.FETCH, key)), implied(key, permits).stream())
                .toList();
        return policy.decide(asks, null, client, now);
    }

    /**
     * Returns a warning for each client that can no longer fetch some keys under a new policy. The SO cannot read the
     * keys, so this tests hypothetical keys with the labels and tags that the client and the policy name.
     */
    public static List<String> losses(Optional<PolicyDocument> before, PolicyDocument after, List<Client> clients) {
        return clients.stream()
                .map(Fetcher::of)
                .flatMap(client -> loss(before, client, after, client).stream())
                .toList();
    }

    /**
     * Describes keys that a client can no longer fetch after a change of the policy, of the client's owners, or of
     * both. Returns empty if it finds none.
     */
    public static Optional<String> loss(
            Optional<PolicyDocument> policyBefore, Fetcher before, PolicyDocument policyAfter, Fetcher after) {
        return examples(policyAfter, before.patterns, after.patterns)
                .filter(example -> policyBefore
                        .flatMap(policy -> denial(policy, before, example))
                        .isEmpty())
                .filter(example -> denial(policyAfter, after, example).isPresent())
                .findFirst()
                .map(example -> "the client " + after.name + " can then no longer fetch its " + example.describe()
                        + " (" + denial(policyAfter, after, example).orElseThrow() + ")");
    }

    /**
     * Describes the keys that a client can newly fetch after a change of its owners. The policy may change at the same
     * time. Returns empty if the owners stay the same or nothing is gained.
     */
    public static Optional<String> gain(
            PolicyDocument policyBefore, Fetcher before, PolicyDocument policyAfter, Fetcher after) {
        if (before.owners.equals(after.owners)) {
            return Optional.empty();
        }
        // Name every example, because the requester chooses the patterns and could put a harmless one first.
        Map<String, Example> gained = new LinkedHashMap<>();
        Stream.of(policyBefore, policyAfter)
                .flatMap(policy -> examples(policy, after.patterns, after.patterns))
                .filter(example -> denial(policyBefore, before, example).isPresent()
                        && denial(policyAfter, after, example).isEmpty())
                .forEach(example -> gained.putIfAbsent(example.patterns, example));
        return gained.isEmpty()
                ? Optional.empty()
                : Optional.of(gained.values().stream()
                        .map(Example::describe)
                        .collect(
                                Collectors.joining(", its ", "the client " + after.name + " can then fetch its ", "")));
    }

    /**
     * Describes the keys that a client can no longer fetch after a change of its rights or patterns, or after its
     * removal if {@code after} is empty.
     */
    public static Optional<String> loss(Client before, Optional<Client> after) {
        return loss(
                before.name(),
                fetchable(before),
                after.map(FetchRules::fetchable).orElse(List.of()));
    }

    /** Describes the keys that a client can no longer fetch after a change of its label patterns. */
    public static Optional<String> loss(String client, List<String> before, List<String> after) {
        List<String> lost = before.stream()
                .filter(pattern -> !Glob.matchesAny(after, pattern))
                .toList();
        return lost.isEmpty()
                ? Optional.empty()
                : Optional.of("the client " + client + " can then no longer fetch its keys " + String.join(", ", lost));
    }

    private static List<String> fetchable(Client client) {
        return canFetch(client) ? client.keys() : List.of();
    }

    public static boolean canFetch(Client client) {
        return client.rights().containsAll(List.of(Right.KMIP, Right.FETCH));
    }

    /** Evaluates the policy for an example key. It uses a fixed time, so that every approver reads the same text. */
    private static Optional<String> denial(PolicyDocument policy, Fetcher client, Example example) {
        return denial(policy, client.requester(), example.key, USES_OF_HELD_KEYS::contains, Instant.EPOCH);
    }

    /**
     * Returns hypothetical keys whose labels match both lists of patterns. A pattern matches itself, so it can serve as
     * a sample of the labels that it matches.
     */
    private static Stream<Example> examples(PolicyDocument policy, List<String> some, List<String> others) {
        List<Sample> samples = samples(
                        policy,
                        Stream.concat(some.stream(), others.stream()).distinct().toList())
                .filter(sample -> Glob.matchesAny(some, sample.label) && Glob.matchesAny(others, sample.label))
                .distinct()
                .toList();
        return Stream.concat(Stream.of(Set.<String>of()), policy.tags().stream().map(Set::of))
                .flatMap(tags -> samples.stream()
                        .flatMap(sample -> Stream.of(Cko.CKO_SECRET_KEY, Cko.CKO_PRIVATE_KEY)
                                .map(objectClass ->
                                        new Example(new KeyFacts(tags, objectClass, sample.label), sample.patterns))));
    }

    /**
     * Returns a sample label for each of a client's patterns, and for each overlap between one of them and a rule's
     * pattern.
     */
    private static Stream<Sample> samples(PolicyDocument policy, List<String> patterns) {
        return Stream.concat(
                patterns.stream().map(pattern -> new Sample(pattern, pattern)),
                policy.rules().stream()
                        .flatMap(rule -> rule.labels().stream())
                        .flatMap(ofRule -> patterns.stream().flatMap(ofClient -> overlap(ofClient, ofRule).stream())));
    }

    private static Optional<Sample> overlap(String ofClient, String ofRule) {
        return Glob.commonMatch(ofClient, ofRule)
                .map(label -> new Sample(
                        label,
                        label.equals(ofClient) || label.equals(ofRule) ? label : ofClient + " that match " + ofRule));
    }
}
