// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.service;

import java.time.Clock;
import java.util.Objects;
import org.ferrohsm.audit.log.Lease;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.ck.Ckm;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.fault.Reason;
import org.ferrohsm.core.governance.ActivePolicy;
import org.ferrohsm.core.governance.GovernedAction;
import org.ferrohsm.core.governance.GovernedUse;
import org.ferrohsm.core.governance.policy.GovernedOperation;
import org.ferrohsm.core.governance.policy.KeyFacts;
import org.ferrohsm.core.profile.ProfileRules;
import org.ferrohsm.core.session.Session;
import org.ferrohsm.crypto.object.HsmObject;
import org.jspecify.annotations.Nullable;

/**
 * Applies a token's profile to one use. A key's first use can fix its purpose for good, so under a policy that happens only once the use is
 * allowed or approved, and a free use takes away none that approvers decide on.
 */
final class ProfileCheck {
    private static final String TEMPORARY_KEY =
            "this pair has also been used with CKM_RSA_AES_KEY_WRAP, so the result could be a temporary key that reveals another";

    private final Gate gate;
    private final Session session;
    private final PolicyEnforcer.Use use;
    private final Clock clock;
    private final @Nullable ActivePolicy active;
    private final boolean opensTemporaryKey;
    private final ProfileRules rules;

    ProfileCheck(Gate gate, Session session, PolicyEnforcer.Use use, Clock clock) {
        this.gate = gate;
        this.session = session;
        this.use = use;
        this.clock = clock;
        active = gate.enforcer().activePolicy(session);
        ProfileRules usual = session.access().rules();
        opensTemporaryKey = active != null
                && usual.mayOpenTemporaryKey(use.key(), use.call().type(), use.usage())
                && active.policy().asksEachTime(GovernedOperation.UNWRAP, GovernedAction.facts(use.key()));
        rules = opensTemporaryKey
                ? usual.withAnyOpener()
                : wrapsForQuorum(session, active, use) ? usual.withoutNotingWraps() : usual;
    }

    /** Approvers can always allow an unwrapping with OAEP, so such a wrap need not rule out the other mechanism. */
    private static boolean wrapsForQuorum(Session session, @Nullable ActivePolicy active, PolicyEnforcer.Use use) {
        return active != null
                && use.other() != null
                && use.call().type() == Ckm.CKM_RSA_PKCS_OAEP
                && session.access().seesPrivate()
                && LockedParts.privateKeyOf(session, active, use.key())
                        .filter(key -> active.policy().asksEachTime(GovernedOperation.UNWRAP, key))
                        .isPresent();
    }

    /** Refuses what the profile forbids. */
    void begin() {
        refusing(() -> (active == null ? rules : rules.preview()).use(use.key(), use.call(), use.usage(), clock));
    }

    /** Fixes the purposes of the keys now, or once the use is approved. */
    Lease end(Lease lease) {
        return lease.recordingFailure(() -> {
            if (!(lease instanceof GovernedUse governed)) {
                requireOthersKept();
                fix();
                return lease;
            }
            if (!governed.needsVotes()) {
                requireOthersKept();
            }
            return (opensTemporaryKey ? governed.noting(TEMPORARY_KEY) : governed).whenApproved(this::fix);
        });
    }

    private void fix() {
        if (use.other() != null) {
            requireWrappable(gate, session, use, rules);
        }
        if (active != null) {
            refusing(() -> rules.firstUse(use.key(), use.call().type(), use.usage()));
        }
    }

    private void requireOthersKept() {
        if (active == null) {
            return;
        }
        for (long lost : rules.lostBy(use.key(), use.call().type(), use.usage())) {
            KeyFacts key = GovernedAction.facts(use.key());
            GovernedOperation operation = GovernedOperation.ofUse(lost);
            if (use.key().firstUse().isStored()
                    && active.policy().administersChangesOf(key)
                    && active.policy().approvalFor(operation, key).isPresent()) {
                throw gate.refuse(
                        session,
                        use.action(),
                        use.key(),
                        use.call().type(),
                        Reason.POLICY_DENIED.because(
                                "this first use would fix the key's purpose, so that approvers could never allow `"
                                        + operation + "`: use another key, or have them approve " + Cka.name(lost)
                                        + " = false first"));
            }
        }
    }

    /** Refuses a wrapping that the attributes of the two keys or these rules forbid. */
    static void requireWrappable(Gate gate, Session session, PolicyEnforcer.Use use, ProfileRules rules) {
        HsmObject wrapped = Objects.requireNonNull(use.other());
        try {
            Wrappable.require(use.key(), wrapped);
            rules.wrap(use.call(), use.key(), wrapped);
        } catch (HsmException refusal) {
            throw gate.refuse(session, use.action(), wrapped, use.call().type(), refusal);
        }
    }

    private void refusing(Runnable check) {
        try {
            check.run();
        } catch (HsmException e) {
            throw gate.refuse(session, use.action(), use.key(), use.call().type(), e);
        }
    }
}
