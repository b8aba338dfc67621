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
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.text.Glob;
import org.jspecify.annotations.Nullable;

/**
 * The parsed policy of a token (docs/spec/policy.md).
 *
 * @param format the version of the format, from 1 to 3
 * @param version the policy's own version number, which must be higher than that of the policy that it replaces
 * @param allowsByDefault whether an operation that no rule covers is allowed
 * @param administration the approval that administrative acts need, such as changes of the policy, the approvers or
 *     tags
 * @param administered the optional administrative operations that also need that approval
 * @param rules the rules, in the order of the document
 * @param lifecycle the rules for how long keys stay in each state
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

    /** The prefix by which an entry in {@code accounts} names a group of people. */
    public static final String GROUP = "group:";

    /**
     * Whether the text has format 1, which a token keeps from before its migration and takes no more. It means the same
     * as the other formats, but under release 1 the token's PINs and logins could be rolled back unnoticed.
     */
    public boolean isOutdated() {
        return format == 1;
    }

    /** Refuses a policy that {@linkplain #isOutdated is outdated}, as a token's next one. */
    public void requireCurrent() {
        if (isOutdated()) {
            throw Fault.ARGUMENTS_BAD.because("a token takes no policy with \"ferrohsm-policy\": 1, which left"
                    + " administration to single people: convert the file with `ferrohsm policy upgrade FILE`");
        }
    }

    /** Returns the operations that the administration's {@code except} lists. */
    public List<GovernedOperation> excepted() {
        return Stream.of(GovernedOperation.values())
                .filter(GovernedOperation::isOptionalAdministration)
                .filter(operation -> operation != GovernedOperation.BACKUP && !administered.contains(operation))
                .toList();
    }

    /**
     * Decides on a call. Every rule that covers one of the call's operations must be satisfied, so the strictest wins.
     *
     * @param asks the operations that the call performs, each with its key
     * @param mechanism the CKM_* value; null if there is none
     * @param requester who asks
     * @param isInGroup tests whether the requester has logged in as a person in a given group
     * @param now the time by the wall clock
     */
    public Decision decide(
            List<Ask> asks, @Nullable Long mechanism, RequesterId requester, Predicate<String> isInGroup, Instant now) {
        for (Ask ask : asks) {
            if (ask.operation().isOptionalAdministration() && !administered.contains(ask.operation())) {
                return new Decision.Allow("the policy's administration leaves it free", List.of());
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

    /** Decides on a call of a requester who is in no group, such as a client. */
    public Decision decide(List<Ask> asks, @Nullable Long mechanism, RequesterId requester, Instant now) {
        return decide(asks, mechanism, requester, group -> false, now);
    }

    /**
     * Whether a rule's {@code accounts} admits a requester. Before format 3, entries are compared literally and not
     * read as groups or patterns, because that is how the policy's approvers understood them.
     */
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

    /**
     * Returns why a client can never perform an operation with a key, whatever the mechanism and the time. It is empty
     * if the client can.
     */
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

    /** Returns the groups of people that the policy names, in quorums or in {@code accounts}. */
    public Set<String> groups() {
        Set<String> groups = new TreeSet<>();
        quorums().keySet().forEach(quorum -> groups.addAll(quorum.counts().keySet()));
        if (format >= WITH_GROUPS) {
            rules.forEach(rule -> groups.addAll(rule.groups()));
        }
        return groups;
    }

    /** Tightens a decision for a key that is out of use: the administration quorum must approve as well. */
    public Decision forRecovery(Decision ordinary) {
        return ordinary.withAdministration(administration, "the key is out of use, so the policy's own quorum decides");
    }

    /** Returns the SHA-256 of each module, with the first rule that names it. */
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

    /** Returns every tag that a rule or a lifecycle rule mentions. */
    public Set<String> tags() {
        Set<String> tags = new TreeSet<>();
        rules.forEach(rule -> tags.addAll(rule.keys().tags()));
        lifecycle.forEach(rule -> tags.addAll(rule.tags()));
        return tags;
    }

    /** Whether a rule, rather than the default, decides on an operation with a key. */
    public boolean covers(GovernedOperation operation, KeyFacts key) {
        return rules.stream().anyMatch(rule -> rule.covers(operation, key));
    }

    /**
     * Combines all approvals that the rules for an operation with a key can demand, including those that their modules
     * can ask for.
     */
    public Optional<ApprovalTerms> approvalFor(GovernedOperation operation, KeyFacts key) {
        return rules.stream()
                .filter(rule -> rule.covers(operation, key))
                .flatMap(PolicyRule::possibleApprovals)
                .reduce(ApprovalTerms::and);
    }

    /** Whether a rule for signing with this key lets the caller fetch an approved signature again. */
    public boolean mayKeepSignatures(KeyFacts key) {
        return rules.stream().anyMatch(rule -> rule.keepsSignatures() && rule.covers(GovernedOperation.SIGN, key));
    }

    /** Whether a rule demands approval of an operation with a key, whatever a module answers. */
    public boolean alwaysAsks(GovernedOperation operation, KeyFacts key) {
        return rules.stream().anyMatch(rule -> rule.covers(operation, key) && rule.approval() != null);
    }

    /** Returns hypothetical keys that represent all keys which the rules with approvals select. */
    public Stream<KeyFacts> examplesUnderQuorum() {
        return rules.stream()
                .filter(rule -> rule.approval() != null)
                .flatMap(rule -> rule.keys().examples())
                .distinct();
    }

    /**
     * Whether a single account can perform an operation with a key without approval. A key with tags can be exported
     * only if a rule covers its export.
     */
    public boolean leavesOpen(GovernedOperation operation, KeyFacts key) {
        return unknownTags(key).isEmpty()
                && MatchingRules.of(this, key).leavesOpen(operation)
                && (operation != GovernedOperation.EXPORT || key.tags().isEmpty() || covers(operation, key));
    }

    /**
     * Returns which of signing, decrypting, decapsulating and deriving the policy allows with a key without approval.
     * The key's own usage attributes are ignored.
     */
    public Stream<GovernedOperation> openUses(KeyFacts key) {
        return Stream.of(
                        GovernedOperation.SIGN,
                        GovernedOperation.DECRYPT,
                        GovernedOperation.DECAPSULATE,
                        GovernedOperation.DERIVE)
                .filter(use -> leavesOpen(use, key));
    }

    /** Whether each single use of a key needs its own approval, rather than an activation that covers several uses. */
    public boolean asksEachTime(GovernedOperation operation, KeyFacts key) {
        return alwaysAsks(operation, key)
                && approvalFor(operation, key).orElseThrow().activationUses() == null;
    }

    /**
     * Whether the administration quorum must approve every change of this private or secret key, and every stored copy
     * that is made of it.
     */
    public boolean administersChangesOf(KeyFacts key) {
        return (key.objectClass() == Cko.CKO_PRIVATE_KEY || key.objectClass() == Cko.CKO_SECRET_KEY)
                && administersUsesOf(key);
    }

    /**
     * Whether the administration quorum must also approve changes to the public keys and the OpenPGP primary keys that
     * belong to protected keys.
     */
    public boolean locksParts() {
        return protectsNames() && administered.contains(GovernedOperation.ATTRIBUTES);
    }

    /** Whether the administration quorum must approve a change of a key's permitted uses or dates. */
    public boolean administersUsesOf(KeyFacts key) {
        return administered.contains(GovernedOperation.ATTRIBUTES)
                && rules.stream()
                        .anyMatch(rule -> rule.possibleApprovals().findAny().isPresent()
                                && rule.keys().fits(key));
    }

    /**
     * Whether a key is protected, which means that a quorum guards its name and its CKA_ID (docs/spec/named-keys.md).
     */
    public boolean protects(KeyFacts key) {
        return protecting().anyMatch(rule -> rule.keys().fits(key));
    }

    /**
     * Returns the names of the rules that protect a key and require it to be clean (docs/spec/policy.md, "Clean keys").
     */
    public Set<String> rulesNeedingClean(KeyFacts key) {
        return protecting()
                .filter(rule -> rule.keys().fits(key))
                .map(PolicyRule::name)
                .collect(Collectors.toUnmodifiableSet());
    }

    /** Finds a rule that restricts the use of a key but does not select its copy. */
    public Optional<PolicyRule> ruleEscapedBy(KeyFacts copy, KeyFacts key) {
        return rules.stream()
                .filter(rule -> rule.restrictsUse()
                        && rule.keys().fits(key)
                        && !rule.keys().fits(copy))
                .findFirst();
    }

    /** Whether any rule {@linkplain #protects protects} keys. Only a clean key comes under such a rule. */
    public boolean protectsNames() {
        return protecting().findAny().isPresent();
    }

    /**
     * Finds a rule that protects a name by listing it as a label, whether or not a key has ever had that name.
     *
     * <p>The result is empty if one of those rules asks for approval of a use and requires no tag, because no key with
     * that name could then escape the approval.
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

    /**
     * Returns the rules that protect their keys' names: those that can ask for approval. A rule that covers only
     * destroying, exporting or fetching counts only if the administration quorum approves changes of attributes.
     */
    private Stream<PolicyRule> protecting() {
        return rules.stream()
                .filter(rule -> rule.possibleApprovals().findAny().isPresent())
                .filter(rule -> administered.contains(GovernedOperation.ATTRIBUTES) || coversUse(rule));
    }

    private static boolean coversUse(PolicyRule rule) {
        return !EnumSet.of(GovernedOperation.DESTROY, GovernedOperation.EXPORT, GovernedOperation.FETCH)
                .containsAll(rule.operations());
    }

    /**
     * Whether any rule can ask for approval. Only the keys of such a policy get a verdict on their protection
     * (docs/reference/protection.md).
     */
    public boolean hasQuorum() {
        return rules.stream().flatMap(PolicyRule::possibleApprovals).findAny().isPresent();
    }

    /** Returns warnings about gaps in a policy whose rules ask for no approval, each with its remedy. */
    public List<String> warnings() {
        boolean keepsKeys =
                rules.stream().anyMatch(rule -> rule.deny() && rule.operations().contains(GovernedOperation.DESTROY));
        return keepsKeys && !hasQuorum() && !administered.contains(GovernedOperation.INITIALISE)
                ? List.of("the SO alone can erase the token, whatever the rules for \"destroy\" say: "
                        + howToAdminister(GovernedOperation.INITIALISE))
                : List.of();
    }

    /** Describes the edit of the policy that makes an operation need the approval of the administration quorum. */
    public String howToAdminister(GovernedOperation operation) {
        return "remove \"" + operation + "\" from the \"except\" of \"administration\"";
    }

    /**
     * Returns the key's tags that no rule mentions. Such a key cannot be used, so that dropping a tag from the policy
     * does not leave its keys unrestricted.
     */
    private Set<String> unknownTags(KeyFacts key) {
        Set<String> unknown = new HashSet<>(key.tags());
        rules.forEach(rule -> unknown.removeAll(rule.keys().tags()));
        lifecycle.forEach(rule -> unknown.removeAll(rule.tags()));
        return unknown;
    }

    /**
     * Returns the names of the rules that select a key. Callers compare them before and after a change, to detect that
     * the key would escape a rule.
     */
    public Set<String> rulesFor(KeyFacts key) {
        return rules.stream()
                .filter(rule -> rule.keys().fits(key))
                .map(PolicyRule::name)
                .collect(Collectors.toUnmodifiableSet());
    }

    /**
     * Returns every quorum that the policy asks for. The value says whether passkeys count in all uses of that quorum.
     */
    public Map<Quorum, Boolean> quorums() {
        Map<Quorum, Boolean> all = new LinkedHashMap<>();
        all.put(administration.quorum(), false);
        for (ApprovalTerms terms :
                rules.stream().flatMap(PolicyRule::possibleApprovals).toList()) {
            // With break-glass terms, this quorum also reviews each emergency use, and reviews need key files.
            all.merge(terms.quorum(), terms.passkeys() && terms.breakGlass() == null, Boolean::logicalAnd);
            BreakGlass glass = terms.breakGlass();
            if (glass != null) {
                all.put(glass.quorum(), false);
            }
        }
        return all;
    }

    /** Returns the name of every mechanism that a rule lists. */
    public Set<String> mechanisms() {
        return rules.stream().flatMap(rule -> rule.mechanisms().stream()).collect(Collectors.toUnmodifiableSet());
    }
}
