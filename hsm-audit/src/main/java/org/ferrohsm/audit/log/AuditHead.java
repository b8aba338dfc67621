// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.audit.log;

import java.util.UUID;
import org.ferrohsm.audit.cbor.CborException;
import org.ferrohsm.audit.cbor.CborWriter;
import org.ferrohsm.audit.cbor.RecordFields;
import org.ferrohsm.audit.tlog.TreeHash;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.store.api.StoreReader;
import org.ferrohsm.store.entry.EntryCodec;
import org.ferrohsm.store.entry.EntryKind;
import org.ferrohsm.store.entry.StoreEntry;

/**
 * Where the log ends: kept beside it so that a log without its last records is noticed.
 *
 * @param log the log
 * @param count how many records it has
 * @param last the last record's leaf hash
 * @param mac by the key of the epoch that record {@code count} will belong to
 */
public record AuditHead(UUID log, long count, byte[] last, byte[] mac) {
    public static final StoreEntry<AuditHead> ENTRY =
            EntryKind.LOG_HEAD.inStore().as(EntryCodec.cbor(AuditHead::encode, AuditHead::parse));

    private static final int VERSION = 1;

    byte[] encode() {
        RecordFields fields = new RecordFields();
        fields.put(1, VERSION);
        fields.put(2, log);
        fields.put(3, count);
        fields.put(4, last);
        fields.put(5, mac);
        return CborWriter.encode(fields.dictionary());
    }

    /** The head that a store has, with its MAC unchecked. DEVICE_ERROR if it has none. */
    public static AuditHead claimedBy(StoreReader tx) {
        try {
            return parse(ENTRY.stored(tx).orElse(new byte[0]));
        } catch (CborException e) {
            throw Fault.DEVICE_ERROR.because("the audit log's head is missing or damaged", e);
        }
    }

    /** Reads a head back; {@link CborException} if it is none. */
    public static AuditHead parse(byte[] bytes) {
        RecordFields fields = RecordFields.parse(bytes);
        if (fields.number(1) != VERSION) {
            throw new CborException("unsupported format version");
        }
        AuditHead head = new AuditHead(
                fields.uuid(2), fields.number(3), fields.bytes(4, TreeHash.LENGTH), fields.bytes(5, TreeHash.LENGTH));
        fields.requireNoMore();
        return head;
    }
}
