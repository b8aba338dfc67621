// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.token;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.ferrohsm.audit.record.AuditAction;
import org.ferrohsm.audit.record.AuditEvent;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.crypto.object.HsmObject;
import org.ferrohsm.crypto.object.KeyState;
import org.ferrohsm.crypto.object.SharedKey;
import org.ferrohsm.store.api.IndexColumn;
import org.ferrohsm.store.api.ObjectRow;
import org.ferrohsm.store.api.StoreWriter;
import org.ferrohsm.store.entry.EntryKind;
import org.ferrohsm.store.entry.StoreEntry;

/**
 * Plans which objects of another history a token takes. It takes all changes to the objects of one label or none, so that a name never
 * means two keys, and it erases no key.
 */
public final class ObjectMerge {
    private final Sides sides;
    private final UUID token;
    private final List<UUID> taken = new ArrayList<>();
    private final List<UUID> left = new ArrayList<>();
    private final boolean hasOwnAdditions;

    /** @param takesNone whether all that the other history has changed is left */
    public ObjectMerge(Sides sides, boolean takesNone) {
        this.sides = sides;
        this.token = sides.token();
        Set<UUID> ids = new LinkedHashSet<>();
        sides.theirs().forEachObject(token, row -> ids.add(row.id()));
        sides.ours().forEachObject(token, row -> ids.add(row.id()));
        List<UUID> ours = ids.stream()
                .filter(id -> choose(sides.swapped(), id) != Sides.Choice.KEEP)
                .toList();
        hasOwnAdditions = ours.stream()
                .anyMatch(id -> sides.theirs().objectVersion(token, id).isEmpty());
        Set<ByteBuffer> contested = ours.stream().flatMap(this::labels).collect(Collectors.toSet());
        for (UUID id : ids) {
            Sides.Choice choice = choose(sides, id);
            if (choice != Sides.Choice.KEEP) {
                (choice == Sides.Choice.TAKE && !takesNone && labels(id).noneMatch(contested::contains) ? taken : left)
                        .add(id);
            }
        }
    }

    /** If no base knows an object that one side lacks, it is new, unless that side has noted its destruction. */
    private static Sides.Choice choose(Sides sides, UUID id) {
        UUID token = sides.token();
        StoreEntry<byte[]> destroyed = EntryKind.DESTROYED_KEY.in(token, id);
        if (sides.base()
                .filter(base -> base.objectVersion(token, id).isPresent() || destroyed.exists(base))
                .isEmpty()) {
            if (sides.ours().objectVersion(token, id).isEmpty()) {
                return destroyed.exists(sides.ours()) ? Sides.Choice.KEEP : Sides.Choice.TAKE;
            }
            if (sides.theirs().objectVersion(token, id).isEmpty()) {
                return destroyed.exists(sides.theirs()) ? Sides.Choice.TAKE : Sides.Choice.KEEP;
            }
        }
        return sides.choose(tx -> tx.object(token, id).map(ObjectRow::sealed));
    }

    private Stream<ByteBuffer> labels(UUID id) {
        return Stream.concat(Stream.of(sides.ours(), sides.theirs()), sides.base().stream())
                .flatMap(tx -> tx.object(token, id).stream())
                .flatMap(row -> Stream.ofNullable(row.indexes().get(IndexColumn.LABEL)))
                .map(ByteBuffer::wrap);
    }

    /** The objects whose changes in the other history are not taken. */
    public List<UUID> left() {
        return left;
    }

    /** Whether this history has objects that the other has never had. */
    public boolean hasOwnAdditions() {
        return hasOwnAdditions;
    }

    /** Whether the other history may have destroyed a key, which only a user can move to the trash instead. */
    public boolean needsLogin() {
        return destroyed().stream()
                .anyMatch(id -> EntryKind.DESTROYED_KEY.in(token, id).exists(sides.theirs())
                        || sides.ours()
                                .object(token, id)
                                .filter(ObjectRow::isPrivate)
                                .isPresent());
    }

    /** The objects that the other history has destroyed, and this one has. */
    public List<UUID> destroyed() {
        return taken.stream()
                .filter(id -> sides.theirs().objectVersion(token, id).isEmpty())
                .toList();
    }

    /**
     * Writes the rows. The caller has to record the token's new state root.
     *
     * @param opened the {@link #destroyed} objects, if there is a login. Once a row has changed, no other opens until the log has that root
     */
    public void apply(
            StoreWriter tx, StateRoot stateRoot, Optional<TokenAccess> login, Map<UUID, HsmObject> opened, long now) {
        for (UUID id : taken) {
            ObjectRow before = tx.object(token, id).orElse(null);
            ObjectRow after = sides.theirs().object(token, id).orElse(null);
            if (before == null) {
                tx.insertObject(Objects.requireNonNull(after));
                stateRoot.added(tx, token, after);
            } else if (after != null) {
                // A store lets a version grow only by one.
                for (long version = before.version() + 1; version < after.version(); version++) {
                    tx.updateObject(
                            new ObjectRow(token, id, version, after.isPrivate(), after.sealed(), after.indexes()));
                }
                tx.updateObject(after);
                stateRoot.changed(tx, before, after);
            } else if (login.isEmpty() || !trash(tx, login.get(), objectOf(before, opened), now)) {
                StoredBytes.refund(tx, before);
                tx.deleteObject(token, id);
                stateRoot.removed(tx, before);
            }
        }
        if (!taken.isEmpty()) {
            // The index learns only of new rows by itself.
            EntryKind.TERM_INDEX.removeAll(tx, token);
        }
    }

    private static HsmObject objectOf(ObjectRow row, Map<UUID, HsmObject> opened) {
        HsmObject object = opened.get(row.id());
        if (object == null || object.version() != row.version()) {
            throw Fault.FUNCTION_FAILED.because("an object has changed in the meantime: start again");
        }
        return object;
    }

    /** Returns false for what is no key, and for a share, which must never come back. */
    private static boolean trash(StoreWriter tx, TokenAccess login, HsmObject key, long now) {
        if (!key.isKey() || SharedKey.is(key.attributes())) {
            return false;
        }
        try (HsmObject trashed =
                key.changed(key.ownStatus().next(KeyState.TRASHED, now).appliedTo(key.attributes()))) {
            login.writer().update(tx, login.keys(), AuditEvent.of(AuditAction.RESUME), trashed);
        }
        return true;
    }
}
