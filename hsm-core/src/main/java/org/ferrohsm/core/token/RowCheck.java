// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.token;

import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.ferrohsm.crypto.object.HsmObject;
import org.ferrohsm.store.api.IndexColumn;
import org.ferrohsm.store.api.ObjectRow;

/**
 * Checks what is in the store now, whatever the caches hold.
 *
 * @param unchecked gives a row with wrong columns too, so that they can be repaired
 */
public record RowCheck(UncheckedStore unchecked, ObjectSealer sealer, StateRoot stateRoot) {
    /** An object for the caller to close and, if its index columns are wrong, the row as it was written. */
    public record Checked(HsmObject object, Optional<ObjectRow> repaired) {}

    /** Empty if the object is gone; DEVICE_ERROR if it cannot be decrypted. */
    public Optional<Checked> check(TokenAccess access, UUID id) {
        TokenKeys keys = access.keys();
        return unchecked.read(tx -> tx.object(keys.token(), id)).map(row -> {
            HsmObject object = sealer.decrypt(row, keys);
            Map<IndexColumn, byte[]> columns = BlindIndex.columns(keys, object.attributes()::get);
            return new Checked(
                    object,
                    ObjectSealer.same(columns, row.indexes())
                            ? Optional.empty()
                            : Optional.of(new ObjectRow(
                                    row.token(), id, row.version(), row.isPrivate(), row.sealed(), columns)));
        });
    }

    /** DEVICE_ERROR if a row is missing or was rolled back, which no single row shows. */
    public void checkComplete(TokenAccess access) {
        access.store().read(tx -> stateRoot.verify(tx, access.token()));
    }
}
