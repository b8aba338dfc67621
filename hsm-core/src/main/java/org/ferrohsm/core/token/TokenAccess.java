// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.token;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import org.ferrohsm.audit.record.Actor;
import org.ferrohsm.core.attribute.AttributeSet;
import org.ferrohsm.core.attribute.AttributeValue;
import org.ferrohsm.core.attribute.Template;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.profile.Profile;
import org.ferrohsm.core.profile.ProfileRules;
import org.ferrohsm.core.seal.RootKey;
import org.ferrohsm.core.secret.SecretBytes;
import org.ferrohsm.crypto.engine.Engines;
import org.ferrohsm.crypto.mechanism.MechanismTable;
import org.ferrohsm.crypto.object.HsmObject;
import org.jspecify.annotations.Nullable;

/**
 * One token as one application sees it: its login, its handles, its session objects and what it has opened. Another
 * application shares nothing of it but the store.
 */
public final class TokenAccess implements AutoCloseable {

    private final UUID token;
    private final @Nullable Confinement confinement;
    private final Transactions store;
    private final LoginState state;
    private final ObjectWriter writer;
    private final Handles handles;
    private final ObjectCache cache;
    private final Search search;
    private final ObjectScan scan;
    private final ProvidedObjects provided;
    private final SessionObjects sessionObjects = new SessionObjects();
    private final AtomicInteger sessions = new AtomicInteger();
    private final AtomicInteger readOnlySessions = new AtomicInteger();

    /** Damaged objects that are on record: each once, however often it is asked for. */
    private final Set<UUID> damaged = ConcurrentHashMap.newKeySet();

    /** Access without a login; {@code actor} is what audit records call the application. */
    public TokenAccess(
            Actor actor,
            @Nullable Confinement confinement,
            UUID token,
            Transactions store,
            LastRows rows,
            RootKey root,
            Slots slots,
            Function<Profile, ProfileRules> policies,
            ObjectSealer sealer,
            ObjectWriter writer,
            MechanismTable table,
            Engines engines,
            HandleSource handleSource) {

        this.token = token;
        this.confinement = confinement;
        this.store = store;

        this.writer = writer;
        this.provided = new ProvidedObjects(table, engines.module());
        handles = new Handles(handleSource);
        cache = new ObjectCache(store, rows::get, sealer);
        search = new Search(store, sealer);
        scan = new ObjectScan(this, rows, sealer);
        state = new LoginState(
                actor,
                confinement,
                token,
                store,
                root,
                slots,
                profile -> policies.apply(profile)
                        .withModule(engines.module() != null)
                        .remembering(new StoredUses(this)),
                engines.errorState(),
                new Cleanup());
    }

    private final class Cleanup implements LoginState.Listener {
        @Override
        public void loggedOut() {
            search.forget();
            sessionObjects.privates().forEach(TokenAccess.this::dropSessionObject);
            handles.forgetPrivate();
            cache.closePrivate();
        }

        @Override
        public void reinitialised() {
            cache.clear();
        }
    }

    public UUID token() {
        return token;
    }

    /** Who is logged in, or null. */
    public @Nullable Holder holder() {
        return state.holder();
    }

    /** What who is logged in may do, or null. */
    public @Nullable Role role() {
        Holder now = holder();
        return now == null ? null : now.role();
    }

    /** What audit records call the application, with the name of who has logged in by name. */
    public Actor actor() {
        return state.actor();
    }

    /** Whether private objects can be seen: the SO cannot (PKCS#11 3.2 section 5.6.8). */
    public boolean seesPrivate() {
        return role() == Role.USER;
    }

    /** The rules of the token's security profile. */
    public ProfileRules rules() {
        return state.rules();
    }

    /** What changes once a login of the holder is taken away. */
    public byte[] mark(Holder holder) {
        return state.mark(holder);
    }

    /**
     * Logs in with the token key that a PIN gave, which is taken over.
     *
     * @param mark the holder's {@link #mark} before the PIN was looked at
     * @param initialisation what was known of the token before the PIN was looked at
     */
    public void login(Holder holder, byte[] mark, Initialisation initialisation, SecretBytes tokenKey) {

        state.login(holder, mark, initialisation, tokenKey);
        search.forget();
    }

