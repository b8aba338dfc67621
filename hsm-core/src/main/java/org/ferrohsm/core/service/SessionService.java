// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.service;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.ferrohsm.audit.record.Actor;
import org.ferrohsm.audit.record.AuditAction;
import org.ferrohsm.audit.record.AuditEvent;
import org.ferrohsm.core.call.SessionInfo;
import org.ferrohsm.core.ck.Ckf;
import org.ferrohsm.core.ck.Cks;
import org.ferrohsm.core.ck.Cku;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.governance.Governance;
import org.ferrohsm.core.operation.Operation;
import org.ferrohsm.core.quota.Quota;
import org.ferrohsm.core.seal.RememberedPins;
import org.ferrohsm.core.secret.SecretBytes;
import org.ferrohsm.core.session.Application;
import org.ferrohsm.core.session.RemoteClient;
import org.ferrohsm.core.session.Session;
import org.ferrohsm.core.token.Holder;
import org.ferrohsm.core.token.LoginMark;
import org.ferrohsm.core.token.PinClaim;
import org.ferrohsm.core.token.PinRequest;
import org.ferrohsm.core.token.PinRules;
import org.ferrohsm.core.token.PinState;
import org.ferrohsm.core.token.Role;
import org.ferrohsm.core.token.Slots;
import org.ferrohsm.core.token.TokenAccess;
import org.ferrohsm.core.token.TokenAdmin;
import org.ferrohsm.core.token.TokenDescription;
import org.ferrohsm.crypto.object.BuiltIns;
import org.jspecify.annotations.Nullable;

/** Session management and login (PKCS#11 3.2 section 5.6). Every method throws HsmException with the function's codes. */
public final class SessionService {
    /** Makes an application's access to a token. */
    @FunctionalInterface
    public interface AccessMaker {
        TokenAccess make(Application application, UUID token);
    }

    private static final int MAX_USERS = 256;

    private final Slots slots;
    private final TokenAdmin admin;
    private final PinApprovals approvals;
    private final Gate gate;
    private final AccessMaker accessMaker;

    public SessionService(Slots slots, TokenAdmin admin, PinApprovals approvals, Gate gate, AccessMaker accessMaker) {
        this.slots = slots;
        this.admin = admin;
        this.approvals = approvals;
        this.gate = gate;
        this.accessMaker = accessMaker;
    }

    /** Opens a session; {@code flags} are CKF_*. */
    public Session open(Application application, long slot, long flags) {
        if ((flags & Ckf.CKF_SERIAL_SESSION) == 0) {
            throw Fault.SESSION_PARALLEL_NOT_SUPPORTED.because("CKF_SERIAL_SESSION must be set");
        }
        gate.selfTests().requirePassed();
        boolean readWrite = (flags & Ckf.CKF_RW_SESSION) != 0;
        SlotService.requireOwn(application.caller().remote(), slot);
        TokenDescription token = slots.token(slot)
                .orElseThrow(() -> Fault.TOKEN_NOT_RECOGNIZED.because(
                        "the token in slot " + slot + " is not initialised: initialise it first"));
        TokenAccess access = application.access(token.id(), id -> accessMaker.make(application, id));
        if (!readWrite && access.role() == Role.SO) {
            throw Fault.SESSION_READ_WRITE_SO_EXISTS.because(
                    "the SO is logged in: only read-write sessions can be opened");
        }
        return application.open(access, slot, readWrite, (flags & Ckf.CKF_ASYNC_SESSION) != 0);
    }

    /** The session behind a handle. */
    public Session require(Application application, long handle) {
        return application.session(handle);
    }

    public void close(Session session) {
        session.application().close(session);
        gate.sessionClosed(session);
    }

    public void closeAll(Application application, long slot) {
        SlotService.requireOwn(application.caller().remote(), slot);
        slots.token(slot);
        Collection<Session> sessions = application.sessions(slot);
        sessions.forEach(application::close);
        gate.sessionsClosed(sessions);
    }

    public SessionInfo info(Session session) {
        return session.info();
    }

