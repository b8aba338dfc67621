// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.protection;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.ferrohsm.core.governance.policy.ApprovalTerms;
import org.ferrohsm.core.governance.policy.BreakGlass;
import org.ferrohsm.core.governance.policy.GovernedOperation;
import org.ferrohsm.core.governance.policy.MatchingRules;
import org.ferrohsm.core.governance.policy.PolicyDocument;
import org.ferrohsm.core.profile.Profile;

/** The conditions that a policy's text decides. */
public final class PolicyFailures {
    /** The uses whose result only the key's holder should have. */
    static final Set<GovernedOperation> SECRET_USES = EnumSet.of(
            GovernedOperation.SIGN,
            GovernedOperation.DECRYPT,
            GovernedOperation.UNWRAP,
            GovernedOperation.DERIVE,
            GovernedOperation.DECAPSULATE);

    /** What one person can do if the administration does not decide on it. */
    private static final Map<GovernedOperation, String> WITHOUT_QUORUM = new EnumMap<>(Map.of(
            GovernedOperation.PIN, "the SO alone can set anybody's PIN",
            GovernedOperation.INITIALISE, "the SO alone can erase the token",
            GovernedOperation.ROTATE, "a client with the right `rotate` can retire a key without approval",
            GovernedOperation.ATTRIBUTES, "the user PIN alone can change the uses and dates of a key",
            GovernedOperation.CERTIFICATE, "one user can replace a key's certificate",
            GovernedOperation.CREDENTIAL, "one person can make a credential that fetches a KMIP client's keys"));

    private PolicyFailures() {}

    /** What is wrong with a policy in any token, each with its remedy. */
    public static List<String> warnings(PolicyDocument policy) {
        List<MatchingRules> selections = MatchingRules.underQuorum(policy);
        if (!policy.hasQuorum()) {
            return policy.warnings();
        }
        return Stream.concat(of(policy).stream(), selections.stream().flatMap(rules -> of(rules, Set.of()).stream()))
                .map(failure -> failure.gap().toString())
                .distinct()
                .toList();
    }

    /** What a token's profile means for a policy, with its remedy. */
    public static Optional<String> warning(PolicyDocument policy, Profile profile) {
        return of(profile)
                .filter(failure -> policy.hasQuorum())
                .map(failure -> failure.gap().toString());
    }

    static Optional<Failure> of(Profile profile) {
        return profile == Profile.COMPAT
                ? Optional.of(Condition.PROFILE.fails(
                        "the token has the profile compat, in which the user PIN can be enough to extract a key",
                        "create a token with the profile default or strict, and generate a new key in it"))
                : Optional.empty();
    }

    /** What holds for all keys. */
    static List<Failure> of(PolicyDocument policy) {
        List<Failure> failures = new ArrayList<>();
        if (policy.isOutdated()) {
            failures.add(
                    Condition.VERSION.fails(
                            "the policy has format 1, under which a PIN or a login could be rolled back unnoticed before the store was migrated"));
        }
        policy.excepted().forEach(act -> failures.add(unadministered(policy, act)));
        failures.addAll(quorum("the administration", policy.administration()));
        return failures;
    }

    private static Failure unadministered(PolicyDocument policy, GovernedOperation act) {
        Condition condition = switch (act) {
            case CERTIFICATE -> Condition.CERTIFICATE;
            case CREDENTIAL -> Condition.CREDENTIALS;
            default -> Condition.ADMINISTRATION;
        };
        String problem = WITHOUT_QUORUM.getOrDefault(act, "\"" + act + "\" needs no approval");
        return condition.fails(problem, policy.howToAdminister(act));
    }

    /** The uses of a key that are meant to need approval. Without any, the policy only keeps the key. */
    static Set<GovernedOperation> guardedUses(MatchingRules rules) {
        Set<GovernedOperation> uses = rules.underQuorum();
        uses.removeAll(Set.of(GovernedOperation.DESTROY, GovernedOperation.EXPORT));
        return uses;
    }

    /** What the rules leave open for a key that {@code can} do these things. */
    static List<Failure> of(MatchingRules rules, Set<GovernedOperation> can) {
        List<Failure> failures = new ArrayList<>();
        Set<GovernedOperation> uses = guardedUses(rules);
        Set<GovernedOperation> open = EnumSet.of(GovernedOperation.DESTROY);
        open.addAll(uses);
        if (!uses.isEmpty()) {
            open.addAll(can);
            // Without a rule for it, a key with tags cannot be wrapped. The next check covers keys without.
            rules.covering(GovernedOperation.EXPORT).findAny().ifPresent(rule -> open.add(GovernedOperation.EXPORT));
        }
        open.removeIf(operation -> !rules.leavesOpen(operation));
        if (!open.isEmpty()) {
            failures.add(Condition.OPERATIONS.fails(
                    Failure.quoted(open) + " can happen without approval",
                    "add a rule that denies that, or that requires \"approvals\" for it"));
        }
        selection(rules, uses).ifPresent(failures::add);
        for (GovernedOperation operation : rules.underQuorum()) {
            rules.terms(operation).ifPresent(terms -> {
                String rule = asking(rules, operation);
                failures.addAll(quorum(rule, terms));
                if (terms.activationUses() != null) {
                    failures.add(Condition.EACH_USE.fails(
                            rule + " has an activation, so approvers do not see what the key is used for",
                            "remove its \"activation\""));
                }
            });
        }
        return failures;
    }

    /** The first rule that asks for approval of an operation, in words. */
    static String asking(MatchingRules rules, GovernedOperation operation) {
        return rules.covering(operation)
                .filter(rule -> rule.approval() != null)
                .map(rule -> "the rule \"" + rule.name() + "\"")
                .findFirst()
                .orElseThrow();
    }

    /** A key that is wrapped, or made of this one, does not keep its label. */
    private static Optional<Failure> selection(MatchingRules rules, Set<GovernedOperation> uses) {
        Set<GovernedOperation> ways = EnumSet.of(
                GovernedOperation.EXPORT,
                GovernedOperation.DERIVE,
                GovernedOperation.UNWRAP,
                GovernedOperation.DECAPSULATE);
        ways.removeIf(rules::denies);
        return uses.stream()
                .filter(use -> !ways.isEmpty() && rules.terms(use).isPresent() && !rules.asksByTag(use))
                .findFirst()
                .map(use -> Condition.SELECTION.fails(
                        asking(rules, use)
                                + " does not select by a tag, so it does not cover a copy or a new key that is made with "
                                + Failure.quoted(ways),
                        "select the keys by a tag, or add a rule that denies those operations"));
    }

    private static List<Failure> quorum(String whose, ApprovalTerms terms) {
        List<Failure> failures = new ArrayList<>();
        if (terms.quorum().persons() < 2) {
            failures.add(Condition.QUORUM.fails("one person is enough for " + whose, "raise its \"count\" to 2"));
        }
        BreakGlass glass = terms.breakGlass();
        if (glass != null && glass.quorum().persons() < 2) {
            failures.add(Condition.QUORUM.fails(
                    "in an emergency, one person is enough for " + whose,
                    "raise the \"count\" of its \"break-glass\" to 2, or remove \"break-glass\""));
        }
        return failures;
    }
}