    /**
     * Another process may have initialised the token anew or taken the login away, which ends it here too. Asked for at every step:
     * nothing is read while the store's revision has not moved.
     */
    public void notice() {
        state.notice();
    }

    /** Logs out: private objects and their handles are gone. */
    public void logout() {
        state.logout();
    }

    /** How many logins have ended as far as is known here: with each ends what it has begun. */
    public long logouts() {
        return state.logouts();
    }

    /** The keys of the present login. */
    public TokenKeys keys() {
        return state.keys();
    }

    /** The object behind a handle, or null if the handle means nothing here and now. */
    public @Nullable ObjectRef ref(long handle) {
        ObjectRef ref = handles.object(handle);
        return ref == null || (ref.isPrivate() && !seesPrivate()) || !sees(ref) ? null : ref;
    }

    /** What hides stored objects from the application. Only handles and {@link #find} apply it by themselves. */
    public Confinement confinement() {
        return confinement == null ? Confinement.NONE : confinement;
    }

    /** A damaged object has no name, so no remote client sees it. */
    private boolean sees(ObjectRef ref) {
        if (confinement == null) {
            return true;
        }
        notice();
        if (!ref.onToken() || provided.find(ref.id()).isPresent()) {
            return true;
        }
        try {
            HsmObject object = load(ref.id());
            return object != null && confinement.sees(object);
        } catch (HsmException e) {
            if (Transactions.isDamagedRow(e)) {
                return false;
            }
            throw e;
        }
    }

    /**
     * The object behind a handle.
     *
     * @throws org.ferrohsm.core.fault.HsmException {@code otherwise} if there is none that the present login may see;
     *     DEVICE_ERROR if the stored object has been changed or damaged
     */
    public HsmObject open(long handle, Fault otherwise) {
        ObjectRef ref = ref(handle);
        HsmObject object = ref == null ? null : ref.onToken() ? load(ref.id()) : sessionObjects.get(ref.id());
        if (object == null) {
            if (ref != null) {
                handles.forget(ref.id());
            }
            throw otherwise.because("there is no object with the handle " + handle);
        }
        return object;
    }

    /**
     * A key from which others come, with the templates that the SO has given to all its copies: one in a program's memory does not
     * have them itself.
     */
    public HsmObject openSource(long handle, Fault otherwise) {
        HsmObject key = open(handle, otherwise);
        if (key.onToken() || !key.firstUse().isStored() || !key.hasSecrets()) {
            return key;
        }
        AttributeSet binding = writer.binding(keys(), key);
        AttributeSet.Builder attributes = key.attributes().toBuilder();
        for (long template : new long[] {Cka.CKA_UNWRAP_TEMPLATE, Cka.CKA_DERIVE_TEMPLATE}) {
            AttributeValue imposed = binding.get(template);
            if (imposed != null) {
                attributes.put(template, imposed);
            }
        }
        return key.seenAs(attributes.build());
    }

    /** An object without its CKA_TRUSTED, if it is a copy of a key from which the SO has withdrawn the trust. */
    public HsmObject withCurrentTrust(HsmObject object) {
        boolean isWithdrawn = object.isKey()
                && object.attributes().flag(Cka.CKA_TRUSTED)
                && object.firstUse().isStored()
                && AttributeValue.of(false)
                        .equals(writer.binding(keys(), object).get(Cka.CKA_TRUSTED));
        return isWithdrawn ? object.seenWithTrust(false) : object;
    }

    /**
     * The stored objects that match, private ones too, for the SO.
     *
     * @throws org.ferrohsm.core.fault.HsmException USER_NOT_LOGGED_IN if this is not the SO
     */
    public List<HsmObject> asOfficer(Template template) {
        if (role() != Role.SO) {
            throw Fault.USER_NOT_LOGGED_IN.because("the SO must be logged in");
        }
        return loadAll(template);
    }

    /** The stored objects that match, without giving them handles. Needs a login. */
    public List<HsmObject> loadAll(Template template) {
        List<HsmObject> found = new ArrayList<>();
        for (ObjectRef ref : search.look(template, keys(), true)) {
            HsmObject object = load(ref.id());
            if (object != null) {
                found.add(object);
            }
        }
        return found;
    }

