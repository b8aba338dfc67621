// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.imports;

import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.ferrohsm.cli.command.StoredKey;
import org.ferrohsm.cli.output.ExitCode;
import org.ferrohsm.cli.source.SourceObject;
import org.ferrohsm.cli.source.SourceObject.Result;
import org.ferrohsm.client.Session;
import org.ferrohsm.core.admin.KeyOperations;
import org.ferrohsm.core.attribute.Template;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.fault.HsmException;

/** The import of one object, and its row in the report. */
final class ObjectImport {
    static final List<String> COLUMNS = List.of("class", "label", "id", "result", "note");

    private final Map<String, Object> names = new LinkedHashMap<>();
    private SourceObject object;
    private Template identity = Template.EMPTY;

    /** Tries the object out. {@code byLabel} says whether an object with another label is another object. */
    ObjectImport(SourceObject source, TrialToken trial, boolean byLabel) {
        object = source;
        names.put("file", source.origin());
        try {
            if (source.template().contains(Cka.CKA_CLASS)) {
                StoredKey named = StoredKey.of(source.template());
                names.put("class", named.className());
                names.put("label", named.label());
                names.put("id", named.id());
            }
            if (is(Result.READY)) {
                identity = trial.identify(source.template(), byLabel);
            }
        } catch (HsmException e) {
            object = object.refused(String.valueOf(e.getMessage()));
        }
    }

    /** Each object of the token stands for one object of the source at most, so keys that look alike are all imported. */
    void findIn(Session token, Set<Long> matched) {
        if (is(Result.READY) && Arrays.stream(token.search(identity)).anyMatch(matched::add)) {
            object = object.with(Result.PRESENT);
        }
    }

    /** Stores objects in one transaction. If the token refuses that, they are stored one by one, so that the report names the culprit. */
    static void storeAll(List<ObjectImport> batch, KeyOperations keys, Session token) {
        try {
            keys.importObjects(
                    token.handle(), batch.stream().map(ObjectImport::template).toList());
            batch.forEach(each -> each.object = each.object.with(Result.IMPORTED));
        } catch (HsmException e) {
            rethrowStoreFailure(e);
            batch.forEach(each -> each.storeIn(token));
        }
    }

    private void storeIn(Session token) {
        try {
            token.create(template());
            object = object.with(Result.IMPORTED);
        } catch (HsmException e) {
            rethrowStoreFailure(e);
            object = object.refused(String.valueOf(e.getMessage()));
        }
    }

    /** The store's failure says nothing about an object, and would repeat for all the others. */
    private static void rethrowStoreFailure(HsmException e) {
        ExitCode exit = ExitCode.of(e.fault());
        if (exit == ExitCode.DAMAGED || exit == ExitCode.STORE_FULL) {
            throw e.fault().because(e.getMessage() + ". Then repeat the import: it adds only what is missing", e);
        }
    }

    private Template template() {
        return object.template().toBuilder().put(Cka.CKA_TOKEN, true).build();
    }

    String label() {
        return String.valueOf(names.get("label"));
    }

    boolean holdsSecret() {
        return List.of("private", "secret").contains(String.valueOf(names.get("class")));
    }

    void note(String note) {
        object = object.noting(note);
    }

    boolean isReady() {
        return is(Result.READY);
    }

    private boolean is(Result result) {
        return object.result() == result;
    }

    boolean isRefused() {
        return is(Result.REFUSED);
    }

    Map<String, Object> row() {
        Map<String, Object> row = new LinkedHashMap<>(names);
        String note = String.join("; ", object.notes());
        boolean unnamed = isRefused() && !object.template().contains(Cka.CKA_LABEL) && !note.contains(object.origin());
        row.put("result", object.result().name().toLowerCase(Locale.ROOT));
        row.put("note", unnamed ? object.origin() + ": " + note : note);
        return row;
    }
}
