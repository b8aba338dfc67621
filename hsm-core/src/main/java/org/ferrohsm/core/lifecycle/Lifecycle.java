// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.lifecycle;

import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.time.Clock;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.ferrohsm.audit.log.AuditLog;
import org.ferrohsm.audit.record.AuditAction;
import org.ferrohsm.core.admin.KeyOperations.Transition;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.governance.CallBytes;
import org.ferrohsm.core.governance.Deed;
import org.ferrohsm.core.governance.Governance;
import org.ferrohsm.core.governance.InForce;
import org.ferrohsm.core.governance.policy.GovernedOperation;
import org.ferrohsm.core.service.Gate;
import org.ferrohsm.core.session.Session;
import org.ferrohsm.core.token.KeyStates;
import org.ferrohsm.core.token.Role;
import org.ferrohsm.core.token.RowCheck;
import org.ferrohsm.crypto.object.HsmObject;
import org.ferrohsm.crypto.object.PolicyTags;
import org.ferrohsm.crypto.primitive.Binding;

/** Changes the states of stored keys, with the approvals that the token's policy requires. */
public record Lifecycle(
        Gate gate,
        Governance governance,
        AuditLog audit,
        KeyStates states,
        Successors successors,
        RowCheck rows,
        Clock clock,
        SecureRandom random) {
    static final int LONGEST_TEXT = 200;

    public void change(Session session, long handle, Transition transition, String reason) {
        requireUser(session, reason);
        HsmObject key = session.access().open(handle, Fault.KEY_HANDLE_INVALID);
        if (!key.isKey() || !key.onToken()) {
            throw Fault.KEY_HANDLE_INVALID.because("only the state of a stored key can be changed");
        }
        try (KeyChange change = new KeyChange(this, session, reason)) {
            try {
                new Transitions(this, session).plan(change, key, transition);
            } catch (HsmException e) {
                throw gate.refuse(session, AuditAction.KEY_STATE, key, 0, e);
            }
            String what = transition == Transition.COMPROMISE ? "mark as compromised" : name(transition);
            Deed deed = deed(
                    session,
                    Transitions.destroys(transition) ? GovernedOperation.DESTROY : GovernedOperation.STATE,
                    key,
                    what);
            // Suspension is the emergency stop, and can be undone: it never waits for approvers.
            commit(change, deed, List.of(key), transition != Transition.SUSPEND && isGoverned(session, key));
        }
    }

    /** Returns the handle of the new private or secret key. */
    public long rotate(Session session, String label, String reason) {
        requireUser(session, reason);
        Rotation rotation = new Rotation(this, session, label);
        HsmObject old = rotation.newest();
        try (KeyChange change = new KeyChange(this, session, reason)) {
            HsmObject made = rotation.plan(change);
            commit(
                    change,
                    deed(session, GovernedOperation.STATE, old, "rotate"),
                    rotation.versions(),
                    isGoverned(session, old));
            return session.access().stored(made);
        }
    }

    public Jobs jobs(Session session) {
        requireUser(session, "");
        return new Jobs(this, session);
    }

    private void commit(KeyChange change, Deed deed, List<HsmObject> keys, boolean governed) {
        Governance.Work work = unlessOutdated(change);
        if (governed) {
            Binding subject = Binding.of("ferrohsm key state")
                    .with(String.valueOf(deed.description()).getBytes(StandardCharsets.UTF_8));
            keys.forEach(key -> subject.with(key.id()).with(change.status(key).since()));
            governance.perform(deed, CallBytes.digest(subject.bytes()), work);
        } else {
            governance.performUngoverned(work);
        }
    }

    static Governance.Work unlessOutdated(KeyChange change) {
        return tx -> {
            if (!change.isCurrent(tx)) {
                throw conflict();
            }
            return change.write(tx);
        };
    }

    /** The refusal of a change that was planned for a key as it no longer is. */
    public static HsmException conflict() {
        return Fault.OPERATION_ACTIVE.because("somebody else has just changed the key: check it and try again");
    }

    Optional<InForce> policy(Session session) {
        return Optional.ofNullable(governance.inForce(session.access().token()));
    }

    private boolean isGoverned(Session session, HsmObject key) {
        return policy(session).isPresent() || PolicyTags.has(key.attributes());
    }

    static Deed deed(Session session, GovernedOperation operation, HsmObject key, String verb) {
        return new Deed(
                session.access().token(),
                Gate.asker(session),
                AuditAction.KEY_STATE,
                operation,
                key,
                null,
                null,
                null,
                verb + " the key " + Deed.quoted(key));
    }

    static String name(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT);
    }

    private static void requireUser(Session session, String reason) {
        if (session.access().role() != Role.USER) {
            throw Fault.USER_NOT_LOGGED_IN.because("log in as a user to manage the states of keys");
        }
        if (!session.readWrite()) {
            throw Fault.SESSION_READ_ONLY.because("managing the states of keys needs a read-write session");
        }
        if (reason.length() > LONGEST_TEXT) {
            throw Fault.ARGUMENTS_BAD.because("the reason can have at most " + LONGEST_TEXT + " characters");
        }
    }
}
