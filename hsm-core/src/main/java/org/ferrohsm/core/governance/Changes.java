// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.governance;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.ferrohsm.audit.record.AuditAction;
import org.ferrohsm.audit.record.AuditEvent;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.governance.approval.Digests;
import org.ferrohsm.core.governance.approval.Request;
import org.ferrohsm.core.governance.approval.RequestRecord;
import org.ferrohsm.core.governance.approval.RequestState;
import org.ferrohsm.core.governance.change.ChangeText;
import org.ferrohsm.core.governance.change.Item;
import org.ferrohsm.core.governance.change.Kind;
import org.ferrohsm.core.governance.ledger.GovernanceState;
import org.ferrohsm.core.governance.module.ModuleCode;
import org.ferrohsm.core.governance.people.Approver;
import org.ferrohsm.core.governance.people.People;
import org.ferrohsm.core.governance.policy.GovernedOperation;
import org.ferrohsm.core.governance.policy.PolicyDocument;
import org.ferrohsm.core.governance.policy.PolicyReader;
import org.ferrohsm.core.governance.policy.Quorum;
import org.ferrohsm.core.token.Slots;
import org.ferrohsm.core.token.TokenKeys;
import org.ferrohsm.store.api.RowKey;
import org.ferrohsm.store.api.StoreReader;
import org.ferrohsm.store.api.StoreWriter;
import org.ferrohsm.store.entry.EntryCodec;
import org.ferrohsm.store.entry.EntryKind;
import org.ferrohsm.store.entry.StoreEntry;
import org.jspecify.annotations.Nullable;

/**
 * Requests and applies a change of a token's configuration ({@code ferrohsm apply}). One transaction spends the
 * approval, stores every step and writes the audit records.
 */
public final class Changes {

    private final Governance governance;
    private final Administration administration;
    private final Slots slots;

    public Changes(Governance governance, Slots slots) {
        this.governance = governance;
        this.administration = new Administration(governance);
        this.slots = slots;
    }

    /** A read-only view of a token's governance in one transaction. */
    public final class State {
        private final Registry.Rows rows;

        private State(StoreReader tx, TokenKeys keys) {
            slots.requireSame(tx, keys.token(), keys.initialisation());
            rows = new Registry.Rows(
                    tx,
                    governance.ledger().readOrBegin(tx, keys.token()),
                    keys.initialisation().number());
        }

        public Registry.Rows rows() {
            return rows;
        }

        public Optional<ActivePolicy> policy() {
            return Governance.policy(rows.tx(), rows.state());
        }

        public People people() {
            return Governance.people(rows.tx(), rows.state());
        }

        /** Returns the modules of the policy in force. */
        public List<ModuleCode> modules() {
            return Modules.all(rows.tx(), rows.state());
        }

        /** Whether the token was restored from a backup, and the review of that restore is still pending. */
        public boolean isRestored() {
            return governance.requestStore().all(rows.tx(), rows.state()).stream()
                    .anyMatch(open -> open.state() == RequestState.PENDING
                            && open.request().subject().operation() == GovernedOperation.REVIEW
                            && open.request().subject().object() == null);
        }

        /**
         * Returns the digests of the rows that say which identities the token has claimed. What a change grants depends
         * on those rows, so callers compare the digests to detect a concurrent change.
         */
        public List<ByteBuffer> claims() {
            List<ByteBuffer> digests = new ArrayList<>();
            rows.state().forEachDigest(EntryKind.LASTING_ROW, (id, digest) -> digests.add(digest));
            return digests;
        }

        /** Returns how many changes have been applied. */
        public long count() {
            return ChangeRows.count(rows.tx(), rows.state());
        }

        /**
         * Returns the items that earlier runs of {@code ferrohsm apply} created or found. If one of them no longer
         * exists, somebody has removed it on purpose.
         */
        public Set<String> seen() {
            return rows.state()
                    .beside(rows.tx(), seenEntry())
                    .map(text -> text.lines().collect(Collectors.toSet()))
                    .orElse(Set.of());
        }

