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
 * Evaluates a policy's rules for one call. Every operation that the call performs must be allowed, and the strictest
 * terms of all matching rules apply.
 */
final class Judgement {
    private final PolicyDocument policy;
    private final @Nullable Long mechanism;
    private final RequesterId requester;
    private final Predicate<String> isInGroup;
    private final Instant now;

    /** The rules that cover the call, each with the text that explains why it applies. */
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

    /** Decides on a call, given all the operations that it performs. */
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

    /**
     * Returns why one operation is denied. If it is allowed, this returns empty and collects the limits and approvals
     * that its rules demand.
     */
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
     * Whether the policy's default applies to an operation that the call only implies. It does not apply to the MACs
     * and derivations that can be computed with a cipher: only rules that name them do. Otherwise a policy that allows
     * encryption would have to allow those too.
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
     * Applies the rules for one use of a key to a call that exports or fetches the key, after which they can no longer
     * be enforced. Returns why the call is denied, or empty.
     *
     * <p>If a rule names the export or the fetch, the loss of control is intended, and the call needs the approvals
     * that the use would need. Otherwise the call must also meet the rules' conditions, and is denied if it would evade
     * a limit or a restriction of formats. In both cases a rule with a module denies it, unless the key is being split.
     */
    private Optional<String> leaves(Ask ask, List<PolicyRule> covering) {
        GovernedOperation way = ask.why() == Ask.Why.FETCHED ? GovernedOperation.FETCH : GovernedOperation.EXPORT;
        boolean named = policy.covers(way, ask.key());
        // If a rule covers "fetch", the rules for "export" do not apply to the fetch.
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

    /**
     * Collects the question for a rule's module, or returns why the module cannot decide. A module sees only the
     * operation that was called, and not those that it implies.
     */
    private Optional<String> consult(Ask ask, PolicyRule rule) {
        RuleModule module = rule.module();
        // The module still decides on every signature of a split key, and the quorum that approves the split could
        // remove the module anyway.
        if (module == null || ask.why() == Ask.Why.SPLIT) {
            return Optional.empty();
        }
        if (ask.why() == Ask.Why.CALLED) {
            questions.add(new Decision.Question(rule, module, ask));
            return module.objection(ask.operation(), mechanism);
        }
        // Decrypting and unwrapping imply each other, so the question about one counts for the other. Otherwise a rule
        // that covers both would allow neither.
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
