// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.service;

import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.Consumer;
import org.ferrohsm.audit.record.AuditAction;
import org.ferrohsm.core.admin.ClientOperations.Client;
import org.ferrohsm.core.ck.Ckm;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.governance.ActivePolicy;
import org.ferrohsm.core.governance.Administration;
import org.ferrohsm.core.governance.EndedRequests;
import org.ferrohsm.core.governance.Governance;
import org.ferrohsm.core.governance.GovernedAction;
import org.ferrohsm.core.governance.ImpliedOperations;
import org.ferrohsm.core.governance.approval.RequestRecord;
import org.ferrohsm.core.governance.approval.RequestState;
import org.ferrohsm.core.governance.approval.Vote;
import org.ferrohsm.core.governance.change.PastChange;
import org.ferrohsm.core.governance.module.Message;
import org.ferrohsm.core.governance.module.ModuleCode;
import org.ferrohsm.core.governance.people.Approver;
import org.ferrohsm.core.governance.people.People;
import org.ferrohsm.core.governance.policy.Decision;
import org.ferrohsm.core.governance.policy.GovernedOperation;
import org.ferrohsm.core.governance.policy.PolicyDocument;
import org.ferrohsm.core.governance.policy.PolicyReader;
import org.ferrohsm.core.profile.StateRules;
import org.ferrohsm.core.session.Caller;
import org.ferrohsm.core.session.Session;
import org.ferrohsm.core.token.Role;
import org.ferrohsm.crypto.mechanism.MechanismTable;
import org.ferrohsm.crypto.object.HsmObject;
import org.ferrohsm.store.api.StoreReader;
import org.jspecify.annotations.Nullable;

/**
 * The policy of a token, its approvers and the requests that wait for them. Policy and approvers are proposed by the SO;
 * a vote needs no login, since it is signed.
 */
public final class GovernanceService {
    /** Approvers must be able to read the description. */
    private static final int MAX_KEYS_AT_ONCE = 4;

    private final Governance governance;
    private final Administration administration;
    private final MechanismTable mechanisms;
    private final StateGuard states;
    private final FormatGuard formats;
    private final KeyAdmission keys;
    private final Optional<Boolean> officersApplyFirst;

    /** Keeps keys that are not clean from coming under a new policy. */
    public interface KeyAdmission {
        /** Runs {@code change} if all is well, and gives it what its transaction must do first. */
        void admit(Session officer, PolicyDocument policy, Consumer<Consumer<StoreReader>> change);
    }

    /** {@code officersApplyFirst} is the setting {@code daemon.officers.first-policy}, empty if it is not set. */
    public GovernanceService(
            Governance governance,
            MechanismTable mechanisms,
            Gate gate,
            KeyAdmission keys,
            Optional<Boolean> officersApplyFirst) {
        this.keys = keys;
        this.officersApplyFirst = officersApplyFirst;
        this.governance = governance;
        this.administration = new Administration(governance);
        this.mechanisms = mechanisms;
        this.states = gate.states();
        this.formats = gate.formats();
    }

    /**
     * The policy in a document, which no token need have yet.
     *
     * @throws org.ferrohsm.core.fault.HsmException ARGUMENTS_BAD with a sentence that names the line
     */
    public PolicyDocument check(byte[] text) {
        PolicyDocument policy = PolicyReader.read(text);

        Set<String> unknown = new TreeSet<>(policy.mechanisms());
        mechanisms.types().forEach(type -> unknown.remove(Ckm.name(type)));
        if (!unknown.isEmpty()) {
            throw Fault.ARGUMENTS_BAD.because("this token has no " + String.join(", ", unknown));
        }
        return policy;
    }

    /** Like {@link #check}, for a policy that is to be put in force. That excludes an outdated one, which a token can only keep. */
    public PolicyDocument checkNew(byte[] text) {
        PolicyDocument policy = check(text);
        policy.requireCurrent();
        return policy;
    }

    /** See {@link Administration#apply}; the SO proposes it. */
    public void apply(Session session, byte[] text, ModuleCode... modules) {
        apply(session, text, List.of(modules), List.of());
    }

    /** Like {@link #apply(Session, byte[], ModuleCode...)}, for a token with these clients, so that the request can say which of them lose keys. */
    public void apply(Session session, byte[] text, List<ModuleCode> modules, List<Client> clients) {
        requirePolicyProposer(session);
        keys.admit(
                session,
                checkNew(text),
                stillClean -> administration.apply(
                        session.access().token(), Gate.requester(session), text, modules, clients, stillClean));
    }

    /** A first policy names its own approvers, so whoever applies it can gain a veto over the store's seals and backups. */
    public void requirePolicyProposer(Session session) {
        requireOfficer(session);
        Caller caller = session.application().caller();
        if (!caller.isOwner() && activePolicy(session.access().token()).isEmpty() && !officersApplyFirst()) {
            caller.requireOwner("give a token its first policy"
                    + (officersApplyFirst.isEmpty() ? " once another has one" : "")
                    + " (daemon.officers.first-policy)");
        }
    }

    /** Whether an officer can give a token its first policy now. */
    public boolean officersApplyFirst() {
        return officersApplyFirst.orElseGet(() -> !administration.hasAnyPolicy());
    }

    /** See {@link org.ferrohsm.core.governance.Modules#check}; for the SO. */
    public void checkModules(Session session, PolicyDocument policy, List<ModuleCode> modules) {
        requireOfficer(session);
        governance.modules().check(session.access().token(), policy, modules);
    }

