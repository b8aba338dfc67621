// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.named;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.ferrohsm.audit.record.AuditAction;
import org.ferrohsm.audit.record.AuditEvent;
import org.ferrohsm.core.attribute.AttributeSet;
import org.ferrohsm.core.attribute.AttributeValue;
import org.ferrohsm.core.attribute.Template;
import org.ferrohsm.core.ck.Cko;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.fault.Reason;
import org.ferrohsm.core.governance.Governance;
import org.ferrohsm.core.governance.KeyWording;
import org.ferrohsm.core.governance.StaleRequests;
import org.ferrohsm.core.governance.StaleRequests.KeyChanged;
import org.ferrohsm.core.profile.StateRules;
import org.ferrohsm.core.session.Session;
import org.ferrohsm.core.token.ObjectRef;
import org.ferrohsm.core.token.ObjectWriter;
import org.ferrohsm.core.token.TokenAccess;
import org.ferrohsm.core.token.TokenKeys;
import org.ferrohsm.crypto.object.HsmObject;
import org.ferrohsm.crypto.object.KeyState;
import org.ferrohsm.crypto.object.KeyStatus;
import org.ferrohsm.crypto.object.KmipKey;
import org.ferrohsm.crypto.object.PolicyTags;
import org.ferrohsm.crypto.object.VersionId;
import org.ferrohsm.store.api.ObjectPosition;
import org.ferrohsm.store.api.ObjectRow;
import org.ferrohsm.store.api.StoreReader;
import org.ferrohsm.store.api.StoreWriter;

/**
 * Collects the inserts, updates and deletions of one change to a named key, and writes them with their audit records.
 *
 * <p>It uses optimistic locking: the change is planned without a lock, and its rows are written in one transaction only
 * if nothing that it has read has changed. A {@linkplain #isStaged staged} change needs a second transaction.
 */
public final class KeyChange implements AutoCloseable {
    private record Read(HsmObject object, KeyStatus status) {}

    private record Insert(AuditEvent.Builder event, List<HsmObject> objects) {}

    private final NamedKeys named;
    private final Session session;
    private final TokenAccess access;
    private final String reason;
    private final Optional<Long> policy;
    private final Map<Template, List<ObjectPosition>> answers = new HashMap<>();
    private final List<Predicate<StoreReader>> conditions = new ArrayList<>();
    private final Map<UUID, Read> read = new LinkedHashMap<>();
    private final Map<UUID, AttributeSet> updated = new LinkedHashMap<>();
    private final Set<UUID> deleted = new LinkedHashSet<>();
    private final Map<UUID, Long> revisions = new HashMap<>();
    private final List<Insert> inserted = new ArrayList<>();
    private final List<Function<StoreWriter, AuditEvent.Builder>> writes = new ArrayList<>();

    /** The writes that a staged change postpones until a backup place has the new version. */
    private final List<Function<StoreWriter, AuditEvent.Builder>> deferred = new ArrayList<>();

    private final List<Consumer<StoreWriter>> unrecorded = new ArrayList<>();
    private final List<HsmObject> owned = new ArrayList<>();
    private Optional<HsmObject> staged = Optional.empty();
    private boolean committed;

    KeyChange(NamedKeys named, Session session, String reason) {
        this.named = named;
        this.session = session;
        this.access = session.access();
        this.reason = reason;
        this.policy = Optional.ofNullable(named.governance().activePolicy(access.token()))
                .map(each -> each.policy().version());
    }

    /**
     * Makes the change depend on the results of lookups, so that it conflicts if one of them returns other rows at
     * commit time. If the same lookup is added twice, the first result is kept.
     */
    void dependOn(Map<Template, List<ObjectPosition>> lookups) {
        lookups.forEach(answers::putIfAbsent);
    }

    /** Makes the change depend on a condition, so that it conflicts unless the condition holds at commit time. */
    void dependOn(Predicate<StoreReader> condition) {
        conditions.add(condition);
    }

    /**
     * Returns the status of a key's value, which the key shares with its copies. The change then depends on that status
     * and on the key's row.
     */
    KeyStatus status(HsmObject key) {
        return read.computeIfAbsent(
                        key.id(),
                        id -> new Read(
                                key, access.store().read(tx -> named.states().ofValue(tx, access.token(), key))))
                .status;
    }

    /** Returns the state that a key has before the change. */
    KeyState state(HsmObject key) {
        return state(key, key.attributes());
    }

