// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.governance;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.ferrohsm.audit.record.AuditAction;
import org.ferrohsm.audit.record.AuditEvent;
import org.ferrohsm.core.admin.ClientOperations.Client;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.governance.approval.ClosingReason;
import org.ferrohsm.core.governance.approval.Digests;
import org.ferrohsm.core.governance.approval.Request;
import org.ferrohsm.core.governance.approval.RequestRecord;
import org.ferrohsm.core.governance.approval.RequestState;
import org.ferrohsm.core.governance.approval.Verdict;
import org.ferrohsm.core.governance.approval.Vote;
import org.ferrohsm.core.governance.change.ChangeText;
import org.ferrohsm.core.governance.change.PastChange;
import org.ferrohsm.core.governance.ledger.GovernanceState;
import org.ferrohsm.core.governance.module.ModuleCode;
import org.ferrohsm.core.governance.people.Approver;
import org.ferrohsm.core.governance.people.Passkey;
import org.ferrohsm.core.governance.people.People;
import org.ferrohsm.core.governance.policy.FetchRules;
import org.ferrohsm.core.governance.policy.GovernedOperation;
import org.ferrohsm.core.governance.policy.PolicyDocument;
import org.ferrohsm.core.governance.policy.PolicyReader;
import org.ferrohsm.core.governance.policy.Quorum;
import org.ferrohsm.store.api.ReserveUse;
import org.ferrohsm.store.api.StoreReader;
import org.ferrohsm.store.api.StoreWriter;

/**
 * Changes a token's policy and approvers, and takes votes on its requests. Until the first policy is in force,
 * approvers are enrolled without votes. From then on, the policy's administration quorum approves every change.
 */
public final class Administration {
    private static final String PEOPLE_PURPOSE = "ferrohsm-people-v1";

    private final Governance governance;

    public Administration(Governance governance) {
        this.governance = governance;
    }

    /**
     * Puts a policy in force once the administration quorum of the current policy has approved it. A token's first
     * policy is approved by its own administration quorum.
     *
     * @param clients the token's clients, so that approvers learn which of them lose access to keys
     * @param check runs in the transaction that puts the policy in force
     * @throws HsmException ARGUMENTS_BAD if this token cannot have the policy; FUNCTION_REJECTED until it is approved
     */
    public void apply(
            UUID token,
            Requester requester,
            byte[] text,
            List<ModuleCode> modules,
            List<Client> clients,
            Consumer<StoreReader> check) {
        PolicyDocument policy = PolicyReader.read(text);
        governance.modules().check(token, policy, modules);
        change(token, (tx, state) -> {
            People people = Governance.people(tx, state);
            Optional<ActivePolicy> present = Governance.policy(tx, state);
            present.ifPresent(before -> requireNewer(policy, before.policy()));
            requireReachable(policy, people);
            ActivePolicy deciding =
                    present.orElseGet(() -> new ActivePolicy(policy, text, Digests.ofPolicy(text), people));
            GovernedAction governedAction = action(
                    token,
                    requester,
                    AuditAction.POLICY_CHANGE,
                    GovernedOperation.POLICY,
                    FirstPolicy.describe(
                            Grants.after(
                                    "put version " + policy.version() + " of the policy in force",
                                    Stream.of(
                                                    governance.loginsToReview(token, present),
                                                    PolicyEffects.of(present, policy, people),
                                                    FetchRules.losses(
                                                            present.map(ActivePolicy::policy), policy, clients))
                                            .flatMap(List::stream)
                                            .toList(),
                                    List.of()),
                            governance.slots(),
                            tx,
                            state));
            ChangeText change = ChangeText.ofPolicy(present.map(ActivePolicy::text), text);
            byte[] digest = Digests.ofPolicy(text);
            Optional<RequestRecord> request = governance.requestStore().open(tx, state, governedAction.subject(digest));
            Optional<HsmException> refusal = governance.perform(tx, state, deciding, governedAction, digest, now -> {
                check.accept(now);
                ChangeRows.made(now, state, requester, request, change);
                Modules.put(now, state, policy, modules);
                return putPolicy(now, state, governedAction, text);
            });
            refusal.ifPresent(waiting -> ChangeRows.keep(tx, state, waiting, change));
            return refusal;
        });
    }

    /** Whether any token in the store has a policy. */
    public boolean hasAnyPolicy() {
        return governance.slots().tokens().anyMatch(token -> governance.activePolicy(token.id()) != null);
    }

