// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.protection;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.ferrohsm.core.admin.OverviewOperations.Group;
import org.ferrohsm.core.governance.ActivePolicy;
import org.ferrohsm.core.governance.policy.ApprovalTerms;
import org.ferrohsm.core.governance.policy.BreakGlass;
import org.ferrohsm.core.governance.policy.GovernedOperation;
import org.ferrohsm.core.governance.policy.MatchingRules;
import org.ferrohsm.core.governance.policy.PolicyRule;
import org.ferrohsm.core.overview.Rosters;
import org.ferrohsm.core.token.Holder;
import org.ferrohsm.platform.Accounts;

/** The conditions on a token's approvers, PINs and credentials. */
final class PeopleFailures {
    private final ActivePolicy active;
    private final Protection.TokenFacts token;
    private final List<Group> groups;

    PeopleFailures(Protection.TokenFacts token) {
        this.token = token;
        active = token.active();
        groups = Rosters.of(active.people(), Optional.of(active)).groups();
    }

    /** What holds for all keys. */
    List<Failure> ofToken() {
        List<Failure> failures = new ArrayList<>(spare(active.policy().administration()));
        owners().ifPresent(failures::add);
        credentials().ifPresent(failures::add);
        return failures;
    }

    private Optional<Failure> owners() {
        return token.unconfirmedOwners().stream()
                .findFirst()
                .map(first -> Condition.OWNER_PINS.fails(
                        "the SO may know the PIN of " + Failure.some(token.unconfirmedOwners())
                                + ", and so can act as a client's owner",
                        "have " + first + " run `ferrohsm user request " + first + "`, then run `ferrohsm user add "
                                + first + " --replace --request " + first + ".pin-request`"));
    }

    private Optional<Failure> credentials() {
        return token.unapprovedCredentials().entrySet().stream()
                .findFirst()
                .map(first -> Condition.CREDENTIALS.fails(
                        "a credential of "
                                + Failure.some(token.unapprovedCredentials().keySet())
                                + " can fetch keys, and was created without approval",
                        "give the client a new credential, and run `ferrohsm client revoke " + first.getKey() + " "
                                + first.getValue().get(0) + "`"));
    }

    List<Failure> of(MatchingRules rules) {
        List<Failure> failures = new ArrayList<>();
        for (GovernedOperation operation : rules.underQuorum()) {
            rules.terms(operation).ifPresent(terms -> {
                failures.addAll(spare(terms));
                // Each rule has enough people, but several rules can cover one operation.
                if (!active.people().canApproveRegularly(terms) && rules.own().equals(rules.possible())) {
                    failures.add(Condition.SPARE_APPROVER.fails(
                            "\"" + operation + "\" needs " + terms.quorum()
                                    + ", and there are not enough approvers for that",
                            "add approvers, or lower a \"count\" in the policy"));
                }
            });
        }
        for (GovernedOperation use : PolicyFailures.guardedUses(rules)) {
            // Only a KMIP client fetches, and it has no PIN.
            if (use != GovernedOperation.FETCH && token.pins().contains(Holder.USER)) {
                rules.terms(use).flatMap(terms -> sharedPin(rules, use, terms)).ifPresent(failures::add);
            }
        }
        return failures;
    }

    private static Set<String> groups(ApprovalTerms terms) {
        Set<String> groups = new TreeSet<>(terms.quorum().counts().keySet());
        BreakGlass glass = terms.breakGlass();
        if (glass != null) {
            groups.addAll(glass.quorum().counts().keySet());
        }
        return groups;
    }

    private List<Failure> spare(ApprovalTerms terms) {
        return groups.stream()
                .filter(group -> terms.quorum().counts().containsKey(group.name()) && group.spare() == 0)
                .map(Group::name)
                .map(group -> Condition.SPARE_APPROVER.fails(
                        "the group \"" + group
                                + "\" has no spare approver, so its quorum cannot be met if one person loses their key",
                        "add a person with `ferrohsm person add NAME --group " + group + "`"))
                .toList();
    }

    /** Under a shared PIN, a request names only its account, and that tells an approver only if it is on record. */
    private Optional<Failure> sharedPin(MatchingRules rules, GovernedOperation use, ApprovalTerms terms) {
        Set<String> voting = groups(terms);
        Set<String> unknown = new TreeSet<>();
        active.people().all().stream()
                .filter(key -> !Collections.disjoint(key.groups(), voting))
                .forEach(key -> unknown.add(key.person()));
        active.people().all().stream()
                .filter(key -> key.accounts().stream().anyMatch(Accounts::isAccount))
                .forEach(key -> unknown.remove(key.person()));
        if (unknown.isEmpty() || rules.covering(use).anyMatch(PeopleFailures::admitsOnlyNames)) {
            return Optional.empty();
        }
        return Optional.of(
                Condition.SHARED_PIN.fails(
                        "an approver (" + Failure.some(unknown)
                                + ") could open a request with the shared user PIN, and then vote on that request",
                        "list the permitted requesters by name in " + PolicyFailures.asking(rules, use)
                                + ", such as \"accounts\": [\"client:ci\"], or record each approver's operating system account"));
    }

    /** Whoever uses a listed account can ask under the shared PIN, and may be an approver. */
    private static boolean admitsOnlyNames(PolicyRule rule) {
        return !rule.accounts().isEmpty() && rule.accounts().stream().noneMatch(Accounts::isAccount);
    }
}
