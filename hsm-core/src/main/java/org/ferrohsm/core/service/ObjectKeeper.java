// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.service;

import java.security.SecureRandom;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Function;
import org.ferrohsm.audit.log.Lease;
import org.ferrohsm.audit.record.AuditAction;
import org.ferrohsm.audit.record.AuditEvent;
import org.ferrohsm.core.admin.ClientOperations.Right;
import org.ferrohsm.core.attribute.AttributeSet;
import org.ferrohsm.core.attribute.AttributeValue;
import org.ferrohsm.core.attribute.SecretAttributes;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.ck.Cko;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.governance.Governance;
import org.ferrohsm.core.governance.GovernedAction;
import org.ferrohsm.core.governance.GovernedUse;
import org.ferrohsm.core.session.Session;
import org.ferrohsm.core.token.Identities;
import org.ferrohsm.core.token.KeyStates;
import org.ferrohsm.core.token.ObjectRef;
import org.ferrohsm.core.token.ObjectWriter;
import org.ferrohsm.core.token.RemoteCall;
import org.ferrohsm.core.token.Role;
import org.ferrohsm.core.token.TokenAccess;
import org.ferrohsm.crypto.engine.Engines;
import org.ferrohsm.crypto.mechanism.MechanismTable;
import org.ferrohsm.crypto.mechanism.NewKey;
import org.ferrohsm.crypto.mechanism.family.OwnPublicKey;
import org.ferrohsm.crypto.object.HsmObject;
import org.ferrohsm.crypto.object.KeyState;
import org.ferrohsm.crypto.object.ObjectDraft;
import org.ferrohsm.store.api.StoreWriter;
import org.jspecify.annotations.Nullable;

/** Stores new, changed and removed objects: in the store with an audit record each, or in the session's memory. */
public final class ObjectKeeper {
    private final Gate gate;
    private final ObjectGuard guard;
    private final Clock clock;
    private final SecureRandom random;
    private final Completion completion;
    private final Disposal disposal;
    private final OfficerApprovals officer;

    public ObjectKeeper(
            Gate gate, ObjectGuard guard, MechanismTable mechanisms, Engines engines, KeyStates states, Clock clock) {
        this.gate = gate;
        this.guard = guard;
        this.clock = clock;
        this.disposal = new Disposal(gate, guard, states, clock);
        this.officer = new OfficerApprovals(gate);
        this.random = engines.random();
        this.completion = new Completion(mechanisms, engines);
    }

    /** The finished key; {@code generatedBy} is -1 for a key that was not generated here. */
    HsmObject key(ObjectDraft draft, NewKey parts, long generatedBy, boolean sensitiveEver, boolean neverOut) {
        requireOwnPublicKey(draft, parts);
        AttributeSet.Builder attributes = draft.attributes().toBuilder().putAll(parts.attributes());
        attributes.put(Cka.CKA_LOCAL, generatedBy != -1).put(Cka.CKA_KEY_GEN_MECHANISM, generatedBy);
        if (draft.attributes().contains(Cka.CKA_SENSITIVE)) {
            attributes
                    .put(
                            Cka.CKA_ALWAYS_SENSITIVE,
                            sensitiveEver && draft.attributes().flag(Cka.CKA_SENSITIVE))
                    .put(
                            Cka.CKA_NEVER_EXTRACTABLE,
                            neverOut && !draft.attributes().flag(Cka.CKA_EXTRACTABLE));
        }
        return build(new NewKey(attributes.build(), parts.secrets()));
    }

    /** Refuses a private key whose template has the CKA_PUBLIC_KEY_INFO of another (PKCS#11 3.2, "Private key objects"). */
    static void requireOwnPublicKey(ObjectDraft draft, NewKey parts) {
        byte[] given = draft.attributes().bytes(Cka.CKA_PUBLIC_KEY_INFO);
        if (given.length > 0 && draft.attributes().number(Cka.CKA_CLASS, -1) == Cko.CKO_PRIVATE_KEY) {
            OwnPublicKey.require(parts, given, Fault.ATTRIBUTE_VALUE_INVALID);
        }
    }

    /** A new object of these parts, which it takes over. */
    HsmObject build(NewKey parts) {
        UUID id = Identities.dated(random, clock);
        AttributeSet attributes = parts.attributes().toBuilder()
                .put(Cka.CKA_UNIQUE_ID, AttributeValue.of(id.toString()))
                .build();
        HsmObject object = new HsmObject(id, 1, attributes, parts.secrets());
        boolean complete = false;
        try {
            HsmObject whole = new HsmObject(id, 1, completion.complete(object), parts.secrets());
            complete = true;
            return whole;
        } finally {
            if (!complete) {
                object.close();
            }
        }
    }

