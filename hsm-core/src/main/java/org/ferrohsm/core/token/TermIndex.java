// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.token;

import java.nio.ByteBuffer;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Stream;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.crypto.engine.RunningCall;
import org.ferrohsm.crypto.object.HsmObject;
import org.ferrohsm.store.api.ObjectPosition;
import org.ferrohsm.store.api.StoreException;
import org.ferrohsm.store.api.StoreReader;
import org.ferrohsm.store.api.StoreWriter;

/**
 * Finds stored objects by what the store's columns do not cover (docs/adr/0034-an-index-of-values.md). Writers know nothing of it:
 * a lookup opens the objects that are newer than the index, and adds them once there are enough.
 */
public final class TermIndex {
    /** Fewer new rows than this are not worth a commit. */
    private static final int TAIL = 32;

    /** Rows for one transaction. */
    private static final int PAGE = 1000;

    /** That of objects which did not open. They may be repaired, so every lookup tries them again. */
    public static final Term DAMAGED = Term.of("damaged", 0, new byte[0]);

    /** The index, and the first rows that it lacks. */
    private record Progress(TermEntries.Head head, List<ObjectPosition> tail) {}

    private record Snapshot(Progress progress, Map<ByteBuffer, List<UUID>> ids) {}

    private final String name;
    private final int levels;
    private final Function<HsmObject, List<Term>> termsOf;
    private final SecureRandom random;

    /** {@code name}, the {@code levels} of its {@link HashTree} and {@code termsOf} are part of the stored format. */
    public TermIndex(String name, int levels, Function<HsmObject, List<Term>> termsOf, SecureRandom random) {
        this.name = name;
        this.levels = levels;
        this.termsOf = termsOf;
        this.random = random;
    }

    /**
     * For each term, the ids of the objects that have it and that the login may see, hidden ones too: public ones first, and
     * otherwise oldest first. Some may have been destroyed. Not to be called inside a transaction.
     *
     * @param most how many of the newest are enough; there may be more in the answer
     */
    public List<List<UUID>> find(TokenAccess access, List<Term> terms, int most) {
        return find(access, terms, most, classes(access.seesPrivate()));
    }

    /** For the SO, who sees no private objects otherwise: the ids of all that have the term, or may have it because they are damaged. */
    public List<UUID> candidates(TokenAccess access, Term term) {
        return find(access, List.of(term, DAMAGED), Integer.MAX_VALUE, classes(access.role() != null)).stream()
                .flatMap(List::stream)
                .distinct()
                .toList();
    }

    /** Like {@link #find}, among the private objects alone. The terms can include {@link #DAMAGED}. */
    public List<List<UUID>> findPrivate(TokenAccess access, List<Term> terms, int most) {
        return find(access, terms, most, List.of(true));
    }

    /** Gives a private object more terms, in the transaction that changes it. It is still found by those that it has lost. */
    public void amend(StoreWriter tx, TokenKeys keys, UUID id, List<Term> terms) {
        try (TermEntries entries = new TermEntries(keys, name, levels, true)) {
            entries.amend(tx, id, terms, random);
        }
    }

    /** The values of CKA_PRIVATE to look among. */
    private static List<Boolean> classes(boolean privatesToo) {
        return privatesToo ? List.of(false, true) : List.of(false);
    }

    private List<List<UUID>> find(TokenAccess access, List<Term> terms, int most, List<Boolean> classes) {
        List<Set<UUID>> found =
                terms.stream().<Set<UUID>>map(term -> new LinkedHashSet<>()).toList();
        if (!terms.isEmpty()) {
            for (boolean isPrivate : classes) {
                try (TermEntries entries = new TermEntries(access.keys(), name, levels, isPrivate)) {
                    List<ByteBuffer> digests =
                            terms.stream().map(entries::digest).toList();
                    Map<ByteBuffer, List<UUID>> ids = new Lookup(access, entries, isPrivate, digests, most).run();
                    for (int i = 0; i < digests.size(); i++) {
                        found.get(i).addAll(ids.getOrDefault(digests.get(i), List.of()));
                    }
                }
            }
        }
        return found.stream().map(List::copyOf).toList();
    }

