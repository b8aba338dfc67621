// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.keyring;

import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.Optional;
import org.ferrohsm.audit.cbor.RecordFields;
import org.ferrohsm.audit.log.AuditLog;
import org.ferrohsm.audit.record.AuditAction;
import org.ferrohsm.audit.record.AuditEvent;
import org.ferrohsm.core.access.ClientCall;
import org.ferrohsm.core.admin.ClientOperations.Right;
import org.ferrohsm.core.service.Gate;
import org.ferrohsm.core.token.PrivateRows;
import org.ferrohsm.store.entry.EntryKind;
import org.ferrohsm.store.entry.StoreEntry;

/** Vault's {@code deletion_allowed}. Its entry names a version, so it never applies to a later key with the same label. */
public record DeletionGuard(Gate gate, AuditLog audit, SecureRandom random) {
    public boolean isAllowed(ClientCall caller, String label) {
        VersionedKey versionedKey = VersionedKey.require(caller, label);
        return stored(caller, label)
                .filter(id -> versionedKey.versions().stream()
                        .anyMatch(key -> Arrays.equals(id, RecordFields.bytes(key.id()))))
                .isPresent();
    }

    public void allow(ClientCall caller, String label, boolean allowed) {
        if (allowed == isAllowed(caller, label)) {
            return;
        }
        caller.require(Right.DESTROY);
        ClientKeyVersion key = VersionedKey.require(caller, label).newest();
        StoreEntry<byte[]> entry = entry(caller, label);
        AuditEvent event = gate.event(caller.session(), AuditAction.OBJECT_CHANGE)
                .object(key.id(), key.revision())
                .detail("label", label)
                .detail("deletion-allowed", Boolean.toString(allowed))
                .build();
        caller.session().access().store().write(tx -> {
            if (allowed) {
                entry.put(tx, RecordFields.bytes(key.id()));
            } else {
                entry.remove(tx);
            }
            return audit.append(tx, event);
        });
    }

    void forgetIfGone(ClientCall caller, String label) {
        if (stored(caller, label).isPresent()
                && VersionedKey.find(caller, label).isEmpty()) {
            StoreEntry<byte[]> entry = entry(caller, label);
            caller.session().access().store().write(tx -> {
                entry.remove(tx);
                return true;
            });
        }
    }

    private Optional<byte[]> stored(ClientCall caller, String label) {
        return caller.session().access().store().read(entry(caller, label)::get);
    }

    private static StoreEntry<byte[]> entry(ClientCall caller, String label) {
        byte[] name = EntryKind.DELETABLE.entryName(label).getBytes(StandardCharsets.UTF_8);
        return EntryKind.DELETABLE.in(
                caller.token(),
                PrivateRows.fingerprint(caller.session().access().keys(), name));
    }
}
