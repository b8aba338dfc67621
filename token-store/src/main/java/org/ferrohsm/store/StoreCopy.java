// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.store;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicBoolean;
import org.ferrohsm.store.api.AuditRow;
import org.ferrohsm.store.api.ObjectRow;
import org.ferrohsm.store.api.Scopes;
import org.ferrohsm.store.api.StoreException;
import org.ferrohsm.store.api.StoreException.Kind;
import org.ferrohsm.store.api.StoreReader;
import org.ferrohsm.store.api.StoreWriter;
import org.ferrohsm.store.api.TokenRow;
import org.ferrohsm.store.api.TokenStore;

/**
 * Copies every row of a store to an empty one, and retires the original. If both stayed in use, an approval could be spent in each,
 * and the audit log would fork. Rows stay sealed, so no key is needed.
 */
public final class StoreCopy {
    /** In a retired store: where it went. */
    private static final String MOVED_TO = "moved.to";

    /** Nothing can be recorded without this entry, so renaming it also stops programs that know nothing of retirement. */
    private static final String HEAD = "audit.head";

    private static final String RETIRED_HEAD = "moved.head";
    private static final int PAGE = 500;
    private static final int PAGE_BYTES = 4 << 20;

    /** What a store holds, with a SHA-256 of all its rows. */
    public record Contents(long tokens, long objects, long records, String digest) {}

    private StoreCopy() {}

    /** Where a retired store was copied to. */
    public static Optional<String> movedTo(StoreReader tx) {
        return tx.entry(Scopes.STORE, MOVED_TO).map(bytes -> new String(bytes, StandardCharsets.UTF_8));
    }

    /**
     * Retires first and copies second, so that a crash never leaves two usable stores. Repeating the call finishes the work.
     *
     * @param force whether to copy a store that has already been copied elsewhere
     * @throws IllegalArgumentException if the source is empty or retired, or the target is not empty
     */
    public static Contents copy(TokenStore source, TokenStore target, boolean force) {
        Optional<String> moved = source.read(StoreCopy::movedTo);
        if (moved.isPresent() && !moved.get().equals(target.location()) && !force) {
            throw new IllegalArgumentException("The store was already copied to " + moved.get()
                    + "; add --force only if that copy has never been used");
        }
        if (moved.isPresent() && target.read(tx -> tx.entry(Scopes.STORE, HEAD)).isPresent()) {
            Contents present = target.read(StoreCopy::contents);
            if (present.equals(source.read(StoreCopy::contents))) {
                return present;
            }
        }
        target.read(tx -> requireEmpty(tx, target));
        source.write(tx -> retire(tx, source, target));
        AtomicBoolean committing = new AtomicBoolean();
        try {
            return source.read(from -> target.write(to -> {
                requireEmpty(to, target);
                Contents copied = walk(from, Optional.of(to));
                if (!copied.equals(contents(to))) {
                    throw new StoreException(
                            Kind.DAMAGED,
                            "The copy in " + target.location()
                                    + " differed from the original and was discarded; check that database",
                            null);
                }
                committing.set(true);
                return copied;
            }));
        } catch (RuntimeException e) {
            if (moved.isEmpty() && !committing.get()) {
                source.write(StoreCopy::reinstate);
            }
            throw e;
        }
    }

    /** Reads every row. */
    public static Contents contents(StoreReader tx) {
        return walk(tx, Optional.empty());
    }

    private static boolean requireEmpty(StoreReader tx, TokenStore target) {
        if (!tx.entryNames(Scopes.STORE).isEmpty()
                || !tx.tokens().isEmpty()
                || tx.lastAudit().isPresent()) {
            throw new IllegalArgumentException(
                    "The store " + target.location() + " is not empty; copy to a new file, database or schema");
        }
        return true;
    }

