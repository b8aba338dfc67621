// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.store;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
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
import org.ferrohsm.store.entry.EntryCodec;
import org.ferrohsm.store.entry.EntryKind;
import org.ferrohsm.store.entry.StoreEntry;

/**
 * Copies every row of a store to an empty one, and retires the original. If both stayed in use, an approval could be spent in each,
 * and the audit log would fork. Rows stay sealed, so no key is needed.
 */
public final class StoreCopy {
    /** In a retired store: where it went. */
    private static final StoreEntry<String> MOVED_TO = moved("to");

    /** In a retired store: no copy of it has been usable yet. Without this entry, one may have been. */
    private static final StoreEntry<String> UNFINISHED = moved("unfinished");

    /** In a copy that must not open yet: where it came from. */
    private static final StoreEntry<String> PENDING_FROM = moved("from");

    /** Nothing can be recorded without this entry, so renaming it also stops programs that know nothing of retirement. */
    private static final String HEAD = EntryKind.LOG_HEAD.entryName();

    private static final String RETIRED_HEAD = EntryKind.MOVED_HEAD.entryName();
    private static final int PAGE = 500;
    private static final int PAGE_BYTES = 4 << 20;

    /** What a store holds, with a SHA-256 of all its rows. */
    public record Contents(long tokens, long objects, long records, String digest) {}

    private StoreCopy() {}

    /** Where a retired store was copied to. */
    public static Optional<String> movedTo(StoreReader tx) {
        return MOVED_TO.get(tx);
    }

    /** Where a copy came from, if it was interrupted before it could be put into use. */
    public static Optional<String> pendingFrom(StoreReader tx) {
        return PENDING_FROM.get(tx);
    }

    /**
     * Copies in four transactions: it retires the original, writes the copy, notes in the original that the copy exists, and only
     * then lets the copy open. So there are never two usable stores, and an original without that note has no copy that has ever been
     * used. Repeating the call finishes the work.
     *
     * @param force whether to copy a store although a copy of it may have been used
     * @throws IllegalArgumentException if the source is empty or has been copied, or the target is not empty
     */
    public static Contents copy(TokenStore source, TokenStore target, boolean force) {
        Optional<String> moved = source.read(StoreCopy::movedTo);
        Optional<Contents> written = moved.isPresent() ? sameContents(source, target) : Optional.empty();
        if (!force) {
            boolean resumes = written.isPresent() && moved.equals(Optional.of(target.location()));
            source.read(tx -> requireOnlyCopy(tx, source, resumes));
        }
        Contents copied = written.orElseGet(() -> write(source, target, moved.isEmpty()));
        source.write(tx -> {
            // Checked again under the lock: of two commands that continue one copy to different places, only one may
            // finish.
            if (!force) {
                requireOnlyCopy(tx, source, movedTo(tx).equals(Optional.of(target.location())));
            }
            MOVED_TO.put(tx, target.location());
            UNFINISHED.remove(tx);
            return true;
        });
        target.write(tx -> {
            PENDING_FROM.remove(tx);
            return rename(tx, RETIRED_HEAD, HEAD);
        });
        return copied;
    }

    /** What both stores hold, if an earlier call has written the target and nothing has happened to it since. */
    private static Optional<Contents> sameContents(TokenStore source, TokenStore target) {
        if (target.read(tx -> tx.lastAudit().isEmpty() || movedTo(tx).isPresent())) {
            return Optional.empty();
        }
        return Optional.of(target.read(StoreCopy::contents)).filter(source.read(StoreCopy::contents)::equals);
    }

    private static boolean requireOnlyCopy(StoreReader tx, TokenStore source, boolean resumes) {
        Optional<String> moved = movedTo(tx);
        if (moved.isEmpty() && pendingFrom(tx).isPresent()) {
            throw new IllegalArgumentException("The store " + source.location() + " is an unfinished copy of "
                    + pendingFrom(tx).orElseThrow() + "; repeat that copy, or add --force if the original is lost");
        }
        if (moved.isPresent() && !UNFINISHED.exists(tx) && !resumes) {
            throw new IllegalArgumentException("The store was already copied to " + moved.get()
                    + ", and lacks every change since: keys that were destroyed there would come back."
                    + " If that copy is lost, restore a backup; add --force only if it has never been used");
        }
        return true;
    }

    private static Contents write(TokenStore source, TokenStore target, boolean retires) {
        target.read(tx -> requireEmpty(tx, target));
        if (retires) {
            source.write(tx -> retire(tx, source, target));
        }
        AtomicBoolean committing = new AtomicBoolean();
        try {
            return source.read(from -> target.write(to -> {
                requireEmpty(to, target);
                Contents copied = walk(from, Optional.of(to));
                PENDING_FROM.put(to, source.location());
                rename(to, HEAD, RETIRED_HEAD);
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
            if (retires && !committing.get()) {
                source.write(StoreCopy::reinstate);
            }
            throw e;
        }
    }

    /** Writes all rows to an empty store, and leaves the source usable. */
    public static void duplicate(TokenStore source, TokenStore target) {
        source.read(from -> target.write(to -> walk(from, Optional.of(to))));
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
        if (movedTo(tx).isPresent()) {
            throw new IllegalArgumentException("Another command is copying the store " + source.location());
        }
        MOVED_TO.put(tx, target.location());
        UNFINISHED.put(tx, "");
        return rename(tx, HEAD, RETIRED_HEAD);
    }

    private static boolean reinstate(StoreWriter tx) {
        MOVED_TO.remove(tx);
        UNFINISHED.remove(tx);
        return pendingFrom(tx).isPresent() || rename(tx, RETIRED_HEAD, HEAD);
    }

    private static StoreEntry<String> moved(String what) {
        return EntryKind.MOVED.inStore(what).as(EntryCodec.TEXT);
    }

    private static boolean rename(StoreWriter tx, String from, String to) {
        tx.entry(Scopes.STORE, from).ifPresent(value -> tx.putEntry(Scopes.STORE, to, value));
        tx.removeEntry(Scopes.STORE, from);
        return true;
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
            NavigableMap<String, String> storedAs = new TreeMap<>();
            from.entryNames(scope).forEach(name -> storedAs.put(name, name));
            if (scope.equals(Scopes.STORE)) {
                List.of(MOVED_TO, UNFINISHED, PENDING_FROM).forEach(mark -> storedAs.remove(mark.name()));
                if (storedAs.remove(RETIRED_HEAD) != null) {
                    storedAs.put(HEAD, RETIRED_HEAD);
                }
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
