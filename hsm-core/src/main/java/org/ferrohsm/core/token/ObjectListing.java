// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.token;

import static org.ferrohsm.core.token.ListingItems.ENDS;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import org.ferrohsm.core.seal.RootKey;
import org.ferrohsm.crypto.primitive.Binding;
import org.ferrohsm.store.api.IndexColumn;
import org.ferrohsm.store.api.ObjectPosition;
import org.ferrohsm.store.api.ObjectRow;
import org.ferrohsm.store.api.StoreReader;
import org.ferrohsm.store.api.StoreWriter;
import org.ferrohsm.store.entry.EntryKind;
import org.ferrohsm.store.entry.Sealer;

/**
 * An authenticated list of a token's objects, with their order and index columns, so that the store cannot leave one out of an
 * answer (docs/spec/seal.md). It is valid for one state root, and is rebuilt from the verified rows for any other.
 *
 * <p>Every method throws {@link HashTree.Broken} if the listing has to be built.
 */
public final class ObjectListing {

    /** Each listing that is built has higher positions than those of earlier states, so an old cursor skips nothing. */
    private static final int POSITION_BITS = 24;

    /** With more objects that have a value, going through all is cheaper than checking these again for each page. */
    private static final int MOST_BY_COLUMN = 10_000;

    private record Known(byte[] state, byte[] digest) {}

    private final HashTree tree = HashTree.remembering(EntryKind.LISTING_PAGE);

    /** Each signature asks for its key's version, which should cost no query while the objects stay the same. */
    private final Map<UUID, Known> known = new ConcurrentHashMap<>();

    private final RootKey root;
    private final StateRoot stateRoot;

    public ObjectListing(RootKey root, StateRoot stateRoot) {
        this.root = root;
        this.stateRoot = stateRoot;
    }

    /** An object of the token in the state with this root, empty if it has none with that id. */
    public Optional<ListedObject> get(StoreReader tx, UUID token, byte[] state, UUID id) {
        Known last = known.get(token);
        if (last == null || !Arrays.equals(last.state, state)) {
            last = new Known(state, digest(tx, token, state));
            known.put(token, last);
        }
        try {
            return items(tx, token, last.digest).object(id);
        } catch (HashTree.Broken e) {
            known.remove(token);
            throw e;
        }
    }

    /** As {@link StoreReader#findObjects}, with positions of its own. Empty if the store hides or adds a row. */
    public Optional<List<ObjectPosition>> find(
            StoreReader tx, UUID token, byte[] state, Map<IndexColumn, byte[]> equals, long after, int limit) {
        ListingItems items = items(tx, token, digest(tx, token, state));
        Optional<Map.Entry<IndexColumn, byte[]>> rarest = equals.entrySet().stream()
                .min(Comparator.comparingLong(each -> items.count(each.getKey(), each.getValue())));
        long count =
                rarest.map(each -> items.count(each.getKey(), each.getValue())).orElse(Long.MAX_VALUE);
        if (count > MOST_BY_COLUMN) {
            return Optional.of(walk(items, equals, after, limit));
        }
        Map<IndexColumn, byte[]> column = Map.ofEntries(rarest.orElseThrow());
        List<ListedObject> found = count == 0
                ? List.of()
                : tx.findObjects(token, column, 0, (int) count).stream()
                        .map(ObjectPosition::id)
                        .distinct()
                        .flatMap(id -> items.object(id).stream())
                        .filter(object -> object.has(column))
                        .toList();
        return found.size() < count
                ? Optional.empty()
                : Optional.of(found.stream()
                        .filter(object -> object.has(equals) && object.place().position() > after)
                        .map(ListedObject::place)
                        .sorted(Comparator.comparingLong(ObjectPosition::position))
                        .limit(limit)
                        .toList());
    }

    private static List<ObjectPosition> walk(
            ListingItems items, Map<IndexColumn, byte[]> equals, long after, int limit) {
        List<ObjectPosition> found = new ArrayList<>();
        for (long at = firstAfter(items, after); at != ENDS && found.size() < limit; ) {
            ListingItems.Link link = items.link(at);
            items.object(link.id()).filter(object -> object.has(equals)).ifPresent(object -> found.add(object.place()));
            at = link.next();
        }
        return found;
    }

    private static long firstAfter(ListingItems items, long after) {
        ListingItems.Link ends = items.link(ENDS);
        if (after < ends.next()) {
            return ends.next();
        }
        if (items.findLink(after + 1).isPresent()) {
            return after + 1;
        }
        return items.findLink(after).map(ListingItems.Link::next).orElseGet(() -> {
            long first = ENDS;
            for (long at = ends.previous(); at > after; at = items.link(at).previous()) {
                first = at;
            }
            return first;
        });
    }

    /** Brings it from the state {@code before} to the one in this transaction. An object without a row has been removed. */
    public void follow(StoreWriter tx, UUID token, byte[] before, Map<UUID, Optional<ObjectRow>> rows) {
        byte[] digest = digest(tx, token, before);
        ListingItems items = items(tx, token, digest);
        rows.forEach((id, row) -> row.ifPresentOrElse(items::enter, () -> items.leave(id)));
        write(tx, token, tree.put(tx, token, digest, items.changed));
    }

    /**
     * Builds it for the state in this transaction.
     *
     * @throws org.ferrohsm.core.fault.HsmException DEVICE_ERROR if the rows do not match that state
     */
    public void build(StoreWriter tx, UUID token) {
        long changes = StateRow.read(tx, token, root).changes();
        ListingItems items = ListingItems.startingAfter((changes + 1) << POSITION_BITS);
        stateRoot.verify(tx, token, items::enter);
        tree.clear(tx, token);
        write(tx, token, tree.put(tx, token, new byte[0], items.changed));
    }

    /** Has it built again before its next use. */
    public void discard(StoreWriter tx, UUID token) {
        EntryKind.LISTING.in(token).remove(tx);
    }

    private ListingItems items(StoreReader tx, UUID token, byte[] digest) {
        return new ListingItems(name -> tree.get(tx, token, digest, name));
    }

    private byte[] digest(StoreReader tx, UUID token, byte[] state) {
        return EntryKind.LISTING.in(token).get(tx, sealer(token, state)).orElseThrow(HashTree.Broken::new);
    }

    private void write(StoreWriter tx, UUID token, byte[] digest) {
        EntryKind.LISTING.in(token).put(tx, sealer(token, stateRoot.current(tx, token)), digest);
    }

    private Sealer sealer(UUID token, byte[] state) {
        return new MacSealer(digest -> root.stateMac(Binding.of("ferrohsm listing")
                .with(token)
                .with(state)
                .with(digest)
                .bytes()));
    }
}