    private static boolean retire(StoreWriter tx, TokenStore source, TokenStore target) {
        if (tx.lastAudit().isEmpty()) {
            throw new IllegalArgumentException(
                    "The store " + source.location() + " is empty; name the one to copy with --store");
        }
        tx.putEntry(Scopes.STORE, MOVED_TO, target.location().getBytes(StandardCharsets.UTF_8));
        rename(tx, HEAD, RETIRED_HEAD);
        return true;
    }

    private static boolean reinstate(StoreWriter tx) {
        tx.removeEntry(Scopes.STORE, MOVED_TO);
        rename(tx, RETIRED_HEAD, HEAD);
        return true;
    }

    private static void rename(StoreWriter tx, String from, String to) {
        tx.entry(Scopes.STORE, from).ifPresent(value -> tx.putEntry(Scopes.STORE, to, value));
        tx.removeEntry(Scopes.STORE, from);
    }

    private static Contents walk(StoreReader from, Optional<StoreWriter> to) {
        Walk walk = new Walk(from, to);
        walk.entries(Scopes.STORE);
        List<TokenRow> tokens = from.tokens();
        tokens.forEach(walk::token);
        walk.log();
        return new Contents(
                tokens.size(), walk.objects, walk.records, HexFormat.of().formatHex(walk.digest.digest()));
    }

    /** Hashes rows as they were before any retirement, and writes them to the target if there is one. */
    private static final class Walk {
        private final StoreReader from;
        private final Optional<StoreWriter> to;
        private final MessageDigest digest;
        private final List<ObjectRow> page = new ArrayList<>();
        private long pageBytes;
        private long objects;
        private long records;

        Walk(StoreReader from, Optional<StoreWriter> to) {
            this.from = from;
            this.to = to;
            try {
                digest = MessageDigest.getInstance("SHA-256");
            } catch (NoSuchAlgorithmException e) {
                throw new IllegalStateException("every JDK has SHA-256", e);
            }
        }

        void entries(UUID scope) {
            SortedMap<String, String> storedAs = new TreeMap<>();
            from.entryNames(scope).forEach(name -> storedAs.put(name, name));
            if (scope.equals(Scopes.STORE)
                    && storedAs.remove(MOVED_TO) != null
                    && storedAs.remove(RETIRED_HEAD) != null) {
                storedAs.put(HEAD, RETIRED_HEAD);
            }
            storedAs.forEach((name, stored) -> {
                byte[] value = from.entry(scope, stored).orElseThrow();
                hash("entry " + name, value);
                to.ifPresent(tx -> tx.putEntry(scope, name, value));
            });
        }

        void token(TokenRow token) {
            hash("token " + token.id() + " " + token.slot(), token.sealed());
            to.ifPresent(tx -> tx.insertToken(token));
            entries(token.id());
            from.forEachObject(token.id(), this::object);
            writePage();
        }

        private void object(ObjectRow row) {
            hash("object " + row.id() + " " + row.version() + " " + row.isPrivate(), row.sealed());
            new TreeMap<>(row.indexes()).forEach((column, value) -> hash(column.name(), value));
            objects++;
            page.add(row);
            pageBytes += row.sealed().length;
            if (page.size() == PAGE || pageBytes > PAGE_BYTES) {
                writePage();
            }
        }

        private void writePage() {
            to.ifPresent(tx -> tx.insertObjects(page));
            page.clear();
            pageBytes = 0;
        }

        void log() {
            for (List<AuditRow> rows = from.audit(0, PAGE);
                    !rows.isEmpty();
                    rows = from.audit(rows.get(rows.size() - 1).seq() + 1, PAGE)) {
                for (AuditRow row : rows) {
                    hash("record " + row.seq(), row.record());
                    hash("mac", row.mac());
                    to.ifPresent(records++ == 0 ? tx -> tx.startAudit(row) : tx -> tx.appendAudit(row));
                }
            }
        }

        private void hash(String name, byte[] value) {
            digest.update((name.length() + " " + name + " " + value.length + " ").getBytes(StandardCharsets.UTF_8));
            digest.update(value);
        }
    }
}
