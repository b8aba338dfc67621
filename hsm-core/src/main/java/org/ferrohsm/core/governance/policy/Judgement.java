// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.governance.policy;

import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.ferrohsm.audit.record.RequesterId;
import org.ferrohsm.core.ck.Cko;
import org.jspecify.annotations.Nullable;

/**
 * The combination of a policy's rules for one call: everything that the call does must be allowed, on the strictest terms of all
 * rules.
 */
final class Judgement {
    private final PolicyDocument policy;
    private final @Nullable Long mechanism;
    private final RequesterId requester;
    private final Predicate<String> isInGroup;
    private final Instant now;

    /** The rules that cover the call, each with why. */
    private final Map<PolicyRule, String> reasons = new LinkedHashMap<>();

    private final Set<UseLimit> limits = new LinkedHashSet<>();
    private final Set<Decision.Question> questions = new LinkedHashSet<>();
    private @Nullable ApprovalTerms terms;

    Judgement(
            PolicyDocument policy,
            @Nullable Long mechanism,
            RequesterId requester,
            Predicate<String> isInGroup,
            Instant now) {
        this.policy = policy;
        this.mechanism = mechanism;
        this.requester = requester;
        this.isInGroup = isInGroup;
        this.now = now;
    }

    /** The decision on all that a call does. */
    Decision of(List<Ask> asks) {
        for (Ask ask : asks) {
            Optional<String> refusal = refusal(ask);
            if (refusal.isPresent()) {
                return new Decision.Deny(refusal.get());
            }
        }
        String reason = reasons.isEmpty()
                ? "no rule covers it, and the default is to allow"
                : String.join(" and ", reasons.values());
        ApprovalTerms wanted = terms;
        Decision decision = wanted == null
                ? new Decision.Allow(reason, List.copyOf(limits))
                : new Decision.NeedsApproval(reason, List.copyOf(limits), wanted);
        return questions.isEmpty() ? decision : new Decision.AsksModules(List.copyOf(questions), decision);
    }

    /** Why one thing is not allowed; empty where it is, perhaps on terms. */
    private Optional<String> refusal(Ask ask) {
        List<PolicyRule> covering = policy.rules().stream()
                .filter(rule -> rule.covers(ask.operation(), ask.key()))
                .toList();
        return switch (ask.why()) {
            case CALLED -> covering.isEmpty() ? uncovered(ask) : take(ask, covering);
            case GIVEN -> covering.isEmpty() && isWhatIsMeant(ask) ? uncovered(ask) : take(ask, covering);
            case MADE ->
                take(
                        ask,
                        covering.stream()
                                .filter(rule -> !rule.keys().followsTags()
                                        || !rule.limits().isEmpty()
                                        || rule.module() != null)
                                .toList());
            case LEAVES, SPLIT, FETCHED -> leaves(ask, covering);
        };
    }

    private Optional<String> uncovered(Ask ask) {
        if (ask.operation() == GovernedOperation.EXPORT && !ask.key().tags().isEmpty()) {
            return Optional.of("a key with policy tags can only be wrapped if a rule names \"export\"");
        }
        return policy.allowsByDefault()
                ? Optional.empty()
                : Optional.of("no rule covers " + ask.operation() + ", and the default is to deny");
    }

    /**
     * Whether the default speaks of something that another function gives. The MACs and derivations that follow from a cipher are
     * left to rules that name them: else who allows to encrypt would have to allow them too.
     */
    private static boolean isWhatIsMeant(Ask ask) {
        return switch (ask.operation()) {
            case DECRYPT -> true;
            case ENCRYPT -> ask.key().objectClass() == Cko.CKO_SECRET_KEY;
            case SIGN -> ask.key().objectClass() == Cko.CKO_PRIVATE_KEY;
            default -> false;
        };
    }

    private Optional<String> objection(PolicyRule rule) {
        return rule.objection(mechanism, requester, policy.admits(rule, requester, isInGroup), now);
    }

    private Optional<String> take(Ask ask, List<PolicyRule> covering) {
        for (PolicyRule rule : covering) {
            Optional<String> objection = objection(rule).or(() -> consult(ask, rule));
            if (objection.isPresent()) {
                return Optional.of(rule.named() + ": " + objection.get() + because(ask));
            }
            rule.limits().forEach(limit -> limits.add(limit.of(ask)));
            agree(ask, rule);
        }
        return Optional.empty();
    }

    /**
     * What the rules for its uses say of a key that leaves. They do not hold for it elsewhere: where a rule names its export that
     * is meant, and takes the persons that its uses take; else nothing may be lost.
     */
    private Optional<String> leaves(Ask ask, List<PolicyRule> covering) {
        GovernedOperation way = ask.why() == Ask.Why.FETCHED ? GovernedOperation.FETCH : GovernedOperation.EXPORT;
        boolean named = policy.covers(way, ask.key());
        // A rule for "fetch" takes the place of those for "export".
        if (named && ask.operation() == GovernedOperation.EXPORT) {
            return Optional.empty();
        }
        for (PolicyRule rule : covering) {
            if (!named && !rule.limits().isEmpty()) {
                return Optional.of(rule.named() + ": its limit would not apply to an exported copy of the key");
            }
            if (!named
                    && ask.operation() == GovernedOperation.SIGN
                    && !rule.formats().isEmpty()) {
                return Optional.of(rule.named() + ": its formats would not apply to an exported copy of the key");
            }
            Optional<String> objection = consult(ask, rule).or(() -> named ? Optional.empty() : objection(rule));
            if (objection.isPresent()) {
                return Optional.of(rule.named() + ": " + objection.get() + because(ask));
            }
            agree(ask, rule);
        }
        return Optional.empty();
    }

    /** Notes the question for a rule's module, or says why there can be none: a module sees only the call itself. */
    private Optional<String> consult(Ask ask, PolicyRule rule) {
        RuleModule module = rule.module();
        // It goes on judging every signature of a split key. The quorum that approves the split could remove it anyway.
        if (module == null || ask.why() == Ask.Why.SPLIT) {
            return Optional.empty();
        }
        if (ask.why() == Ask.Why.CALLED) {
            questions.add(new Decision.Question(rule, module, ask));
            return module.objection(ask.operation(), mechanism);
        }
        // Each of these two gives the other, so a rule for both would allow neither.
        boolean isAsked = opens(ask)
                && questions.stream()
                        .anyMatch(question -> question.rule().equals(rule)
                                && opens(question.ask())
                                && question.ask().key().equals(ask.key())
                                && ask.why() != Ask.Why.LEAVES
                                && ask.why() != Ask.Why.FETCHED);
        return isAsked ? Optional.empty() : Optional.of("its module cannot decide on this call");
    }

    private static boolean opens(Ask ask) {
        return ask.operation() == GovernedOperation.DECRYPT || ask.operation() == GovernedOperation.UNWRAP;
    }

    private void agree(Ask ask, PolicyRule rule) {
        reasons.putIfAbsent(rule, rule.named() + because(ask));
        ApprovalTerms wanted = rule.approval();
        ApprovalTerms present = terms;
        if (wanted != null) {
            terms = present == null ? wanted : present.and(wanted);
        }
    }

    private static String because(Ask ask) {
        return switch (ask.why()) {
            case CALLED -> "";
            case GIVEN, MADE -> ", since it gives " + ask.operation() + " too";
            case LEAVES, SPLIT -> ", since the key could " + ask.operation() + " elsewhere";
            case FETCHED -> ", since a fetched key escapes the rules for " + ask.operation();
        };
    }
}
