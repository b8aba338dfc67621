// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.access;

import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;
import org.ferrohsm.audit.cbor.CborWriter;
import org.ferrohsm.audit.cbor.RecordFields;
import org.ferrohsm.audit.cbor.RowFields;
import org.ferrohsm.core.admin.PeopleOperations.KeyKind;
import org.ferrohsm.core.governance.PersonRows;

/**
 * An invitation as the token stores it. It keeps its secret, so that a repeated command can print the same link.
 *
 * @param log the audit log of the store that made it; a restored store has another
 */
record InvitationRow(
        String person,
        String secret,
        UUID log,
        String origin,
        long expires,
        boolean needsKeyFile,
        List<ReceivedKey> keys) {
    static final String KIND = "invitation/";

    /** {@code confirmed} says whether the officer has typed the key's fingerprint. */
    record ReceivedKey(byte[] bytes, boolean confirmed) {}

    static Optional<InvitationRow> find(PersonRows.Rows rows, String person) {
        return rows.get(KIND + person).map(InvitationRow::decode);
    }

    static List<InvitationRow> all(PersonRows.Rows rows) {
        return rows.all(KIND).stream().map(InvitationRow::decode).toList();
    }

    Optional<ReceivedKey> key(KeyKind kind) {
        return keys.stream().filter(key -> SignIns.kindOf(key.bytes) == kind).findFirst();
    }

    /** The same with this key in the place for its kind. */
    InvitationRow with(ReceivedKey key) {
        Stream<ReceivedKey> other =
                keys.stream().filter(each -> SignIns.kindOf(each.bytes) != SignIns.kindOf(key.bytes));
        return new InvitationRow(
                person,
                secret,
                log,
                origin,
                expires,
                needsKeyFile,
                Stream.concat(other, Stream.of(key)).toList());
    }

    /** A stored row that ends so many milliseconds earlier. */
    static byte[] endingEarlier(byte[] stored, long millis) {
        InvitationRow row = decode(stored);
        long end = Math.max(0, row.expires - millis);
        return new InvitationRow(row.person, row.secret, row.log, row.origin, end, row.needsKeyFile, row.keys).encode();
    }

    void store(PersonRows.Editor editor) {
        editor.put(
                KIND + person,
                encode(),
                person,
                keys.stream().map(ReceivedKey::bytes).toList());
    }

    private byte[] encode() {
        RecordFields fields = RowFields.begin();
        fields.put(2, person);
        fields.put(3, secret);
        fields.put(4, log);
        fields.put(5, origin);
        fields.put(6, expires);
        fields.put(7, needsKeyFile ? 1 : 0);
        RowFields.putList(fields, 8, keys, key -> {
            RecordFields item = new RecordFields();
            item.put(1, key.bytes);
            item.put(2, key.confirmed ? 1 : 0);
            return item;
        });
        return CborWriter.encode(fields.dictionary());
    }

    private static InvitationRow decode(byte[] row) {
        return RowFields.decode(
                row,
                fields -> new InvitationRow(
                        fields.text(2),
                        fields.text(3),
                        fields.uuid(4),
                        fields.text(5),
                        fields.number(6),
                        fields.number(7) == 1,
                        RowFields.list(fields, 8, key -> new ReceivedKey(key.anyBytes(1), key.number(2) == 1))));
    }
}
