// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.token;

import java.math.BigInteger;
import java.security.SecureRandom;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import org.ferrohsm.core.attribute.AttributeSet;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.ck.Cko;
import org.ferrohsm.crypto.object.HsmObject;
import org.ferrohsm.crypto.object.KeyStatus;
import org.ferrohsm.crypto.object.KmipKey;
import org.ferrohsm.store.api.StoreReader;
import org.ferrohsm.store.api.StoreWriter;
import org.ferrohsm.store.entry.EntryCodec;
import org.ferrohsm.store.entry.EntryKind;

/**
 * The states of keys, as all processes see them. A state is sealed in the key's row, where the state root protects it, and in
 * the binding of its value, where copies find it. The newer of the two counts.
 */
public final class KeyStates {
    private static final String STAMP = EntryKind.KEY_STATE_STAMP.entryName();
    private static final long NEVER_CHANGED = 0;

    private record Seen(long revision, long stamp) {}

    private record Bound(long stamp, KeyStatus status) {}

    /** Lives as long as the opened key. */
    private static final class Cache {
        volatile Bound bound = new Bound(NEVER_CHANGED, KeyStatus.INITIAL);
    }

    private final Transactions store;
    private final KeyBindings bindings;
    private final SecureRandom random;
    private final Map<UUID, Seen> seen = new ConcurrentHashMap<>();

    public KeyStates(Transactions store, KeyBindings bindings, SecureRandom random) {
        this.store = store;
        this.bindings = bindings;
        this.random = random;
    }

    /** A number that changes whenever a key of the token changes its state. Reads nothing unless the store has changed. */
    public long stamp(UUID token) {
        long revision = store.revision();
        Seen known = seen.get(token);
        if (known == null || known.revision != revision) {
            long stamp = known != null && store.isKnownUnchanged(known.revision, revision, STAMP)
                    ? known.stamp
                    : readStamp(token);
            known = new Seen(revision, stamp);
            seen.put(token, known);
        }
        return known.stamp;
    }

    private long readStamp(UUID token) {
        return store.lookup(EntryKind.KEY_STATE_STAMP.in(token)::get)
                .map(bytes -> new BigInteger(1, bytes).longValue())
                .orElse(NEVER_CHANGED);
    }

    /** The key's status, ignoring its dates. */
    public KeyStatus of(UUID token, HsmObject key) {
        return of(token, key, stamp(token));
    }

    /** Like {@link #of(UUID, HsmObject)}, for a caller who has just asked for the {@link #stamp}. */
    public KeyStatus of(UUID token, HsmObject key, long stamp) {
        KeyStatus own = key.ownStatus();
        if (stamp == NEVER_CHANGED || own.state().isHidden() || !mayHaveStoredCopy(key)) {
            return own;
        }
        Cache cache = key.prepared(Cache.class, opened -> new Cache());
        Bound known = cache.bound;
        if (known.stamp != stamp) {
            known = new Bound(stamp, store.read(tx -> ofValue(tx, token, key)));
            cache.bound = known;
        }
        return known.status;
    }

    /** A KMIP client changes states without approval, and can register a value that another key has. So its keys stand alone. */
    public static boolean sharesState(HsmObject key) {
        return key.holdsSecret() && !KmipKey.is(key.attributes());
    }

    private static boolean mayHaveStoredCopy(HsmObject key) {
        return sharesState(key)
                && (key.onToken()
                        || !key.attributes().flag(Cka.CKA_NEVER_EXTRACTABLE)
                        || !key.attributes().flag(Cka.CKA_LOCAL)
                        || key.firstUse().isStored());
    }

    /** The status of the key's value, even if the key is hidden. */
    public KeyStatus ofValue(StoreReader tx, UUID token, HsmObject key) {
        KeyStatus own = KeyStatus.ofValue(key.attributes());
        return sharesState(key) ? own.orNewer(KeyStatus.ofValue(bindings.of(tx, token, key))) : own;
    }

    /** Tells copies and running operations about the key's new row, in the transaction that writes it. */
    public void publish(StoreWriter tx, UUID token, HsmObject key) {
        if (key.objectClass() == Cko.CKO_PRIVATE_KEY) {
            OpenPgpExpiries.noteState(tx, token, key.id(), key.ownStatus().state());
        }
        if (sharesState(key)) {
            AttributeSet binding = bindings.of(tx, token, key);
            KeyStatus status = KeyStatus.ofValue(key.attributes());
            if (status.since() > KeyStatus.ofValue(binding).since()) {
                bindings.put(tx, token, key, status.appliedTo(binding));
            }
        }
        changed(tx, token);
    }

    /** Makes all processes read the states of a token's keys again. */
    public void changed(StoreWriter tx, UUID token) {
        EntryKind.KEY_STATE_STAMP.in(token).as(EntryCodec.NUMBER).put(tx, random.nextLong() | 1);
    }
}
