// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.governance;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.ferrohsm.audit.log.Hold;
import org.ferrohsm.audit.record.AuditAction;
import org.ferrohsm.audit.record.AuditEvent;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.governance.approval.Digests;
import org.ferrohsm.core.governance.approval.Request;
import org.ferrohsm.core.governance.approval.RequestRecord;
import org.ferrohsm.core.governance.approval.RequestState;
import org.ferrohsm.core.governance.ledger.GovernanceState;
import org.ferrohsm.core.governance.policy.GovernedOperation;
import org.ferrohsm.core.governance.policy.PolicyDocument;
import org.ferrohsm.core.token.Holder;
import org.ferrohsm.core.token.Initialisation;
import org.ferrohsm.core.token.LoginMark;
import org.ferrohsm.core.token.Role;
import org.ferrohsm.core.token.Slots;
import org.ferrohsm.core.token.TokenKeys;
import org.ferrohsm.store.api.StoreReader;
import org.ferrohsm.store.api.StoreWriter;
import org.ferrohsm.store.entry.EntryKind;
import org.ferrohsm.store.entry.StoreEntry;
import org.jspecify.annotations.Nullable;

/**
 * The rows of the governance book that describe clients and issuers. They are protected against tampering like the
 * policy. Unlike the policy, they are discarded when the token is initialised again, because they contain secrets of
 * the old token key. The {@link #LASTING} rows are the exception.
 */
public final class Registry {
    /**
     * The prefix of the names of rows that contain no secret. Like the policy, they survive when the token is
     * initialised again.
     */
    public static final String LASTING = "lasting/";

    private static final int LONGEST_DESCRIPTION = 1000;

    private final Governance governance;
    private final Slots slots;

    public Registry(Governance governance, Slots slots) {
        this.governance = governance;
        this.slots = slots;
    }

    /**
     * A read-only view of the rows in one transaction. The governance book lists each row with the number of the
     * initialisation in which it was written, so that rows of an earlier one can be ignored.
     */
    public record Rows(StoreReader tx, GovernanceState state, long initialisation) {
        public Optional<byte[]> get(String name) {
            return state.hint(entry(state, name))
                    .filter(hint -> name.startsWith(LASTING) || number(hint) == initialisation)
                    .flatMap(hint -> state.row(tx, entry(state, name)));
        }

        public boolean hasPolicy() {
            return state.hint(state.policy()).isPresent();
        }

        /** The policy in force. */
        public Optional<PolicyDocument> policy() {
            return Governance.policy(tx, state).map(ActivePolicy::policy);
        }

        /**
         * Whether a policy is in force under which this optional administrative operation needs the administration
         * quorum.
         */
        public boolean administers(GovernedOperation operation) {
            return policy().filter(policy -> policy.administered().contains(operation))
                    .isPresent();
        }

        /** Returns the rows whose names begin with {@code kind}, ordered by name. */
        public List<byte[]> all(String kind) {
            boolean isLasting = kind.startsWith(LASTING);
            return state.hints(isLasting ? EntryKind.LASTING_ROW : EntryKind.SERVICE_ROW).keySet().stream()
                    .map(id -> isLasting ? LASTING + id : id)
                    .filter(name -> name.startsWith(kind))
                    .flatMap(name -> get(name).stream())
                    .toList();
        }
    }

    /**
     * A change of one row.
     *
     * @param description the change in words. It must state the whole change, because it is what approvers sign
     * @param needsApproval whether the change needs the administration quorum, if a policy is in force
     * @param content the row's new content; null to remove the row
     * @param leaving the account of a client that is being removed, whose open requests are closed; otherwise empty
     * @param more other rows that are stored in the same change, by name
     * @param grants the consequences of the change, which approvers read after the description
     * @param remarks which keys a client gains or loses. An approval is not bound to them, so that other releases find
     *     the same request
     * @param isCredential whether the change also needs approval if the policy administers
     *     {@link GovernedOperation#CREDENTIAL}
     * @param also runs in the transaction that stores the row
     */
    public record Change(
            String description,
            boolean needsApproval,
            String row,
            byte @Nullable [] content,
            String leaving,
            Map<String, byte[]> more,
            List<String> grants,
            List<String> remarks,
            boolean isCredential,
            Consumer<StoreWriter> also) {

        public Change(String description, boolean needsApproval, String row, byte @Nullable [] content) {
            this(description, needsApproval, row, content, "", Map.of(), List.of(), List.of(), false, tx -> {});
        }

        /**
         * Returns a change that removes a client's row and closes the open requests of its account, {@code leaving}. It
         * needs no approval.
         */
        public static Change removal(String description, String row, String leaving) {
            return new Change(description, false, row, null, leaving, Map.of(), List.of(), List.of(), false, tx -> {});
        }

        /**
         * Returns a copy that also stores these rows. If the change already has a further row of the same name, that
         * one wins.
         */
        public Change with(Map<String, byte[]> rows) {
            Map<String, byte[]> all = new HashMap<>(rows);
            all.putAll(more);
            return new Change(
                    description, needsApproval, row, content, leaving, all, grants, remarks, isCredential, also);
        }

        public Change granting(List<String> clauses) {
            return new Change(
                    description, needsApproval, row, content, leaving, more, clauses, remarks, isCredential, also);
        }

        public Change remarking(List<String> clauses) {
            return new Change(
                    description, needsApproval, row, content, leaving, more, grants, clauses, isCredential, also);
        }

        public Change asCredential() {
            return new Change(description, needsApproval, row, content, leaving, more, grants, remarks, true, also);
        }

        public Change also(Consumer<StoreWriter> write) {
            return new Change(
                    description, needsApproval, row, content, leaving, more, grants, remarks, isCredential, write);
        }

        private String inFull() {
            return Grants.after(description, remarks, grants);
        }

        /** Returns a copy whose description includes the grants, so that an approval is bound to them too. */
        private Change boundInFull() {
            return new Change(
                    Grants.after(description, grants),
                    needsApproval,
                    row,
                    content,
                    leaving,
                    more,
                    List.of(),
                    List.of(),
                    isCredential,
                    also);
        }
    }

