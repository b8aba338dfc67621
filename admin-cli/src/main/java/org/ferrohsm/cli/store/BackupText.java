// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.store;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.ferrohsm.cli.command.Plural;
import org.ferrohsm.core.access.ServiceAccounts;
import org.ferrohsm.core.backup.BackupContents;
import org.ferrohsm.core.backup.Manifest;
import org.ferrohsm.core.backup.restore.ChainCopy;
import org.ferrohsm.core.backup.restore.LastRecord;
import org.ferrohsm.core.backup.restore.LaterChanges;
import org.ferrohsm.core.backup.restore.PlaceReader;
import org.ferrohsm.core.boot.HsmRestore;

/** A backup in words, and for programs. */
final class BackupText {
    private BackupText() {}

    static String contents(Manifest backup) {
        return contents(backup.contents());
    }

    static String contents(BackupContents contents) {
        return Plural.of(contents.tokens(), "token") + " with " + Plural.of(contents.objects(), "object") + " and "
                + Plural.of(contents.records(), "audit record");
    }

    /** Says what a new machine needs, if the service keeps credentials. */
    static void addAccounts(ServiceAccounts accounts, List<String> lines, Map<String, Object> fields) {
        fields.put("accounts", List.copyOf(accounts.clients().keySet()));
        if (!accounts.clients().isEmpty()) {
            lines.add("The " + ServiceAccounts.needs(accounts.clients())
                    + ". If the service has another user id, or lacks their files, "
                    + "run `ferrohsm client reissue` as root after the restore.");
        }
    }

    /** Where and when it was made. */
    static String origin(Manifest backup) {
        return backup.madeAt() + " on " + backup.record().node();
    }

    /** What a place gave, and up to which record. */
    static String contents(HsmRestore.FromPlace result) {
        ChainCopy chain = result.chosen().copy();
        return contents(result.contents()) + ", from the full backup of "
                + chain.manifest().madeAt() + " and " + Plural.of(chain.increments(), "increment");
    }

    /** Where a chain ends, and what of the place was not used. */
    static List<String> end(PlaceReader.Chosen chosen) {
        LastRecord last = chosen.copy().last();
        List<String> lines = new ArrayList<>();
        lines.add("The last record is " + last.number() + " of " + last.time() + ", in the log "
                + chosen.copy().manifest().record().log() + ". The tokens match that audit log.");
        chosen.leftOut().forEach(why -> lines.add("Left out, with all later files of its backup chain: " + why + "."));
        if (chosen.lastInPlace() > last.number()) {
            lines.add("The place goes on to record " + chosen.lastInPlace() + ", which was not used.");
        }
        chosen.warnings().forEach(warning -> lines.add("WARNING: " + warning + "."));
        chosen.later().ifPresent(later -> lines.addAll(later.lines()));
        return lines;
    }

    static Map<String, Object> fields(HsmRestore.FromPlace result) {
        ChainCopy chain = result.chosen().copy();
        Map<String, Object> fields = fields(chain.manifest());
        fields.put("tokens", result.contents().tokens());
        fields.put("objects", result.contents().objects());
        fields.put("records", result.contents().records());
        fields.put("chain", chain.name());
        fields.put("increments", chain.increments());
        fields.put("lastRecord", chain.last().number());
        fields.put("lastRecordTime", chain.last().time().toString());
        fields.put("lastRecordInPlace", result.chosen().lastInPlace());
        fields.put("leftOut", result.chosen().leftOut());
        fields.put("warnings", result.chosen().warnings());
        result.chosen().later().ifPresent(later -> fields.put("later", fields(later)));
        return fields;
    }

    static Map<String, Object> fields(LaterChanges later) {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("count", later.count());
        fields.put("changes", later.sentences());
        fields.put("text", later.lines());
        return fields;
    }

    static Map<String, Object> fields(Manifest backup) {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("backup", backup.id().toString());
        fields.put("made", backup.madeAt().toString());
        fields.put("node", backup.record().node());
        fields.put("log", backup.record().log().toString());
        fields.put("tokens", backup.contents().tokens());
        fields.put("objects", backup.contents().objects());
        fields.put("records", backup.contents().records());
        return fields;
    }
}