    private KeyState state(HsmObject key, AttributeSet attributes) {
        KeyStatus status = Objects.requireNonNullElse(
                KeyStatus.ofHidden(attributes), status(key).orNewer(KeyStatus.ofValue(attributes)));
        return StateRules.withDates(status.state(), access.rules(), attributes, named.clock());
    }

    /** Returns the attributes that an object will have after the change. */
    AttributeSet after(HsmObject object) {
        return updated.getOrDefault(object.id(), object.attributes());
    }

    void update(HsmObject object, AttributeSet attributes) {
        status(object);
        updated.put(object.id(), attributes);
    }

    void put(HsmObject object, long attribute, AttributeValue value) {
        update(object, after(object).toBuilder().put(attribute, value).build());
    }

    /**
     * Plans a change of a key's state. The new state is dated {@code time}, or just after the present state if that is
     * dated later. A KMIP key that is resumed returns to the state that it had when it was suspended.
     */
    void move(HsmObject key, KeyState state, long time) {
        KeyStatus before = status(key);
        KeyState next = before.state() == KeyState.SUSPENDED && state == KeyState.ACTIVE
                ? KmipKey.resumesAs(key.attributes())
                : state;
        if (state == KeyState.SUSPENDED && KmipKey.is(key.attributes())) {
            put(key, KmipKey.RESUMES_AS, AttributeValue.of(before.state().toString()));
        }
        update(key, before.next(next, time).appliedTo(after(key)));
    }

    void delete(HsmObject object) {
        status(object);
        deleted.add(object.id());
    }

    boolean deletes(HsmObject object) {
        return deleted.contains(object.id());
    }

    /** Returns the objects that the change deletes, as they are before the change. */
    List<HsmObject> deleted() {
        return deleted.stream().map(this::before).toList();
    }

    /** Returns the objects that the change updates and does not delete, as they are before the change. */
    List<HsmObject> updated() {
        return updated.keySet().stream()
                .filter(id -> !deleted.contains(id))
                .map(this::before)
                .toList();
    }

    List<HsmObject> inserted() {
        return inserted.stream().flatMap(insert -> insert.objects.stream()).toList();
    }

    /** Returns the new objects that the change has not generated itself, such as imported keys. */
    List<HsmObject> arriving() {
        return inserted.stream()
                .filter(insert -> !insert.event.build().is(AuditAction.KEY_GENERATE))
                .flatMap(insert -> insert.objects.stream())
                .toList();
    }

    /** Takes ownership of an object and returns it. {@link #close} closes it, whether or not it has been stored. */
    HsmObject own(HsmObject object) {
        owned.add(object);
        return object;
    }

    /**
     * Plans to store new objects, with a single audit record that names the last of them. Returns that record, so that
     * the caller can add details.
     */
    AuditEvent.Builder insert(AuditAction action, List<HsmObject> objects) {
        AuditEvent.Builder event = event(action, objects.get(objects.size() - 1));
        inserted.add(new Insert(event, objects));
        return event;
    }

    /** Adds a write that needs no audit record, such as the update of an index. */
    void alsoWrite(Consumer<StoreWriter> write) {
        unrecorded.add(write);
    }

    /** Plans to replace an object's row with one whose index columns are repaired. It takes ownership of the object. */
    void reindex(HsmObject object, ObjectRow repaired) {
        status(own(object));
        AuditEvent.Builder event = event(AuditAction.OBJECT_CHANGE, object).detail("repaired", "index");
        writes.add(tx -> {
            access.writer().repair(tx, repaired);
            return event;
        });
    }

    /**
     * Ends the planning, and prepares the writes. The change becomes {@linkplain #isStaged staged} if it adds a private
     * or secret key, also updates or deletes objects, and new keys have to wait for a backup place.
     *
     * @param text the description of the change, for the audit record of each insert, update and deletion
     */
    void finish(String text) {
        staged = inserted().stream()
                .filter(HsmObject::holdsSecret)
                .findFirst()
                .filter(version -> access.saving().waits() && !(updated.isEmpty() && deleted.isEmpty()));
        prepareWrites(text);
    }

    /**
     * Ends the planning of a recovery. Unlike {@link #finish}, it never stages the change: recovered keys are already
     * in a backup, so they can get their name at once.
     */
    void finishRecovery(String text) {
        prepareWrites(text);
    }

