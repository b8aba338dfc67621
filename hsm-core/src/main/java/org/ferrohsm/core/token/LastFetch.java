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
import org.ferrohsm.store.entry.EntryCodec;
import org.ferrohsm.store.entry.EntryKind;
import org.ferrohsm.store.entry.StoreEntry;

/** The time and the credential of a held key's last fetch. The audit log has every fetch; this is for listings. */
public final class LastFetch {
    private LastFetch() {}

    public static void put(StoreWriter tx, PrivateRows rows, UUID key, Instant time, String credential) {
        entry(rows.keys().token(), key).put(tx, rows, time.truncatedTo(ChronoUnit.SECONDS) + " " + credential);
    }

    /** The value of CKA_FERROHSM_LAST_FETCH. */
    public static Optional<byte[]> of(StoreReader tx, PrivateRows rows, UUID key) {
        return entry(rows.keys().token(), key).get(tx, rows).map(text -> text.getBytes(StandardCharsets.UTF_8));
    }

    static void remove(StoreWriter tx, UUID token, UUID key) {
        entry(token, key).remove(tx);
    }

    private static StoreEntry<String> entry(UUID token, UUID key) {
        return EntryKind.LAST_FETCH.in(token, key).as(EntryCodec.TEXT);
    }
}