    /** An object as it is now; as it was where it is gone. */
    public HsmObject newest(HsmObject object) {
        HsmObject now = object.onToken() ? load(object.id()) : sessionObjects.get(object.id());
        return now == null ? object : now;
    }

    /** A stored object, or null if it is gone. */
    public @Nullable HsmObject load(UUID id) {
        Optional<HsmObject> builtIn = provided.find(id);
        if (builtIn.isPresent()) {
            return builtIn.get();
        }
        try {
            return cache.get(id, keys());
        } catch (HsmException e) {
            if ((Transactions.isDamagedRow(e) || Transactions.isDamagedStore(e)) && damaged.add(id)) {
                writer.recordDamage(actor(), token, id);
            }
            throw e;
        }
    }

    /** Handles of all objects that match and that the present login may see: stored ones first, in their order. */
    public long[] find(Template template) {
        AttributeValue onToken = template.get(Cka.CKA_TOKEN);
        List<Long> found = new ArrayList<>();
        if (onToken == null || onToken.asBoolean()) {
            state.withKnownKeys((keys, isUser) -> search.prefetch(template, keys, isUser));
            for (ObjectRef ref : search.find(template, keys(), seesPrivate())) {
                if (sees(ref)) {
                    found.add(handles.of(ref));
                }
            }
            provided.matching(template, this::rules).forEach(object -> found.add(handles.of(ref(object))));
        }
        if (onToken == null || !onToken.asBoolean()) {
            sessionObjects
                    .search(template)
                    .filter(object -> seesPrivate() || !object.isPrivate())
                    .forEach(object -> found.add(handles.of(ref(object))));
        }
        return found.stream().mapToLong(Long::longValue).toArray();
    }

    /** Whether the application has neither changed nor dropped the key behind a handle. The store is not asked. */
    public boolean stillHas(long handle, long version) {
        ObjectRef ref = handles.object(handle);
        HsmObject object = ref == null ? null : sessionObjects.get(ref.id());
        return ref != null && (ref.onToken() || (object != null && object.version() == version));
    }

    public boolean hasSessionObjects() {
        return !sessionObjects.isEmpty();
    }

    /** The session that owns a session object; -1 for a stored one. */
    public long sessionOf(ObjectRef object) {
        return sessionObjects.sessionOf(object.id());
    }

    /** Keeps a session object, new or changed. */
    public long keep(HsmObject object, long session) {
        sessionObjects.put(object, session);
        return handles.of(ref(object));
    }

    /** The handle of an object that has been stored. */
    public long stored(HsmObject object) {
        return handles.of(ref(object));
    }

    Handles handles() {
        return handles;
    }

    /** Forgets an object that has been changed or removed in the store. */
    public void changed(ObjectRef object, boolean removed) {
        cache.forget(object.id());
        if (removed) {
            handles.forget(object.id());
        }
    }

    public ObjectScan scan() {
        return scan;
    }

    public ObjectWriter writer() {
        return writer;
    }

    public KeySaving saving() {
        return writer.saving();
    }

    public Transactions store() {
        return store;
    }

    /** Drops one session object. */
    public void dropSessionObject(UUID id) {
        sessionObjects.remove(id);
        handles.forget(id);
    }

    /** A session has been opened. */
    public void sessionOpened(boolean readWrite) {
        sessions.incrementAndGet();
        if (!readWrite) {
            readOnlySessions.incrementAndGet();
        }
    }

    /** A session has been closed: what it made is dropped. The last one ends the login (section 5.6.4). */
    public void sessionClosed(long session, boolean readWrite) {
        sessionObjects.of(session).forEach(this::dropSessionObject);
        if (!readWrite) {
            readOnlySessions.decrementAndGet();
        }
        if (sessions.decrementAndGet() == 0 && state.hasLogin()) {
            logout();
        }
    }

    /** Roughly the bytes of its objects, handles and caches. */
    public long footprint() {
        return sessionObjects.footprint() + handles.footprint() + cache.footprint() + search.footprint();
    }

    /** How many of them are read-only. */
    public int readOnlySessions() {
        return readOnlySessions.get();
    }

    private static ObjectRef ref(HsmObject object) {
        return new ObjectRef(object.id(), object.onToken(), object.isPrivate());
    }

    @Override
    public void close() {
        state.close();
    }
}
