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
    private final Quota quota;
    private final Consumer<StoreWriter> first;

    public ObjectWriter(
            Transactions store,
            Slots slots,
            ObjectSealer sealer,
            StateRoot stateRoot,
            KeyBindings bindings,
            AuditLog audit,
            Quota quota) {
        this(store, slots, sealer, stateRoot, bindings, audit, quota, tx -> {});
    }

    private ObjectWriter(
            Transactions store,
            Slots slots,
            ObjectSealer sealer,
            StateRoot stateRoot,
            KeyBindings bindings,
            AuditLog audit,
            Quota quota,
            Consumer<StoreWriter> first) {
        this.first = first;
        this.store = store;
        this.slots = slots;
        this.sealer = sealer;
        this.stateRoot = stateRoot;
        this.bindings = bindings;
        this.audit = audit;
        this.quota = quota;
    }

    /** The same writer for a user with another quota. */
    public ObjectWriter within(Quota other) {
        return new ObjectWriter(store, slots, sealer, stateRoot, bindings, audit, other);
    }

    /** The same writer, which does {@code step} in the transaction of a change, just before it. */
    public ObjectWriter after(Consumer<StoreWriter> step) {
        return new ObjectWriter(store, slots, sealer, stateRoot, bindings, audit, quota, step);
    }

    /** Adds objects, all or none, with one record. */
    public void insert(TokenKeys keys, AuditEvent.Builder event, HsmObject... objects) {
        ObjectRow[] rows = sealed(keys, objects);
        store.write(tx -> {
            first.accept(tx);
            return audit.append(tx, insert(tx, keys, event, rows).build());
        });
    }

    /** The same in the caller's transaction, which gets the record to append. */
    public AuditEvent.Builder insert(StoreWriter tx, TokenKeys keys, AuditEvent.Builder event, HsmObject... objects) {
        first.accept(tx);
        return insert(tx, keys, event, sealed(keys, objects));
    }

    private AuditEvent.Builder insert(StoreWriter tx, TokenKeys keys, AuditEvent.Builder event, ObjectRow[] rows) {
        slots.requireSame(tx, keys.token(), keys.initialisation());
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
                records.add(insert(tx, keys, event.apply(objects.get(i)), new ObjectRow[] {rows[i]})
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

    /** The same for a version with other secrets, so that the store discards the old ones. */
    public void replaceSecrets(TokenKeys keys, AuditEvent.Builder event, HsmObject next) {
        store.write(tx -> {
            tx.erasesSecret();
            return audit.append(tx, update(tx, keys, event, next).build());
        });
    }

    /** The same as {@link #update(TokenKeys, AuditEvent.Builder, HsmObject)} in the caller's transaction, which gets the record to append. */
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

    /** Removes an object. */
    public void delete(TokenKeys keys, AuditEvent.Builder event, ObjectRef object) {
        store.write(tx -> audit.append(tx, delete(tx, keys, event, object).build()));
    }

    /** The same in the caller's transaction, which gets the record to append. */
    public AuditEvent.Builder delete(StoreWriter tx, TokenKeys keys, AuditEvent.Builder event, ObjectRef object) {
        ObjectRow before = row(tx, keys, object.id());
        first.accept(tx);
        StoredBytes.refund(tx, before);
        tx.deleteObject(keys.token(), object.id());
        LastFetch.remove(tx, keys.token(), object.id());
        BackupHistory.addOldest(tx, object.id(), event);
        return event.token(keys.token()).stateRoot(stateRoot.removed(tx, before));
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
