// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.service;

import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.ferrohsm.audit.record.AuditAction;
import org.ferrohsm.core.admin.KeyOperations;
import org.ferrohsm.core.attribute.AttributeSet;
import org.ferrohsm.core.attribute.AttributeValue;
import org.ferrohsm.core.attribute.Template;
import org.ferrohsm.core.call.AttributeReading;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.ck.Cko;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.profile.ProfileRules;
import org.ferrohsm.core.secret.SecretBytes;
import org.ferrohsm.core.session.Session;
import org.ferrohsm.core.token.Identities;
import org.ferrohsm.core.token.LastFetch;
import org.ferrohsm.core.token.ObjectRef;
import org.ferrohsm.core.token.PrivateRows;
import org.ferrohsm.core.token.Role;
import org.ferrohsm.core.token.TokenAccess;
import org.ferrohsm.core.token.Transactions;
import org.ferrohsm.crypto.mechanism.MechanismTable;
import org.ferrohsm.crypto.mechanism.NewKey;
import org.ferrohsm.crypto.object.HsmObject;
import org.ferrohsm.crypto.object.KeyPurpose;
import org.ferrohsm.crypto.object.KeyState;
import org.ferrohsm.crypto.object.KmipKey;
import org.ferrohsm.crypto.object.ObjectDraft;
import org.ferrohsm.crypto.object.ObjectResolver;
import org.ferrohsm.crypto.object.ObjectSchema;
import org.ferrohsm.crypto.object.Origin;
import org.ferrohsm.crypto.object.PolicyTags;
import org.ferrohsm.store.api.StoreConflictException;
import org.jspecify.annotations.Nullable;

/** Object management (PKCS#11 3.2 section 5.7). Every method throws {@link HsmException} with the function's codes. */
public final class ObjectService {
    /** What an object occupies beside its attributes: identity, version and envelope. */
    private static final int ROW_OVERHEAD = 64;

    /** Bytes by which an answer may exceed its object: a short template must not be able to fill the memory. */
    private static final int MOST_REPEATED = 8 << 20;

    private final ObjectResolver resolver;
    private final MechanismTable mechanisms;
    private final ObjectKeeper keeper;
    private final SecureRandom random;

    public ObjectService(ObjectResolver resolver, MechanismTable mechanisms, ObjectKeeper keeper, SecureRandom random) {
        this.resolver = resolver;
        this.mechanisms = mechanisms;
        this.keeper = keeper;
        this.random = random;
    }

    /** Creates an object from its attributes. */
    public long create(Session session, Template template) {
        return keeper.keepAll(session, AuditAction.OBJECT_CREATE, -1, build(session, template))[0];
    }

    /** Creates stored objects, all or none. */
    public void createAll(Session session, List<Template> templates) {
        keeper.requireWritable(session, true, true);
        if (templates.isEmpty() || templates.size() > KeyOperations.MAX_IMPORTED) {
            throw Fault.ARGUMENTS_BAD.because("import 1 to " + KeyOperations.MAX_IMPORTED + " objects at once");
        }
        List<HsmObject> objects = new ArrayList<>();
        try {
            templates.forEach(template -> objects.add(build(session, template)));
            keeper.storeEach(session, objects);
        } finally {
            objects.forEach(HsmObject::close);
        }
    }

    /** An object for the caller to store and close. */
    public HsmObject build(Session session, Template template) {
        ObjectSchema schema = resolver.schemaOf(template);
        ProfileRules rules = session.access().rules();
        ObjectDraft draft = resolver.resolve(
                schema, Origin.CREATE, template, session.access().role() == Role.SO, rules.defaults());
        rules.made(Origin.CREATE, -1, draft.attributes());
        boolean isKey = schema.rule(Cka.CKA_KEY_TYPE) != null && schema.objectClass() != Cko.CKO_DOMAIN_PARAMETERS;
        NewKey parts = isKey
                ? mechanisms.codec(schema.type()).complete(schema.objectClass(), draft.attributes(), draft.secrets())
                : new NewKey(draft.attributes(), draft.secrets());
        ObjectKeeper.requireOwnPublicKey(draft, parts);
        return keeper.build(parts);
    }

    /** Copies an object, with the template's changes. */
    public long copy(Session session, long handle, Template template) {
        return keeper.keepAll(session, AuditAction.OBJECT_COPY, -1, copied(session, handle, template))[0];
    }

    /** A copy for the caller to store and close. */
    public HsmObject copied(Session session, long handle, Template template) {
        HsmObject original = session.access().open(handle, Fault.OBJECT_HANDLE_INVALID);
        keeper.rights().requireCopyable(session, original);
        keeper.requireNotHeld(session, original);
        keeper.requireUsable(session, original);
        AttributeSet attributes =
                resolver.copy(original.attributes(), template, session.access().role() == Role.SO);
        session.access().rules().changed(original.attributes(), attributes);
        var id = Identities.ofCopy(random, original.id());
        HsmObject copy = original.copied(
                id,
                attributes.toBuilder()
                        .put(Cka.CKA_UNIQUE_ID, AttributeValue.of(id.toString()))
                        .build());
        // This comes first, because the original counts as stored from the next step on.
        keeper.requireSameRules(session, AuditAction.OBJECT_COPY, original, copy);
        return copy.seenAs(purposeKept(original, copy.attributes(), copy.onToken()));
    }

