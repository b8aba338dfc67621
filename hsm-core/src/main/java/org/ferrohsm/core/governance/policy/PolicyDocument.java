// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.governance.policy;

import java.time.Instant;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.ferrohsm.audit.record.RequesterId;
import org.ferrohsm.core.attribute.AttributeSet;
import org.ferrohsm.core.ck.Cko;
import org.ferrohsm.core.text.Glob;
import org.jspecify.annotations.Nullable;

/**
 * The policy of a token (docs/spec/policy.md).
 *
 * @param format the version of the format, from 1 to 3
 * @param version its number, higher than that of the one before
 * @param allowsByDefault whether what no rule covers may happen
 * @param administration by whom it is approved that policy, approvers or tags change
 * @param administered what else takes that approval
 * @param rules in the order of the document
 * @param lifecycle how long keys stay in each state
 */
public record PolicyDocument(
        int format,
        long version,
        boolean allowsByDefault,
        ApprovalTerms administration,
        Set<GovernedOperation> administered,
        List<PolicyRule> rules,
        List<LifecycleRule> lifecycle) {

    /** The first format in which {@code accounts} can name groups of people and of clients. */
    public static final int WITH_GROUPS = 3;

    /** How {@code accounts} names the people of a group, before the group's name. */
    public static final String GROUP = "group:";

    /** Whether it has format 2 or later, in which every administrative act needs the quorum unless the policy excepts it. */
    public boolean administersEverything() {
        return format >= 2;
    }

    /** What its {@code except} names. Empty for format 1, which lists what is administered. */
    public List<GovernedOperation> excepted() {
        return Stream.of(GovernedOperation.values())
                .filter(operation -> administersEverything() && operation.isOptionalAdministration())
                .filter(operation -> operation != GovernedOperation.BACKUP && !administered.contains(operation))
                .toList();
    }

    /**
     * What is said of a call. Every rule that covers something that it does must be satisfied: the strictest wins.
     *
     * @param asks what happens to which key
     * @param mechanism CKM_*, null where there is none
     * @param requester who asks
     * @param isInGroup whether the requester has logged in as a person of this group
     * @param now by the wall clock
     */
    public Decision decide(
            List<Ask> asks, @Nullable Long mechanism, RequesterId requester, Predicate<String> isInGroup, Instant now) {
        for (Ask ask : asks) {
            if (ask.operation().isOptionalAdministration() && !administered.contains(ask.operation())) {
                return new Decision.Allow(
                        administersEverything()
                                ? "the policy's administration leaves it free"
                                : "the policy's administration does not name it",
                        List.of());
            }
            if (ask.operation().isAdministration() || ask.operation().isOptionalAdministration()) {
                return new Decision.NeedsApproval("the policy's own quorum decides", List.of(), administration);
            }
            Set<String> unknown = unknownTags(ask.key());
            if (!unknown.isEmpty()) {
                return new Decision.Deny("no rule mentions the key's tag " + String.join(", ", unknown));
            }
        }
        return new Judgement(this, mechanism, requester, isInGroup, now).of(asks);
    }

    /** The same for a client, or for anybody else who is in no group. */
    public Decision decide(List<Ask> asks, @Nullable Long mechanism, RequesterId requester, Instant now) {
        return decide(asks, mechanism, requester, group -> false, now);
    }

    /** Whether a rule's {@code accounts} lets somebody ask. Earlier formats take every word as it is, as their approvers did. */
    public boolean admits(PolicyRule rule, RequesterId requester, Predicate<String> isInGroup) {
        if (rule.accounts().isEmpty() || requester.isAmong(rule.accounts())) {
            return true;
        }
        return format >= WITH_GROUPS
                && (rule.groups().stream().anyMatch(isInGroup)
                        || RequesterId.clientOf(requester.account())
                                .filter(client -> Glob.matchesAny(rule.clients(), client))
                                .isPresent());
    }

    /** Why a client can never do an operation with a key, whatever the mechanism and the time; empty if it can. */
    public Optional<String> bars(RequesterId client, GovernedOperation operation, KeyFacts key) {
        if (!allowsByDefault && !covers(operation, key)) {
            return Optional.of("no rule covers that, and the default is to deny");
        }
        return rules.stream()
                .filter(rule -> rule.covers(operation, key) && (rule.deny() || !admits(rule, client, group -> false)))
                .findFirst()
                .map(rule -> "the " + rule.named()
                        + (rule.deny() ? " forbids it" : " lacks " + client.account() + " in its \"accounts\""));
    }

    /** The groups of people that it names, as voters or as those who can ask. */
    public Set<String> groups() {
        Set<String> groups = new TreeSet<>();
        quorums().keySet().forEach(quorum -> groups.addAll(quorum.counts().keySet()));
        if (format >= WITH_GROUPS) {
            rules.forEach(rule -> groups.addAll(rule.groups()));
        }
        return groups;
    }

    /** The decision for a key that is out of use: the administration must approve as well. */
    public Decision forRecovery(Decision ordinary) {
        return ordinary.withAdministration(administration, "the key is out of use, so the policy's own quorum decides");
    }

    /** The SHA-256 of each module, with the first rule that names it. */
    public Map<String, PolicyRule> modules() {
        Map<String, PolicyRule> modules = new LinkedHashMap<>();
        for (PolicyRule rule : rules) {
            RuleModule module = rule.module();
            if (module != null) {
                modules.putIfAbsent(module.sha256(), rule);
            }
        }
        return modules;
    }

    /** All lifecycle rules that cover a key, combined. */
    public LifecycleRule lifecycleOf(AttributeSet key) {
        return LifecycleRule.of(lifecycle, key);
    }

    /** Every tag that a rule mentions. */
    public Set<String> tags() {
        Set<String> tags = new TreeSet<>();
        rules.forEach(rule -> tags.addAll(rule.keys().tags()));
        lifecycle.forEach(rule -> tags.addAll(rule.tags()));
        return tags;
    }

    /** Whether a rule, and not just the default, says something about an operation with a key. */
    public boolean covers(GovernedOperation operation, KeyFacts key) {
        return rules.stream().anyMatch(rule -> rule.covers(operation, key));
    }

    /** What the rules that cover an operation with a key can ask of approvers, all together. */
    public Optional<ApprovalTerms> approvalFor(GovernedOperation operation, KeyFacts key) {
        return rules.stream()
                .filter(rule -> rule.covers(operation, key))
                .flatMap(PolicyRule::possibleApprovals)
                .reduce(ApprovalTerms::and);
    }

    /** Whether the decision on a signature with a key can let its caller fetch it again. */
    public boolean mayKeepSignatures(KeyFacts key) {
        return rules.stream().anyMatch(rule -> rule.keepsSignatures() && rule.covers(GovernedOperation.SIGN, key));
    }

    /** Whether a rule asks for approval of an operation with a key, whatever a module says. */
    public boolean alwaysAsks(GovernedOperation operation, KeyFacts key) {
        return rules.stream().anyMatch(rule -> rule.covers(operation, key) && rule.approval() != null);
    }

    /** Keys that stand for all that the rules with approvals select. */
    public Stream<KeyFacts> examplesUnderQuorum() {
        return rules.stream()
                .filter(rule -> rule.approval() != null)
                .flatMap(rule -> rule.keys().examples())
                .distinct();
    }

    /** Whether one account can do an operation with a key, and nobody is asked. A key with tags is exported only if a rule says so. */
    public boolean leavesOpen(GovernedOperation operation, KeyFacts key) {
        return unknownTags(key).isEmpty()
                && MatchingRules.of(this, key).leavesOpen(operation)
                && (operation != GovernedOperation.EXPORT || key.tags().isEmpty() || covers(operation, key));
    }

    /** The ways to sign or decrypt that it leaves open for a key, whether or not the key's attributes permit them. */
    public Stream<GovernedOperation> openUses(KeyFacts key) {
        return Stream.of(
                        GovernedOperation.SIGN,
                        GovernedOperation.DECRYPT,
                        GovernedOperation.DECAPSULATE,
                        GovernedOperation.DERIVE)
                .filter(use -> leavesOpen(use, key));
    }

    /** Whether approvers decide on each single use of a key, and not on an activation. */
    public boolean asksEachTime(GovernedOperation operation, KeyFacts key) {
        return alwaysAsks(operation, key)
                && approvalFor(operation, key).orElseThrow().activationUses() == null;
    }

    /** Whether every change of a private or secret key needs the administration's approval, and so does a stored copy. */
    public boolean administersChangesOf(KeyFacts key) {
        return administersEverything()
                && (key.objectClass() == Cko.CKO_PRIVATE_KEY || key.objectClass() == Cko.CKO_SECRET_KEY)
                && administersUsesOf(key);
    }

    /** Whether it protects keys, and a change of their public keys and OpenPGP primary keys needs the administration's approval. */
    public boolean locksParts() {
        return takesOnlyCleanKeys() && administered.contains(GovernedOperation.ATTRIBUTES);
    }

    /** Whether changing a key's uses or dates needs the administration's approval. */
    public boolean administersUsesOf(KeyFacts key) {
        return administered.contains(GovernedOperation.ATTRIBUTES)
                && rules.stream()
                        .anyMatch(rule -> rule.possibleApprovals().findAny().isPresent()
                                && rule.keys().fits(key));
    }

    /** Whether a quorum guards a key's name and CKA_ID (docs/spec/named-keys.md). */
    public boolean protects(KeyFacts key) {
        return protecting().anyMatch(rule -> rule.keys().fits(key));
    }

    /** Whether it has format 2 and protects keys. */
    public boolean takesOnlyCleanKeys() {
        return administersEverything() && protectsNames();
    }

    /** The names of the rules that protect a key, and take only clean ones. There are none in format 1. */
    public Set<String> rulesNeedingClean(KeyFacts key) {
        return protecting()
                .filter(rule -> administersEverything() && rule.keys().fits(key))
                .map(PolicyRule::name)
                .collect(Collectors.toUnmodifiableSet());
    }

    /** A rule that restricts the use of a key, and does not cover its copy. */
    public Optional<PolicyRule> ruleEscapedBy(KeyFacts copy, KeyFacts key) {
        return rules.stream()
                .filter(rule -> rule.restrictsUse()
                        && rule.keys().fits(key)
                        && !rule.keys().fits(copy))
                .findFirst();
    }

    /** Whether it protects any key. */
    public boolean protectsNames() {
        return protecting().findAny().isPresent();
    }

    /**
     * A rule that protects a name by listing it, whether or not a key has ever had it. There is none if a rule for the label asks for
     * approval of a use, since no key under it could then escape that.
     */
    public Optional<PolicyRule> ruleNaming(String name) {
        List<PolicyRule> listing = protecting()
                .filter(rule -> name.indexOf('*') < 0 && rule.keys().labels().contains(name))
                .toList();
        return listing.stream()
                        .anyMatch(rule -> coversUse(rule) && rule.keys().tags().isEmpty())
                ? Optional.empty()
                : listing.stream().findFirst();
    }

    /** A quorum that only keeps a key from being lost leaves its name alone, unless the policy administers attributes. */
    private Stream<PolicyRule> protecting() {
        return rules.stream()
                .filter(rule -> rule.possibleApprovals().findAny().isPresent())
                .filter(rule -> administered.contains(GovernedOperation.ATTRIBUTES) || coversUse(rule));
    }

    private static boolean coversUse(PolicyRule rule) {
        return !EnumSet.of(GovernedOperation.DESTROY, GovernedOperation.EXPORT, GovernedOperation.FETCH)
                .containsAll(rule.operations());
    }

    /** Whether a rule can ask for approvals. The keys of such a policy get a verdict (docs/reference/protection.md). */
    public boolean hasQuorum() {
        return rules.stream().flatMap(PolicyRule::possibleApprovals).findAny().isPresent();
    }

    /** What a policy without such a rule leaves open, each with its remedy. */
    public List<String> warnings() {
        boolean keepsKeys =
                rules.stream().anyMatch(rule -> rule.deny() && rule.operations().contains(GovernedOperation.DESTROY));
        return keepsKeys && !hasQuorum() && !administered.contains(GovernedOperation.INITIALISE)
                ? List.of("the SO alone can erase the token, whatever the rules for \"destroy\" say: "
                        + howToAdminister(GovernedOperation.INITIALISE))
                : List.of();
    }

    /** The edit by which an operation that is free comes to need the administration's approval. */
    public String howToAdminister(GovernedOperation operation) {
        return administersEverything()
                ? "remove \"" + operation + "\" from the \"except\" of \"administration\""
                : "add \"" + operation + "\" to the \"operations\" of \"administration\"";
    }

    /** Tags that no rule names: a policy that has lost a tag must not let go of its keys. */
    private Set<String> unknownTags(KeyFacts key) {
        Set<String> unknown = new HashSet<>(key.tags());
        rules.forEach(rule -> unknown.removeAll(rule.keys().tags()));
        lifecycle.forEach(rule -> unknown.removeAll(rule.tags()));
        return unknown;
    }

    /** The names of the rules whose keys a key is among, by which a change is measured that would take it away from one. */
    public Set<String> rulesFor(KeyFacts key) {
        return rules.stream()
                .filter(rule -> rule.keys().fits(key))
                .map(PolicyRule::name)
                .collect(Collectors.toUnmodifiableSet());
    }

    /** Every quorum that the policy asks for, and whether passkeys count wherever it does. */
    public Map<Quorum, Boolean> quorums() {
        Map<Quorum, Boolean> all = new LinkedHashMap<>();
        all.put(administration.quorum(), false);
        for (ApprovalTerms terms :
                rules.stream().flatMap(PolicyRule::possibleApprovals).toList()) {
            // After an emergency, this quorum reviews it with key files.
            all.merge(terms.quorum(), terms.passkeys() && terms.breakGlass() == null, Boolean::logicalAnd);
            BreakGlass glass = terms.breakGlass();
            if (glass != null) {
                all.put(glass.quorum(), false);
            }
        }
        return all;
    }

    /** Every mechanism that the policy names. */
    public Set<String> mechanisms() {
        return rules.stream().flatMap(rule -> rule.mechanisms().stream()).collect(Collectors.toUnmodifiableSet());
    }
}
