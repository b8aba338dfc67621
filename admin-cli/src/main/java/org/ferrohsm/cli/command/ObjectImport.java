// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.command;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.ferrohsm.cli.softhsm.SoftHsmObject;
import org.ferrohsm.cli.softhsm.TokenKey;
import org.ferrohsm.client.Session;
import org.ferrohsm.core.attribute.Template;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.fault.HsmException;

/** The import of one object, and its row in the report. */
final class ObjectImport {
    static final List<String> COLUMNS = List.of("class", "label", "id", "result", "note");

    private final Map<String, Object> row = new LinkedHashMap<>();
    private final List<String> notes = new ArrayList<>();
    private Template object = Template.EMPTY;
    private Template identity = Template.EMPTY;
    private Result result = Result.READY;

    /** Where an import stands. */
    enum Result {
        READY,
        IMPORTED,
        PRESENT,
        REFUSED
    }

    /** Reads an object and tries it out. */
    ObjectImport(Path file, TokenKey key, TrialToken trial) {
        row.put("file", file.toString());
        try {
            SoftHsmObject source = SoftHsmObject.read(file, key);
            object = source.template();
            StoredKey named = StoredKey.of(object);
            row.put("class", named.className());
            row.put("label", named.label());
            row.put("id", named.id());
            notes.addAll(source.warnings());
            identity = trial.identify(object);
        } catch (HsmException e) {
            refuse(object.contains(Cka.CKA_LABEL) ? "" : file.getFileName() + ": ", e);
        }
    }

    /** Each object of the token stands for one object of the source at most, so keys that look alike are all imported. */
    void findIn(Session token, Set<Long> matched) {
        if (result == Result.READY && Arrays.stream(token.search(identity)).anyMatch(matched::add)) {
            result = Result.PRESENT;
        }
    }

    void storeIn(Session token) {
        if (result != Result.READY) {
            return;
        }
        try {
            token.create(object.toBuilder().put(Cka.CKA_TOKEN, true).build());
            result = Result.IMPORTED;
        } catch (HsmException e) {
            refuse("", e);
        }
    }

    private void refuse(String subject, HsmException reason) {
        result = Result.REFUSED;
        notes.add(0, subject + reason.getMessage());
    }

    boolean isRefused() {
        return result == Result.REFUSED;
    }

    Map<String, Object> row() {
        Map<String, Object> all = new LinkedHashMap<>(row);
        all.put("result", result.name().toLowerCase(Locale.ROOT));
        all.put("note", String.join("; ", notes));
        return all;
    }
}
