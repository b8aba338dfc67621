// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.service;

import java.security.SecureRandom;
import java.time.Clock;
import java.util.Collection;
import java.util.Set;
import java.util.stream.Collectors;
import org.ferrohsm.audit.log.AuditLog;
import org.ferrohsm.audit.log.Hold;
import org.ferrohsm.audit.log.Lease;
import org.ferrohsm.audit.log.LeaseKey;
import org.ferrohsm.audit.log.UsageLeases;
import org.ferrohsm.audit.record.AuditAction;
import org.ferrohsm.audit.record.AuditEvent;
import org.ferrohsm.core.admin.Derivation;
import org.ferrohsm.core.attribute.AttributeValue;
import org.ferrohsm.core.call.MechanismCall;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.ck.Ckm;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.fault.Reason;
import org.ferrohsm.core.governance.ActivePolicy;
import org.ferrohsm.core.governance.Governance;
import org.ferrohsm.core.governance.GovernedAction;
import org.ferrohsm.core.governance.GovernedUse;
import org.ferrohsm.core.governance.Requester;
import org.ferrohsm.core.governance.content.SignedInput;
import org.ferrohsm.core.governance.policy.SignedFormat;
import org.ferrohsm.core.session.Application;
import org.ferrohsm.core.session.RemoteClient;
import org.ferrohsm.core.session.Session;
import org.ferrohsm.core.token.KeyStates;
import org.ferrohsm.crypto.mechanism.Mechanism;
import org.ferrohsm.crypto.mechanism.MechanismTable;
import org.ferrohsm.crypto.mechanism.family.SelfTests;
import org.ferrohsm.crypto.object.HsmObject;
import org.ferrohsm.crypto.object.KeyState;
import org.ferrohsm.crypto.object.SharedKey;
import org.ferrohsm.crypto.object.VersionId;
import org.jspecify.annotations.Nullable;

/**
 * The check that every use of a key passes: whether this caller may do this with this key. The outcome is recorded before the
 * caller learns anything from the key.
 */
public final class Gate {
    private final AuditLog audit;
    private final UsageLeases leases;
    private final MechanismTable mechanisms;
    private final SelfTests selfTests;
    private final Indicator indicator;
    private final PolicyEnforcer enforcer;
    private final StateGuard states;
    private final FormatGuard formats = new FormatGuard(this);
    private final BackupGuard backups = new BackupGuard(this);
    private final ClientRights rights;
    private final Clock clock;

    public Gate(
            AuditLog audit,
            UsageLeases leases,
            MechanismTable mechanisms,
            SelfTests selfTests,
            Indicator indicator,
            Governance governance,
            KeyStates states,
            CopyGuard copies,
            SecureRandom random,
            Clock clock) {
        this.audit = audit;
        this.leases = leases;
        this.mechanisms = mechanisms;
        this.selfTests = selfTests;
        this.indicator = indicator;
        this.enforcer = new PolicyEnforcer(this, governance, mechanisms, copies, random);
        this.states = new StateGuard(this, states, clock);
        this.rights = new ClientRights(this, audit, mechanisms);
        this.clock = clock;
    }

    /**
     * The row of a mechanism that the session's token serves, and whose algorithms have passed their self-tests.
     *
     * @throws HsmException MECHANISM_INVALID
     */
    public Mechanism mechanism(Session session, long type) {
        session.indicate(false);
        Mechanism mechanism = mechanisms.require(type);
        session.access().rules().mechanism(mechanism);
        selfTests.before(mechanism);
        return mechanism;
    }

    /**
     * Admits one use of a key by a mechanism, if the rules of the token's profile do too.
     *
     * @param usage the attribute that permits it
     * @throws HsmException KEY_FUNCTION_NOT_PERMITTED, MECHANISM_INVALID, MECHANISM_PARAM_INVALID; DEVICE_ERROR or
     *     DEVICE_MEMORY if it cannot be recorded
     */
    public Lease admit(Session session, AuditAction action, HsmObject key, MechanismCall call, long usage) {
        return admit(session, new PolicyEnforcer.Use(action, key, null, call, usage), null);
    }

    /** Admits a signature of what the token itself builds in a format. */
    Lease admitFramed(Session session, HsmObject key, MechanismCall call, SignedFormat format, Admission how) {
        return admit(session, new PolicyEnforcer.Use(AuditAction.SIGN, key, null, call, Cka.CKA_SIGN), format, how);
    }

    /** Admits the use of a key to wrap another, of which the policy may say something too. */
    public Lease admitWrap(Session session, HsmObject wrappingKey, HsmObject key, MechanismCall call) {
        PolicyEnforcer.Use use = new PolicyEnforcer.Use(AuditAction.KEY_WRAP, wrappingKey, key, call, Cka.CKA_WRAP);
        ProfileCheck.requireWrappable(
                this, session, use, session.access().rules().preview());
        key.firstUse().noteWrapped();
        return admit(session, use, null);
    }

