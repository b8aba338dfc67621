// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.lifecycle;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.function.Function;
import org.ferrohsm.audit.record.AuditAction;
import org.ferrohsm.audit.record.AuditEvent;
import org.ferrohsm.core.attribute.AttributeSet;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.profile.StateRules;
import org.ferrohsm.core.session.Session;
import org.ferrohsm.core.token.ObjectRef;
import org.ferrohsm.core.token.TokenAccess;
import org.ferrohsm.crypto.object.HsmObject;
import org.ferrohsm.crypto.object.KeyState;
import org.ferrohsm.crypto.object.KeyStatus;
import org.ferrohsm.crypto.object.VersionId;
import org.ferrohsm.store.api.ObjectRow;
import org.ferrohsm.store.api.StoreReader;
import org.ferrohsm.store.api.StoreWriter;

/** The rows of one transition or rotation. They are prepared without a lock, and written only if nothing has changed since. */
final class KeyChange implements AutoCloseable {
    private record Read(HsmObject object, KeyStatus status) {}

    private final Lifecycle lifecycle;
    private final Session session;
    private final TokenAccess access;
    private final String reason;
    private final Map<UUID, Read> read = new HashMap<>();
    private final List<Function<StoreWriter, AuditEvent.Builder>> writes = new ArrayList<>();
    private final List<HsmObject> owned = new ArrayList<>();

    KeyChange(Lifecycle lifecycle, Session session, String reason) {
        this.lifecycle = lifecycle;
        this.session = session;
        this.access = session.access();
        this.reason = reason;
    }

    /** The status of a key's value, on which the change then depends. */
    KeyStatus status(HsmObject key) {
        return read.computeIfAbsent(
                        key.id(),
                        id -> new Read(
                                key,
                                access.store().read(tx -> lifecycle.states().ofValue(tx, access.token(), key))))
                .status;
    }

    /** The state that the key has with these attributes. */
    KeyState state(HsmObject key, AttributeSet attributes) {
        KeyStatus status = Objects.requireNonNullElse(
                KeyStatus.ofHidden(attributes), status(key).orNewer(KeyStatus.ofValue(attributes)));
        return StateRules.withDates(status.state(), access.rules(), attributes, lifecycle.clock());
    }

    /** The key's attributes in another state. */
    AttributeSet moved(HsmObject key, KeyState state) {
        return status(key).next(state, lifecycle.clock().millis()).appliedTo(key.attributes());
    }

    void update(HsmObject before, AttributeSet attributes) {
        KeyState from = state(before, before.attributes());
        HsmObject after = before.changed(attributes);
        owned.add(after);
        AuditEvent.Builder event = before.isKey()
                ? event(AuditAction.KEY_STATE, after)
                        .detail("from", from.toString())
                        .detail("to", state(before, attributes).toString())
                : event(AuditAction.OBJECT_CHANGE, after);
        writes.add(tx -> {
            lifecycle.states().publish(tx, access.token(), after);
            return access.writer().update(tx, access.keys(), event, after);
        });
    }

    /** Takes the new key over. */
    void insert(HsmObject key, HsmObject replaced) {
        owned.add(key);
        AuditEvent.Builder event = event(AuditAction.KEY_GENERATE, key)
                .mechanism(key.attributes().number(Cka.CKA_KEY_GEN_MECHANISM, 0))
                .detail("version", VersionId.of(key.attributes()).number())
                .detail("replaces", replaced.id().toString());
        writes.add(tx -> access.writer().insert(tx, access.keys(), event, key));
    }

    void delete(HsmObject key) {
        AuditEvent.Builder event = event(AuditAction.OBJECT_DESTROY, key)
                .detail("from", state(key, key.attributes()).toString());
        writes.add(tx -> access.writer().delete(tx, access.keys(), event, ref(key)));
    }

    /** Takes the object over. The state root stays, because it has counted the row as it was written. */
    void reindex(HsmObject object, ObjectRow repaired) {
        owned.add(object);
        status(object);
        AuditEvent.Builder event = event(AuditAction.OBJECT_CHANGE, object).detail("repaired", "index");
        writes.add(tx -> {
            tx.rewriteObject(repaired);
            return event;
        });
    }

    private AuditEvent.Builder event(AuditAction action, HsmObject object) {
        AuditEvent.Builder event = lifecycle
                .gate()
                .event(session, action)
                .object(object.id(), object.version())
                .detail("label", new String(object.attributes().bytes(Cka.CKA_LABEL), StandardCharsets.UTF_8));
        return reason.isEmpty() ? event : event.detail("reason", reason);
    }

    boolean overlaps(KeyChange other) {
        return !Collections.disjoint(read.keySet(), other.read.keySet());
    }

    /** Whether everything that the change depends on is still as it was read. */
    boolean isCurrent(StoreReader tx) {
        return read.values().stream()
                .allMatch(each ->
                        tx.objectVersion(access.token(), each.object.id()).orElse(0) == each.object.version()
                                && lifecycle
                                        .states()
                                        .ofValue(tx, access.token(), each.object)
                                        .equals(each.status));
    }

    /** Writes the rows, and returns their audit records. */
    List<AuditEvent.Builder> write(StoreWriter tx) {
        return writes.stream().map(write -> write.apply(tx)).toList();
    }

    private static ObjectRef ref(HsmObject object) {
        return new ObjectRef(object.id(), true, object.isPrivate());
    }

    @Override
    public void close() {
        owned.forEach(HsmObject::close);
        read.values().forEach(each -> access.changed(ref(each.object), false));
    }
}
