// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.governance.policy;

import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.ferrohsm.core.text.Glob;

/**
 * The rules that select a key, and what they demand together.
 *
 * @param own the rules that certainly select the key
 * @param possible the rules that may select the key. For a known key, these equal {@code own}
 */
public record MatchingRules(List<PolicyRule> own, List<PolicyRule> possible, boolean allowsByDefault) {
    public static MatchingRules of(PolicyDocument policy, KeyFacts key) {
        List<PolicyRule> rules =
                policy.rules().stream().filter(rule -> rule.keys().fits(key)).toList();
        return new MatchingRules(rules, rules, policy.allowsByDefault());
    }

    /**
     * Returns the matching rules for each distinct key selector of the rules with approvals. This shows what the policy
     * demands of those keys without reading any key.
     */
    public static List<MatchingRules> underQuorum(PolicyDocument policy) {
        return withApprovals(policy.rules())
                .map(PolicyRule::keys)
                .distinct()
                .map(keys -> new MatchingRules(
                        policy.rules().stream()
                                .filter(rule -> rule.keys().equals(keys))
                                .toList(),
                        policy.rules().stream()
                                .filter(rule -> overlap(rule.keys(), keys))
                                .toList(),
                        policy.allowsByDefault()))
                .toList();
    }

    private static boolean overlap(KeyMatch one, KeyMatch other) {
        return overlap(one.tags(), other.tags())
                && overlap(one.classes(), other.classes())
                && (one.labels().isEmpty()
                        || other.labels().isEmpty()
                        || one.labels().stream()
                                .anyMatch(mine ->
                                        other.labels().stream().anyMatch(theirs -> Glob.overlap(mine, theirs))));
    }

    private static boolean overlap(Set<String> one, Set<String> other) {
        return one.isEmpty() || other.isEmpty() || !Collections.disjoint(one, other);
    }

    private static Stream<PolicyRule> withApprovals(List<PolicyRule> rules) {
        return rules.stream().filter(rule -> rule.possibleApprovals().findAny().isPresent());
    }

    /** Returns the operations for which the rules in {@code own} can ask for approval, directly or through a module. */
    public Set<GovernedOperation> underQuorum() {
        Set<GovernedOperation> operations = EnumSet.noneOf(GovernedOperation.class);
        withApprovals(own).forEach(rule -> operations.addAll(rule.operations()));
        return operations;
    }

    public Stream<String> tags() {
        return own.stream().flatMap(rule -> rule.keys().tags().stream());
    }

    /** Returns the label patterns of the rules in {@code own}, in which {@code *} stands for any characters. */
    public Stream<String> labels() {
        return own.stream().flatMap(rule -> rule.labels().stream());
    }

    public Stream<PolicyRule> covering(GovernedOperation operation) {
        return possible.stream().filter(rule -> rule.operations().contains(operation));
    }

    public boolean denies(GovernedOperation operation) {
        return covering(operation).anyMatch(PolicyRule::deny)
                || (!allowsByDefault && covering(operation).findAny().isEmpty());
    }

    /**
     * Returns the approval that an operation always needs, whatever a module answers. It is empty if none is needed, or
     * if the operation is denied.
     */
    public Optional<ApprovalTerms> terms(GovernedOperation operation) {
        return denies(operation)
                ? Optional.empty()
                : covering(operation)
                        .flatMap(rule -> Stream.ofNullable(rule.approval()))
                        .reduce(ApprovalTerms::and);
    }

    /** Whether a single account can perform the operation without anybody's approval. */
    public boolean leavesOpen(GovernedOperation operation) {
        return !denies(operation) && terms(operation).isEmpty();
    }

    /**
     * Whether a rule that selects by tag asks for approval of the operation. Unlike a label, a tag is inherited by a
     * key's copies and derived keys.
     */
    public boolean asksByTag(GovernedOperation operation) {
        return covering(operation)
                .anyMatch(rule -> rule.approval() != null && !rule.keys().tags().isEmpty());
    }
}