    /** Refuses a policy whose version is not higher than that of the policy in force. */
    public static void requireNewer(PolicyDocument policy, PolicyDocument activePolicy) {
        if (policy.version() <= activePolicy.version()) {
            throw Fault.ARGUMENTS_BAD.because("the policy's version is " + policy.version() + ", and "
                    + activePolicy.version() + " is in force: use a higher version");
        }
    }

    /**
     * Stores a policy, and returns the audit records. It closes all open requests except reviews, and removes the kept
     * signatures.
     */
    List<AuditEvent.Builder> putPolicy(
            StoreWriter tx, GovernanceState state, GovernedAction governedAction, byte[] text) {
        List<AuditEvent.Builder> events = new ArrayList<>();
        PolicyDocument policy = PolicyReader.read(text);
        policy.requireCurrent();
        state.put(
                tx,
                state.policy(),
                text,
                ErasedTokens.hint(
                        governance.slots().initialisation(tx, state.token()).number()));
        for (RequestRecord open : governance.requestStore().all(tx, state)) {
            if (open.request().subject().operation() != GovernedOperation.REVIEW) {
                governance
                        .requestStore()
                        .end(tx, state, open, RequestState.Event.SUPERSESSION, ClosingReason.POLICY_CHANGED, events);
            }
        }
        KeptSignatures.removeAll(tx, state);
        events.add(governedAction
                .event(AuditAction.POLICY_CHANGE)
                .requestHash(Digests.ofPolicy(text))
                .detail("version", policy.version()));
        return events;
    }

    /**
     * Enrols or changes the keys of one person in a single change. If a policy is in force, that needs approval.
     *
     * @throws HsmException ARGUMENTS_BAD if a key is invalid or a quorum could no longer be met; FUNCTION_REJECTED
     *     until the change is approved
     */
    public void enroll(UUID token, Requester requester, List<Approver> keys) {
        people(
                token,
                requester,
                before -> {
                    People after = before;
                    for (Approver key : keys) {
                        after = after.plus(key);
                    }
                    return after;
                },
                before -> keys.stream().map(key -> enrolment(key, before)).collect(Collectors.joining("; ")),
                keys.stream().map(Approver::name).collect(Collectors.joining(" ")));
    }

    static String enrolment(Approver approver, People before) {
        return "enrol " + approver.name() + ", a key of " + approver.person() + ", in "
                + (approver.groups().isEmpty() ? "no group" : KeyWording.some(approver.groups()))
                + (approver.allow().isEmpty() ? "" : ", who is allowed " + KeyWording.some(approver.allow()))
                + (approver.accounts().isEmpty() ? "" : ", who asks as " + KeyWording.some(approver.accounts()))
                + droppedAccounts(approver, before) + ": " + Passkey.inWords(approver.key())
                + before.named(approver.name())
                        .map(old -> old.hasKey(approver.key())
                                ? ", in place of its present groups and rights"
                                : ", in place of " + old.person() + "'s " + Passkey.inWords(old.key())
                                        + ", which no longer counts")
                        .orElse("");
    }

    private static String droppedAccounts(Approver approver, People before) {
        List<String> dropped = before.named(approver.name()).stream()
                .flatMap(old -> old.accounts().stream())
                .filter(account -> !approver.accounts().contains(account))
                .sorted()
                .toList();
        return dropped.isEmpty() ? "" : ", who NO LONGER asks as " + KeyWording.some(dropped);
    }

    /**
     * Removes an approver's key. If a policy is in force, that needs approval.
     *
     * @throws HsmException ARGUMENTS_BAD if there is no such approver or a quorum could no longer be met;
     *     FUNCTION_REJECTED until it is approved
     */
    public void remove(UUID token, Requester requester, String name) {
        people(token, requester, before -> before.without(name), before -> "remove the approver " + name, name);
    }

    /** Removes all keys of a person, as {@link #remove} does for one key. */
    public void removePerson(UUID token, Requester requester, String person) {
        people(
                token,
                requester,
                before -> before.withoutPerson(person),
                before -> "remove " + person + " with all their keys",
                person);
    }

