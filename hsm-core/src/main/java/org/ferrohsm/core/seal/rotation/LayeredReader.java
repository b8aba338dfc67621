// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.seal.rotation;

import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.ferrohsm.core.seal.RootKeys;
import org.ferrohsm.store.api.ForwardingReader;
import org.ferrohsm.store.api.IndexColumn;
import org.ferrohsm.store.api.ObjectPosition;
import org.ferrohsm.store.api.ObjectRow;
import org.ferrohsm.store.api.Scopes;
import org.ferrohsm.store.api.StoreReader;
import org.ferrohsm.store.api.TokenRow;
import org.ferrohsm.store.entry.EntryKind;
import org.ferrohsm.store.entry.EntryKind.Rotation;

/**
 * Removes the outer envelopes in one transaction. A row that does not open is returned without its bytes, so that its owner reports
 * the damage in its own terms, and other rows stay usable.
 *
 * <p>It assumes that the root key is unchanged until a row suggests otherwise, which saves a query in most transactions.
 */
class LayeredReader extends ForwardingReader {
    static final String ROOT = EntryKind.ROOT.entryName();
    static final String HEAD = EntryKind.LOG_HEAD.entryName();
    static final String HEAD_MAC = EntryKind.LOG_HEAD_MAC.entryName();
    private static final byte[] DAMAGED = new byte[0];

    final KnownKeys known;
    private final StoreReader raw;
    private RootKeys keys;
    private boolean confirmed;

    /** {@code assumed} must have been committed before the transaction began. */
    LayeredReader(StoreReader raw, KnownKeys known, RootKeys assumed) {
        super(raw);
        this.raw = raw;
        this.known = known;
        this.keys = assumed;
    }

    static byte[] rootEntry(StoreReader raw) {
        return raw.entry(Scopes.STORE, ROOT).orElse(DAMAGED);
    }

    /** The root keys that the store has in this transaction. */
    final RootKeys keys() {
        if (!confirmed) {
            use(known.obtain(rootEntry(raw), keys));
            known.committed(keys);
        }
        return keys;
    }

    final void use(RootKeys stored) {
        keys = stored;
        confirmed = true;
    }

    final OuterLayer layer() {
        return new OuterLayer(keys().current());
    }

    /** The layer that rows may still have during a rotation. */
    final Optional<OuterLayer> previousLayer() {
        return Optional.ofNullable(keys().previous()).map(OuterLayer::new);
    }

    private boolean isBare(byte[] stored) {
        return keys.stage() == 0 && !OuterLayer.looksWrapped(stored);
    }

    private <T> Optional<T> open(Function<OuterLayer, Optional<T>> unwrap) {
        Optional<T> assumed =
                confirmed || keys.stage() == 0 ? Optional.empty() : unwrap.apply(new OuterLayer(keys.current()));
        return assumed.or(() -> unwrap.apply(layer())).or(() -> previousLayer().flatMap(unwrap));
    }

    @Override
    public Optional<byte[]> entry(UUID scope, String name) {
        Optional<byte[]> stored = raw.entry(scope, name);
        if (stored.isEmpty() || isBare(stored.get())) {
            return stored;
        }
        if (EntryKind.rotationOf(scope, name) == Rotation.CLEAR) {
            boolean forged = name.equals(HEAD) && !isHead(stored.get(), keys) && !isHead(stored.get(), keys());
            return forged ? Optional.of(DAMAGED) : stored;
        }
        return Optional.of(open(layer -> layer.unwrap(OuterLayer.place(scope, name), stored.get()))
                .orElse(DAMAGED));
    }

    private boolean isHead(byte[] head, RootKeys under) {
        return MessageDigest.isEqual(
                new OuterLayer(under.current()).headMac(under.stage(), head),
                raw.entry(Scopes.STORE, HEAD_MAC).orElse(DAMAGED));
    }

    @Override
    public List<TokenRow> tokens() {
        List<TokenRow> rows = new ArrayList<>();
        for (TokenRow stored : raw.tokens()) {
            rows.add(unwrap(stored));
        }
        return rows;
    }

    @Override
    public Optional<TokenRow> token(UUID token) {
        return raw.token(token).map(this::unwrap);
    }

    @Override
    public Optional<ObjectRow> object(UUID token, UUID object) {
        return raw.object(token, object).map(this::unwrap);
    }

    @Override
    public void forEachObject(UUID token, Consumer<ObjectRow> visitor) {
        raw.forEachObject(token, stored -> visitor.accept(unwrap(stored)));
    }

    private TokenRow unwrap(TokenRow stored) {
        return isBare(stored.sealed())
                ? stored
                : open(layer -> layer.unwrap(stored)).orElseGet(() -> OuterLayer.withBytes(stored, DAMAGED));
    }

    private ObjectRow unwrap(ObjectRow stored) {
        return isBare(stored.sealed())
                ? stored
                : open(layer -> layer.unwrap(stored)).orElseGet(() -> OuterLayer.withBytes(stored, DAMAGED, Map.of()));
    }

    /** Never assumes the key: with an outdated one, a search would silently miss objects. */
    @Override
    public List<ObjectPosition> findObjects(UUID token, Map<IndexColumn, byte[]> equals, long after, int limit) {
        if (equals.isEmpty()) {
            return raw.findObjects(token, equals, after, limit);
        }
        List<ObjectPosition> found = raw.findObjects(token, layer().columns(token, equals), after, limit);
        if (!keys().isRotating()) {
            return found;
        }
        List<ObjectPosition> waiting =
                raw.findObjects(token, previousLayer().orElseThrow().columns(token, equals), after, limit);
        return Stream.concat(found.stream(), waiting.stream())
                .sorted(Comparator.comparingLong(ObjectPosition::position))
                .limit(limit)
                .toList();
    }
}
