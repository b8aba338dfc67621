// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.governance;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.function.BinaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.ferrohsm.core.ck.Cko;
import org.ferrohsm.core.governance.people.People;
import org.ferrohsm.core.governance.policy.GovernedOperation;
import org.ferrohsm.core.governance.policy.KeyFacts;
import org.ferrohsm.core.governance.policy.MatchingRules;
import org.ferrohsm.core.governance.policy.PolicyDocument;

/**
 * Warns approvers of effects of a change to the policy or the approvers that no single line of the diff shows: keys
 * that no longer need votes, quorums that cannot be met, and persons who get two votes. It examines hypothetical keys,
 * and reads no stored key.
 */
final class PolicyEffects {
    private static final int MOST_SHOWN = 5;

    /**
     * The most hypothetical keys that are examined. A rule can combine thousands of tags with thousands of labels, and
     * this runs in a transaction.
     */
    private static final int MOST_EXAMINED = 512;

    private PolicyEffects() {}

    /** Returns the warnings for a change that results in this policy and these approvers. */
    static List<String> of(Optional<ActivePolicy> before, PolicyDocument policy, People people) {
        List<String> clauses = new ArrayList<>();
        before.map(ActivePolicy::policy)
                .filter(earlier -> earlier.version() != policy.version())
                .ifPresent(earlier -> {
                    clauses.addAll(freed(earlier, policy));
                    if (earlier.examplesUnderQuorum().limit(MOST_EXAMINED + 1).count() > MOST_EXAMINED) {
                        clauses.add(
                                "the rules have too many tags and labels to tell of all whether they lose their votes");
                    }
                });
        SecondVotes.of(before.map(ActivePolicy::people).orElse(People.NOBODY), people)
                .ifPresent(clauses::add);
        clauses.addAll(unreachable(policy, people));
        return clauses;
    }

    /** Returns a warning for each kind of key for which an operation no longer needs votes. */
    private static List<String> freed(PolicyDocument before, PolicyDocument after) {
        return clauses(
                before,
                (key, use) -> before.alwaysAsks(use, key) && after.leavesOpen(use, key),
                (keys, uses) ->
                        "it allows " + uses + " WITHOUT approval for " + keys + ", unless another rule selects them");
    }

    /** Returns a warning for each kind of key whose rules together need more approvers than there are. */
    private static List<String> unreachable(PolicyDocument policy, People people) {
        return clauses(
                policy,
                (key, use) -> MatchingRules.of(policy, key)
                        .terms(use)
                        .filter(terms -> !people.canApproveRegularly(terms))
                        .isPresent(),
                (keys, uses) -> "there are not enough approvers for " + uses + " of " + keys
                        + ", since a person counts for only one group");
    }

    private static List<String> clauses(
            PolicyDocument policy, BiPredicate<KeyFacts, GovernedOperation> applies, BinaryOperator<String> wording) {
        List<String> all = policy.examplesUnderQuorum()
                .limit(MOST_EXAMINED)
                .flatMap(key -> {
                    String uses = Stream.of(GovernedOperation.values())
                            .filter(use -> applies.test(key, use))
                            .map(use -> "`" + use + "`")
                            .collect(Collectors.joining(", "));
                    return uses.isEmpty() ? Stream.<String>empty() : Stream.of(wording.apply(inWords(key), uses));
                })
                .distinct()
                .toList();
        return all.size() <= MOST_SHOWN
                ? all
                : Stream.concat(
                                all.stream().limit(MOST_SHOWN),
                                Stream.of("the same holds for " + (all.size() - MOST_SHOWN) + " more kinds of key"))
                        .toList();
    }

    private static String inWords(KeyFacts key) {
        List<String> marks = Stream.concat(
                        key.tags().stream().map(tag -> "the tag " + KeyWording.quoted(tag)),
                        Stream.of(key.label())
                                .filter(label -> !label.isEmpty())
                                .map(label -> "the label " + KeyWording.quoted(label)))
                .toList();
        return marks.isEmpty()
                ? (key.objectClass() == Cko.CKO_PRIVATE_KEY ? "private keys" : "secret keys")
                : "keys with " + String.join(" and ", marks);
    }
}