    private void people(
            UUID token,
            Requester requester,
            UnaryOperator<People> change,
            Function<People, String> words,
            String name) {
        change(token, (tx, state) -> {
            People before = Governance.people(tx, state);
            People after = change.apply(before);
            String what = words.apply(before);
            byte[] hash = digestOf(after);
            GovernedAction governedAction =
                    action(token, requester, AuditAction.PEOPLE_CHANGE, GovernedOperation.PEOPLE, what);
            Governance.Work work = now -> {
                Governance.putPeople(now, state, after);
                return new ArrayList<>(List.of(governedAction
                        .event(AuditAction.PEOPLE_CHANGE)
                        .requestHash(hash)
                        .detail("approver", name)
                        .detail("change", what)));
            };
            Optional<ActivePolicy> present = Governance.policy(tx, state);
            if (present.isEmpty()) {
                governance.ledger().save(tx, state, work.run(tx));
                return Optional.empty();
            }
            requireReachable(present.get().policy(), after);
            GovernedAction shown = governedAction;
            for (String effect : PolicyEffects.of(present, present.get().policy(), after)) {
                shown = shown.noting(effect);
            }
            Optional<HsmException> refusal = governance.perform(tx, state, present.get(), shown, hash, work);
            refusal.ifPresent(waiting -> RequestNotes.keepPeople(tx, state, waiting, after));
            return refusal;
        });
    }

    static byte[] digestOf(People people) {
        return digestOf(people.encode());
    }

    static byte[] digestOf(byte[] people) {
        return Digests.of(PEOPLE_PURPOSE, people);
    }

    /**
     * A change that runs in a transaction. It returns its refusal instead of throwing it, so that a new request is
     * committed first.
     */
    private interface Change {
        Optional<HsmException> make(StoreWriter tx, GovernanceState state);
    }

    private void change(UUID token, Change change) {
        governance
                .store()
                .write(tx -> change.make(tx, governance.ledger().readOrBegin(tx, token)))
                .ifPresent(refusal -> {
                    throw refusal;
                });
    }

    static void requireReachable(PolicyDocument policy, People people) {
        for (Map.Entry<Quorum, Boolean> each : policy.quorums().entrySet()) {
            Quorum quorum = each.getKey();
            if (!(each.getValue() ? people : people.withoutPasskeys()).canMeet(quorum)) {
                throw Fault.ARGUMENTS_BAD.because("there are not enough approvers for " + quorum
                        + (people.canMeet(quorum) ? ", where passkeys do not count" : "")
                        + ": enrol more first, or replace a key with `ferrohsm approver enroll NAME --public NEW.pub --group GROUPS --account ACCOUNTS`,"
                        + " and keep its present groups and accounts");
            }
        }
    }

    private static GovernedAction action(
            UUID token, Requester requester, AuditAction action, GovernedOperation operation, String description) {
        return GovernedAction.onToken(token, requester, action, operation, description);
    }

    /**
     * Casts a vote on an open request.
     *
     * @return the request's record, with the vote
     * @throws HsmException ARGUMENTS_BAD if there is no such request; FUNCTION_REJECTED, with the reason, if the vote
     *     does not count or the request has ended
     */
    public RequestRecord vote(UUID token, UUID request, Vote vote) {
        request(token, request)
                .filter(open -> open.state() == RequestState.PENDING)
                .map(open -> open.request().subject().operation())
                .filter(asked -> asked == GovernedOperation.PRUNE || asked == GovernedOperation.BACKUP)
                .ifPresent(asked -> governance.store().useReserve(ReserveUse.VOTE));
        List<HsmException> refusal = new ArrayList<>();
        RequestRecord after = governance.store().write(tx -> {
            GovernanceState state = governance.ledger().readOrBegin(tx, token);
            RequestRecord record = governance
                    .requestStore()
                    .find(tx, state, request)
                    .orElseThrow(() -> Fault.ARGUMENTS_BAD.because("there is no request " + request));
            List<AuditEvent.Builder> events = new ArrayList<>();
            if (record.isOverdue(state.now())) {
                governance.requestStore().expire(tx, state, record, events);
                governance.ledger().save(tx, state, events);
                refusal.add(Fault.FUNCTION_REJECTED.because("request " + request + " has expired"));
                return record;
            }
            requireNoVeto(tx, state, record.request(), vote);
            RequestRecord next =
                    governance.requestStore().vote(tx, state, voters(tx, state, record), record, vote, events);
            governance.ledger().save(tx, state, events);
            return next;
        });
        if (!refusal.isEmpty()) {
            throw refusal.get(0);
        }
        return after;
    }

