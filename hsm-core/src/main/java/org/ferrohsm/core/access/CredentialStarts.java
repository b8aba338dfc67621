// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.access;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.ferrohsm.audit.cbor.CborWriter;
import org.ferrohsm.audit.cbor.RecordFields;
import org.ferrohsm.audit.cbor.RowFields;
import org.ferrohsm.core.governance.Registry;

/**
 * When credentials were made, which tells those whose end a wrong time has put off.
 */
final class CredentialStarts {
    private static final String ROW = "credential-starts";

    /**
     * One credential, by what a reissue keeps of it.
     *
     * @param clock what the clock showed
     * @param ahead by how much the token's time, from which its days count, was ahead of that
     */
    record Start(String client, long expires, long clock, long ahead) {
        RecordFields encode() {
            RecordFields fields = new RecordFields();
            fields.put(1, client);
            fields.put(2, expires);
            fields.put(3, clock);
            fields.put(4, ahead);
            return fields;
        }

        static Start decode(RecordFields fields) {
            return new Start(fields.text(1), fields.number(2), fields.number(3), fields.number(4));
        }

        boolean isOf(String name, long end) {
            return client.equals(name) && expires == end;
        }
    }

    private CredentialStarts() {}

    static List<Start> all(Registry.Rows rows) {
        return rows.get(ROW)
                .map(row -> RowFields.decode(row, fields -> RowFields.list(fields, 2, Start::decode)))
                .orElse(List.of());
    }

    /** The row with a credential that is made now, and without those that are gone. */
    static Map<String, byte[]> with(Registry.Rows rows, String client, long expires) {
        Set<String> present = Clients.list(rows).stream()
                .flatMap(each -> each.credentials().stream()
                        .map(credential -> each.client().name() + " " + credential.expires()))
                .collect(Collectors.toSet());
        Start added =
                new Start(client, expires, rows.state().byClock(), rows.state().ahead());
        Stream<Start> staying = all(rows).stream().filter(each -> present.contains(each.client + " " + each.expires));
        return Map.of(ROW, encode(Stream.concat(staying, Stream.of(added)).toList()));
    }

    static Registry.Change stored(List<Start> starts) {
        return new Registry.Change("", false, ROW, encode(starts));
    }

    private static byte[] encode(List<Start> starts) {
        RecordFields fields = RowFields.begin();
        RowFields.putList(fields, 2, starts, Start::encode);
        return CborWriter.encode(fields.dictionary());
    }
}
