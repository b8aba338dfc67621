// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.governance.policy;

import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.ferrohsm.audit.record.RequesterId;
import org.ferrohsm.core.ck.Ckm;
import org.jspecify.annotations.Nullable;

/**
 * One rule of a policy: the keys and operations that it covers, and the conditions on which it allows them.
 *
 * @param name the rule's name, unique in the policy
 * @param line the line on which the rule begins in the document, counted from 1
 * @param keys the keys that it selects
 * @param operations the operations that it covers
 * @param deny whether it forbids those operations outright
 * @param mechanisms the names of the allowed CKM_* mechanisms; empty for any
 * @param formats the formats that the keys may sign; empty if the rule does not say
 * @param accounts who may ask, by account or by name; empty for anybody
 * @param times when the operations are allowed; empty for always
 * @param limits the limits on the number of uses
 * @param approval the approval that the operations need; null if they need none
 * @param module the module that decides on each call; null if there is none
 */
public record PolicyRule(
        String name,
        int line,
        KeyMatch keys,
        Set<GovernedOperation> operations,
        boolean deny,
        Set<String> mechanisms,
        Set<SignedFormat> formats,
        Set<String> accounts,
        List<TimeWindow> times,
        List<UseLimit> limits,
        @Nullable ApprovalTerms approval,
        @Nullable RuleModule module) {

    /** Returns the label patterns by which the rule selects keys; empty if it has none. */
    public List<String> labels() {
        return keys.labels();
    }

    /** Returns the groups of people that the rule's {@code accounts} names. */
    public List<String> groups() {
        return accounts.stream()
                .filter(word -> word.startsWith(PolicyDocument.GROUP))
                .map(word -> word.substring(PolicyDocument.GROUP.length()))
                .toList();
    }

    /** Returns the names of clients, and the patterns for such names, in the rule's {@code accounts}. */
    public List<String> clients() {
        return accounts.stream()
                .flatMap(word -> RequesterId.clientOf(word).stream())
                .toList();
    }

    /** Names the rule for messages, such as {@code rule "release" (line 7)}. */
    public String named() {
        return "rule \"" + name + "\" (line " + line + ")";
    }

    /** Returns the approval that the rule always demands, and the approval that its module can ask for. */
    Stream<ApprovalTerms> possibleApprovals() {
        return Stream.concat(Stream.ofNullable(approval), Stream.ofNullable(module == null ? null : module.approval()));
    }

    /**
     * Whether the rule lets a caller fetch an approved signature again. Another rule for the same call can still
     * prevent that.
     */
    boolean keepsSignatures() {
        return possibleApprovals().anyMatch(ApprovalTerms::keepsSignature);
    }

    /** Whether the rule can refuse, count or delay an operation other than the destruction of its keys. */
    boolean restrictsUse() {
        return !operations.equals(Set.of(GovernedOperation.DESTROY))
                && (deny
                        || approval != null
                        || module != null
                        || !Stream.of(mechanisms, formats, accounts, times, limits)
                                .allMatch(Collection::isEmpty));
    }

    public boolean covers(GovernedOperation operation, KeyFacts key) {
        return operations.contains(operation) && keys.fits(key);
    }

    /**
     * Returns why the rule refuses a call that it covers, or empty if it does not. {@code isAdmitted} is the result of
     * {@link PolicyDocument#admits}.
     */
    Optional<String> objection(@Nullable Long mechanism, RequesterId requester, boolean isAdmitted, Instant now) {
        if (deny) {
            return Optional.of("it is forbidden");
        }
        if (!mechanisms.isEmpty() && (mechanism == null || !mechanisms.contains(Ckm.name(mechanism)))) {
            return Optional.of((mechanism == null ? "no mechanism" : Ckm.name(mechanism)) + " is not among "
                    + String.join(", ", mechanisms));
        }
        if (!isAdmitted) {
            return Optional.of(requester + " is not among " + String.join(", ", accounts));
        }
        if (!times.isEmpty() && times.stream().noneMatch(window -> window.contains(now))) {
            return Optional.of("it is not allowed at this time");
        }
        return Optional.empty();
    }
}
