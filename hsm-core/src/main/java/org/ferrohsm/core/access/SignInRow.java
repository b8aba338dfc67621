// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.access;

import java.security.MessageDigest;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.ferrohsm.audit.cbor.CborWriter;
import org.ferrohsm.audit.cbor.RecordFields;
import org.ferrohsm.audit.cbor.RowFields;
import org.ferrohsm.audit.record.AuditEvent;
import org.ferrohsm.core.admin.ClientOperations.CredentialInfo;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.governance.PersonRows;

/** The sign-ins of one approver's key, and the last challenges that it has answered. Both lists have the oldest first. */
record SignInRow(byte[] key, List<Entry> entries, List<byte[]> answered) {
    static final String KIND = "sign-in/";

    private static final int MAX_ENTRIES = 16;
    private static final int MAX_ANSWERED = 64;

    record Entry(byte[] digest, long expires) {
        CredentialInfo info() {
            return new CredentialInfo(HexFormat.of().formatHex(digest, 0, 6), false, expires, Optional.empty());
        }
    }

    static String nameOf(byte[] key) {
        return KIND + HexFormat.of().formatHex(PersonRows.idOf(key));
    }

    static SignInRow of(PersonRows.Rows rows, byte[] key) {
        return rows.get(nameOf(key))
                .map(row -> decode(key, row))
                .orElseGet(() -> new SignInRow(key, List.of(), List.of()));
    }

    private static SignInRow decode(byte[] key, byte[] row) {
        return RowFields.decode(
                row,
                fields -> new SignInRow(
                        key,
                        RowFields.list(fields, 2, entry -> new Entry(entry.anyBytes(1), entry.number(2))),
                        RowFields.list(fields, 3, challenge -> challenge.anyBytes(1))));
    }

    /** A stored row whose sign-ins end so many milliseconds earlier. */
    static byte[] endingEarlier(byte[] stored, long millis) {
        SignInRow row = decode(new byte[0], stored);
        List<Entry> entries = row.entries.stream()
                .map(entry -> new Entry(entry.digest, Math.max(0, entry.expires - millis)))
                .toList();
        return new SignInRow(row.key, entries, row.answered).encode();
    }

    Optional<Entry> find(byte[] digest, long now) {
        return entries.stream()
                .filter(entry -> MessageDigest.isEqual(entry.digest, digest) && now < entry.expires)
                .findFirst();
    }

    /** One more sign-in, which may push the oldest out. */
    SignInRow plus(Entry entry) {
        return new SignInRow(key, appended(entries, entry, MAX_ENTRIES), answered);
    }

    SignInRow without(byte[] digest) {
        return new SignInRow(
                key,
                entries.stream()
                        .filter(entry -> !Arrays.equals(entry.digest, digest))
                        .toList(),
                answered);
    }

    /** Uses a challenge up. One that is still fresh is never forgotten. */
    SignInRow answering(byte[] challenge, Challenges challenges) {
        if (answered.stream().anyMatch(each -> Arrays.equals(each, challenge))) {
            throw Fault.PIN_INCORRECT.because("the challenge has been used already: sign in again");
        }
        if (answered.size() == MAX_ANSWERED && challenges.isFresh(answered.get(0))) {
            throw Fault.PIN_LOCKED.because(
                    "this key has signed in " + MAX_ANSWERED + " times in five minutes: wait, and try again");
        }
        return new SignInRow(key, entries, appended(answered, challenge, MAX_ANSWERED));
    }

    void store(PersonRows.Editor editor, String person, AuditEvent.Builder event) {
        editor.put(nameOf(key), encode(), person, List.of(key));
        editor.record(event);
    }

    private byte[] encode() {
        RecordFields fields = RowFields.begin();
        RowFields.putList(fields, 2, entries, entry -> {
            RecordFields item = holding(entry.digest);
            item.put(2, entry.expires);
            return item;
        });
        RowFields.putList(fields, 3, answered, SignInRow::holding);
        return CborWriter.encode(fields.dictionary());
    }

    private static RecordFields holding(byte[] bytes) {
        RecordFields item = new RecordFields();
        item.put(1, bytes);
        return item;
    }

    private static <T> List<T> appended(List<T> items, T item, int most) {
        return Stream.concat(items.stream().skip(Math.max(0, items.size() + 1 - most)), Stream.of(item))
                .toList();
    }
}