    /** Refuses to change or remove an object in a session that must not. */
    public void requireWritable(Session session, HsmObject object) {
        keeper.requireWritable(session, object.onToken(), object.isPrivate());
    }

    /** Like {@link #requireWritable}, for an object that is to be written, which must also fit into the application's quota. */
    public void requireStorable(Session session, HsmObject object) {
        requireWritable(session, object);
        session.application().quota().requireSize(object.footprint());
    }

    /** The attributes of a secret key's copy or next version, with the purpose that the key has. */
    private static AttributeSet purposeKept(HsmObject key, AttributeSet after, boolean stored) {
        KeyPurpose decided = stored ? key.firstUse().leaveToStore() : null;
        if (key.objectClass() != Cko.CKO_SECRET_KEY) {
            return after;
        }
        KeyPurpose purpose = decided == null ? key.purpose() : decided;
        return after.toBuilder().put(KeyPurpose.ATTRIBUTE, purpose.value()).build();
    }

    /** Destroys an object. */
    public void destroy(Session session, long handle) {
        TokenAccess access = session.access();
        ObjectRef ref = access.ref(handle);
        if (ref == null) {
            throw Fault.OBJECT_HANDLE_INVALID.because("there is no object with the handle " + handle);
        }
        keeper.requireWritable(session, ref.onToken(), ref.isPrivate());
        HsmObject opened = undamaged(access, handle);
        if (opened != null
                && opened.attributes().contains(Cka.CKA_DESTROYABLE)
                && !opened.attributes().flag(Cka.CKA_DESTROYABLE)) {
            throw Fault.ACTION_PROHIBITED.because("the object cannot be destroyed: its CKA_DESTROYABLE is false");
        }
        keeper.remove(session, ref, opened);
    }

    /** A damaged object, for which this is null, can be removed: nothing else can be done with it. */
    private static @Nullable HsmObject undamaged(TokenAccess access, long handle) {
        try {
            return access.open(handle, Fault.OBJECT_HANDLE_INVALID);
        } catch (HsmException e) {
            if (Transactions.isDamagedRow(e)) {
                return null;
            }
            throw e;
        }
    }

    /** The attributes that a key would have with these policy tags, which may be none. */
    public AttributeSet withTags(HsmObject key, String tags) {
        return purposeKept(
                key,
                tags.isEmpty()
                        ? key.attributes().without(PolicyTags.ATTRIBUTE)
                        : resolver.retag(key.attributes(), tags),
                false);
    }

    /** The object's size in bytes. */
    public long size(Session session, long handle) {
        HsmObject object = session.access().open(handle, Fault.OBJECT_HANDLE_INVALID);
        long size = ROW_OVERHEAD;
        for (AttributeValue value : object.attributes().asMap().values()) {
            size += Long.BYTES + value.length();
        }
        for (long type : object.secrets().types()) {
            size += Long.BYTES + object.secret(type).length();
        }
        return size;
    }

    /** Attributes in the order asked for. */
    public List<AttributeReading> read(Session session, long handle, long... types) {
        HsmObject object = session.access().open(handle, Fault.OBJECT_HANDLE_INVALID);
        boolean open = isOpen(object);
        List<AttributeReading> readings = new ArrayList<>(types.length);
        boolean recorded = false;
        long room = object.footprint() + MOST_REPEATED;
        for (long type : types) {
            AttributeValue value = current(session, object, type);
            SecretBytes secret = object.secrets().get(type);
            room -= value != null ? value.footprint() : secret != null ? secret.length() : 0;
            if (room < 0) {
                throw Fault.ARGUMENTS_BAD.because("the template asks for the same attributes too many times");
            }
            if (value != null) {
                readings.add(new AttributeReading(type, AttributeReading.State.PRESENT, value));
            } else if (secret == null) {
                readings.add(new AttributeReading(type, AttributeReading.State.ABSENT, null));
            } else if (open && keeper.showsValue(session, object)) {
                if (!recorded) {
                    keeper.recordRead(session, object);
                    recorded = true;
                }
                readings.add(new AttributeReading(
                        type, AttributeReading.State.PRESENT, secret.use(bytes -> AttributeValue.of(bytes))));
            } else {
                readings.add(new AttributeReading(type, AttributeReading.State.SENSITIVE, null));
            }
        }
        return readings;
    }

    /** Empty unless the key is held for a client that has fetched it. */
    public Optional<AttributeValue> lastFetch(Session session, UUID key) {
        PrivateRows rows = new PrivateRows(session.access().keys(), random);
        return session.access().store().read(tx -> LastFetch.of(tx, rows, key)).map(AttributeValue::of);
    }

