// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.service;

import java.time.Clock;
import java.util.function.Supplier;
import org.ferrohsm.audit.log.AuditLog;
import org.ferrohsm.audit.record.AuditAction;
import org.ferrohsm.audit.record.AuditEvent;
import org.ferrohsm.core.call.MechanismCall;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.governance.ActivePolicy;
import org.ferrohsm.core.governance.CallBytes;
import org.ferrohsm.core.governance.ForeignApproval;
import org.ferrohsm.core.governance.Governance;
import org.ferrohsm.core.governance.GovernedAction;
import org.ferrohsm.core.governance.ImpliedOperations;
import org.ferrohsm.core.governance.content.SignedInput;
import org.ferrohsm.core.governance.policy.GovernedOperation;
import org.ferrohsm.core.session.Session;
import org.ferrohsm.core.threshold.Epoch;
import org.ferrohsm.core.threshold.Group;
import org.ferrohsm.core.threshold.SigningCall;
import org.ferrohsm.crypto.object.HsmObject;
import org.ferrohsm.crypto.object.KeyState;
import org.ferrohsm.crypto.object.PolicyTags;

/** The check that every use of a share passes on a co-signer: its attributes, the profile, its state and the token's own policy. */
public final class ShareGate {
    private final Gate gate;
    private final Governance governance;
    private final AuditLog audit;
    private final Clock clock;

    public ShareGate(Gate gate, Governance governance, AuditLog audit, Clock clock) {
        this.gate = gate;
        this.governance = governance;
        this.audit = audit;
        this.clock = clock;
    }

    /** Round one: refuses what round two would, as far as that is known without the input. Nothing is counted. */
    public void check(Session session, HsmObject share, SigningCall call) {
        GovernedAction action = admitted(session, share, call);
        ActivePolicy activePolicy = gate.enforcer().activePolicy(session);
        if (activePolicy != null) {
            approval(share, call).check(governance, activePolicy, action, call.data(), clock.millis());
        }
    }

    /** Counts and records one signature share, which may then leave. */
    public void use(Session session, HsmObject share, SigningCall call, byte[] input) {
        GovernedAction action = admitted(session, share, call);
        // What the front has framed is only its word here.
        SignedInput signed = new SignedInput(share, call.mechanism(), null);
        signed.add(input);
        gate.formats().requireStill(session, use(share, call), signed);
        if (gate.enforcer().activePolicy(session) == null) {
            audit.append(
                    event(session, share).mechanism(call.mechanism().type()).build());
        } else {
            approval(share, call).use(governance, action, input, session.access()::newest);
        }
    }

    private GovernedAction admitted(Session session, HsmObject share, SigningCall call) {
        MechanismCall mechanism = call.mechanism();
        recordingRefusal(session, share, () -> {
            gate.mechanism(session, mechanism.type());
            session.access().rules().use(share, mechanism, Cka.CKA_SIGN, clock);
            if (PolicyTags.has(share.attributes()) && gate.enforcer().activePolicy(session) == null) {
                throw Gate.noPolicy();
            }
            return share;
        });
        gate.check(session, AuditAction.COSIGN, share, mechanism, Cka.CKA_SIGN);
        gate.states().admit(session, use(share, call), gate.states().stamp(session), false);
        return GovernedAction.onKey(
                        session.access().token(),
                        Gate.requester(session),
                        AuditAction.COSIGN,
                        GovernedOperation.SIGN,
                        share)
                .using(mechanism.type(), CallBytes.parameters(mechanism.parameters()), ImpliedOperations.NOTHING);
    }

    private static PolicyEnforcer.Use use(HsmObject share, SigningCall call) {
        return new PolicyEnforcer.Use(AuditAction.COSIGN, share, null, call.mechanism(), Cka.CKA_SIGN);
    }

    private static ForeignApproval approval(HsmObject share, SigningCall call) {
        Group group = Epoch.of(share).group();
        return new ForeignApproval(group.front(), group.object(), call.request(), call.votes());
    }

    /** Runs a check of the caller's own, and records why it fails. */
    public <T> T recordingRefusal(Session session, HsmObject share, Supplier<T> check) {
        try {
            return check.get();
        } catch (HsmException e) {
            audit.refusals()
                    .record(event(session, share)
                            .failed(e.fault())
                            .detail("reason", String.valueOf(e.getMessage()))
                            .build());
            throw e;
        }
    }

    /** Records that the front has asked for a share which this token does not have, and returns the refusal. */
    public HsmException refuseUnknown(Session session) {
        String why = "it has no share of this key";
        audit.refusals()
                .record(gate.event(session, AuditAction.COSIGN)
                        .failed(Fault.OPERATION_ACTIVE)
                        .detail("reason", why)
                        .build());
        return Fault.OPERATION_ACTIVE.because(why);
    }

    private AuditEvent.Builder event(Session session, HsmObject share) {
        return gate.event(session, AuditAction.COSIGN)
                .object(share.id(), share.version())
                .key(GovernedAction.details(share));
    }

    public boolean hasPolicy(Session session) {
        return gate.enforcer().activePolicy(session) != null;
    }

    public KeyState state(Session session, HsmObject share) {
        return gate.states().state(session, share);
    }

    /** Whether a rule asks for the approval of every signature with this share. */
    public boolean demandsApproval(Session session, HsmObject share) {
        ActivePolicy activePolicy = gate.enforcer().activePolicy(session);
        return activePolicy != null
                && activePolicy.policy().alwaysAsks(GovernedOperation.SIGN, GovernedAction.facts(share));
    }
}