    private void prepareWrites(String text) {
        UnusualLabels labels = named.guard().unusualLabels(access);
        Planned.of(List.of(this)).later().values().forEach(object -> unrecorded.add(labels.noting(object)));
        for (Insert insert : inserted) {
            insert.objects.forEach(object -> named.objects().requireStorable(session, object));
            insert.event.detail("change", text);
            HsmObject[] objects = insert.objects.stream()
                    .map(object -> firstForm(object, text))
                    .toArray(HsmObject[]::new);
            writes.add(tx -> access.writer().insert(tx, access.keys(), insert.event, objects));
        }
        updated.forEach((id, attributes) -> {
            if (!deleted.contains(id)) {
                addUpdate(before(id), attributes, text);
            }
        });
        deleted.forEach(id -> addDelete(before(id), text));
    }

    /**
     * Returns a new object in the form in which it is first stored. If a staged change gives it a temporary label, this
     * also plans the deferred write that gives it its final label.
     */
    private HsmObject firstForm(HsmObject object, String text) {
        HsmObject first =
                staged.map(version -> AddedKeys.staged(object, version)).orElse(object);
        if (!Version.labelOf(first).equals(Version.labelOf(object))) {
            HsmObject last = own(object.changed(object.attributes()));
            AuditEvent.Builder event = event(AuditAction.OBJECT_CHANGE, last).detail("change", text);
            deferred.add(tx -> access.writer().update(tx, access.keys(), event, last));
        }
        return first;
    }

    private HsmObject before(UUID id) {
        return Objects.requireNonNull(read.get(id)).object;
    }

    private void addUpdate(HsmObject before, AttributeSet attributes, String text) {
        HsmObject after =
                own(before.changed(before.isKey() ? VersionId.counted(before.attributes(), attributes) : attributes));
        named.objects().requireStorable(session, after);
        revisions.put(after.id(), VersionId.revision(after));
        boolean moves = before.isKey() && !before.ownStatus().equals(after.ownStatus());
        AuditEvent.Builder event = event(moves ? AuditAction.KEY_STATE : AuditAction.OBJECT_CHANGE, after)
                .detail("change", text);
        if (moves) {
            event.detail("from", state(before).toString())
                    .detail("to", state(before, attributes).toString());
        }
        if (!PolicyTags.of(before.attributes()).equals(PolicyTags.of(attributes))) {
            event.detail("policy-tags", String.join(",", PolicyTags.of(attributes)));
        }
        ObjectWriter writer = access.writer().after(named.guard().noting(access.token(), before, attributes));
        (isStaged() ? deferred : writes).add(tx -> {
            if (moves) {
                named.states().publish(tx, access.token(), after);
            }
            return writer.update(tx, access.keys(), event, after);
        });
    }

    private void addDelete(HsmObject object, String text) {
        named.objects().requireWritable(session, object);
        AuditEvent.Builder event = event(AuditAction.OBJECT_DESTROY, object).detail("change", text);
        if (object.isKey()) {
            event.detail("from", state(object).toString());
        }
        ObjectWriter writer = access.writer().after(named.guard().noting(access.token(), object, null));
        (isStaged() ? deferred : writes).add(tx -> writer.delete(tx, access.keys(), event, ref(object)));
    }

    private AuditEvent.Builder event(AuditAction action, HsmObject object) {
        AuditEvent.Builder event = named.gate().event(session, action).object(object.id(), object.version());
        if (!Version.labelOf(object).isEmpty()) {
            event.detail("label", Version.labelOf(object));
        }
        if (!object.holdsSecret()) {
            // Record the class, because a key's public key and certificate can have the same label.
            event.detail("class", Cko.name(object.objectClass()));
        }
        return reason.isEmpty() ? event : event.detail("reason", reason);
    }

    /** Returns whether the two changes depend on a common object, in which case they cannot share a transaction. */
    public boolean overlaps(KeyChange other) {
        return !Collections.disjoint(read.keySet(), other.read.keySet());
    }

    /**
     * Returns whether everything that the change depends on is still as it was read. This is the check of invariant 5,
     * "all or nothing".
     */
    public boolean isCurrent(StoreReader tx) {
        return conditions.stream().allMatch(condition -> condition.test(tx)) && isAsRead(tx, Set.of());
    }