    private @Nullable AttributeValue current(Session session, HsmObject object, long type) {
        if (type == KmipKey.LAST_FETCH && KmipKey.isHeld(object.attributes())) {
            return lastFetch(session, object.id()).orElse(null);
        }
        return type == KeyState.ATTRIBUTE && object.isKey()
                ? AttributeValue.of(keeper.state(session, object).toString())
                : shown(object.attributes(), type);
    }

    private static boolean isOpen(HsmObject object) {
        return !object.attributes().flag(Cka.CKA_SENSITIVE)
                && object.attributes().flag(Cka.CKA_EXTRACTABLE);
    }

    /**
     * The object that a program has just created, if it is a session object whose template does not ask for a sensitive one. The
     * defaults do not count: the program gave the value, and SunPKCS11 leaves such attributes out of the keys that it converts.
     */
    public Optional<ObjectRef> readableInSession(Session session, long handle, Template template) {
        AttributeValue sensitive = template.get(Cka.CKA_SENSITIVE);
        return Optional.ofNullable(session.access().ref(handle))
                .filter(ref -> !ref.onToken() && (sensitive == null || !sensitive.asBoolean()));
    }

    /**
     * Every attribute that an object may have, for a client to keep while nothing changes. Those that must be asked for each time are listed
     * as SENSITIVE, without a value: secrets, the value of a private object, and whatever is computed.
     */
    public List<AttributeReading> readAll(Session session, long handle) {
        HsmObject object = session.access().open(handle, Fault.OBJECT_HANDLE_INVALID);
        Set<Long> withheld = new HashSet<>();
        for (long type : object.secrets().types()) {
            withheld.add(type);
        }
        withheld.add(KeyState.ATTRIBUTE);
        if (KmipKey.isHeld(object.attributes())) {
            withheld.add(KmipKey.LAST_FETCH);
        }
        if (object.isPrivate() && object.attributes().contains(Cka.CKA_VALUE)) {
            withheld.add(Cka.CKA_VALUE);
        }
        if (object.objectClass() == Cko.CKO_PRIVATE_KEY) {
            withheld.add(Cka.CKA_EC_POINT);
        }
        List<AttributeReading> readings = new ArrayList<>();
        for (long type : object.attributes().asMap().keySet()) {
            AttributeValue value = withheld.contains(type) ? null : shown(object.attributes(), type);
            if (value != null) {
                readings.add(new AttributeReading(type, AttributeReading.State.PRESENT, value));
            }
        }
        for (long type : withheld) {
            readings.add(new AttributeReading(type, AttributeReading.State.SENSITIVE, null));
        }
        return readings;
    }

    private @Nullable AttributeValue shown(AttributeSet attributes, long type) {
        AttributeValue value = attributes.get(type);
        if (value == null) {
            return type == Cka.CKA_EC_POINT && attributes.number(Cka.CKA_CLASS, -1) == Cko.CKO_PRIVATE_KEY
                    ? publicPoint(attributes)
                    : null;
        }
        // An empty list would say that no mechanism is allowed.
        return type == Cka.CKA_ALLOWED_MECHANISMS && value.length() == 0 ? null : value;
    }

    private @Nullable AttributeValue publicPoint(AttributeSet privateKey) {
        byte[] point = mechanisms.codec(privateKey.number(Cka.CKA_KEY_TYPE, -1)).publicPoint(privateKey);
        return point.length == 0 ? null : AttributeValue.of(point);
    }

    /** Changes attributes, all or none. If somebody else changes the object first, all checks are made again on their version. */
    public void change(Session session, long handle, Template template) {
        while (true) {
            HsmObject before = session.access().open(handle, Fault.OBJECT_HANDLE_INVALID);
            try {
                change(session, before, template);
                return;
            } catch (HsmException e) {
                boolean isOvertaken = e.getCause() instanceof StoreConflictException
                        && session.access()
                                        .open(handle, Fault.OBJECT_HANDLE_INVALID)
                                        .version()
                                > before.version();
                if (!isOvertaken) {
                    throw e;
                }
            }
        }
    }

    private void change(Session session, HsmObject before, Template template) {
        keeper.requireWritable(session, before.onToken(), before.isPrivate());
        keeper.rights().requireEditable(session, before, template);
        AttributeSet attributes =
                resolver.change(before.attributes(), template, session.access().role() == Role.SO);
        session.access().rules().changed(before.attributes(), attributes);
        HsmObject next = before.changed(purposeKept(before, attributes, false));
        keeper.requireSameRules(session, AuditAction.OBJECT_CHANGE, before, next);
        keeper.replace(session, before, next);
    }

    public void findInit(Session session, Template template) {
        synchronized (session) {
            session.refuseSecondFind();
            session.beginFind(SoftHsmSearch.find(session.access(), template));
        }
    }

    /** The next handles, at most {@code max}. */
    public long[] find(Session session, int max) {
        synchronized (session) {
            ClientRights.requireCredential(session);
            return session.find().next(max);
        }
    }

    public void findFinal(Session session) {
        synchronized (session) {
            session.find();
            session.endFind();
        }
    }

    /** All handles that match, without a running search. */
    public long[] search(Session session, Template template) {
        return session.access().find(template);
    }
}