    /**
     * The validation flags of the session's last operation (section 5.6.11). {@code type} is CKS_*.
     */
    public long validationFlags(Session session, long type) {
        if (type != Cks.CKS_LAST_VALIDATION_OK) {
            throw Fault.ARGUMENTS_BAD.because("there are no validation flags of type " + type);
        }
        session.access().notice();
        return session.lastWasValidated() ? BuiltIns.VALIDATION_FLAG : 0;
    }

    /** Logs the application in to the session's token; {@code userType} is CKU_*. */
    public void login(Session session, long userType, SecretBytes pin) {
        login(session, userType, "", pin);
    }

    /** Logs in a named user (C_LoginUser). The name can also precede the PIN: {@code alice:1234}. */
    public void login(Session session, long userType, String name, SecretBytes pin) {
        RemoteClient remote = session.application().caller().remote();
        if (remote != null) {
            loginAsClient(session, remote, userType == Cku.CKU_USER && name.isEmpty());
            return;
        }
        if (userType == Cku.CKU_CONTEXT_SPECIFIC) {
            loginForOperation(session, pin);
            return;
        }
        if (userType != Cku.CKU_USER && userType != Cku.CKU_SO) {
            throw Fault.USER_TYPE_INVALID.because("there is no user type " + userType);
        }
        Role role = userType == Cku.CKU_SO ? Role.SO : Role.USER;
        if (role == Role.SO) {
            session.application().caller().requireOfficer("log in as SO");
        }
        TokenAccess access = session.access();
        synchronized (access) {
            TokenDescription token = token(session);
            try (PinClaim claim =
                    admin.claim(token, name.isEmpty() ? Holder.of(role) : Holder.named(role, name), pin)) {
                refuseSecondLogin(access.holder(), claim.holder());
                if (role == Role.SO && access.readOnlySessions() > 0) {
                    throw Fault.SESSION_READ_ONLY_EXISTS.because(
                            "the SO cannot log in while a read-only session is open");
                }
                byte[] mark = access.mark(claim.holder());
                SecretBytes tokenKey = admin.login(actor(session), quota(session), token, claim.holder(), claim.pin());
                access.login(claim.holder(), mark, token.initialisation(), tokenKey);
            }
        }
    }

    /** The credential takes the place of the PIN, which is not looked at. */
    private static void loginAsClient(Session session, RemoteClient remote, boolean asUser) {
        if (!asUser) {
            throw Fault.ACTION_PROHIBITED.because(
                    "a remote client can only log in as the user, because no PIN crosses the network");
        }
        TokenAccess access = session.access();
        synchronized (access) {
            if (remote.objection() == null && access.holder() != null) {
                throw Fault.USER_ALREADY_LOGGED_IN.because("already logged in");
            }
            remote.logIn(session);
        }
    }

    private static void refuseSecondLogin(@Nullable Holder present, Holder wanted) {
        if (wanted.equals(present)) {
            throw Fault.USER_ALREADY_LOGGED_IN.because("already logged in");
        }
        if (present != null) {
            throw Fault.USER_ANOTHER_ALREADY_LOGGED_IN.because("another user is logged in: log out first");
        }
    }

    /** The PIN before each use of a key with CKA_ALWAYS_AUTHENTICATE (section 5.6.8). */
    private void loginForOperation(Session session, SecretBytes pin) {
        synchronized (session) {
            boolean asked = session.asksLogin();
            for (Operation operation : session.running()) {
                asked |= operation.loginNeeded();
            }
            if (!asked) {
                throw Fault.OPERATION_NOT_INITIALIZED.because("no active operation requires the PIN");
            }
            Holder holder = session.access().holder();
            try (PinClaim claim = PinClaim.of(holder == null ? Holder.USER : holder, pin)) {
                admin.login(actor(session), quota(session), token(session), claim.holder(), claim.pin())
                        .close();
            }
            session.running().forEach(Operation::loggedIn);
            session.giveLogin();
        }
    }

