// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.backup.continuous;

import org.ferrohsm.audit.record.AuditAction;
import org.ferrohsm.audit.record.AuditRecord;
import org.ferrohsm.store.api.StoreReader;
import org.ferrohsm.store.api.StoreWriter;
import org.ferrohsm.store.entry.EntryKind;
import org.ferrohsm.store.entry.StoreEntry;

/**
 * Records the backup places that a store has written to. Backups include these entries, so a restored store does not
 * mistake the empty mount point of a missing disk for a new place.
 */
final class UsedPlaces {
    private static final byte FORMAT = 1;

    /**
     * How many records at the start of the audit log are searched. A restored store has a RESTORE record among them.
     */
    private static final int FIRST_RECORDS = 20;

    private UsedPlaces() {}

    static boolean mayInclude(StoreReader tx, String place) {
        return entry(place).get(tx).isPresent() || (any().get(tx).isEmpty() && isRestoredFromPlace(tx));
    }

    static void add(StoreWriter tx, String place) {
        if (entry(place).get(tx).isEmpty()) {
            entry(place).put(tx, new byte[] {FORMAT});
            any().put(tx, new byte[] {FORMAT});
        }
    }

    /**
     * Whether this store was restored from a backup place. Backups of release 1.1.0 do not list the used places, so a
     * store that was restored from one must assume that it has used any place.
     */
    private static boolean isRestoredFromPlace(StoreReader tx) {
        return tx.audit(0, FIRST_RECORDS).stream()
                .flatMap(row -> AuditRecord.of(row).stream())
                .map(AuditRecord::event)
                .anyMatch(event -> event.is(AuditAction.RESTORE)
                        && event.number("increments").isPresent());
    }

    private static StoreEntry<byte[]> any() {
        return EntryKind.BACKUP.inStore("places");
    }

    private static StoreEntry<byte[]> entry(String place) {
        return EntryKind.BACKUP.inStore("place." + PlaceState.id(place));
    }
}