    /**
     * Whether the session may make, change or remove such an object (PKCS#11 3.2 sections 2.4.2 and 5.7.1).
     *
     * @throws HsmException SESSION_READ_ONLY, USER_NOT_LOGGED_IN
     */
    void requireWritable(Session session, boolean onToken, boolean isPrivate) {
        if (onToken && !session.readWrite()) {
            throw Fault.SESSION_READ_ONLY.because("a stored object needs a read-write session");
        }
        if (isPrivate && session.access().role() != Role.USER) {
            throw Fault.USER_NOT_LOGGED_IN.because("private objects require a user login");
        }
        if (onToken
                && session.application().quota().requiresLogin()
                && session.access().role() == null) {
            throw Fault.USER_NOT_LOGGED_IN.because(
                    "log in first: this daemon changes stored objects only after a login (daemon.require-login)");
        }
    }

    /** Keeps new objects, all or none, and gives their handles; on a failure their secrets are wiped. */
    long[] keepAll(Session session, AuditAction action, long mechanism, HsmObject... objects) {
        return keepAll(session, action, mechanism, null, objects);
    }

    /** Like {@link #keepAll(Session, AuditAction, long, HsmObject...)}, for what was made with a key under {@code lease}, whose approval is spent in the same transaction. */
    long[] keepAll(Session session, AuditAction action, long mechanism, @Nullable Lease lease, HsmObject... objects) {
        boolean kept = false;
        try {
            long[] handles = keep(session, action, mechanism, lease, objects);
            kept = true;
            return handles;
        } finally {
            if (!kept) {
                for (HsmObject object : objects) {
                    object.close();
                }
            }
        }
    }

    private long[] keep(
            Session session, AuditAction action, long mechanism, @Nullable Lease lease, HsmObject... objects) {
        TokenAccess access = session.access();
        int onToken = 0;
        for (int i = 0; i < objects.length; i++) {
            HsmObject object = guard.restricted(session, action, objects[i]);
            objects[i] = object;
            requireWritable(session, object.onToken(), object.isPrivate());
            session.application().quota().requireSize(object.footprint());
            gate.rights().requireStorable(session, action, object);
            if (action != AuditAction.OBJECT_COPY) {
                officer.requireNoNewTrust(session, action, null, object);
            }
            onToken += object.onToken() ? 1 : 0;
        }
        if (onToken > 0) {
            RemoteCall.refuseRepeat("store an object");
        }
        HsmObject[] stored = new HsmObject[onToken];
        int next = 0;
        for (HsmObject object : objects) {
            if (object.onToken()) {
                stored[next++] = object;
            }
        }
        ObjectWriter writer = onToken > 0 ? admitted(session, action, List.of(stored)) : access.writer();
        Optional<ObjectApproval> approval =
                onToken > 0 ? guard.approval(session, action, null, List.of(stored)) : Optional.empty();
        boolean needsVotes =
                approval.isPresent() || (onToken > 0 && lease instanceof GovernedUse use && use.needsVotes());
        if (onToken > 0 && approval.isEmpty() && lease instanceof GovernedUse governed) {
            AuditEvent.Builder event = event(session, action, mechanism, stored);
            governed.used(tx -> List.of(writer.insert(tx, access.keys(), event, stored)));
        } else {
            if (lease instanceof GovernedUse) {
                // Neither approval is spent while the other is missing.
                approval.ifPresent(needed -> needed.governance().require(needed.action(), needed.data()));
            }
            if (lease != null) {
                lease.used();
            }
            if (onToken > 0) {
                AuditEvent.Builder event = event(session, action, mechanism, stored);
                approval.ifPresentOrElse(
                        needed -> needed.perform(tx -> List.of(writer.insert(tx, access.keys(), event, stored))),
                        () -> writer.insert(access.keys(), event, stored));
            }
        }
        if (onToken > 0) {
            gate.backups().saveOrWithdraw(session, List.of(stored), needsVotes);
        }
        if (onToken < objects.length) {
            gate.admit(session, action, Math.max(0, mechanism)).used();
        }
        long[] handles = new long[objects.length];
        for (int i = 0; i < objects.length; i++) {
            handles[i] = objects[i].onToken() ? access.stored(objects[i]) : access.keep(objects[i], session.handle());
            if (objects[i].onToken()) {
                objects[i].close();
            }
        }
        return handles;
    }

