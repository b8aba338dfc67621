// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.backup.continuous;

import java.io.DataInput;
import java.util.List;
import org.ferrohsm.audit.log.AuditLog;
import org.ferrohsm.audit.record.AuditAction;
import org.ferrohsm.audit.record.AuditEvent;
import org.ferrohsm.store.api.StoreReader;
import org.ferrohsm.store.api.StoreWriter;
import org.ferrohsm.store.entry.EntryKind;
import org.ferrohsm.store.entry.StoreEntry;

/** Stores the list of backup places that the audit log last recorded as the value of {@code backup.to}. */
final class PlaceNames {
    private static final StoreEntry<List<String>> ENTRY =
            EntryKind.PLACE_SETTING.inStore("places").as(StateEntries.listCodec(PlaceNames::text, DataInput::readUTF));
    private static final StoreEntry<String> ORIGIN =
            EntryKind.PLACE_SETTING.inStore("origin").as(StateEntries.codec(PlaceNames::text, DataInput::readUTF));

    private PlaceNames() {}

    static List<String> load(StateEntries entries, StoreReader tx) {
        return entries.load(tx, ENTRY).orElse(List.of());
    }

    /** Returns the node and the configuration file that set the list, or an empty string if no file is known. */
    static String origin(StateEntries entries, StoreReader tx) {
        return entries.load(tx, ORIGIN).orElse("");
    }

    /** Saves a new list of backup places, with an audit record for each place that was added or removed. */
    static void record(StateEntries entries, StoreWriter tx, AuditLog audit, List<String> names, String origin) {
        List<String> before = load(entries, tx);
        names.stream().filter(name -> !before.contains(name)).forEach(name -> audit.append(tx, event(name, "added")));
        before.stream().filter(name -> !names.contains(name)).forEach(name -> audit.append(tx, event(name, "removed")));
        entries.save(tx, ORIGIN, origin);
        entries.save(tx, ENTRY, names);
    }

    private static StateEntries.Encodable text(String text) {
        return out -> out.writeUTF(text);
    }

    private static AuditEvent event(String name, String change) {
        return AuditEvent.of(AuditAction.BACKUP_PLACE)
                .detail("place", name)
                .detail("change", change)
                .build();
    }
}