        private StoreEntry<String> seenEntry() {
            return rows.state()
                    .entry(EntryKind.CHANGE_SEEN, rows.initialisation())
                    .as(EntryCodec.TEXT);
        }

        /** Returns the ids of the open requests for changes, except overdue ones. */
        public List<UUID> openChanges() {
            return governance.requestStore().all(rows.tx(), rows.state()).stream()
                    .filter(open -> open.request().subject().operation() == GovernedOperation.CHANGE
                            && !open.isOverdue(rows.state().now()))
                    .map(open -> open.request().id())
                    .toList();
        }

        /** Returns the open requests that would give a person an approver's key, a client or a PIN. */
        public List<RequestRecord> requestsFor(String person) {
            return governance.requestStore().all(rows.tx(), rows.state()).stream()
                    .filter(open -> Beneficiaries.of(rows.tx(), rows.state(), open.request())
                            .contains(person))
                    .toList();
        }

        /** Returns the newest request for exactly this change, unless it is overdue. */
        public Optional<RequestRecord> request(ChangeText change) {
            return ChangeRows.lastRequest(rows.tx(), rows.state(), change)
                    .filter(id -> ChangeRows.text(rows.tx(), rows.state(), id).isPresent())
                    .flatMap(id -> governance.requestStore().find(rows.tx(), rows.state(), id))
                    .filter(record -> !record.isOverdue(rows.state().now()));
        }
    }

    /** Changes a token's configuration within one write transaction. */
    public final class Writer {
        private final StoreWriter tx;
        private final Requester requestedBy;
        private final State state;
        private final GovernanceState governanceState;
        private final List<AuditEvent.Builder> events = new ArrayList<>();
        private final List<String> grants = new ArrayList<>();

        private Writer(StoreWriter tx, TokenKeys keys, Requester requestedBy) {
            this.tx = tx;
            this.requestedBy = requestedBy;
            this.state = new State(tx, keys);
            this.governanceState = state.rows.state();
        }

        public State state() {
            return state;
        }

        /** Loads all the rows that a dry run has needed at once, so that the store is locked only briefly. */
        public void prefetch(Rehearsed rehearsed) {
            tx.prefetch(rehearsed::rows);
        }

        /** Stores a row of the registry, with an audit record of the type {@code action}. */
        public void put(AuditAction action, Registry.Change change) {
            grants.addAll(change.grants());
            events.addAll(new Registry(governance, slots).store(tx, state.rows, requestedBy, action, change));
        }

        /** Stores a row without an audit record. The row must belong to another one, whose record covers both. */
        public void put(String row, byte @Nullable [] content) {
            Registry.write(tx, state.rows, new Registry.Change("", false, row, content));
        }

        /** Stores the modules of the change's policy. They must already have been validated. */
        public void putModules(PolicyDocument policy, List<ModuleCode> modules) {
            Modules.put(tx, governanceState, policy, modules);
        }

        /** Runs any other kind of step, and collects the audit records that it returns. */
        public void run(Governance.Work work) {
            events.addAll(work.run(tx));
        }

        public void remember(Set<String> seen) {
            if (!seen.equals(state.seen())) {
                governanceState.putBeside(tx, state.seenEntry(), String.join("\n", new TreeSet<>(seen)));
            }
        }

        /**
         * Closes the open requests that would give something to a person who is leaving, and returns their ids. It does
         * not save its audit records: call it in the {@code first} step of {@link #submit}, or before
         * {@link #supersede}, which save them.
         */
        public List<UUID> closeRequestsFor(String leaver) {
            List<RequestRecord> open = state.requestsFor(leaver);
            open.forEach(each -> governance
                    .requestStore()
                    .end(tx, governanceState, each, RequestState.Event.SUPERSESSION, leaver + " has left", events));
            return open.stream().map(each -> each.request().id()).toList();
        }

        /**
         * Closes the open requests for changes that were planned against a configuration which the token no longer has.
         */
        public void supersede(Predicate<ChangeText> isOutdated) {
            events.addAll(supersede(
                    request -> ChangeRows.text(tx, governanceState, request.id())
                            .map(ChangeText::decode)
                            .filter(isOutdated)
                            .isPresent(),
                    "the token has changed since it was requested"));
            if (!events.isEmpty()) {
                governance.ledger().save(tx, governanceState, events);
            }
        }

