// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.token;

import java.math.BigInteger;
import java.util.StringJoiner;
import java.util.UUID;
import org.ferrohsm.core.quota.Quota;
import org.ferrohsm.store.api.ObjectRow;
import org.ferrohsm.store.api.StoreWriter;
import org.ferrohsm.store.entry.EntryCodec;
import org.ferrohsm.store.entry.EntryKind;
import org.ferrohsm.store.entry.StoreEntry;

/**
 * Counts what each limited user has stored in a token, in the transaction of each change (docs/spec/seal.md, "Counters for a daemon's
 * users"). An object counts for whoever wrote it last.
 */
final class StoredBytes {

    /** Index columns and entries that come with each row. */
    private static final int ROW_OVERHEAD = 512;

    private StoredBytes() {}

    /** Charges the user for a row; DEVICE_MEMORY if it does not fit the quota. */
    static void charge(StoreWriter tx, ObjectRow row, Quota quota) {
        if (quota.isLimited()) {
            StringJoiner accounts = new StringJoiner(" ");
            for (Quota payer : quota.payers()) {
                long total = total(tx, row.token(), payer.account()) + size(row);
                payer.requireStorage(total);
                put(tx, row.token(), payer.account(), total);
                accounts.add(payer.account());
            }
            payers(row).put(tx, accounts.toString());
        }
    }

    /** Refunds whoever was charged for a row. */
    static void refund(StoreWriter tx, ObjectRow row) {
        payers(row).get(tx).ifPresent(accounts -> {
            for (String account : accounts.split(" ", -1)) {
                put(tx, row.token(), account, Math.max(0, total(tx, row.token(), account) - size(row)));
            }
            payers(row).remove(tx);
        });
    }

    /** Refunds everybody: the token's objects are gone. */
    static void clear(StoreWriter tx, UUID token) {
        EntryKind.STORED_BYTES.removeAll(tx, token);
    }

    private static StoreEntry<String> payers(ObjectRow row) {
        return EntryKind.OBJECT_PAYERS.in(row.token(), row.id()).as(EntryCodec.TEXT);
    }

    private static long size(ObjectRow row) {
        return (long) ROW_OVERHEAD + row.sealed().length;
    }

    private static long total(StoreWriter tx, UUID token, String account) {
        return EntryKind.STORED_BYTES
                .in(token, account)
                .get(tx)
                .map(bytes -> new BigInteger(1, bytes).longValue())
                .orElse(0L);
    }

    private static void put(StoreWriter tx, UUID token, String account, long total) {
        EntryKind.STORED_BYTES
                .in(token, account)
                .put(tx, BigInteger.valueOf(total).toByteArray());
    }
}
