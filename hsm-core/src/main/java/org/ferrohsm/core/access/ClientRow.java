// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.access;

import java.util.List;
import java.util.Optional;
import org.ferrohsm.audit.cbor.CborWriter;
import org.ferrohsm.audit.cbor.RecordFields;
import org.ferrohsm.audit.cbor.RowFields;
import org.ferrohsm.core.admin.ClientOperations.Client;
import org.ferrohsm.core.admin.ClientOperations.EnrolledEvidence;
import org.ferrohsm.core.governance.Registry;
import org.ferrohsm.core.governance.StoredClients;

/** A client with its credentials and evidence, as the token stores it. */
record ClientRow(Client client, List<Credential> credentials, List<EnrolledEvidence> evidence) {
    static final String KIND = StoredClients.KIND;

    /** The format of a row that has evidence. */
    private static final long WITH_EVIDENCE = 2;

    static Optional<ClientRow> find(Registry.Rows rows, String name) {
        return rows.get(KIND + name).map(ClientRow::decode);
    }

    ClientRow with(List<Credential> others) {
        return new ClientRow(client, others, evidence);
    }

    /** The change that stores this row. */
    Optional<Registry.Change> stored(String description, boolean needsApproval) {
        RecordFields fields = RowFields.begin();
        StoredClients.put(fields, client);
        RowFields.putList(fields, 8, credentials, Credential::encode);
        if (!evidence.isEmpty()) {
            fields.put(1, WITH_EVIDENCE);
            RowFields.putList(fields, 9, evidence, ClientRow::encode);
        }
        return Optional.of(new Registry.Change(
                description, needsApproval, KIND + client.name(), CborWriter.encode(fields.dictionary())));
    }

    static ClientRow decode(byte[] row) {
        return RowFields.decode(
                row,
                WITH_EVIDENCE,
                fields -> new ClientRow(
                        StoredClients.take(fields),
                        RowFields.list(fields, 8, Credential::decode),
                        RowFields.list(fields, 9, ClientRow::decodeEvidence)));
    }

    private static RecordFields encode(EnrolledEvidence evidence) {
        RecordFields fields = new RecordFields();
        fields.put(1, evidence.name());
        fields.put(2, evidence.text());
        evidence.until().ifPresent(time -> fields.put(3, time.longValue()));
        return fields;
    }

    private static EnrolledEvidence decodeEvidence(RecordFields fields) {
        return new EnrolledEvidence(fields.text(1), fields.text(2), Optional.ofNullable(fields.optionalNumber(3)));
    }
}
