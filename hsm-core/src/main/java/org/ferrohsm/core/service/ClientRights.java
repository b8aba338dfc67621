// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.service;

import java.util.EnumSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.ferrohsm.audit.log.AuditLog;
import org.ferrohsm.audit.record.AuditAction;
import org.ferrohsm.audit.record.AuditEvent;
import org.ferrohsm.core.admin.ClientOperations.Right;
import org.ferrohsm.core.attribute.AttributeValue;
import org.ferrohsm.core.attribute.Template;
import org.ferrohsm.core.call.MechanismCall;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.ck.Ckm;
import org.ferrohsm.core.ck.Cko;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.governance.GovernedAction;
import org.ferrohsm.core.governance.KeyWording;
import org.ferrohsm.core.session.RemoteClient;
import org.ferrohsm.core.session.Session;
import org.ferrohsm.crypto.mechanism.Flow;
import org.ferrohsm.crypto.mechanism.MechanismTable;
import org.ferrohsm.crypto.object.HsmObject;
import org.ferrohsm.crypto.object.KeyStatus;
import org.ferrohsm.crypto.object.VersionId;
import org.jspecify.annotations.Nullable;

/** Keeps a remote client within its rights, and records what it refuses (ADR 36). Other callers pass every check. */
public final class ClientRights {
    /** All that a client can change in a stored object. */
    private static final Set<Long> EDITABLE = Set.of(Cka.CKA_LABEL, Cka.CKA_ID, Cka.CKA_SUBJECT);

    private final Gate gate;
    private final AuditLog audit;
    private final MechanismTable mechanisms;

    ClientRights(Gate gate, AuditLog audit, MechanismTable mechanisms) {
        this.gate = gate;
        this.audit = audit;
        this.mechanisms = mechanisms;
    }

    private static @Nullable RemoteClient client(Session session) {
        return session.application().caller().remote();
    }

    /** For calls that need no right, and do not look at the token. */
    static void requireCredential(Session session) {
        if (client(session) != null) {
            session.access().notice();
        }
    }

    /** Whether the caller may read the value of a key that is readable. */
    static boolean mayRead(Session session, HsmObject key) {
        RemoteClient client = client(session);
        return client == null || !key.onToken() || client.terms().rights().contains(Right.WRAP);
    }

    /** Call it before the profile's rules: they remember a key's first use, which a refused call must not decide. */
    void requireUse(Session session, AuditAction action, HsmObject key, MechanismCall call, long usage) {
        RemoteClient client = client(session);
        if (client == null || (action == AuditAction.DIGEST_KEY && !key.onToken())) {
            return;
        }
        Set<Right> needed = action == AuditAction.DIGEST_KEY ? Set.of(Right.WRAP) : needed(session, call, usage);
        requireAll(session, client, action, key, call.type(), needed);
    }

    /** All rights that a client needs if it chooses the mechanism. {@code usage} is the attribute that permits the use. */
    public Set<Right> needed(Session session, MechanismCall call, long usage) {
        return RightsTable.needed(mechanisms.require(call.type()), usage, RightsTable.choosesNonce(session, call));
    }

    /** For a derivation whose parameters make it show its sources, although its mechanism usually does not. */
    void requireFlow(Session session, HsmObject base, long mechanism, Flow flow) {
        RemoteClient client = client(session);
        if (client != null && flow != Flow.ONE_WAY) {
            requireAll(session, client, AuditAction.KEY_DERIVE, base, mechanism, EnumSet.of(Right.DERIVE, Right.WRAP));
        }
    }

    /** Refuses to continue a use whose right or key the client has lost since it began. */
    void requireStill(Session session, PolicyEnforcer.Use use) {
        RemoteClient client = client(session);
        if (client != null) {
            HsmObject key = session.access().newest(use.key());
            if (key.onToken() && !client.sees(key)) {
                throw Fault.KEY_HANDLE_INVALID.because("the operation's key is no longer there");
            }
            requireUse(session, use.action(), key, use.call(), use.usage());
        }
    }

    private void requireAll(
            Session session,
            RemoteClient client,
            AuditAction action,
            HsmObject key,
            long mechanism,
            Set<Right> needed) {
        Set<Right> granted = client.terms().rights();
        boolean allowed = !needed.isEmpty();
        for (Right right : needed) {
            allowed &= RightsTable.has(granted, right);
        }
        if (!allowed) {
            String call =
                    action == AuditAction.DIGEST_KEY ? "digesting a stored key" : "this use of " + Ckm.name(mechanism);
            String why = needed.isEmpty()
                    ? "no right allows " + call + " over the network"
                    : lacks(client, needed.stream().filter(right -> !RightsTable.has(granted, right)), call);
            throw refuse(event(session, action, key).mechanism(mechanism), Fault.KEY_FUNCTION_NOT_PERMITTED, why);
        }
    }

    /** Refuses a change of a stored object without its right, or without a login. */
    public void require(Session session, AuditAction action, HsmObject object, Right right, String what) {
        RemoteClient client = client(session);
        if (client == null || !object.onToken()) {
            return;
        }
        // Only a user sees the private objects whose names and ids must stay free.
        if (!session.access().seesPrivate()) {
            throw Fault.USER_NOT_LOGGED_IN.because(
                    "log in first: a remote client changes stored objects only after a login");
        }
        if (!client.terms().rights().contains(right)) {
            throw prohibit(session, action, object, lacks(client, Stream.of(right), what));
        }
    }