        private List<AuditEvent.Builder> supersede(Predicate<Request> which, String why) {
            List<AuditEvent.Builder> ended = new ArrayList<>();
            for (RequestRecord open : governance.requestStore().all(tx, governanceState)) {
                if (open.request().subject().operation() == GovernedOperation.CHANGE && which.test(open.request())) {
                    governance
                            .requestStore()
                            .end(tx, governanceState, open, RequestState.Event.SUPERSESSION, why, ended);
                }
            }
            return ended;
        }

        /**
         * Applies a change if it is approved or if there is no policy, and otherwise opens a request for it. A token
         * has only one open change, so the requests for any other change are closed.
         *
         * @param granted the grants that {@link #rehearse} has returned. All of them must fit
         *     into the request's description
         * @param remarks which keys clients gain or lose, and which keys work without approval. They need not all fit,
         *     because a policy cannot be applied in parts
         * @param first runs first when the change is applied, before a new policy closes the open requests
         * @param steps applies the steps that are not about the policy or the approvers
         * @return the id of the request that the change is waiting for; empty if the change has been applied
         */
        public Optional<UUID> submit(
                ChangeText change, List<String> granted, List<String> remarks, Runnable first, Consumer<Writer> steps) {
            byte[] digest = change.digest();
            List<AuditEvent.Builder> ended = supersede(
                    request -> !Arrays.equals(request.subject().data(), digest), "another change has taken its place");
            if (state.policy().isPresent()) {
                // Close a request that does not list all current grants. Votes are bound to the change's text, which
                // does not say whose identity a credential takes.
                ended.addAll(supersede(
                        request -> !granted.stream().allMatch(Objects.toString(request.description(), "")::contains),
                        "the change now grants more than the request says"));
            }
            Optional<RequestRecord> open =
                    state.request(change).filter(each -> !each.state().isOver());
            People after = change.peopleAfter(state.people());
            Optional<PolicyDocument> next = change.newPolicy()
                    .map(PolicyReader::read)
                    .or(() -> state.policy().map(ActivePolicy::policy));
            Stream<String> logins = change.newPolicy().stream()
                    .flatMap(text -> governance.loginsToReview(governanceState.token(), state.policy()).stream());
            Stream<String> effects =
                    next.stream().flatMap(policy -> PolicyEffects.of(state.policy(), policy, after).stream());
            GovernedAction governedAction = action(
                    change,
                    granted,
                    Stream.of(logins, effects, remarks.stream())
                            .flatMap(each -> each)
                            .toList(),
                    open);
            Optional<ActivePolicy> deciding = state.policy()
                    .or(() -> change.newPolicy()
                            .map(text ->
                                    new ActivePolicy(PolicyReader.read(text), text, Digests.ofPolicy(text), after)));
            if (deciding.isEmpty()) {
                ended.addAll(make(change, governedAction, open, first, steps));
                governance.ledger().save(tx, governanceState, ended);
                return Optional.empty();
            }
            Administration.requireReachable(next.orElseThrow(), after);
            if (open.isEmpty()) {
                requireOthers(deciding.get());
                if (!Grants.fit(granted)) {
                    throw Fault.ARGUMENTS_BAD.because(
                            "the change grants too much for approvers to read: apply it in parts");
                }
            }
            Optional<HsmException> refusal = governance.perform(
                    tx,
                    governanceState,
                    deciding.get(),
                    governedAction,
                    digest,
                    same -> make(change, governedAction, open, first, steps),
                    ended);
            refusal.ifPresent(waiting -> ChangeRows.keep(tx, governanceState, waiting, change));
            return refusal.map(waiting -> Objects.requireNonNull(waiting.request()));
        }

