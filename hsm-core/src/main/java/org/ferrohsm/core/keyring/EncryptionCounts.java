// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.keyring;

import java.nio.ByteBuffer;
import org.ferrohsm.core.access.ClientCall;
import org.ferrohsm.core.admin.ClientOperations.Right;
import org.ferrohsm.core.admin.ServiceOperations.CallResult;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.named.Change;
import org.ferrohsm.store.entry.EntryCodec;
import org.ferrohsm.store.entry.EntryKind;
import org.ferrohsm.store.entry.StoreEntry;

/**
 * Gives an AES key a new version after about 2^31 messages, half of what SP 800-38D section 8.3 allows with random nonces.
 *
 * <p>Only messages whose nonce begins with 16 zero bits are counted. That is as good as counting all of them: the error at the limit
 * is about 0.6 %. It also needs no state in any process, so nothing is lost in a crash, and other calls never wait for the store.
 */
record EncryptionCounts(VersionedKeys versionedKeys) {
    private static final int SAMPLE_BITS = Short.SIZE;
    private static final long LIMIT = 1L << 31;

    /** Counts {@code result} if it is a ciphertext of the key with this label. */
    void count(ClientCall caller, String label, CallResult result) {
        if (result.operation() != Right.ENCRYPT
                || !result.algorithm().equals(Algorithm.GCM)
                || ByteBuffer.wrap(result.data()).getShort() != 0) {
            return;
        }
        ClientKeyVersion key =
                VersionedKey.find(caller, label).map(VersionedKey::newest).orElse(null);
        // Whoever decrypts for a key that only encrypts would not have the new version.
        if (key != null
                && key.number() == result.version()
                && key.attributes().flag(Cka.CKA_DECRYPT)
                && add(caller, key) >= LIMIT) {
            versionedKeys.addVersionAfter(caller, key, Change.addVersion());
        }
    }

    private static long add(ClientCall caller, ClientKeyVersion key) {
        StoreEntry<Long> entry =
                EntryKind.ENCRYPTION_COUNT.in(caller.token(), key.id()).as(EntryCodec.NUMBER);
        return caller.session().access().store().write(tx -> {
            long count = (1L << SAMPLE_BITS) + entry.get(tx).orElse(0L);
            entry.put(tx, count);
            return count;
        });
    }
}
