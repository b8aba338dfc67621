// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.audit.log;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.Optional;
import java.util.UUID;
import org.ferrohsm.audit.cbor.CborException;
import org.ferrohsm.audit.cbor.CborWriter;
import org.ferrohsm.audit.cbor.RecordFields;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.store.api.Scopes;
import org.ferrohsm.store.api.StoreReader;
import org.ferrohsm.store.api.StoreWriter;

/**
 * An entry of the store that only holders of the root key can read or make.
 *
 * @param name its name among the store's own entries, by which it is also bound to its purpose
 */
record SealedEntry(String name) {
    private byte[] associated(UUID log) {
        byte[] label = ("ferrohsm-" + name + "-v1").getBytes(StandardCharsets.US_ASCII);
        return ByteBuffer.allocate(label.length + 16)
                .put(label)
                .put(RecordFields.bytes(log))
                .array();
    }

    void save(StoreWriter tx, UUID log, RecordFields fields, LogKey root, SecureRandom random) {
        byte[] plain = CborWriter.encode(fields.dictionary());
        saveBytes(tx, log, plain, root, random);
        Arrays.fill(plain, (byte) 0);
    }

    /**
     * The fields, empty if there is no such entry.
     *
     * @throws org.ferrohsm.core.fault.HsmException DEVICE_ERROR if it is not as it was written
     */
    Optional<RecordFields> load(StoreReader tx, UUID log, LogKey root) {
        return loadBytes(tx, log, root).map(plain -> {
            try {
                return RecordFields.parse(plain);
            } catch (CborException e) {
                throw Fault.DEVICE_ERROR.because("the store's entry " + name + " is damaged", e);
            } finally {
                Arrays.fill(plain, (byte) 0);
            }
        });
    }

    /** For content that can be larger than a CBOR map may be. */
    void saveBytes(StoreWriter tx, UUID log, byte[] plain, LogKey root, SecureRandom random) {
        tx.putEntry(Scopes.STORE, name, root.seal(associated(log), plain, random));
    }

    Optional<byte[]> loadBytes(StoreReader tx, UUID log, LogKey root) {
        return tx.entry(Scopes.STORE, name)
                .map(entry -> root.open(associated(log), entry, "the store's entry " + name));
    }
}
