// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.seal.rotation;

import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import org.ferrohsm.core.seal.RootKeys;
import org.ferrohsm.store.api.AuditRow;
import org.ferrohsm.store.api.ObjectRow;
import org.ferrohsm.store.api.Scopes;
import org.ferrohsm.store.api.StoreWriter;
import org.ferrohsm.store.api.TokenRow;
import org.ferrohsm.store.entry.EntryKind;
import org.ferrohsm.store.entry.EntryKind.Rotation;

/** Writes rows under the root key that the store has in this very transaction. */
final class LayeredWriter extends LayeredReader implements StoreWriter {
    private final StoreWriter raw;
    private final SecureRandom random;

    LayeredWriter(StoreWriter raw, KnownKeys known, RootKeys stored, SecureRandom random) {
        super(raw, known, stored);
        this.raw = raw;
        this.random = random;
        use(stored);
    }

    @Override
    public void putEntry(UUID scope, String name, byte[] value) {
        if (EntryKind.rotationOf(scope, name) != Rotation.CLEAR) {
            raw.putEntry(scope, name, layer().wrap(OuterLayer.place(scope, name), value, random));
            return;
        }
        raw.putEntry(scope, name, value);
        if (name.equals(ROOT)) {
            switchTo(Objects.requireNonNull(known.find(value, keys()), "the new root key was not offered"));
        } else if (name.equals(HEAD) && !layer().isTransparent()) {
            raw.putEntry(scope, HEAD_MAC, layer().headMac(keys().stage(), value));
        }
    }

    /** The log's keys are re-encrypted at once. */
    private void switchTo(RootKeys next) {
        if (next.stage() == keys().stage()) {
            use(next);
            return;
        }
        Optional<byte[]> head = entry(Scopes.STORE, HEAD);
        use(next);
        head.ifPresent(value -> putEntry(Scopes.STORE, HEAD, value));
        for (String name : entryNames(Scopes.STORE)) {
            Rotation rotation = EntryKind.rotationOf(Scopes.STORE, name);
            if (rotation == Rotation.DROPPED) {
                raw.removeEntry(Scopes.STORE, name);
            } else if (rotation == Rotation.WRAPPED) {
                reencryptEntry(Scopes.STORE, name);
            }
        }
    }

    /** Returns the number of bytes read. */
    int reencryptEntry(UUID scope, String name) {
        return raw.entry(scope, name)
                .map(stored -> {
                    outdated(layer -> layer.unwrap(OuterLayer.place(scope, name), stored))
                            .ifPresent(value -> putEntry(scope, name, value));
                    return stored.length;
                })
                .orElse(0);
    }

    /** Returns the number of bytes read. */
    int reencryptObject(UUID token, UUID object) {
        return raw.object(token, object)
                .map(stored -> {
                    this.<ObjectRow>outdated(layer -> layer.unwrap(stored)).ifPresent(this::rewriteObject);
                    return stored.sealed().length;
                })
                .orElse(0);
    }

    void reencryptToken(UUID token) {
        raw.token(token)
                .flatMap(stored -> outdated(layer -> layer.unwrap(stored)))
                .ifPresent(this::updateToken);
    }

    /** The content of a row that is still under the previous key. A damaged row stays damaged, and does not stop the rotation. */
    private <T> Optional<T> outdated(Function<OuterLayer, Optional<T>> unwrap) {
        return unwrap.apply(layer()).isPresent()
                ? Optional.empty()
                : previousLayer().flatMap(unwrap);
    }

    @Override
    public void erasesSecret() {
        raw.erasesSecret();
    }

    @Override
    public void insertToken(TokenRow row) {
        raw.insertToken(layer().wrap(row, random));
    }

    @Override
    public void updateToken(TokenRow row) {
        raw.updateToken(layer().wrap(row, random));
    }

    @Override
    public void insertObject(ObjectRow row) {
        raw.insertObject(layer().wrap(row, random));
    }

    @Override
    public void updateObject(ObjectRow row) {
        raw.updateObject(layer().wrap(row, random));
    }

    @Override
    public void rewriteObject(ObjectRow row) {
        raw.rewriteObject(layer().wrap(row, random));
    }

    @Override
    public void insertObjects(List<ObjectRow> rows) {
        List<ObjectRow> wrapped = new ArrayList<>(rows.size());
        for (ObjectRow row : rows) {
            wrapped.add(layer().wrap(row, random));
        }
        raw.insertObjects(wrapped);
    }

    @Override
    public void removeEntry(UUID scope, String name) {
        raw.removeEntry(scope, name);
    }

    @Override
    public void deleteToken(UUID token) {
        raw.deleteToken(token);
    }

    @Override
    public boolean deleteObject(UUID token, UUID object) {
        return raw.deleteObject(token, object);
    }

    @Override
    public void deleteObjects(UUID token) {
        raw.deleteObjects(token);
    }

    @Override
    public void appendAudit(AuditRow row) {
        raw.appendAudit(row);
    }

    @Override
    public void startAudit(AuditRow first) {
        raw.startAudit(first);
    }

    @Override
    public void dropAudit(long before) {
        raw.dropAudit(before);
    }
}
