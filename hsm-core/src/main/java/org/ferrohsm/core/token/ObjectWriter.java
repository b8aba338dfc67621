// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.token;

import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Function;
import org.ferrohsm.audit.log.AuditLog;
import org.ferrohsm.audit.record.Actor;
import org.ferrohsm.audit.record.AuditAction;
import org.ferrohsm.audit.record.AuditEvent;
import org.ferrohsm.core.attribute.AttributeSet;
import org.ferrohsm.core.attribute.AttributeValue;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.quota.Quota;
import org.ferrohsm.crypto.object.HsmObject;
import org.ferrohsm.store.api.ObjectRow;
import org.ferrohsm.store.api.StoreWriter;

/**
 * Changes stored objects: row, state root and audit record in one transaction, or none of them. Nothing is written with
 * the keys of a token that has been initialised anew meanwhile: USER_NOT_LOGGED_IN.
 */
public final class ObjectWriter {
    private final Transactions store;
    private final Slots slots;
    private final ObjectSealer sealer;
    private final StateRoot stateRoot;
    private final KeyBindings bindings;
    private final AuditLog audit;
    private final KeySaving saving;
    private final Quota quota;
    private final Consumer<StoreWriter> first;

    public ObjectWriter(
            Transactions store,
            Slots slots,
            ObjectSealer sealer,
            StateRoot stateRoot,
            KeyBindings bindings,
            AuditLog audit,
            KeySaving saving,
            Quota quota) {
        this(store, slots, sealer, stateRoot, bindings, audit, saving, quota, tx -> {});
    }

    private ObjectWriter(
            Transactions store,
            Slots slots,
            ObjectSealer sealer,
            StateRoot stateRoot,
            KeyBindings bindings,
            AuditLog audit,
            KeySaving saving,
            Quota quota,
            Consumer<StoreWriter> first) {
        this.first = first;
        this.store = store;
        this.slots = slots;
        this.sealer = sealer;
        this.stateRoot = stateRoot;
        this.bindings = bindings;
        this.audit = audit;
        this.saving = saving;
        this.quota = quota;
    }

    /** A copy of this writer for a user with another quota. */
    public ObjectWriter within(Quota other) {
        return new ObjectWriter(store, slots, sealer, stateRoot, bindings, audit, saving, other);
    }

    /** A copy of this writer, which does {@code step} in the transaction of a change, just before it. */
    public ObjectWriter after(Consumer<StoreWriter> step) {
        return new ObjectWriter(store, slots, sealer, stateRoot, bindings, audit, saving, quota, step);
    }

    KeySaving saving() {
        return saving;
    }

    /** Adds objects, all or none, with one record. */
    public void insert(TokenKeys keys, AuditEvent.Builder event, HsmObject... objects) {
        ObjectRow[] rows = sealed(keys, objects);
        store.write(tx -> {
            first.accept(tx);
            return audit.append(tx, insert(tx, keys, event, objects, rows).build());
        });
    }

    /** Like {@link #insert(TokenKeys, AuditEvent.Builder, HsmObject...)}, in the caller's transaction, which gets the record to append. */
    public AuditEvent.Builder insert(StoreWriter tx, TokenKeys keys, AuditEvent.Builder event, HsmObject... objects) {
        first.accept(tx);
        return insert(tx, keys, event, objects, sealed(keys, objects));
    }

    private AuditEvent.Builder insert(
            StoreWriter tx, TokenKeys keys, AuditEvent.Builder event, HsmObject[] objects, ObjectRow[] rows) {
        slots.requireSame(tx, keys.token(), keys.initialisation());
        for (HsmObject object : objects) {
            saving.note(tx, keys.token(), object);
        }
        for (ObjectRow row : rows) {
            StoredBytes.charge(tx, row, quota);
        }
        tx.insertObjects(List.of(rows));
        return event.token(keys.token()).stateRoot(stateRoot.added(tx, keys.token(), rows));
    }