    /** Reads the rows from one snapshot of the store. Returns empty if the token has no governance data. */
    public <T> Optional<T> read(UUID token, Function<Rows, Optional<T>> reader) {
        if (slots.governance(token) == null) {
            return Optional.empty();
        }
        long initialisation = slots.initialisation(token).number();
        return governance
                .store()
                .read(tx -> governance
                        .ledger()
                        .read(tx, token)
                        .flatMap(state -> reader.apply(new Rows(tx, state, initialisation))));
    }

    /** Returns the rows of every other token, read in the same transaction as {@code own}. */
    public List<Rows> others(Rows own) {
        StoreReader tx = own.tx;
        return tx.tokens().stream()
                .filter(token -> !token.id().equals(own.state.token()))
                .flatMap(token -> governance.ledger().read(tx, token.id()).stream())
                .map(state -> new Rows(
                        tx, state, slots.initialisation(tx, state.token()).number()))
                .toList();
    }

    /** Returns the label of the token to which these rows belong. */
    public String label(Rows rows) {
        return slots.description(rows.tx, rows.state.token()).label();
    }

    /**
     * Returns a supplier that caches the result of {@link #read}. It reads again only after the token's governance or
     * its initialisation has changed.
     */
    public <T> Supplier<Optional<T>> watch(UUID token, Function<Rows, Optional<T>> reader) {
        record Seen<V>(byte @Nullable [] state, Initialisation initialisation, Optional<V> value) {}
        AtomicReference<Seen<T>> last = new AtomicReference<>();
        return () -> {
            byte[] state = slots.governance(token);
            Initialisation initialisation = slots.initialisation(token);
            Seen<T> seen = last.get();
            if (seen == null || !Arrays.equals(seen.state, state) || !seen.initialisation.equals(initialisation)) {
                seen = new Seen<>(state, initialisation, read(token, reader));
                last.set(seen);
            }
            return seen.value;
        };
    }

    /**
     * Applies and records the change that {@code planner} returns, if there is one.
     *
     * @param keys the token keys of the login that makes the change
     * @throws HsmException FUNCTION_REJECTED until the change is approved
     */
    public void change(
            TokenKeys keys, Requester requestedBy, AuditAction action, Function<Rows, Optional<Change>> planner) {
        Optional<HsmException> refusal = governance.store().write(tx -> {
            slots.requireSame(tx, keys.token(), keys.initialisation());
            Rows rows = new Rows(
                    tx,
                    governance.ledger().readOrBegin(tx, keys.token()),
                    keys.initialisation().number());
            return planner.apply(rows).flatMap(change -> make(tx, rows, requestedBy, action, change));
        });
        if (refusal.isPresent()) {
            throw refusal.get();
        }
    }

