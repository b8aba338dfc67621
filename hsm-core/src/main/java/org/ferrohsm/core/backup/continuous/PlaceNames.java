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

/** The places that the log last recorded as the value of {@code backup.to}. */
final class PlaceNames {
    private static final String ENTRY = "places";
    private static final String ORIGIN = "origin";

    private PlaceNames() {}

    static List<String> load(StateEntries entries, StoreReader tx) {
        return entries.load(tx, ENTRY, in -> StateEntries.list(in, DataInput::readUTF))
                .orElse(List.of());
    }

    /** The configuration file that named them. */
    static String origin(StateEntries entries, StoreReader tx) {
        return entries.load(tx, ORIGIN, DataInput::readUTF).orElse("");
    }

    /** Writes one record for each place that is new, and one for each that is no longer named. */
    static void record(StateEntries entries, StoreWriter tx, AuditLog audit, List<String> names, String origin) {
        List<String> before = load(entries, tx);
        names.stream().filter(name -> !before.contains(name)).forEach(name -> audit.append(tx, event(name, "added")));
        before.stream().filter(name -> !names.contains(name)).forEach(name -> audit.append(tx, event(name, "removed")));
        entries.save(tx, ORIGIN, out -> out.writeUTF(origin));
        entries.save(tx, ENTRY, out -> {
            out.writeInt(names.size());
            for (String name : names) {
                out.writeUTF(name);
            }
        });
    }

    private static AuditEvent event(String name, String change) {
        return AuditEvent.of(AuditAction.BACKUP_PLACE)
                .detail("place", name)
                .detail("change", change)
                .build();
    }
}
