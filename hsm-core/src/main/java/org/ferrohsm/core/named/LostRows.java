// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.named;

import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.store.Stores;
import org.ferrohsm.store.api.ObjectRow;
import org.ferrohsm.store.api.StoreReader;
import org.ferrohsm.store.api.TokenRow;
import org.ferrohsm.store.api.TokenStore;
import org.ferrohsm.store.entry.EntryKind;

/**
 * Collects the rows of one token that a backup or an old store has and the running store lacks. Nothing in them is
 * trusted yet.
 */
public final class LostRows {

    private static final long MOST_BYTES = 128L << 20;
    private static final int OVERHEAD = 256;

    private final UUID token;
    private final TokenStore entries = Stores.open("memory:");
    private final Map<String, byte[]> unwritten = new HashMap<>();
    private final Map<UUID, ObjectRow> objects = new LinkedHashMap<>();
    private final Set<UUID> otherTokens = new TreeSet<>();
    private boolean hasToken;
    private long bytes;

    public LostRows(UUID token) {
        this.token = token;
        entries.write(tx -> {
            tx.insertToken(new TokenRow(token, 0, new byte[1]));
            return true;
        });
    }

    /**
     * Returns whether a recovery reads the token's entry with this name. That includes the entry with the token's
     * state, which every token has, and which thus shows that the source has the token.
     */
    public static boolean needs(UUID token, String entry) {
        return EntryKind.of(token, entry)
                .filter(kind -> kind.backup() == EntryKind.Backup.RECOVERED)
                .isPresent();
    }

    public UUID token() {
        return token;
    }

    /**
     * Adds an object's row if the running store lacks the object, and keeps only the highest version of each. It also
     * adds a public row of which the store has a newer version, because a certificate that has stayed as an issuer may
     * have been a lost key's own certificate.
     */
    public void add(StoreReader running, ObjectRow row) {
        long present = running.objectVersion(row.token(), row.id()).orElse(0);
        if (!row.token().equals(token)) {
            if (present == 0) {
                otherTokens.add(row.token());
            }
            return;
        }
        ObjectRow known = objects.get(row.id());
        if ((present == 0 || (present > row.version() && !row.isPrivate()))
                && (known == null || known.version() <= row.version())) {
            count(row.sealed().length - (known == null ? -OVERHEAD : known.sealed().length));
            objects.put(row.id(), row);
        }
    }

    /**
     * Adds an entry of the token if a recovery needs it and the running store does not have the same value. Of two
     * entries with one name, the one that is added later counts.
     */
    public void add(StoreReader running, UUID scope, String name, byte[] value) {
        hasToken |= scope.equals(token);
        if (scope.equals(token)
                && needs(token, name)
                && !Arrays.equals(running.entry(token, name).orElse(null), value)) {
            count(value.length + OVERHEAD);
            unwritten.put(name, value);
        }
    }

    private void count(long more) {
        bytes += more;
        if (bytes > MOST_BYTES) {
            throw Fault.DATA_LEN_RANGE.because("the store lacks more than " + (MOST_BYTES >> 20)
                    + " MiB of the source: use `ferrohsm backup restore`");
        }
    }

    /** Returns whether the source has the token at all. */
    public boolean hasToken() {
        return hasToken;
    }

    List<UUID> otherTokens() {
        return List.copyOf(otherTokens);
    }

    List<ObjectRow> objects() {
        return List.copyOf(objects.values());
    }

    /** Returns an in-memory store with the collected entries, so that the usual classes can read them. */
    TokenStore entries() {
        if (!unwritten.isEmpty()) {
            entries.write(tx -> {
                unwritten.forEach((name, value) -> tx.putEntry(token, name, value));
                return true;
            });
            unwritten.clear();
        }
        return entries;
    }
}