    /**
     * Refuses a denial or a revocation by a person whose key the request only removes or replaces. Otherwise a stolen
     * key could block its own removal.
     */
    private static void requireNoVeto(StoreReader tx, GovernanceState state, Request request, Vote vote) {
        People people = Governance.people(tx, state);
        people.with(vote.key())
                .filter(voter -> vote.verdict() != Verdict.APPROVE)
                .filter(voter -> RequestNotes.peopleAfter(tx, state, request)
                        .map(people::onlyLosingKeysIn)
                        .orElse(Set.of())
                        .contains(voter.person()))
                .ifPresent(voter -> {
                    throw Fault.FUNCTION_REJECTED.because(
                            voter.name()
                                    + "'s vote does not count: an approver cannot deny or revoke a change that only removes or replaces their own key");
                });
    }

    /**
     * Closes a request on behalf of its requester. A review cannot be withdrawn, because it is a check on the
     * requester.
     */
    public void withdraw(UUID token, Requester requester, UUID request) {
        change(token, (tx, state) -> {
            RequestRecord record = governance
                    .requestStore()
                    .find(tx, state, request)
                    .filter(each -> !each.state().isOver())
                    .orElseThrow(() -> Fault.OPERATION_ACTIVE.because("the request is already closed"));
            if (record.request().subject().operation() == GovernedOperation.REVIEW) {
                throw Fault.ACTION_PROHIBITED.because("a review cannot be withdrawn: its approvers must decide it");
            }
            List<AuditEvent.Builder> events = new ArrayList<>();
            governance
                    .requestStore()
                    .end(tx, state, record, RequestState.Event.SUPERSESSION, "withdrawn by the requester", events);
            governance.ledger().save(tx, state, List.of(events.get(0).actor(requester.actor())));
            return Optional.empty();
        });
    }

    /**
     * Returns the open requests, oldest first. An overdue request is included with its stored state, until some change
     * records its expiry.
     */
    public List<RequestRecord> requests(UUID token) {
        return read(token, governance.requestStore()::all).orElse(List.of());
    }

    /** Finds a request by its id, whether it is open or has ended. */
    public Optional<RequestRecord> request(UUID token, UUID id) {
        return read(token, (tx, state) -> governance.requestStore().find(tx, state, id))
                .flatMap(found -> found);
    }

    /** Returns the token's enrolled approvers. */
    public People people(UUID token) {
        return read(token, Governance::people).orElse(People.NOBODY);
    }

    /**
     * Returns everybody whose vote can count. These are the enrolled approvers, except while a token without a policy
     * has an open request for a change: then they are the approvers that the change lists.
     */
    public People voters(UUID token) {
        return read(
                        token,
                        (tx, state) -> state.hint(state.policy()).isPresent()
                                ? Governance.people(tx, state)
                                : governance.requestStore().all(tx, state).stream()
                                        .filter(record ->
                                                record.request().subject().operation() == GovernedOperation.CHANGE
                                                        && !record.isOverdue(state.now()))
                                        .reduce((older, newer) -> newer)
                                        .map(record -> voters(tx, state, record))
                                        .orElseGet(() -> Governance.people(tx, state)))
                .orElse(People.NOBODY);
    }

    /**
     * Returns who may vote on a request. The change that brings a token's first policy is decided by the approvers that
     * it lists, because there is nobody else to ask. Only there do people vote on their own enrolment.
     */
    private static People voters(StoreReader tx, GovernanceState state, RequestRecord record) {
        People enrolled = Governance.people(tx, state);
        if (record.request().subject().operation() != GovernedOperation.CHANGE
                || state.hint(state.policy()).isPresent()) {
            return enrolled;
        }
        return ChangeRows.text(tx, state, record.request().id())
                .map(text -> ChangeText.decode(text).peopleAfter(People.NOBODY))
                .orElse(enrolled);
    }

    /**
     * Returns the text of the change, the policy or the list of files that a request is about. Readers check it against
     * the request with {@link Difference}.
     */
    public Optional<byte[]> changeText(UUID token, UUID request) {
        return read(token, (tx, state) -> ChangeRows.text(tx, state, request)).flatMap(text -> text);
    }

    /** Returns the changes that have been applied, newest first. */
    public List<PastChange> changes(UUID token, int limit) {
        return read(token, (tx, state) -> ChangeRows.past(tx, state, limit)).orElse(List.of());
    }

    private <T> Optional<T> read(UUID token, BiFunction<StoreReader, GovernanceState, T> reader) {
        return governance.store().read(tx -> governance.ledger().read(tx, token).map(state -> reader.apply(tx, state)));
    }
}