    /** The writer for new objects, which must not take a protected name. */
    private ObjectWriter admitted(Session session, AuditAction action, List<HsmObject> objects) {
        List<Consumer<StoreWriter>> checks = objects.stream()
                .map(object -> guard.admit(session, action, null, object)
                        .andThen(bindingTrust(session, action == AuditAction.OBJECT_COPY ? object : null, object)))
                .toList();
        if (objects.stream().anyMatch(HsmObject::isKey)) {
            session.access().saving().requirePlace();
        }
        return session.access().writer().after(tx -> checks.forEach(check -> check.accept(tx)));
    }

    /** The step that makes the SO's decision on a key's trust hold for its copies. {@code before} is null for a key that is new and no copy. */
    private static Consumer<StoreWriter> bindingTrust(Session session, @Nullable HsmObject before, HsmObject after) {
        TokenAccess access = session.access();
        boolean wasTrusted = before != null && before.attributes().flag(Cka.CKA_TRUSTED);
        return access.role() == Role.SO && after.isKey() && after.attributes().flag(Cka.CKA_TRUSTED) != wasTrusted
                ? tx -> access.writer().bindTrust(tx, access.token(), after)
                : tx -> {};
    }

    /** Refuses a protected label before anybody is asked to approve a key that could not be stored under it. */
    void requireFreeLabel(Session session, AuditAction action, ObjectDraft draft) {
        guard.requireFreeLabel(
                session,
                action,
                new HsmObject(Identities.dated(random, clock), 1, draft.attributes(), SecretAttributes.none()));
    }

    /** Refuses to copy a key that no place has yet: the copy could protect data. */
    void requireUsable(Session session, HsmObject original) {
        if (original.isKey()) {
            gate.backups().requireSaved(session, AuditAction.OBJECT_COPY, original);
        }
    }

    /** Stores created objects in one transaction, with a record for each. */
    void storeEach(Session session, List<HsmObject> made) {
        List<HsmObject> objects = made.stream()
                .map(object -> guard.restricted(session, AuditAction.OBJECT_CREATE, object))
                .toList();
        for (HsmObject object : objects) {
            if (!object.onToken()) {
                throw Fault.TEMPLATE_INCONSISTENT.because("an imported object needs CKA_TOKEN = true");
            }
            session.application().quota().requireSize(object.footprint());
            gate.rights().requireStorable(session, AuditAction.OBJECT_CREATE, object);
        }
        TokenAccess access = session.access();
        ObjectWriter writer = admitted(session, AuditAction.OBJECT_CREATE, objects);
        Function<HsmObject, AuditEvent.Builder> event = object -> event(session, AuditAction.OBJECT_CREATE, -1, object);
        Optional<ObjectApproval> needed = guard.approval(session, AuditAction.OBJECT_CREATE, null, objects);
        needed.ifPresentOrElse(
                approval -> approval.perform(tx -> objects.stream()
                        .map(object -> writer.insert(tx, access.keys(), event.apply(object), object))
                        .toList()),
                () -> writer.insertEach(access.keys(), event, objects));
        gate.backups().saveOrWithdraw(session, objects, needed.isPresent());
    }

    /** Puts an object's next version in place of {@code before}. */
    void replace(Session session, HsmObject before, HsmObject next) {
        requireSize(session, next);
        TokenAccess access = session.access();
        if (!before.onToken()) {
            gate.admit(session, AuditAction.OBJECT_CHANGE, 0).used();
            access.keep(next, access.sessionOf(ref(before)));
            return;
        }
        try (next) {
            gate.rights().requirePlace(session, before, next);
            RemoteCall.refuseRepeat("change a stored object");
            ObjectWriter writer = access.writer()
                    .after(guard.admit(session, AuditAction.OBJECT_CHANGE, before, next)
                            .andThen(bindingTrust(session, before, next)));
            AuditEvent.Builder event = event(session, AuditAction.OBJECT_CHANGE, -1, next);
            boolean isTrusted = next.attributes().flag(Cka.CKA_TRUSTED);
            if (isTrusted != before.attributes().flag(Cka.CKA_TRUSTED)) {
                event.detail("change", isTrusted ? "trust it" : "stop trusting it");
            }
            Optional<GovernedAction> governedAction = officer.ofChange(session, before, next);
            if (governedAction.isPresent()) {
                gate.enforcer()
                        .perform(
                                governedAction.get(),
                                next,
                                tx -> List.of(writer.update(tx, access.keys(), event, next)));
            } else {
                guard.approval(session, AuditAction.OBJECT_CHANGE, before, List.of(next))
                        .ifPresentOrElse(
                                approval ->
                                        approval.perform(tx -> List.of(writer.update(tx, access.keys(), event, next))),
                                () -> writer.update(access.keys(), event, next));
            }
        } finally {
            access.changed(ref(before), false);
        }
    }