        /**
         * Refuses a change whose quorum cannot be met without the requester. Nobody approves their own request, so
         * every node would wait for it in vain.
         */
        private void requireOthers(ActivePolicy deciding) {
            Quorum quorum = deciding.policy().administration().quorum();
            List<Approver> others = deciding.people().withoutPasskeys().all().stream()
                    .filter(approver -> !approver.asks(requestedBy.id()))
                    .toList();
            if (!quorum.isMetBy(People.groupsByPerson(others).values())) {
                throw Fault.ARGUMENTS_BAD.because("the change needs " + quorum + ", which is not possible without "
                        + requestedBy.id()
                        + ", and nobody approves their own request: run the command under another account");
            }
        }

        /**
         * Builds the action for a change. If a request is already open, the action takes that request's requester, so
         * that a node under another account uses the same request. The result of a change does not depend on who
         * applies it.
         */
        private GovernedAction action(
                ChangeText change, List<String> granted, List<String> remarks, Optional<RequestRecord> open) {
            Requester requester = open.map(record -> record.request().subject().requester())
                    .map(id -> new Requester(requestedBy.actor(), requestedBy.purpose(), requestedBy.session(), id))
                    .orElse(requestedBy);
            return GovernedAction.onToken(
                    governanceState.token(),
                    requester,
                    AuditAction.CHANGE_APPLY,
                    GovernedOperation.CHANGE,
                    Grants.after(FirstPolicy.describe(change.summary(), slots, tx, governanceState), remarks, granted));
        }

        private List<AuditEvent.Builder> make(
                ChangeText change,
                GovernedAction governedAction,
                Optional<RequestRecord> approval,
                Runnable first,
                Consumer<Writer> steps) {
            first.run();
            change.newPolicy()
                    .ifPresent(
                            text -> events.addAll(administration.putPolicy(tx, governanceState, governedAction, text)));
            List<Item> approvers = change.steps(Kind.APPROVER);
            if (!approvers.isEmpty()) {
                People before = state.people();
                People after = change.peopleAfter(before);
                Governance.putPeople(tx, governanceState, after);
                for (Item step : approvers) {
                    events.add(governedAction
                            .event(AuditAction.PEOPLE_CHANGE)
                            .requestHash(Administration.digestOf(after))
                            .detail("approver", step.name())
                            .detail(
                                    "change",
                                    after.named(step.name())
                                            .map(key -> Administration.enrolment(key, before))
                                            .orElse("remove the approver " + step.name())));
                }
            }
            steps.accept(this);
            ChangeRows.made(tx, governanceState, governedAction.requester(), approval, change);
            long number = state.count();
            for (AuditEvent.Builder event : events) {
                // Give every record the requester's session: keys are generated in another one, which only this change
                // uses.
                event.detail("part-of-change", number).session(Objects.requireNonNull(requestedBy.session()));
            }
            events.add(governedAction
                    .event(AuditAction.CHANGE_APPLY)
                    .requestHash(change.digest())
                    .detail("change", change.summary())
                    .detail("number", number));
            return events;
        }
    }

    public <T> T read(TokenKeys keys, Function<State, T> reader) {
        return governance.store().read(tx -> reader.apply(new State(tx, keys)));
    }

    /**
     * Runs {@code work} in one write transaction. It may call {@link Writer#submit} or {@link Writer#supersede} once.
     */
    public <T> T write(TokenKeys keys, Requester requestedBy, Function<Writer, T> work) {
        return governance.store().write(tx -> work.apply(new Writer(tx, keys, requestedBy)));
    }

    /**
     * The result of a dry run of a change's steps.
     *
     * @param grants what the steps grant beyond the change's text, in words
     * @param rows the rows that the steps read and write, for {@link Writer#prefetch}
     */
    public record Rehearsed(List<String> grants, List<RowKey> rows) {}

    /**
     * Runs a change's steps as a dry run, which takes no lock and stores nothing. This way nobody is asked to approve a
     * change that the token would refuse.
     */
    public Rehearsed rehearse(TokenKeys keys, Requester requestedBy, Consumer<Writer> steps) {
        List<String> grants = new ArrayList<>();
        List<RowKey> rows = governance.store().dryRun(tx -> {
            Writer writer = new Writer(tx, keys, requestedBy);
            steps.accept(writer);
            grants.addAll(writer.grants);
        });
        return new Rehearsed(grants.stream().distinct().toList(), rows);
    }
}
