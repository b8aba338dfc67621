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
 * @param own those that select it for certain
 * @param possible those that may select it, which are the same if the key is known
 */
public record MatchingRules(List<PolicyRule> own, List<PolicyRule> possible, boolean allowsByDefault) {
    public static MatchingRules of(PolicyDocument policy, KeyFacts key) {
        List<PolicyRule> rules =
                policy.rules().stream().filter(rule -> rule.keys().fits(key)).toList();
        return new MatchingRules(rules, rules, policy.allowsByDefault());
    }

    /** For each way in which rules with approvals select keys, what can be said without seeing those keys. */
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

    /** The operations for which its own rules can ask for approval, at least through a module. */
    public Set<GovernedOperation> underQuorum() {
        Set<GovernedOperation> operations = EnumSet.noneOf(GovernedOperation.class);
        withApprovals(own).forEach(rule -> operations.addAll(rule.operations()));
        return operations;
    }

    public Stream<String> tags() {
        return own.stream().flatMap(rule -> rule.keys().tags().stream());
    }

    /** Patterns, in which {@code *} stands for any characters. */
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

    /** What approvers are always asked, whatever a module says; empty if nothing, or if the operation is denied. */
    public Optional<ApprovalTerms> terms(GovernedOperation operation) {
        return denies(operation)
                ? Optional.empty()
                : covering(operation)
                        .flatMap(rule -> Stream.ofNullable(rule.approval()))
                        .reduce(ApprovalTerms::and);
    }

    /** Whether one account can do it without anybody's approval. */
    public boolean leavesOpen(GovernedOperation operation) {
        return !denies(operation) && terms(operation).isEmpty();
    }

    /** Whether a rule asks for approval of the operation by a tag, which follows the key into its copies and derived keys. */
    public boolean asksByTag(GovernedOperation operation) {
        return covering(operation)
                .anyMatch(rule -> rule.approval() != null && !rule.keys().tags().isEmpty());
    }
}
