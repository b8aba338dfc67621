// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.keyring;

import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.ferrohsm.audit.cbor.RecordFields;
import org.ferrohsm.audit.cbor.RowFields;
import org.ferrohsm.audit.record.AuditAction;
import org.ferrohsm.audit.record.AuditEvent;
import org.ferrohsm.core.access.ClientCall;
import org.ferrohsm.core.fault.Reason;
import org.ferrohsm.core.token.PrivateRows;
import org.ferrohsm.core.token.TokenAccess;
import org.ferrohsm.core.token.Transactions;
import org.ferrohsm.store.api.StoreReader;
import org.ferrohsm.store.api.StoreWriter;
import org.ferrohsm.store.api.TokenStore;
import org.ferrohsm.store.entry.EntryCodec;
import org.ferrohsm.store.entry.EntryKind;
import org.ferrohsm.store.entry.StoreEntry;

/** The store entries with one client's kept calls. No approval depends on them. */
final class CallStore {
    /** Stands for the request of a call that needed no approval. */
    static final UUID NO_REQUEST = new UUID(0, 0);

    private static final long KEEP_MILLIS = TimeUnit.HOURS.toMillis(1);
    private static final long UNDECIDED = Long.MAX_VALUE;
    private static final int MAX_KEPT = 256;
    private static final int DIGEST_BYTES = 32;
    private static final byte[] NO_ROW = new byte[0];
    private static final EntryCodec<List<Entry>> INDEX =
            CallFormat.codec(CallStore::encodeIndex, fields -> RowFields.list(fields, 2, Entry::decode));

    /** A line of the index. {@code until} is set once the call is finished or its request is found closed. */
    record Entry(UUID id, UUID request, byte[] digest, boolean finished, long until, byte[] meaning) {
        /** Whether it waits for a request, or that has ended without a result. */
        boolean hasAsked() {
            return !finished && !request.equals(NO_REQUEST);
        }

        RecordFields encode() {
            RecordFields fields = new RecordFields();
            fields.put(1, id);
            fields.put(2, request);
            fields.put(3, digest);
            fields.put(4, finished ? 1 : 0);
            fields.put(5, until);
            if (meaning.length > 0) {
                fields.put(6, meaning);
            }
            return fields;
        }

        static Entry decode(RecordFields fields) {
            return new Entry(
                    fields.uuid(1),
                    fields.uuid(2),
                    fields.anyBytes(3),
                    fields.number(4) == 1,
                    fields.number(5),
                    Objects.requireNonNullElse(fields.optionalBytes(6, DIGEST_BYTES), new byte[0]));
        }
    }

    /** The index as it was at a revision of the store. */
    private record Seen(long revision, byte[] row, List<Entry> entries) {}

    private static final class Cache {
        volatile Seen seen = new Seen(TokenStore.NO_REVISION, NO_ROW, List.of());
    }

    private final Cache cache;
    private final Transactions store;
    private final UUID token;
    private final String client;
    private final StoreEntry<List<Entry>> index;
    private final PrivateRows sealer;
    private final long now;

    CallStore(ClientCall caller, SecureRandom random, long now) {
        TokenAccess access = caller.session().access();
        this.cache = caller.cache(Cache.class, Cache::new);
        this.store = access.store();
        this.token = access.token();
        this.client = caller.client().name();
        this.index = EntryKind.CALL_INDEX.in(token, client).as(INDEX);
        this.sealer = new PrivateRows(access.keys(), random);
        this.now = now;
    }

    static void clear(TokenAccess access, String client) {
        access.store().write(tx -> {
            clear(tx, access.token(), client);
            return true;
        });
    }

    static void clear(StoreWriter tx, UUID token, String client) {
        EntryKind.CALL_INDEX.in(token, client).removeByPrefix(tx);
    }

    private StoreEntry<StoredCall> row(UUID id) {
        return EntryKind.KEPT_CALL.in(token, client + "/" + id).as(StoredCall.CODEC);
    }

    /** The index, after starting the last hour of calls whose request has closed, and removing those that are past it. */
    List<Entry> tidy(Predicate<Entry> isClosed) {
        List<Entry> entries = store.read(this::entries);
        Set<UUID> closed = entries.stream()
                .filter(each -> each.until == UNDECIDED)
                .filter(isClosed)
                .map(Entry::request)
                .collect(Collectors.toSet());
        if (closed.isEmpty() && entries.stream().allMatch(each -> each.until > now && !isMisdated(each))) {
            return entries;
        }
        return store.write(tx -> write(
                tx,
                entries(tx).stream()
                        .map(each -> (each.until == UNDECIDED && closed.contains(each.request)) || isMisdated(each)
                                ? new Entry(
                                        each.id,
                                        each.request,
                                        each.digest,
                                        each.finished,
                                        now + KEEP_MILLIS,
                                        each.meaning)
                                : each)));
    }

    /** Whether its last hour was begun by a clock that was ahead. */
    private boolean isMisdated(Entry entry) {
        return entry.until != UNDECIDED && entry.until > now + 2 * KEEP_MILLIS;
    }

    /** The id of a call with an idempotency key, and whether the call is kept already. Few calls are ever kept, so the id is lazy. */
    record Place(Supplier<UUID> id, boolean isTaken) {}

