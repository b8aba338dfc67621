// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.imports;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.ferrohsm.cli.command.StoredKey;
import org.ferrohsm.cli.output.ExitCode;
import org.ferrohsm.cli.pki.PublicKeyBits;
import org.ferrohsm.cli.source.SourceObject;
import org.ferrohsm.cli.source.SourceObject.Result;
import org.ferrohsm.client.Session;
import org.ferrohsm.core.admin.KeyOperations;
import org.ferrohsm.core.attribute.AttributeValue;
import org.ferrohsm.core.attribute.Template;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.ck.Cko;
import org.ferrohsm.core.fault.HsmException;

/** The import of one object, and its row in the report. */
final class ObjectImport {
    static final List<String> COLUMNS = List.of("class", "label", "id", "usage", "result", "note");

    private final Map<String, Object> names = new LinkedHashMap<>();
    private final SourceObject source;
    private SourceObject object;
    private Template tried = Template.EMPTY;
    private boolean changed;

    /** Tries the object out. */
    ObjectImport(SourceObject source, TrialToken trial) {
        this.source = source;
        object = source;
        names.put("file", source.origin());
        try {
            if (source.template().contains(Cka.CKA_CLASS)) {
                StoredKey named = StoredKey.of(source.template());
                names.put("class", named.className());
                names.put("label", named.label());
                names.put("id", named.id());
            }
            if (isReady()) {
                tried = trial.tryOut(source.template());
            }
        } catch (HsmException e) {
            refuse(String.valueOf(e.getMessage()));
        }
    }

    /** Stores objects in one transaction. If the token refuses that, they are stored one by one, so that the report names the culprit. */
    static void storeAll(List<ObjectImport> batch, KeyOperations keys, Session token) {
        try {
            keys.importObjects(
                    token.handle(), batch.stream().map(ObjectImport::template).toList());
            batch.forEach(each -> each.mark(Result.IMPORTED));
        } catch (HsmException e) {
            rethrowStoreFailure(e);
            if (batch.size() == 1) {
                batch.get(0).refuse(String.valueOf(e.getMessage()));
            } else {
                batch.forEach(each -> storeAll(List.of(each), keys, token));
            }
        }
    }

    /** The store's failure says nothing about an object, and would repeat for all the others. */
    static void rethrowStoreFailure(HsmException e) {
        ExitCode exit = ExitCode.of(e.fault());
        if (exit == ExitCode.DAMAGED || exit == ExitCode.STORE_FULL) {
            throw e.fault().because(e.getMessage() + ". Then repeat the import: it adds only what is missing", e);
        }
    }

    /** Whether the token that it was tried in has refused it, and this other one takes it. */
    boolean wouldFit(TrialToken other) {
        return isRefused() && tried.size() == 0 && new ObjectImport(source, other).isReady();
    }

    /** For C_CreateObject. */
    Template template() {
        return object.template().toBuilder().put(Cka.CKA_TOKEN, true).build();
    }

    /** What {@link TrialToken#tryOut} has found. */
    Template tried() {
        return tried;
    }

    /** An attribute of the source, or one that a token gives the object; empty if there is none. */
    AttributeValue get(long type) {
        return Optional.ofNullable(tried.get(type))
                .or(() -> Optional.ofNullable(object.template().get(type)))
                .orElse(AttributeValue.empty());
    }

    /** The bits of the public key that a key or a certificate has; empty if they cannot be read. */
    Optional<AttributeValue> publicKey() {
        return (isA(Cko.CKO_CERTIFICATE)
                        ? PublicKeyBits.ofCertificate(get(Cka.CKA_VALUE).asBytes())
                        : PublicKeyBits.ofInfo(get(Cka.CKA_PUBLIC_KEY_INFO).asBytes()))
                .map(AttributeValue::of);
    }

    String label() {
        return get(Cka.CKA_LABEL).asText();
    }

    boolean isA(long objectClass) {
        return AttributeValue.of(objectClass).equals(get(Cka.CKA_CLASS));
    }

    /** Whether it is a private or secret key. */
    boolean holdsSecret() {
        return isA(Cko.CKO_PRIVATE_KEY) || isA(Cko.CKO_SECRET_KEY);
    }

    /** Whether it is a public key or a certificate. */
    boolean isPart() {
        return isA(Cko.CKO_PUBLIC_KEY) || isA(Cko.CKO_CERTIFICATE);
    }

    boolean isReady() {
        return object.result() == Result.READY;
    }

    boolean isRefused() {
        return object.result() == Result.REFUSED;
    }

    /** Whether the token has it as the source describes it, or would get it so. */
    boolean isKept() {
        return !isRefused() && object.result() != Result.SKIPPED && !changed;
    }

    /** The token has it under another name or in another state, so that advice about the source's object would not fit. */
    void markChanged(String note) {
        changed = true;
        note(note);
    }

    void mark(Result result) {
        object = object.with(result);
    }

    void note(String note) {
        if (!object.notes().contains(note)) {
            object = object.noting(note);
        }
    }

    void refuse(String reason) {
        object = object.refused(reason);
    }

    void skip(String reason) {
        object = object.skipped(reason);
    }

    Map<String, Object> row() {
        Map<String, Object> row = new LinkedHashMap<>(names);
        String note = String.join("; ", object.notes());
        boolean unnamed = isRefused() && !object.template().contains(Cka.CKA_LABEL) && !note.contains(object.origin());
        row.put("usage", holdsSecret() ? StoredKey.of(tried).usage() : List.of());
        row.put("result", object.result().name().toLowerCase(Locale.ROOT));
        row.put("note", unnamed ? object.origin() + ": " + note : note);
        return row;
    }
}