    public void logout(Session session) {
        TokenAccess access = session.access();
        synchronized (access) {
            Holder holder = access.holder();
            if (holder == null) {
                throw Fault.USER_NOT_LOGGED_IN.because("nobody is logged in");
            }
            for (Session each : session.application().sessions(session.slot())) {
                synchronized (each) {
                    each.abortAll();
                }
            }
            access.logout();
            admin.logout(actor(session), token(session), holder);
        }
    }

    /** Lets logins skip the slow hash for a PIN that was right a short while ago. Call {@link #reviewRememberedPins} regularly. */
    public void rememberPinsIn(RememberedPins memory) {
        admin.pins().rememberIn(memory);
    }

    /** See {@link org.ferrohsm.core.token.PinGuard#reviewRemembered}. */
    public void reviewRememberedPins() {
        admin.pins().reviewRemembered();
    }

    /** The SO sets the user's PIN, which also unlocks it (section 5.5.8); {@code alice:1234} sets alice's. */
    public void initPin(Session session, SecretBytes pin) {
        TokenDescription token = token(session);
        try (SecretBytes tokenKey = officersKey(session);
                PinClaim claim = admin.claim(token, Holder.USER, pin)) {
            setAsOfficer(session, token, claim, tokenKey);
        }
    }

    /**
     * The SO gives somebody a PIN by name, with which they log in as their role does and are named in the audit log.
     *
     * @throws org.ferrohsm.core.fault.HsmException ARGUMENTS_BAD if there is somebody of that name, or there are too many
     */
    public void addUser(Session session, Holder holder, SecretBytes pin) {
        TokenDescription token = token(session);
        try (SecretBytes tokenKey = officersKey(session)) {
            requireNew(session, holder, "");
            try (PinClaim claim = admin.claim(token, holder, pin)) {
                setAsOfficer(session, token, claim, tokenKey);
            }
        }
    }

    /** Like {@link #addUser}, with the first PIN of a person's {@link PinRequest}, or with that in place of one that is forgotten or locked. */
    public void addRequestedUser(Session session, String text, boolean replace) {
        TokenDescription token = token(session);
        try (SecretBytes tokenKey = officersKey(session)) {
            PinRequest request = PinRequest.parse(text);
            if (replace) {
                requirePresent(session, request.holder());
            } else {
                requireNew(session, request.holder(), ": use --replace to give them this PIN instead");
            }
            Optional<TokenAdmin.Carrier> voted = approvals.toEnrol(session, request, replace);
            admin.setPin(actor(session), token, request, tokenKey, voted.isPresent(), voted.orElse(admin::alone));
        }
    }

    private void requireNew(Session session, Holder holder, String advice) {
        Map<Holder, PinState> present = users(session);
        if (present.containsKey(holder)) {
            throw Fault.ARGUMENTS_BAD.because(holder + " already exists" + advice);
        }
        if (present.size() >= MAX_USERS) {
            throw Fault.ARGUMENTS_BAD.because("a token can have at most " + MAX_USERS + " named users");
        }
    }

    private void requirePresent(Session session, Holder holder) {
        if (!users(session).containsKey(holder)) {
            throw Fault.ARGUMENTS_BAD.because("the token has no PIN for " + holder);
        }
    }

    /**
     * The SO takes away the PIN of somebody with a name.
     *
     * @throws org.ferrohsm.core.fault.HsmException ARGUMENTS_BAD if there is nobody of that name
     */
    public void removeUser(Session session, Holder holder) {
        TokenDescription token = token(session);
        officersKey(session).close();
        requirePresent(session, holder);
        admin.remove(actor(session), token, holder, approvals.toRemove(session, holder));
    }

    /** The removal of such a PIN as a step of a change, whose approval covers it. */
    public Governance.Work removalOfUser(Session session, Holder holder) {
        TokenDescription token = token(session);
        officersKey(session).close();
        return tx -> {
            List<AuditEvent.Builder> events = new ArrayList<>();
            admin.remove(actor(session), token, holder, change -> events.add(change.make(tx)));
            return events;
        };
    }