    /** Adds objects, all or none, with a record for each. */
    public void insertEach(TokenKeys keys, Function<HsmObject, AuditEvent.Builder> event, List<HsmObject> objects) {
        ObjectRow[] rows = sealed(keys, objects.toArray(HsmObject[]::new));
        store.write(tx -> {
            first.accept(tx);
            List<AuditEvent> records = new ArrayList<>();
            for (int i = 0; i < rows.length; i++) {
                HsmObject object = objects.get(i);
                records.add(insert(tx, keys, event.apply(object), new HsmObject[] {object}, new ObjectRow[] {rows[i]})
                        .build());
            }
            return audit.append(tx, records);
        });
    }

    private ObjectRow[] sealed(TokenKeys keys, HsmObject... objects) {
        ObjectRow[] rows = new ObjectRow[objects.length];
        for (int i = 0; i < objects.length; i++) {
            rows[i] = sealer.seal(objects[i], keys);
        }
        return rows;
    }

    /**
     * Puts an object's next version in place.
     *
     * @throws org.ferrohsm.core.fault.HsmException OBJECT_HANDLE_INVALID if it is gone meanwhile, DEVICE_ERROR if
     *     somebody else changed it first
     */
    public void update(TokenKeys keys, AuditEvent.Builder event, HsmObject next) {
        store.write(tx -> audit.append(tx, update(tx, keys, event, next).build()));
    }

    /** Like {@link #update}, for a version with other secrets, so that the store discards the old ones. */
    public void replaceSecrets(TokenKeys keys, AuditEvent.Builder event, HsmObject next) {
        store.write(tx -> {
            tx.erasesSecret();
            if (next.hasSecrets()) {
                saving.note(tx, keys.token(), next);
            }
            return audit.append(tx, update(tx, keys, event, next).build());
        });
    }

    /** Like {@link #update(TokenKeys, AuditEvent.Builder, HsmObject)} in the caller's transaction, which gets the record to append. */
    public AuditEvent.Builder update(StoreWriter tx, TokenKeys keys, AuditEvent.Builder event, HsmObject next) {
        slots.requireSame(tx, keys.token(), keys.initialisation());
        first.accept(tx);
        ObjectRow after = sealer.seal(next, keys);
        ObjectRow before = row(tx, keys, next.id());
        StoredBytes.refund(tx, before);
        StoredBytes.charge(tx, after, quota);
        tx.updateObject(after);
        return event.token(keys.token()).stateRoot(stateRoot.changed(tx, before, after));
    }

    /** Corrects a row's index columns. The state root stays, because it has counted the row as it was written. */
    public void repair(StoreWriter tx, ObjectRow repaired) {
        tx.rewriteObject(repaired);
        stateRoot.repaired(tx, repaired.token());
    }

    /** Puts the next versions of all copies of a key in place, and binds those in the memory of programs alike. */
    public List<AuditEvent.Builder> bindAll(
            StoreWriter tx,
            TokenKeys keys,
            Function<HsmObject, AuditEvent.Builder> event,
            long attribute,
            AttributeValue value,
            List<HsmObject> copies) {
        HsmObject key = copies.get(0);
        AttributeSet known = bindings.of(tx, keys.token(), key);
        bindings.put(
                tx, keys.token(), key, known.toBuilder().put(attribute, value).build());
        return copies.stream()
                .map(copy -> update(tx, keys, event.apply(copy), copy))
                .toList();
    }

    /** Records for a key's value that the SO has withdrawn the trust, or has given it again. */
    public void bindTrust(StoreWriter tx, UUID token, HsmObject key) {
        boolean isTrusted = key.attributes().flag(Cka.CKA_TRUSTED);
        AttributeSet known = bindings.of(tx, token, key);
        if (!isTrusted || known.contains(Cka.CKA_TRUSTED)) {
            bindings.put(
                    tx,
                    token,
                    key,
                    known.toBuilder().put(Cka.CKA_TRUSTED, isTrusted).build());
        }
    }