    /** See {@link Administration#enroll}; the SO proposes it. */
    public void enroll(Session session, Approver... keys) {
        requireOfficer(session);
        if (keys.length == 0 || keys.length > MAX_KEYS_AT_ONCE) {
            throw Fault.ARGUMENTS_BAD.because("one change can enrol 1 to " + MAX_KEYS_AT_ONCE + " keys");
        }
        administration.enroll(session.access().token(), Gate.requester(session), List.of(keys));
    }

    /** See {@link Administration#remove}; the SO proposes it. */
    public void remove(Session session, String approver) {
        requireOfficer(session);
        administration.remove(session.access().token(), Gate.requester(session), approver);
    }

    /** See {@link Administration#removePerson}; the SO proposes it. */
    public void removePerson(Session session, String person) {
        requireOfficer(session);
        administration.removePerson(session.access().token(), Gate.requester(session), person);
    }

    private static void requireOfficer(Session session) {
        if (session.access().role() != Role.SO) {
            throw Fault.USER_NOT_LOGGED_IN.because("only the SO can propose policies and approvers: log in as SO");
        }
    }

    /** What governs a token, empty if nothing does. */
    public Optional<ActivePolicy> activePolicy(UUID token) {
        return Optional.ofNullable(governance.activePolicy(token));
    }

    public People people(UUID token) {
        return administration.people(token);
    }

    /** Everybody whose vote can count, and who can therefore sign in. */
    public People voters(UUID token) {
        return administration.voters(token);
    }

    /** See {@link Administration#changeText}. */
    public Optional<byte[]> changeText(UUID token, UUID request) {
        return administration.changeText(token, request);
    }

    /** The changes by {@code apply} and {@code policy apply}, newest first. */
    public List<PastChange> changes(UUID token, int limit) {
        return administration.changes(token, limit);
    }

    /** Moves with every change of the store, also by other processes. */
    public long revision() {
        return governance.revision();
    }

    /** Open requests, oldest first. */
    public List<RequestRecord> requests(UUID token) {
        return administration.requests(token);
    }

    /** A request, open or over. */
    public Optional<RequestRecord> request(UUID token, UUID id) {
        return administration.request(token, id);
    }

    /** See {@link Governance#standing}. */
    public RequestState standing(UUID token, UUID request) {
        return governance.standing(token, request);
    }

    public EndedRequests endedRequests() {
        return new EndedRequests(governance);
    }

    /** See {@link Administration#vote}. */
    public RequestRecord vote(UUID token, UUID request, Vote vote) {
        return administration.vote(token, request, vote);
    }

    /** Closes a request, which the caller has found to be the session's own. */
    public void withdraw(Session session, UUID request) {
        administration.withdraw(session.access().token(), Gate.requester(session), request);
    }

    private ImpliedOperations given(GovernedOperation operation, @Nullable Long mechanism, boolean choosesNonce) {
        OptionalLong use = operation.use();
        return mechanism == null || use.isEmpty()
                ? ImpliedOperations.NOTHING
                : ImpliedOperations.of(mechanisms.require(mechanism), use.getAsLong(), choosesNonce);
    }

    /** Why an operation would be allowed or refused now; nothing is done. */
    public Decision explain(Session session, long key, GovernedOperation operation, @Nullable Long mechanism) {
        return explain(session, key, operation, mechanism, true);
    }

    /** Like {@link #explain(Session, long, GovernedOperation, Long)}, for a caller who may leave the nonce to the token. */
    public Decision explain(
            Session session, long key, GovernedOperation operation, @Nullable Long mechanism, boolean choosesNonce) {
        return explain(session, key, operation, mechanism, choosesNonce, null);
    }

    /** Like {@link #explain(Session, long, GovernedOperation, Long)}, with the message, so that modules can answer. */
    public Decision explain(
            Session session,
            long key,
            GovernedOperation operation,
            @Nullable Long mechanism,
            boolean choosesNonce,
            @Nullable Message message) {
        UUID token = session.access().token();
        HsmObject object = session.access().open(key, Fault.KEY_HANDLE_INVALID);
        ActivePolicy activePolicy = governance.activePolicy(token);
        StateRules.Permission permission =
                states.permission(session, object, operation, mechanism == null ? -1 : mechanism);
        boolean recovery = permission == StateRules.Permission.WITH_APPROVAL;
        if (permission == StateRules.Permission.REFUSED || (recovery && activePolicy == null)) {
            return new Decision.Deny("the key is " + states.state(session, object));
        }
        if (activePolicy == null) {
            boolean tagged = !GovernedAction.facts(object).tags().isEmpty();
            return tagged
                    ? new Decision.Deny("the key has policy tags, and no policy is in force for its token")
                    : new Decision.Allow("no policy is in force", List.of());
        }
        Optional<String> retained =
                operation == GovernedOperation.DESTROY ? states.retention(activePolicy, object) : Optional.empty();
        if (retained.isPresent()) {
            return new Decision.Deny(retained.get());
        }
        GovernedAction action = new GovernedAction(
                token,
                Gate.requester(session),
                operation == GovernedOperation.DESTROY
                        ? LockedParts.destructionOf(session, activePolicy, object)
                        : AuditAction.OBJECT_CHANGE,
                operation,
                object,
                null,
                mechanism,
                null,
                null,
                given(operation, mechanism, choosesNonce),
                recovery,
                List.of(),
                List.of(),
                null);
        return formats.explain(
                session, activePolicy, action, message, governance.explain(activePolicy, action, message));
    }
}