    /**
     * One half of the id stands for the idempotency key and the other for the call, so neither is stored.
     *
     * @param call has the id of the version that it names, or zeros
     * @throws org.ferrohsm.core.fault.HsmException DATA_INVALID if the key has been used for another call
     */
    Place placeOf(String idempotencyKey, Supplier<StoredCall> call) {
        String prefix = index.name() + idempotencyKey + "\0";
        Supplier<UUID> id = () -> new UUID(
                half(prefix), half(prefix + HexFormat.of().formatHex(call.get().digest())));
        List<Entry> entries = cachedEntries();
        if (entries.stream().noneMatch(each -> each.until > now)) {
            return new Place(id, false);
        }
        long ofKey = half(prefix);
        List<UUID> sameKey = entries.stream()
                .filter(each -> each.until > now && each.id.getMostSignificantBits() == ofKey)
                .map(Entry::id)
                .toList();
        if (sameKey.stream().anyMatch(other -> !other.equals(id.get()))) {
            throw Reason.IDEMPOTENCY_KEY_REUSED.because(
                    "this Idempotency-Key has been used for a different call: use a new one for each");
        }
        return new Place(id, !sameKey.isEmpty());
    }

    /** SDKs send an idempotency key with every signature, which should cost no query and no decoding of the index. */
    private List<Entry> cachedEntries() {
        long revision = store.revision();
        Seen seen = cache.seen;
        if (seen.revision != revision) {
            byte[] row = store.lookup(index::stored).orElse(NO_ROW);
            seen = new Seen(revision, row, Arrays.equals(row, seen.row) ? seen.entries : decodeIndex(row));
            cache.seen = seen;
        }
        return seen.entries;
    }

    private long half(String text) {
        return HexFormat.fromHexDigitsToLong(
                sealer.fingerprint(text.getBytes(StandardCharsets.UTF_8)), 0, 2 * Long.BYTES);
    }

    /** Whether the call has had to ask for approval. */
    boolean hasRequest(UUID id) {
        return store.read(this::entries).stream()
                .anyMatch(each -> each.id.equals(id) && !each.request.equals(NO_REQUEST));
    }

    Optional<StoredCall> get(UUID id) {
        return store.read(tx -> row(id).get(tx, sealer));
    }

    void put(UUID id, UUID request, StoredCall call) {
        boolean finished = call.result().isPresent();
        Entry entry = new Entry(
                id,
                request,
                call.digest(),
                finished,
                finished || request.equals(NO_REQUEST) ? now + KEEP_MILLIS : UNDECIDED,
                call.meaning());
        Consumer<StoreWriter> putRow = row(id).prepare(sealer, call);
        store.write(tx -> {
            List<Entry> before = entries(tx);
            // Another node may have just kept the result, or planned the same new key.
            if (before.stream()
                    .anyMatch(each -> each.id.equals(id)
                            && each.until > now
                            && (each.finished || (!finished && request.equals(NO_REQUEST))))) {
                return before;
            }
            putRow.accept(tx);
            return write(tx, Stream.concat(Stream.of(entry), before.stream().filter(each -> !each.id.equals(id))));
        });
    }

    /** Leaves the row if another node has meanwhile kept a result or a request in it. */
    void removePlan(UUID id) {
        store.write(tx -> write(
                tx,
                entries(tx).stream()
                        .map(each -> each.id.equals(id) && !each.finished && each.request.equals(NO_REQUEST)
                                ? new Entry(id, NO_REQUEST, each.digest, false, now, each.meaning)
                                : each)));
    }

    /** The size of a call's row. */
    long bytes(Entry entry) {
        return store.read(row(entry.id)::stored).orElse(NO_ROW).length;
    }

    /** Removes a call's row. Its line in the index stays, and with it a denial. */
    void dropData(Entry entry) {
        store.write(tx -> {
            row(entry.id).remove(tx);
            return true;
        });
    }

    void remove(Entry entry) {
        store.write(tx -> {
            row(entry.id).remove(tx);
            return write(tx, entries(tx).stream().filter(each -> !each.id.equals(entry.id)));
        });
    }

    /** The record of a result that is given again. */
    static AuditEvent.Builder repetition(ClientCall caller, StoredCall call) {
        return AuditEvent.of(AuditAction.RESULT_READ)
                .actor(caller.session().access().actor())
                .token(caller.token())
                .detail("call", call.operation().toString())
                .detail("label", call.label());
    }

    private List<Entry> write(StoreWriter tx, Stream<Entry> entries) {
        List<Entry> kept = new ArrayList<>();
        int results = 0;
        for (Entry entry : entries.sorted(Comparator.comparingLong(Entry::until).reversed())
                .toList()) {
            // A denial must last its hour, so only CallRoom limits the calls that have asked.
            if (entry.until > now && (entry.hasAsked() || results < MAX_KEPT)) {
                kept.add(entry);
                results += entry.hasAsked() ? 0 : 1;
            } else {
                row(entry.id).remove(tx);
            }
        }
        index.put(tx, sealer, kept);
        return kept;
    }

    private static RecordFields encodeIndex(List<Entry> kept) {
        RecordFields fields = RowFields.begin(CallFormat.SECOND);
        RowFields.putList(fields, 2, kept, Entry::encode);
        return fields;
    }

    private List<Entry> entries(StoreReader tx) {
        return decodeIndex(index.stored(tx).orElse(NO_ROW));
    }

    private List<Entry> decodeIndex(byte[] row) {
        return row.length == 0 ? List.of() : index.open(row, sealer).orElseThrow();
    }
}