    /** Refuses a new object that the client cannot store. */
    public void requireStorable(Session session, AuditAction action, HsmObject object) {
        if (client(session) == null || !object.onToken()) {
            return;
        }
        require(session, action, object, Right.CREATE, "storing an object");
        if (!object.isKey() && object.objectClass() != Cko.CKO_CERTIFICATE && object.objectClass() != Cko.CKO_DATA) {
            throw prohibit(
                    session, action, object, "a remote client can store only keys, certificates and data objects");
        }
        requireName(session, action, object, Gate.label(object));
        requireId(session, action, object);
    }

    /** Refuses a change other than that of a stored object's label, id or subject. */
    void requireEditable(Session session, HsmObject before, Template changes) {
        if (client(session) == null || !before.onToken()) {
            return;
        }
        require(session, AuditAction.OBJECT_CHANGE, before, Right.EDIT, "changing a stored object");
        for (long type : changes.types()) {
            if (!EDITABLE.contains(type)
                    && !Objects.equals(changes.get(type), before.attributes().get(type))) {
                throw prohibit(
                        session,
                        AuditAction.OBJECT_CHANGE,
                        before,
                        "a remote client can change only the label, id and subject of a stored object, not its "
                                + Cka.name(type));
            }
        }
    }

    /** Refuses a new label or id that a new object could not have. */
    void requirePlace(Session session, HsmObject before, HsmObject after) {
        if (client(session) == null || !before.onToken()) {
            return;
        }
        if (differs(before, after, Cka.CKA_LABEL)) {
            requireName(session, AuditAction.OBJECT_CHANGE, after, Gate.label(after));
        }
        if (differs(before, after, Cka.CKA_ID)) {
            requireId(session, AuditAction.OBJECT_CHANGE, after);
        }
    }

    /** A copy could have another label, and would outlive a change of the client's keys. */
    void requireCopyable(Session session, HsmObject original) {
        if (client(session) != null && original.onToken()) {
            throw prohibit(session, AuditAction.OBJECT_COPY, original, "a remote client cannot copy a stored object");
        }
    }

    /** Refuses a name that is not among the client's, and a new version of a key without the right to rotate it. */
    public void requireName(Session session, AuditAction action, HsmObject object, String name) {
        RemoteClient client = client(session);
        if (client == null) {
            return;
        }
        if (!client.sees(name)) {
            throw prohibit(
                    session,
                    action,
                    object,
                    "the label " + KeyWording.quoted(name) + " is not among the keys of " + client.login());
        }
        if (name.isEmpty() || !object.isKey()) {
            return;
        }
        List<HsmObject> rivals = LongStream.of(Cka.CKA_LABEL, VersionId.FAMILY)
                .boxed()
                .flatMap(type -> others(session, object, type, AttributeValue.of(name)))
                .filter(other -> other.isKey() && other.holdsSecret() == object.holdsSecret())
                .toList();
        if (!rivals.stream().allMatch(client::sees)) {
            throw prohibit(
                    session,
                    action,
                    object,
                    "the label " + KeyWording.quoted(name) + " is not available: choose another");
        }
        if (!rivals.isEmpty()) {
            require(session, action, object, Right.ROTATE, "a second key with the label " + KeyWording.quoted(name));
        }
    }

    /** Programs pair a key with the certificate and public key that have its id. */
    private void requireId(Session session, AuditAction action, HsmObject object) {
        AttributeValue id = object.attributes().get(Cka.CKA_ID);
        if (id != null
                && id.length() > 0
                && !others(session, object, Cka.CKA_ID, id)
                        .allMatch(session.access().confinement()::sees)) {
            throw prohibit(session, action, object, "that CKA_ID is not available: choose another");
        }
    }

    /** The other stored objects with this value of an indexed attribute, also in the archive and the trash. */
    private static Stream<HsmObject> others(Session session, HsmObject object, long type, AttributeValue value) {
        Template wanted = Template.builder().put(type, value).build();
        return Stream.of(
                        wanted,
                        wanted.toBuilder()
                                .put(KeyStatus.HIDDEN, AttributeValue.empty())
                                .build())
                .flatMap(template -> session.access().loadAll(template).stream())
                .filter(other -> !other.id().equals(object.id()));
    }

    private static boolean differs(HsmObject before, HsmObject after, long type) {
        return !Objects.equals(before.attributes().get(type), after.attributes().get(type));
    }

    private static String lacks(RemoteClient client, Stream<Right> missing, String what) {
        List<String> names = missing.map(Right::toString).toList();
        return client.login() + " does not have the " + (names.size() == 1 ? "right " : "rights ")
                + String.join(" and ", names) + ", which " + what + " needs";
    }

    private HsmException prohibit(Session session, AuditAction action, HsmObject object, String why) {
        return refuse(event(session, action, object), Fault.ACTION_PROHIBITED, why);
    }

    private AuditEvent.Builder event(Session session, AuditAction action, HsmObject object) {
        AuditEvent.Builder event = gate.event(session, action).key(GovernedAction.details(object));
        // What was never stored has a new id at each try, and its refusals could not be counted as repeats.
        return object.onToken() && session.access().load(object.id()) == null
                ? event
                : event.object(object.id(), object.version());
    }

    private HsmException refuse(AuditEvent.Builder event, Fault fault, String why) {
        audit.refusals().record(event.failed(fault).detail("reason", why).build());
        return fault.because(why);
    }
}