    private Optional<HsmException> make(
            StoreWriter tx, Rows rows, Requester requestedBy, AuditAction action, Change change) {
        if (change.description.length() > LONGEST_DESCRIPTION) {
            throw Fault.ARGUMENTS_BAD.because(
                    "the change is too long for approvers to read: use fewer or shorter names");
        }
        GovernanceState state = rows.state;
        boolean isCredential = change.isCredential && rows.administers(GovernedOperation.CREDENTIAL);
        Optional<ActivePolicy> policy =
                change.needsApproval || isCredential ? Governance.policy(tx, state) : Optional.empty();
        if (policy.isEmpty()) {
            governance.ledger().save(tx, state, store(tx, rows, requestedBy, action, change));
            return Optional.empty();
        }
        Change bound = change.boundInFull();
        GovernedOperation operation = isCredential ? GovernedOperation.CREDENTIAL : GovernedOperation.PEOPLE;
        Optional<HsmException> refusal = governance.perform(
                tx,
                state,
                policy.get(),
                action(state, requestedBy, action, operation, change),
                digest(bound),
                writer -> store(writer, rows, requestedBy, action, bound));
        refusal.ifPresent(waiting -> RequestNotes.keepRow(tx, state, waiting, change.row));
        return refusal;
    }

    /** Stores a change without checking for approval, and returns its audit records. */
    List<AuditEvent.Builder> store(
            StoreWriter tx, Rows rows, Requester requestedBy, AuditAction action, Change change) {
        write(tx, rows, change);
        List<AuditEvent.Builder> events = new ArrayList<>();
        events.add(action(rows.state, requestedBy, action, GovernedOperation.PEOPLE, change)
                .event(action)
                .requestHash(digest(change))
                .detail("change", change.description));
        if (change.needsApproval && action == AuditAction.CLIENT_CHANGE) {
            // Close other requests to change this client. Those who voted on them have not agreed to undo this change.
            endRequests(
                    tx,
                    rows.state,
                    request -> RequestNotes.replaces(tx, rows.state, request, change.row),
                    "the client has changed since it was requested",
                    events);
        }
        if (!change.leaving.isEmpty()) {
            // Close the removed client's requests, so that a later client with the same name cannot inherit them. A
            // review stays, because it is a check on the requester.
            endRequests(
                    tx,
                    rows.state,
                    request -> request.subject().requester().account().equals(change.leaving)
                            && request.subject().operation() != GovernedOperation.REVIEW,
                    "its requester has been removed",
                    events);
            KeptSignatures.removeOf(tx, rows.state, change.leaving);
            // End the client's logins too, so that a later client with the same name cannot continue its sessions.
            LoginMark.change(tx, rows.state.token(), new Holder(Role.USER, change.leaving), new SecureRandom());
        }
        return events;
    }

    private static GovernedAction action(
            GovernanceState state,
            Requester requestedBy,
            AuditAction action,
            GovernedOperation operation,
            Change change) {
        return GovernedAction.onToken(state.token(), requestedBy, action, operation, change.inFull());
    }

    private static byte[] digest(Change change) {
        return Digests.of("ferrohsm-service-change-v1", change.description.getBytes(StandardCharsets.UTF_8));
    }

    private void endRequests(
            StoreWriter tx,
            GovernanceState state,
            Predicate<Request> which,
            String why,
            List<AuditEvent.Builder> events) {
        for (RequestRecord record : governance.requestStore().all(tx, state)) {
            if (which.test(record.request())) {
                governance.requestStore().end(tx, state, record, RequestState.Event.SUPERSESSION, why, events);
            }
        }
    }

    static void write(StoreWriter tx, Rows rows, Change change) {
        rows.state.hints(EntryKind.SERVICE_ROW).forEach((name, hint) -> {
            if (number(hint) != rows.initialisation) {
                rows.state.remove(tx, rows.state.entry(EntryKind.SERVICE_ROW, name));
            }
        });
        // Treat every replaced or removed row as a secret to erase. Some contain issuers' keys or the shares of a
        // shared key, and rows change too rarely for it to be worth telling which.
        if (rows.state.hint(rows.state.entry(EntryKind.SERVICE_ROW, change.row)).isPresent()) {
            tx.erasesSecret();
        }
        if (change.content == null) {
            rows.state.remove(tx, entry(rows.state, change.row));
        } else {
            put(tx, rows, change.row, change.content);
        }
        change.more.forEach((name, content) -> put(tx, rows, name, content));
        change.also.accept(tx);
    }

    static void put(StoreWriter tx, Rows rows, String name, byte[] content) {
        rows.state.put(
                tx,
                entry(rows.state, name),
                content,
                ByteBuffer.allocate(Long.BYTES).putLong(rows.initialisation).array());
    }

    static StoreEntry<byte[]> entry(GovernanceState state, String name) {
        return name.startsWith(LASTING)
                ? state.entry(EntryKind.LASTING_ROW, name.substring(LASTING.length()))
                : state.entry(EntryKind.SERVICE_ROW, name);
    }

    private static long number(byte[] hint) {
        return ByteBuffer.wrap(hint).getLong();
    }

    /**
     * Returns the {@link Hold}, which says what must wait while the store has another history that nobody has settled.
     */
    public Hold hold() {
        return governance.audit().hold();
    }
}