    private Lease admit(Session session, PolicyEnforcer.Use use, @Nullable SignedFormat framed) {
        return admit(session, use, framed, Admission.USUAL);
    }

    private Lease admit(Session session, PolicyEnforcer.Use use, @Nullable SignedFormat framed, Admission how) {
        check(session, use.action(), use.key(), use.call(), use.usage());
        ProfileCheck profile = new ProfileCheck(this, session, use, clock);
        profile.begin();
        selfTests.before(use.key());
        return profile.end(acquire(session, use, framed, how));
    }

    /**
     * Admits one use of a key.
     *
     * @param usage the attribute that permits it
     * @throws HsmException KEY_FUNCTION_NOT_PERMITTED, MECHANISM_INVALID; DEVICE_ERROR or DEVICE_MEMORY if it cannot be
     *     recorded
     */
    public Lease admit(Session session, AuditAction action, HsmObject key, long mechanism, long usage) {
        check(session, action, key, MechanismCall.of(mechanism), usage);
        return acquire(
                session,
                new PolicyEnforcer.Use(action, key, null, MechanismCall.of(mechanism), usage),
                null,
                Admission.USUAL);
    }

    /**
     * Admits one use of a key by a function without an Init. A key that asks for the PIN before each use is refused until the
     * login of CKU_CONTEXT_SPECIFIC, after which the call is repeated (section 4.9.1).
     *
     * @throws HsmException USER_NOT_LOGGED_IN, or as {@link #admit}
     */
    Lease admitAtOnce(Session session, AuditAction action, HsmObject key, MechanismCall call, long usage) {
        if (OperationFlow.asksForPin(key)) {
            check(session, action, key, call, usage);
            synchronized (session) {
                if (!session.takeLogin(key.id())) {
                    throw refuse(session, action, key, call.type(), OperationFlow.pinOwed());
                }
            }
        }
        return admit(session, action, key, call, usage);
    }

    private Lease acquire(Session session, PolicyEnforcer.Use use, @Nullable SignedFormat framed, Admission how) {
        HsmObject key = use.key();
        backups.requireSaved(session, use.action(), key);
        if (use.other() != null) {
            backups.requireSaved(session, use.action(), use.other());
        }
        LeaseKey lease = leaseKey(session, use.action(), key, use.call().type());
        long revision = session.access().store().revision();
        ActivePolicy activePolicy = enforcer.activePolicy(session);
        long stamp = states.stamp(session);
        KeyState recovery =
                how == Admission.GOVERNED_OUT_OF_USE ? null : states.admit(session, use, stamp, activePolicy != null);
        GovernedUse governed = enforcer.governed(session, use, activePolicy, recovery);
        if (governed == null && how != Admission.USUAL && activePolicy != null) {
            governed = enforcer.governedAnyway(session, use);
        }
        SignedInput input = formats.admit(session, use, activePolicy, framed);
        return governed == null
                ? new FreeUse(
                        leases.acquire(lease, () -> GovernedAction.details(key)),
                        this,
                        session,
                        use,
                        input,
                        activePolicy,
                        stamp,
                        revision)
                : governed.signing(input).guardedBy(shown -> newest(session, shown), () -> {
                    states.requireStill(session, use, stamp, recovery != null);
                    enforcer.requireCurrent(session, use, activePolicy);
                    formats.requireStill(session, use, input);
                });
    }

    /** A request may show a key under another name, which is no change of the key. */
    private static HsmObject newest(Session session, HsmObject shown) {
        HsmObject now = session.access().newest(shown);
        return now.version() == shown.version() ? shown : now;
    }

    /** In every record, so that it still names its key after the record of the key's creation has been archived. */
    static String label(HsmObject key) {
        return VersionId.family(key.attributes());
    }

    private static LeaseKey leaseKey(Session session, AuditAction action, HsmObject key, long mechanism) {
        return new LeaseKey(
                session.access().actor(),
                session.handle(),
                session.access().token(),
                key.id(),
                key.version(),
                action,
                mechanism);
    }

    /** Records that the secret value of a key is about to be handed out. */
    void recordRead(Session session, HsmObject key) {
        backups.requireSaved(session, AuditAction.KEY_READ, key);
        // A TLS server reads a new session key in every handshake: such keys share one lease, as their creation does.
        Lease lease = key.firstUse().isStored()
                ? leases.acquire(leaseKey(session, AuditAction.KEY_READ, key, 0), () -> GovernedAction.details(key))
                : admit(session, AuditAction.KEY_READ, 0);
        lease.used();
    }

    /** What the policy of a session's token says of what is done in it. */
    PolicyEnforcer enforcer() {
        return enforcer;
    }

    /** What a remote client may do. */
    public ClientRights rights() {
        return rights;
    }

    public BackupGuard backups() {
        return backups;
    }