    /** Removes an object. */
    public void delete(TokenKeys keys, AuditEvent.Builder event, ObjectRef object) {
        store.write(tx -> audit.append(tx, delete(tx, keys, event, object).build()));
    }

    /** Like {@link #delete(TokenKeys, AuditEvent.Builder, ObjectRef)}, in the caller's transaction, which gets the record to append. */
    public AuditEvent.Builder delete(StoreWriter tx, TokenKeys keys, AuditEvent.Builder event, ObjectRef object) {
        ObjectRow before = row(tx, keys, object.id());
        first.accept(tx);
        BackupHistory.addOldest(tx, object.id(), event);
        remember(tx, keys, before);
        return delete(tx, event, before);
    }

    private void remember(StoreWriter tx, TokenKeys keys, ObjectRow row) {
        try (HsmObject object = sealer.open(row, keys)) {
            if (object.holdsSecret()) {
                DestroyedKeys.note(tx, keys, object, sealer.random());
            }
        } catch (HsmException e) {
            // A damaged object can be destroyed too.
            if (!Transactions.isDamagedRow(e)) {
                throw e;
            }
        }
    }

    private AuditEvent.Builder delete(StoreWriter tx, AuditEvent.Builder event, ObjectRow row) {
        StoredBytes.refund(tx, row);
        tx.deleteObject(row.token(), row.id());
        LastFetch.remove(tx, row.token(), row.id());
        UnsavedKeys.remove(tx, row.id());
        return event.token(row.token()).stateRoot(stateRoot.removed(tx, row));
    }

    /** Removes new objects again, unless one of the keys among them may have been used. Says whether it has. */
    public boolean withdraw(UUID token, Function<HsmObject, AuditEvent.Builder> event, List<HsmObject> objects) {
        return store.write(tx -> {
            if (!objects.stream().filter(HsmObject::isKey).allMatch(key -> KeySaving.isHeld(tx, key.id()))) {
                return false;
            }
            List<AuditEvent> records = new ArrayList<>();
            for (HsmObject object : objects) {
                tx.object(token, object.id())
                        .ifPresent(row ->
                                records.add(delete(tx, event.apply(object), row).build()));
            }
            audit.append(tx, records);
            return true;
        });
    }

    /** What binds a key's value, whichever object has it. */
    AttributeSet binding(TokenKeys keys, HsmObject key) {
        return store.read(tx -> bindings.of(tx, keys.token(), key));
    }

    /** Binds a key's value by one more attribute, unless another process was first; gives all that bind it now. */
    AttributeSet bind(TokenKeys keys, Actor actor, HsmObject key, long attribute, AttributeValue value) {
        return store.write(tx -> {
            AttributeSet known = bindings.of(tx, keys.token(), key);
            if (known.contains(attribute)) {
                return known;
            }
            slots.requireSame(tx, keys.token(), keys.initialisation());
            AttributeSet more = known.toBuilder().put(attribute, value).build();
            bindings.put(tx, keys.token(), key, more);
            audit.append(
                    tx,
                    AuditEvent.of(AuditAction.OBJECT_CHANGE)
                            .actor(actor)
                            .token(keys.token())
                            .object(key.id(), key.version())
                            .detail("bound-by", Cka.name(attribute))
                            .build());
            return more;
        });
    }

    /** Records that a stored object is not as it was written. */
    void recordDamage(Actor actor, UUID token, UUID object) {
        audit.append(AuditEvent.of(AuditAction.OBJECT_DAMAGED)
                .actor(actor)
                .token(token)
                .object(object, 0)
                .failed(Fault.DEVICE_ERROR)
                .build());
    }

    private static ObjectRow row(StoreWriter tx, TokenKeys keys, UUID object) {
        return tx.object(keys.token(), object)
                .orElseThrow(() -> Fault.OBJECT_HANDLE_INVALID.because("the object no longer exists"));
    }
}
