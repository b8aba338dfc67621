// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.governance;

import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;
import org.ferrohsm.audit.cbor.RecordFields;
import org.ferrohsm.audit.cbor.RowFields;
import org.ferrohsm.audit.record.RequesterId;
import org.ferrohsm.core.admin.ClientOperations.Client;
import org.ferrohsm.core.admin.ClientOperations.Right;

/**
 * Encodes and decodes the fields of a client's row that say who the client is and what it may do. The package
 * {@code access} adds its credentials.
 */
public final class StoredClients {
    /** The prefix of the names of clients' rows. */
    public static final String KIND = "client/";

    private StoredClients() {}

    /**
     * Returns a client's identity as a requester, with its current owners. A client that has been removed has no
     * owners.
     */
    public static RequesterId requester(Governance governance, UUID token, String name) {
        Optional<byte[]> row = new Registry(governance, governance.slots()).read(token, rows -> rows.get(KIND + name));
        return RequesterId.ofClient(
                name,
                row.map(RecordFields::parseSealed).map(StoredClients::owners).orElse(List.of()));
    }

    /** Writes fields 2 to 7, which are the same in every format of the row. */
    public static void put(RecordFields fields, Client client) {
        fields.put(2, client.name());
        fields.put(3, String.join(" ", client.owners()));
        fields.put(4, client.rights().stream().map(Right::name).collect(Collectors.joining(" ")));
        fields.put(5, String.join(" ", client.keys()));
        fields.put(6, String.join(" ", client.issuers()));
        fields.put(7, String.join(" ", client.subjects()));
    }

    /** Reads what {@link #put} wrote. */
    public static Client take(RecordFields fields) {
        return new Client(
                fields.text(2),
                owners(fields),
                RowFields.words(fields.text(4)).stream().map(Right::valueOf).toList(),
                RowFields.words(fields.text(5)),
                RowFields.words(fields.text(6)),
                RowFields.words(fields.text(7)));
    }

    private static List<String> owners(RecordFields fields) {
        return RowFields.words(fields.text(3));
    }
}