    /**
     * Returns whether the lookups and the objects that were read are unchanged, apart from the objects in
     * {@code added}.
     */
    private boolean isAsRead(StoreReader tx, Set<UUID> added) {
        TokenKeys keys = access.keys();
        return answers.entrySet().stream()
                        .allMatch(answer -> Rows.positions(tx, keys, answer.getKey()).stream()
                                .filter(found -> !added.contains(found.id()))
                                .toList()
                                .equals(answer.getValue()))
                && read.values().stream()
                        .allMatch(each -> tx.objectVersion(access.token(), each.object.id())
                                                .orElse(0)
                                        == each.object.version()
                                && named.states()
                                        .ofValue(tx, access.token(), each.object)
                                        .equals(each.status));
    }

    /**
     * Writes the rows, and returns their audit records. The caller must have checked {@link #isCurrent} in the same
     * transaction.
     */
    public List<AuditEvent.Builder> write(StoreWriter tx) {
        unrecorded.forEach(write -> write.accept(tx));
        return writes.stream().map(write -> write.apply(tx)).toList();
    }

    /**
     * Returns the work for a transaction that writes the rows. That work fails with a conflict if something that the
     * change has read has changed.
     */
    public Governance.Work work() {
        return tx -> {
            if (!isCurrent(tx)) {
                throw NamedKeys.conflict();
            }
            return write(tx);
        };
    }

    boolean addsKey() {
        return inserted().stream().anyMatch(HsmObject::isKey);
    }

    /**
     * Returns whether the change is staged, which means written in two transactions. {@link #write} then only stores
     * the new objects, with the temporary label {@code NAME@N}. {@link #complete} does the rest once a backup place has
     * the new version.
     */
    boolean isStaged() {
        return staged.isPresent();
    }

    /**
     * Performs the deferred writes of a staged change, and closes the requests that the change has made obsolete. Call
     * it after the change has been committed and its keys have been saved.
     */
    void complete() {
        staged.ifPresent(version -> named.governance().performUngoverned(tx -> writeDeferred(tx, version)));
        committed = true;
        closeRequests();
    }

    /**
     * Performs the deferred writes, and returns their audit records. It fails if the objects or the policy have changed
     * in the meantime: any approval was spent when the new version was stored, and covers these writes only if nothing
     * has changed since.
     */
    private List<AuditEvent.Builder> writeDeferred(StoreWriter tx, HsmObject version) {
        Set<UUID> added = inserted().stream().map(HsmObject::id).collect(Collectors.toSet());
        if (!isAsRead(tx, added)
                || !inserted().stream()
                        .allMatch(object ->
                                tx.objectVersion(access.token(), object.id()).orElse(0) == object.version())
                || !policy.equals(named.governance()
                        .activePolicy(tx, access.token())
                        .map(each -> each.policy().version()))) {
            throw Reason.WRONG_STATE.because(
                    "the key or the policy changed while the new version was being saved, so that stays as "
                            + KeyWording.quoted(AddedKeys.label(version))
                            + " and replaces nothing: check the key, and try again");
        }
        byte[] approval = inserted.get(0).event.build().approvalHash();
        return deferred.stream()
                .map(write -> write.apply(tx))
                .map(event -> approval == null ? event : event.doneWithApproval(approval))
                .toList();
    }

    /** Closes the open requests that refer to the updated or deleted keys as they were before the change. */
    private void closeRequests() {
        Map<UUID, KeyChanged> keys = new HashMap<>();
        boolean rotates = inserted().stream().anyMatch(HsmObject::holdsSecret);
        updated.forEach((id, attributes) -> {
            HsmObject key = before(id);
            Long revision = revisions.get(id);
            if (revision != null) {
                keys.put(id, KeyChanged.of(revision, state(key), state(key, attributes), rotates));
            }
        });
        deleted.forEach(id -> keys.put(id, KeyChanged.DESTROYED));
        try {
            new StaleRequests(named.governance()).close(access.token(), keys);
        } catch (HsmException e) {
            // The change is committed, so it must not be reported as failed. The requests that stay open cannot be
            // used, and will expire.
        }
    }

    private static ObjectRef ref(HsmObject object) {
        return new ObjectRef(object.id(), true, object.isPrivate());
    }

    @Override
    public void close() {
        owned.forEach(HsmObject::close);
        read.values().forEach(each -> access.changed(ref(each.object), committed && deletes(each.object)));
    }
}