    /** The named users, with the state of each PIN. */
    public Map<Holder, PinState> users(Session session) {

        Map<Holder, PinState> users = admin.pinStates(token(session), quota(session));
        users.keySet().removeIf(holder -> !holder.isNamed());
        return users;
    }

    private static SecretBytes officersKey(Session session) {
        session.application().caller().requireLocal("set a PIN");
        TokenAccess access = session.access();
        if (access.role() != Role.SO) {
            throw Fault.USER_NOT_LOGGED_IN.because("only the SO can set or remove other people's PINs: log in as SO");
        }
        return access.keys().tokenKey().copy();
    }

    /** A user replaces the SO's PIN, which is forgotten or locked, once the policy's administration has approved that (ADR 99). */
    public void resetOfficerPin(Session session, SecretBytes pin) {
        session.application().caller().requireOfficer("replace the SO PIN");
        TokenAccess access = session.access();
        TokenDescription token = token(session);
        if (access.role() != Role.USER) {
            throw Fault.USER_NOT_LOGGED_IN.because("replacing the SO PIN needs a user's PIN: log in as a user");
        }
        try (SecretBytes tokenKey = access.keys().tokenKey().copy()) {
            TokenAdmin.Carrier carrier = approvals.toResetOfficer(session, pin);
            admin.setPin(actor(session), token, Holder.SO, pin, tokenKey, AuditAction.SO_PIN_RESET, carrier);
        }
    }

    /** Changes the PIN of who is logged in, the user's if nobody is (section 5.5.9). */
    public void setPin(Session session, SecretBytes oldPin, SecretBytes newPin) {
        session.application().caller().requireLocal("change a PIN");
        if (!session.readWrite()) {
            throw Fault.SESSION_READ_ONLY.because("changing a PIN needs a read-write session");
        }
        Holder present = session.access().holder();
        TokenDescription token = token(session);
        try (PinClaim before =
                        present == null ? admin.claim(token, Holder.USER, oldPin) : PinClaim.of(present, oldPin);
                PinClaim after = admin.claim(token, before.holder(), newPin)) {
            PinRules.requireLength(after.pin());
            if (!after.holder().equals(before.holder())) {
                throw Fault.PIN_INVALID.because("the new PIN would be read as the PIN of " + after.holder());
            }
            Holder holder = before.holder();
            byte[] mark = session.access().mark(holder);
            try (SecretBytes tokenKey =
                    admin.unlock(actor(session), quota(session), token, holder, before.pin(), AuditAction.PIN_SET)) {
                TokenAdmin.Carrier carrier = unlessReset(token, holder, mark, approvals.toChange(session, holder));
                admin.setPin(actor(session), token, holder, after.pin(), tokenKey, AuditAction.PIN_SET, carrier);
            }
        }
    }

    /** Hashing takes a while, and whoever knew the old PIN must not overwrite one that has replaced it since. */
    private static TokenAdmin.Carrier unlessReset(
            TokenDescription token, Holder holder, byte[] mark, TokenAdmin.Carrier carrier) {
        return change -> carrier.carry(tx -> {
            if (!Arrays.equals(LoginMark.of(tx, token.id(), holder), mark)) {
                throw Fault.PIN_INCORRECT.because("the SO has replaced or removed this PIN meanwhile");
            }
            return change.make(tx);
        });
    }

    private void setAsOfficer(Session session, TokenDescription token, PinClaim claim, SecretBytes tokenKey) {
        TokenAdmin.Carrier carrier = approvals.toSet(session, claim.holder());
        admin.setPin(actor(session), token, claim.holder(), claim.pin(), tokenKey, AuditAction.PIN_INIT, carrier);
    }

    private static Quota quota(Session session) {
        return session.application().quota();
    }

    private static Actor actor(Session session) {
        return session.access().actor();
    }

    private TokenDescription token(Session session) {
        return slots.token(session.slot())
                .filter(token -> token.id().equals(session.access().token()))
                .orElseThrow(() -> Fault.TOKEN_NOT_PRESENT.because("the token no longer exists"));
    }
}