    MechanismTable mechanisms() {
        return mechanisms;
    }

    SelfTests selfTests() {
        return selfTests;
    }

    Indicator indicator() {
        return indicator;
    }

    FormatGuard formats() {
        return formats;
    }

    /** What waits because the store has another history. */
    public Hold hold() {
        return audit.hold();
    }

    StateGuard states() {
        return states;
    }

    /** Who a session's requests are from. */
    public static Requester requester(Session session) {
        session.access().notice();
        RemoteClient remote = session.application().caller().remote();
        if (remote != null) {
            return new Requester(
                    session.access().actor(),
                    session.application().purpose(),
                    session.handle(),
                    remote.terms().requester());
        }
        Session.Delegation client = session.delegation();
        return client == null
                ? new Requester(session.access().actor(), session.application().purpose(), session.handle())
                : new Requester(
                        session.access().actor(),
                        client.purpose(),
                        session.handle(),
                        client.requester(),
                        client.origin());
    }

    /** The requester of an action outside a session. */
    public static Requester requester(Application application) {
        return new Requester(application.caller().actor(), application.purpose(), null);
    }

    static HsmException noPolicy() {
        return Reason.NO_POLICY.because("the key has policy tags, and no policy is in force for its token");
    }

    /** Makes the checks of {@link #admit} without counting a use. Each later use must still be admitted. */
    void check(Session session, AuditAction action, HsmObject key, MechanismCall call, long usage) {
        long mechanism = call.type();
        rights.requireUse(session, action, key, call, usage);
        if (SharedKey.is(key.attributes())
                && (usage != Cka.CKA_SIGN || SharedKey.isShare(key) != (action == AuditAction.COSIGN))) {
            throw refuse(
                    session,
                    action,
                    key,
                    mechanism,
                    Fault.KEY_FUNCTION_NOT_PERMITTED.because(
                            SharedKey.isShare(key)
                                    ? "this is a share of a key, which only co-signs: sign on the front"
                                    : "a shared key can only sign"));
        }
        if (!key.attributes().flag(usage)) {
            throw refuse(
                    session,
                    action,
                    key,
                    mechanism,
                    Fault.KEY_FUNCTION_NOT_PERMITTED.because("the key's " + Cka.name(usage) + " is not true"));
        }
        if (!allows(key, mechanism)) {
            throw refuse(
                    session,
                    action,
                    key,
                    mechanism,
                    Fault.MECHANISM_INVALID.because(
                            Derivation.of(key.attributes().get(Cka.CKA_ALLOWED_MECHANISMS)) == Derivation.NONE
                                    ? Ckm.name(mechanism) + " is not among the key's CKA_ALLOWED_MECHANISMS"
                                    : Derivation.NEEDS_CONTEXT));
        }
    }

    /** Admits what makes or removes session objects, which have no record of their own each. */
    public Lease admit(Session session, AuditAction action, long mechanism) {
        return leases.acquire(new LeaseKey(
                session.access().actor(),
                session.handle(),
                session.access().token(),
                session.access().token(),
                0,
                action,
                mechanism));
    }

    /** Records a refusal and gives it back to be thrown. */
    public HsmException refuse(
            Session session, AuditAction action, HsmObject key, long mechanism, HsmException refusal) {
        return refuse(event(session, action).mechanism(mechanism), key, refusal);
    }

    HsmException refuse(AuditEvent.Builder event, HsmObject key, HsmException refusal) {
        audit.refusals()
                .record(event.object(key.id(), key.version())
                        .key(GovernedAction.details(key))
                        .failed(refusal.fault())
                        .build());
        return refusal;
    }

    /** Records a refusal that is about no stored key. */
    public void refused(AuditEvent.Builder event) {
        audit.refusals().record(event.build());
    }

    /** An event of a session. */
    public AuditEvent.Builder event(Session session, AuditAction action) {
        return AuditEvent.of(action)
                .actor(session.access().actor())
                .session(session.handle())
                .token(session.access().token());
    }

    /** Records the counts of uses and refusals of sessions that are being closed, in one transaction. */
    public void sessionsClosed(Collection<Session> sessions) {
        Set<Long> handles = sessions.stream().map(Session::handle).collect(Collectors.toSet());
        leases.closeSessions(handles);
        audit.refusals().closeSessions(handles);
    }

    /** Like {@link #sessionsClosed}, for one session, which many programs close after every operation. */
    void sessionClosed(Session session) {
        leases.closeSession(session.handle());
        audit.refusals().closeSessions(Set.of(session.handle()));
    }

    private static boolean allows(HsmObject key, long mechanism) {
        AttributeValue allowed = key.attributes().get(Cka.CKA_ALLOWED_MECHANISMS);
        if (allowed == null || allowed.length() == 0) {
            return true;
        }
        for (long type : allowed.asMechanisms()) {
            if (type == mechanism) {
                return true;
            }
        }
        return false;
    }
}
