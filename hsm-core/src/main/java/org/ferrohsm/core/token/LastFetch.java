// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.token;

import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import java.util.UUID;
import org.ferrohsm.store.api.StoreReader;
import org.ferrohsm.store.api.StoreWriter;

/** The time and the credential of a held key's last fetch. The audit log has every fetch; this is for listings. */
public final class LastFetch {
    private LastFetch() {}

    public static void put(StoreWriter tx, PrivateRows rows, UUID key, Instant time, String credential) {
        String text = time.truncatedTo(ChronoUnit.SECONDS) + " " + credential;
        tx.putEntry(rows.keys().token(), entry(key), rows.seal(entry(key), text.getBytes(StandardCharsets.UTF_8)));
    }

    /** The value of CKA_FERROHSM_LAST_FETCH. */
    public static Optional<byte[]> of(StoreReader tx, PrivateRows rows, UUID key) {
        return tx.entry(rows.keys().token(), entry(key)).map(row -> rows.open(entry(key), row));
    }

    static void remove(StoreWriter tx, UUID token, UUID key) {
        tx.removeEntry(token, entry(key));
    }

    private static String entry(UUID key) {
        return "fetched/" + key;
    }
}
