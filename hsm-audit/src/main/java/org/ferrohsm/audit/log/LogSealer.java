// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.audit.log;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.nio.ByteBuffer;
import java.security.SecureRandom;
import java.util.Optional;
import java.util.UUID;
import org.ferrohsm.audit.cbor.RecordFields;
import org.ferrohsm.store.entry.EntryKind;
import org.ferrohsm.store.entry.Sealer;
import org.ferrohsm.store.entry.StoreEntry;

/** Seals entries under the log's key, each bound to its name and to one log. An entry that does not open is DEVICE_ERROR. */
record LogSealer(LogKey key, UUID log, SecureRandom random) implements Sealer {
    /** An entry whose fields its reader takes one by one. */
    static StoreEntry<RecordFields> withFields(StoreEntry<byte[]> entry) {
        return entry.as(RecordFields.codec(fields -> fields, fields -> fields, what(entry) + " is damaged"));
    }

    @Override
    public EntryKind.Sealing sealing() {
        return EntryKind.Sealing.LOG_KEY;
    }

    @Override
    public byte[] seal(StoreEntry<?> entry, byte[] plain) {
        return key.seal(associated(entry), plain, random);
    }

    @Override
    public Optional<byte[]> open(StoreEntry<?> entry, byte[] stored) {
        return Optional.of(key.open(associated(entry), stored, what(entry)));
    }

    private static String what(StoreEntry<?> entry) {
        return "the store's entry " + entry.name();
    }

    private byte[] associated(StoreEntry<?> entry) {
        byte[] label = ("ferrohsm-" + entry.name() + "-v1").getBytes(US_ASCII);
        return ByteBuffer.allocate(label.length + 16)
                .put(label)
                .put(RecordFields.bytes(log))
                .array();
    }
}
