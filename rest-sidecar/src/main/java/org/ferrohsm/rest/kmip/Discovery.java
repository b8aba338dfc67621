// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.rest.kmip;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import org.ferrohsm.core.admin.KmipOperations.Kind;

/** What the server says about itself. Clients use these operations to test a connection. */
final class Discovery {
    private static final int OPERATIONS = 1;
    private static final int OBJECTS = 2;
    private static final int SERVER_INFORMATION = 3;

    private Discovery() {}

    /** For the other functions, FerroHSM has nothing to list. */
    static List<Item> query(Call call) {
        List<Integer> functions = call.payload().all(Tag.QUERY_FUNCTION).stream()
                .map(Item::asEnumeration)
                .toList();
        List<Item> fields = new ArrayList<>();
        if (functions.contains(OPERATIONS)) {
            Arrays.stream(Operation.values())
                    .filter(operation -> operation.since <= call.batch().minor())
                    .forEach(operation -> fields.add(Item.enumeration(Tag.OPERATION, operation.code)));
        }
        if (functions.contains(OBJECTS)) {
            Arrays.stream(Kind.values())
                    .forEach(kind -> fields.add(Item.enumeration(Tag.OBJECT_TYPE, Codes.objectType(kind))));
        }
        if (functions.contains(SERVER_INFORMATION)) {
            fields.add(Item.text(Tag.VENDOR_IDENTIFICATION, "FerroHSM"));
            fields.add(Item.structure(Tag.SERVER_INFORMATION));
        }
        return fields;
    }

    /** The newest first, and only those that the client lists, if it lists any. */
    static List<Item> versions(Call call) {
        List<Item> listed = call.payload().all(Tag.PROTOCOL_VERSION);
        return IntStream.rangeClosed(0, Batch.NEWEST_MINOR)
                .mapToObj(older -> Batch.version(Batch.NEWEST_MINOR - older))
                .filter(ours -> listed.isEmpty()
                        || listed.stream().anyMatch(each -> Arrays.equals(Ttlv.encode(each), Ttlv.encode(ours))))
                .toList();
    }
}