    /** One lookup among the public or the private objects. */
    private final class Lookup {
        private final TokenAccess access;
        private final TermEntries entries;
        private final boolean isPrivate;
        private final List<ByteBuffer> wanted;
        private final int most;
        private final ByteBuffer damaged;

        Lookup(TokenAccess access, TermEntries entries, boolean isPrivate, List<ByteBuffer> wanted, int most) {
            this.access = access;
            this.entries = entries;
            this.isPrivate = isPrivate;
            this.wanted = wanted;
            this.most = most;
            this.damaged = entries.digest(DAMAGED);
        }

        Map<ByteBuffer, List<UUID>> run() {
            try {
                return catchUpAndAnswer(access.store().read(this::snapshot));
            } catch (HsmException e) {
                if (!Transactions.isDamagedRow(e)) {
                    throw e;
                }
                return catchUpAndAnswer(access.store().read(tx -> snapshot(tx, entries.emptyHead(tx))));
            }
        }

        private Map<ByteBuffer, List<UUID>> catchUpAndAnswer(Snapshot first) {
            Snapshot now = catchUp(first.progress) ? access.store().read(this::snapshot) : first;
            Map<ByteBuffer, List<UUID>> ids = now.ids;
            List.copyOf(ids.getOrDefault(damaged, List.of())).forEach(id -> enter(id, ids));
            List<ObjectPosition> page = now.progress.tail;
            enter(page, ids);
            while (page.size() == PAGE) {
                long after = page.get(PAGE - 1).position();
                page = access.store().read(tx -> tx.findObjects(access.token(), Map.of(), after, PAGE));
                enter(page, ids);
            }
            return ids;
        }

        /** Indexes the new rows if there are enough, and returns whether it did. */
        private boolean catchUp(Progress first) {
            boolean appended = false;
            Progress now = first;
            for (boolean more = true; more && now.tail.size() >= TAIL && append(now); ) {
                Progress next = access.store().read(tx -> progress(tx, entries.head(tx)));
                more = now.tail.size() == PAGE || next.head.cursor == 0;
                now = next;
                appended = true;
            }
            return appended;
        }

        private Progress progress(StoreReader tx, TermEntries.Head head) {
            return new Progress(head, tx.findObjects(access.token(), Map.of(), head.cursor, PAGE));
        }

        private Snapshot snapshot(StoreReader tx) {
            return snapshot(tx, entries.head(tx));
        }

        private Snapshot snapshot(StoreReader tx, TermEntries.Head head) {
            Map<ByteBuffer, Integer> limits = new HashMap<>();
            wanted.forEach(term -> limits.put(term, most));
            limits.put(damaged, Integer.MAX_VALUE);
            return new Snapshot(progress(tx, head), entries.find(tx, head, limits));
        }

        /** False if the store takes no write. The answer does not need one, and may be for the change that makes room on a full disk. */
        private boolean append(Progress now) {
            Map<ByteBuffer, List<UUID>> ids = new HashMap<>();
            enter(now.tail, ids);
            try {
                return access.store().write(tx -> {
                    entries.append(tx, now.head, now.tail, ids, random);
                    return true;
                });
            } catch (HsmException e) {
                if (!(e.getCause() instanceof StoreException)) {
                    throw e;
                }
                return false;
            }
        }

        private void enter(List<ObjectPosition> rows, Map<ByteBuffer, List<UUID>> ids) {
            rows.stream().filter(row -> row.isPrivate() == isPrivate).forEach(row -> enter(row.id(), ids));
        }

        private void enter(UUID id, Map<ByteBuffer, List<UUID>> ids) {
            RunningCall.checkpoint();
            digests(id)
                    .forEach(term ->
                            ids.computeIfAbsent(term, same -> new ArrayList<>()).add(id));
        }

        private Stream<ByteBuffer> digests(UUID id) {
            try {
                HsmObject object = access.load(id);
                return object == null
                        ? Stream.empty()
                        : termsOf.apply(object).stream().map(entries::digest);
            } catch (HsmException e) {
                if (!Transactions.isDamagedRow(e)) {
                    throw e;
                }
                return Stream.of(damaged);
            }
        }
    }
}
