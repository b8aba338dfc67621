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
 * One rule: what it is about, and on what conditions it lets that happen.
 *
 * @param name its name, unique in the policy
 * @param line where it begins in the document, from 1
 * @param keys which keys
 * @param operations which operations
 * @param deny whether it forbids them outright
 * @param mechanisms CKM_* by name; empty for any
 * @param formats what the keys may sign; empty if the rule does not say
 * @param accounts who may ask, by account or by name; empty for anybody
 * @param times when; empty for always
 * @param limits how often
 * @param approval by whom it must be approved, null for nobody
 * @param module the program that is asked about each call, null if there is none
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

    /** The patterns of labels that it is limited to; empty if it has none. */
    public List<String> labels() {
        return keys.labels();
    }

    /** The groups of people in its {@code accounts}. */
    public List<String> groups() {
        return accounts.stream()
                .filter(word -> word.startsWith(PolicyDocument.GROUP))
                .map(word -> word.substring(PolicyDocument.GROUP.length()))
                .toList();
    }

    /** The names of the clients in its {@code accounts}, and the patterns for them. */
    public List<String> clients() {
        return accounts.stream()
                .flatMap(word -> RequesterId.clientOf(word).stream())
                .toList();
    }

    /** E.g. {@code rule "release" (line 7)}. */
    public String named() {
        return "rule \"" + name + "\" (line " + line + ")";
    }

    /** What it asks of approvers always, and what its module can ask. */
    Stream<ApprovalTerms> possibleApprovals() {
        return Stream.concat(Stream.ofNullable(approval), Stream.ofNullable(module == null ? null : module.approval()));
    }

    /** Whether it lets a caller fetch an approved signature again, unless another rule does not. */
    boolean keepsSignatures() {
        return possibleApprovals().anyMatch(ApprovalTerms::keepsSignature);
    }

    /** Whether it can refuse, count or delay something other than the destruction of its keys. */
    boolean restrictsUse() {
        return !operations.equals(Set.of(GovernedOperation.DESTROY))
                && (deny
                        || approval != null
                        || module != null
                        || !Stream.of(mechanisms, accounts, times, limits).allMatch(Collection::isEmpty));
    }

    public boolean covers(GovernedOperation operation, KeyFacts key) {
        return operations.contains(operation) && keys.fits(key);
    }

    /** Why it forbids what it covers, empty if it does not. {@code isAdmitted} is from {@link PolicyDocument#admits}. */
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
