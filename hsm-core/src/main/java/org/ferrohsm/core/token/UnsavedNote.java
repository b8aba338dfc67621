// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.token;

import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.UUID;
import org.ferrohsm.audit.cbor.RecordFields;
import org.ferrohsm.store.api.RowKey;
import org.ferrohsm.store.api.StoreReader;
import org.ferrohsm.store.api.StoreWriter;
import org.ferrohsm.store.entry.EntryCodec;
import org.ferrohsm.store.entry.EntryKind;
import org.ferrohsm.store.entry.StoreEntry;

/**
 * The entry of one key in the list of {@link UnsavedKeys}.
 *
 * @param seq a record of the transaction that stored the key
 * @param isHeld whether it was made while new keys wait for a place, and so must not be used
 * @param isSecret false for a public key, which is held but not counted
 * @param client the KMIP client that has made it, or empty
 */
public record UnsavedNote(
        UUID id,
        UUID token,
        long seq,
        long time,
        boolean isHeld,
        boolean isSecret,
        String client,
        String label,
        UUID older,
        UUID newer) {
    /** The end of the list. */
    static final UUID NONE = new UUID(0, 0);

    private static final byte FORMAT = 1;
    private static final int FIXED = 3 + 8 * Long.BYTES;

    /** A damaged entry counts as missing, so that it keeps no key from being used or destroyed. */
    static Optional<UnsavedNote> read(StoreReader tx, UUID id) {
        return id.equals(NONE) ? Optional.empty() : entry(id).get(tx);
    }

    private static Optional<UnsavedNote> decode(UUID id, byte[] bytes) {
        try {
            ByteBuffer in = ByteBuffer.wrap(bytes);
            if (in.get() != FORMAT) {
                return Optional.empty();
            }
            UUID token = uuid(in);
            long seq = in.getLong();
            long time = in.getLong();
            boolean isHeld = in.get() != 0;
            boolean isSecret = in.get() != 0;
            UUID older = uuid(in);
            UUID newer = uuid(in);
            String[] names = StandardCharsets.UTF_8.decode(in).toString().split(" ", 2);
            return names.length < 2
                    ? Optional.empty()
                    : Optional.of(
                            new UnsavedNote(id, token, seq, time, isHeld, isSecret, names[0], names[1], older, newer));
        } catch (BufferUnderflowException e) {
            return Optional.empty();
        }
    }

    void put(StoreWriter tx) {
        entry(id).put(tx, this);
    }

    private byte[] encode() {
        byte[] names = (client + " " + label).getBytes(StandardCharsets.UTF_8);
        return ByteBuffer.allocate(FIXED + names.length)
                .put(FORMAT)
                .put(RecordFields.bytes(token))
                .putLong(seq)
                .putLong(time)
                .put((byte) (isHeld ? 1 : 0))
                .put((byte) (isSecret ? 1 : 0))
                .put(RecordFields.bytes(older))
                .put(RecordFields.bytes(newer))
                .put(names)
                .array();
    }

    void remove(StoreWriter tx) {
        entry(id).remove(tx);
    }

    UnsavedNote between(UUID before, UUID after) {
        return new UnsavedNote(id, token, seq, time, isHeld, isSecret, client, label, before, after);
    }

    UnsavedNote released() {
        return new UnsavedNote(id, token, seq, time, false, isSecret, client, label, older, newer);
    }

    /** Whether it counts among the keys of KMIP clients. */
    boolean isOfClient() {
        return isSecret && !client.isEmpty();
    }

    static UUID uuid(ByteBuffer in) {
        return new UUID(in.getLong(), in.getLong());
    }

    static RowKey key(UUID id) {
        return entry(id).key();
    }

    private static StoreEntry<UnsavedNote> entry(UUID id) {
        return EntryKind.UNSAVED_KEY.inStore(id).as(EntryCodec.binary(UnsavedNote::encode, bytes -> decode(id, bytes)));
    }
}
