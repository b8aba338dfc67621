// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.token;

import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.util.StringJoiner;
import java.util.UUID;
import org.ferrohsm.core.quota.Quota;
import org.ferrohsm.store.api.ObjectRow;
import org.ferrohsm.store.api.StoreWriter;

/**
 * Counts what each limited user has stored in a token, in the transaction of each change (docs/spec/seal.md, "Counters for a daemon's
 * users"). An object counts for whoever wrote it last.
 */
final class StoredBytes {
    private static final String PREFIX = "usage/";
    private static final String OF_OBJECT = PREFIX + "object/";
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
            tx.putEntry(row.token(), OF_OBJECT + row.id(), accounts.toString().getBytes(StandardCharsets.UTF_8));
        }
    }

    /** Refunds whoever was charged for a row. */
    static void refund(StoreWriter tx, ObjectRow row) {
        tx.entry(row.token(), OF_OBJECT + row.id()).ifPresent(entry -> {
            for (String account : new String(entry, StandardCharsets.UTF_8).split(" ", -1)) {
                put(tx, row.token(), account, Math.max(0, total(tx, row.token(), account) - size(row)));
            }
            tx.removeEntry(row.token(), OF_OBJECT + row.id());
        });
    }

    /** Refunds everybody: the token's objects are gone. */
    static void clear(StoreWriter tx, UUID token) {
        for (String name : tx.entryNames(token)) {
            if (name.startsWith(PREFIX)) {
                tx.removeEntry(token, name);
            }
        }
    }

    private static long size(ObjectRow row) {
        return (long) ROW_OVERHEAD + row.sealed().length;
    }

    private static long total(StoreWriter tx, UUID token, String account) {
        return tx.entry(token, PREFIX + account)
                .map(bytes -> new BigInteger(1, bytes).longValue())
                .orElse(0L);
    }

    private static void put(StoreWriter tx, UUID token, String account, long total) {
        tx.putEntry(token, PREFIX + account, BigInteger.valueOf(total).toByteArray());
    }
}