    /** Whether the value of a key that is not sensitive may be read under the token's policy. */
    boolean showsValue(Session session, HsmObject key) {
        return ClientRights.mayRead(session, key)
                && state(session, key).allowsExport()
                && gate.enforcer().showsValue(session, key);
    }

    ClientRights rights() {
        return gate.rights();
    }

    KeyState state(Session session, HsmObject key) {
        return gate.states().state(session, key);
    }

    /** Records that the secret value of a key is about to be handed out. */
    void recordRead(Session session, HsmObject key) {
        gate.recordRead(session, key);
    }

    /** Refuses a key that no longer is, or is not, among those of the policy's rules that {@code before} is among. */
    void requireSameRules(Session session, AuditAction action, HsmObject before, HsmObject after) {
        boolean done = false;
        try {
            gate.enforcer().requireSameRules(session, action, before, after);
            if (action == AuditAction.OBJECT_COPY || !before.onToken()) {
                officer.requireNoNewTrust(session, action, before, after);
            }
            done = true;
        } finally {
            if (!done) {
                after.close();
            }
        }
    }

    /** Removes an object; {@code opened} is null where it cannot be opened any more. */
    void remove(Session session, ObjectRef object, @Nullable HsmObject opened) {
        TokenAccess access = session.access();
        if (!object.onToken()) {
            gate.admit(session, AuditAction.OBJECT_DESTROY, 0).used();
            access.dropSessionObject(object.id());
            return;
        }
        RemoteCall.refuseRepeat("destroy a stored object");
        if (opened == null) {
            session.application().caller().requireLocal("remove a damaged object");
            access.writer()
                    .delete(
                            access.keys(),
                            gate.event(session, AuditAction.OBJECT_DESTROY).object(object.id(), 0),
                            object);
        } else {
            gate.rights()
                    .require(session, AuditAction.OBJECT_DESTROY, opened, Right.DESTROY, "destroying a stored object");
            disposal.destroy(session, object, opened);
        }
        access.changed(object, true);
    }

    /** Puts the next versions of all stored copies of a key in place, which have a template more; {@code text} is for the log. */
    void impose(
            Session session,
            long attribute,
            AttributeValue template,
            String text,
            HsmObject key,
            List<HsmObject> copies) {
        TokenAccess access = session.access();
        try {
            Governance.Work work = tx -> access.writer()
                    .bindAll(
                            tx,
                            access.keys(),
                            copy -> event(session, AuditAction.OBJECT_CHANGE, -1, copy)
                                    .detail("bound-by", Cka.name(attribute))
                                    .detail("template", text),
                            attribute,
                            template,
                            copies);
            officer.impose(session, key, attribute, template, text, work);
        } finally {
            copies.forEach(copy -> {
                access.changed(ref(copy), false);
                copy.close();
            });
        }
    }

    private AuditEvent.Builder event(Session session, AuditAction action, long mechanism, HsmObject... objects) {
        HsmObject last = objects[objects.length - 1];
        AuditEvent.Builder event = gate.event(session, action).object(last.id(), last.version());
        if (mechanism >= 0) {
            event.mechanism(mechanism);
        }
        AttributeValue label = last.attributes().get(Cka.CKA_LABEL);
        if (label != null && label.length() > 0) {
            event.detail("label", label.asText());
        }
        if (objects.length > 1 && objects[0].objectClass() == Cko.CKO_PUBLIC_KEY) {
            event.detail("public-key", objects[0].id().toString());
        }
        return event;
    }

    private static void requireSize(Session session, HsmObject next) {
        try {
            session.application().quota().requireSize(next.footprint());
        } catch (HsmException e) {
            next.close();
            throw e;
        }
    }

    private static ObjectRef ref(HsmObject object) {
        return new ObjectRef(object.id(), object.onToken(), object.isPrivate());
    }

    /** A copy would keep the rights that another history of the store has taken from its original. */
    void requireNotHeld(Session session, HsmObject key) {
        gate.states().requireNotHeld(session, key, null);
    }
}
