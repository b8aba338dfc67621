// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.store;

import java.util.LinkedHashMap;
import java.util.Map;
import org.ferrohsm.cli.command.Plural;
import org.ferrohsm.core.backup.BackupContents;
import org.ferrohsm.core.backup.Manifest;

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

    /** Where and when it was made. */
    static String origin(Manifest backup) {
        return backup.madeAt() + " on " + backup.record().node();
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
