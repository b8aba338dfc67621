// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.access;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.ferrohsm.audit.cbor.CborWriter;
import org.ferrohsm.audit.cbor.RecordFields;
import org.ferrohsm.audit.cbor.RowFields;
import org.ferrohsm.audit.record.AuditAction;
import org.ferrohsm.core.admin.ClientOperations.NewCredential;
import org.ferrohsm.core.admin.CredentialOperations.FileForm;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.governance.Registry;
import org.ferrohsm.core.service.Gate;
import org.ferrohsm.core.session.Caller;
import org.ferrohsm.core.session.Session;

/** The files that the service keeps for a client's JWTs and certificates, without their secrets. A new machine gets them from here. */
public record FileForms(Registry registry, Clients clients, IdentityClaims claims) {
    private static final String KIND = "credential-files/";
    private static final int LONGEST = 64 * 1024;

    /** Creates a credential. A file can name others for the service to read, so only who could install it may leave its form. */
    public NewCredential create(
            Session session, String client, Callers callers, long days, String account, FileForm form) {
        Clients.Prepared made = clients.prepareCredential(session, client, callers, days, account);
        Caller caller = session.application().caller();
        boolean couldInstall = caller.isOwner() || caller.account().equals(account);
        registry.change(session.access().keys(), Gate.requester(session), AuditAction.CLIENT_CHANGE, rows -> {
            Registry.Change change = made.store().apply(rows).with(claims.recordClients(rows));
            return Optional.of(
                    couldInstall
                            ? change.with(with(
                                    rows,
                                    ClientRow.find(rows, client).orElseThrow(),
                                    made.credential().info().id(),
                                    form))
                            : change);
        });
        return made.credential();
    }

    /** By the ids of their credentials. */
    static Map<String, FileForm> of(Registry.Rows rows, String client) {
        Map<String, FileForm> forms = new TreeMap<>();
        rows.get(KIND + client)
                .map(row -> RowFields.decode(
                        row,
                        fields -> RowFields.list(
                                fields,
                                2,
                                each -> Map.entry(
                                        each.text(1), new FileForm(each.text(2), each.text(3), each.text(4))))))
                .ifPresent(all -> all.forEach(each -> forms.put(each.getKey(), each.getValue())));
        return forms;
    }

    /** The row with one more, and without those whose credentials are gone. */
    private static Map<String, byte[]> with(Registry.Rows rows, ClientRow client, String id, FileForm form) {
        if (!form.extension().matches("\\.(jwt|credential)")
                || form.before().length() + form.after().length() > LONGEST) {
            throw Fault.ARGUMENTS_BAD.because(
                    "a credential's file must end in .jwt or .credential, and have at most 64 KiB");
        }
        Map<String, FileForm> forms = of(rows, client.client().name());
        forms.keySet()
                .retainAll(client.credentials().stream()
                        .map(each -> each.info().id())
                        .toList());
        forms.put(id, form);
        return row(client.client().name(), forms);
    }

    static Map<String, byte[]> row(String client, Map<String, FileForm> forms) {
        RecordFields fields = RowFields.begin();
        RowFields.putList(fields, 2, List.copyOf(forms.entrySet()), form -> {
            RecordFields each = new RecordFields();
            each.put(1, form.getKey());
            each.put(2, form.getValue().extension());
            each.put(3, form.getValue().before());
            each.put(4, form.getValue().after());
            return each;
        });
        return Map.of(KIND + client, CborWriter.encode(fields.dictionary()));
    }
}
