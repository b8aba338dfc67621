// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.token;

import java.nio.ByteBuffer;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.profile.Profile;
import org.ferrohsm.core.seal.RootKey;
import org.ferrohsm.core.secret.SecretBytes;
import org.ferrohsm.store.api.StoreReader;
import org.ferrohsm.store.api.StoreWriter;
import org.ferrohsm.store.api.TokenRow;
import org.ferrohsm.store.entry.EntryKind;
import org.ferrohsm.store.entry.StoreEntry;
import org.jspecify.annotations.Nullable;

/**
 * The slots of a store: one for each token, which keeps it for life, and a free one for the next. A slot whose token is
 * gone is not used again.
 */
public final class Slots {
    /** Where the number of the free slot is kept, four bytes big-endian. */
    private static final StoreEntry<byte[]> FREE = EntryKind.FREE_SLOT.inStore();

    /** Which token is in which slot. Whatever changes that also moves the free slot. It was last read whole at {@code readAt}. */
    private record Listing(long revision, long readAt, long storedFree, NavigableMap<Long, Optional<UUID>> contents) {
        long free() {
            return contents.lastKey();
        }
    }

    /** One token as of a revision. Tokens are read one by one, so the cost of a commit does not depend on their number. */
    private record Seen(long revision, Slot slot, byte @Nullable [] governance) {}

    /** A slot's row with its token, or with why it cannot be opened. */
    private record Slot(
            TokenRow row,
            @Nullable TokenDescription token,
            @Nullable HsmException damage) {
        boolean isOf(TokenRow other) {
            return row.slot() == other.slot() && Arrays.equals(row.sealed(), other.sealed());
        }

        TokenDescription sound() {
            if (token == null) {
                HsmException why = Objects.requireNonNull(damage);
                throw why.fault().because(String.valueOf(why.getMessage()), why);
            }
            return token;
        }
    }

    private final Transactions store;

    /** For the list of slots, which must not fail for all because the row of one token is gone. */
    private final UncheckedStore unchecked;

    private final RootKey root;
    private final SecureRandom random;
    private final Map<UUID, Seen> seen = new ConcurrentHashMap<>();
    private volatile @Nullable Listing listing;

    /** The last answer of {@link #token}: many programs open a session for each operation, always with the same token. */
    private volatile @Nullable Seen lastAsked;

    public Slots(Transactions store, UncheckedStore unchecked, RootKey root, SecureRandom random) {
        this.store = store;
        this.unchecked = unchecked;
        this.root = root;
        this.random = random;
    }

    /** All slot ids in ascending order; the last is the free one. */
    public long[] ids(boolean withTokenOnly) {
        Listing now = list();
        return now.contents.headMap(now.free(), !withTokenOnly).keySet().stream()
                .mapToLong(Long::longValue)
                .toArray();
    }

    /**
     * The token in a slot, empty for the free slot.
     *
     * @throws HsmException SLOT_ID_INVALID; DEVICE_ERROR if the token's row has been changed or damaged
     */
    public Optional<TokenDescription> token(long slot) {
        Seen last = lastAsked;
        if (last != null && last.slot.row.slot() == slot && last.revision == store.revision()) {
            return Optional.of(last.slot.sound());
        }
        Listing now = list();
        // A row that was hidden when the list was read may be back, and that moves no slot.
        if (slot < now.free() && !now.contents.containsKey(slot) && now.readAt != now.revision) {
            listing = null;
            now = list();
        }
        if (slot == now.free()) {
            return Optional.empty();
        }
        Seen found = now.contents
                .getOrDefault(slot, Optional.empty())
                .map(this::look)
                .orElse(null);
        if (found == null) {
            throw Fault.SLOT_ID_INVALID.because("there is no slot " + slot);
        }
        lastAsked = found;
        return Optional.of(found.slot.sound());
    }

    /** A new token for the free slot. */
    TokenDescription prepare(long slot, String label, Profile profile) {
        return new TokenDescription(Identities.next(random), (int) slot, label, new Initialisation(profile, 0));
    }

    /** All keys of a token; takes {@code tokenKey} over. */
    TokenKeys keys(TokenDescription token, SecretBytes tokenKey) {
        return TokenKeys.afterLogin(root, token.id(), token.initialisation(), tokenKey);
    }

    /** The tokens whose rows are not damaged. */
    public Stream<TokenDescription> tokens() {
        return list().contents.values().stream().flatMap(Optional::stream).flatMap(this::ifSound);
    }

    private Stream<TokenDescription> ifSound(UUID token) {
        try {
            return Stream.ofNullable(look(token)).flatMap(found -> Stream.ofNullable(found.slot.token));
        } catch (HsmException e) {
            if (Transactions.isDamagedRow(e) || Transactions.isDamagedStore(e)) {
                return Stream.empty();
            }
            throw e;
        }
    }

    /**
     * The tokens whose labels are taken.
     *
     * @throws HsmException DEVICE_ERROR if the row of a governed token is missing or damaged, since its label is not free
     */
    public Stream<TokenDescription> labelled() {
        return store.read(this::labelled).stream();
    }

    private List<TokenDescription> labelled(StoreReader reader) {
        return reader.tokens().stream()
                .map(this::open)
                .filter(slot ->
                        slot.token != null || EntryKind.BOOK.in(slot.row.id()).exists(reader))
                .map(Slot::sound)
                .toList();
    }

    boolean isFree(StoreReader tx, long slot) {
        return free(tx, tx.tokens()) == slot;
    }

    /** Puts a new token into the free slot, which becomes taken; the next one is free from then on. */
    void take(StoreWriter tx, TokenDescription token) {
        if (!isFree(tx, token.slot())) {
            throw Fault.DEVICE_ERROR.because(
                    "slot " + token.slot() + " has just been taken by another program: try again");
        }
        requireDistinct(tx, token.slot(), token.label());
        tx.insertToken(token.seal(root, random));
        putFree(tx, token.slot() + 1);
    }

    /** Whether a token of another history can have its slot and its label here. */
    public boolean hasRoomFor(StoreReader tx, TokenRow row) {
        String label = TokenDescription.open(row, root).label();
        return tx.tokens().stream()
                .noneMatch(other -> other.slot() == row.slot()
                        || (!label.isEmpty()
                                && description(tx, other.id()).label().equals(label)));
    }

    /** Adds a token of another history with all its rows. */
    public void copy(StoreWriter tx, StoreReader other, TokenRow row) {
        putFree(tx, (int) Math.max(free(tx, tx.tokens()), row.slot()) + 1);
        tx.insertToken(row);
        other.entryNames(row.id())
                .forEach(name ->
                        tx.putEntry(row.id(), name, other.entry(row.id(), name).orElseThrow()));
        other.forEachObject(row.id(), tx::insertObject);
        EntryKind.TERM_INDEX.removeAll(tx, row.id());
    }

    /** Removes a token with all that it has. The free slot moves on, because that is how every process learns of a new listing. */
    public void remove(StoreWriter tx, TokenDescription token) {
        putFree(tx, (int) free(tx, tx.tokens()) + 1);
        tx.deleteToken(token.id());
        UnsavedKeys.clear(tx, token.id());
    }

    private static void putFree(StoreWriter tx, int slot) {
        FREE.put(tx, ByteBuffer.allocate(4).putInt(slot).array());
    }

    /** Returns a label that the token in a slot can get. It can always keep its own, which may be older than this rule. */
    String requireDistinct(StoreReader reader, long slot, String label) {
        List<TokenDescription> tokens = labelled(reader);
        if (tokens.stream()
                .noneMatch(token -> token.slot() == slot && token.label().equals(label))) {
            TokenLabels.requireDistinct(
                    label,
                    tokens.stream()
                            .filter(token -> token.slot() != slot)
                            .map(TokenDescription::label)
                            .toList());
        }
        return label;
    }

    /** Gives a token another label and profile: it has been initialised again. */
    void renew(StoreWriter tx, TokenDescription token, String label, Profile profile) {
        requireDistinct(tx, token.slot(), label);
        Initialisation next = initialisation(tx, token.id()).next(profile);
        tx.updateToken(new TokenDescription(token.id(), token.slot(), label, next).seal(root, random));
    }

    /**
     * What C_InitToken settled last for a token.
     *
     * @throws HsmException TOKEN_NOT_PRESENT if there is no such token; DEVICE_ERROR if its row has been changed
     */
    public Initialisation initialisation(StoreReader reader, UUID token) {
        return description(reader, token).initialisation();
    }

    /** A token's own row, with the same faults. */
    public TokenDescription description(StoreReader reader, UUID token) {
        return reader.token(token)
                .map(row -> open(row).sound())
                .orElseThrow(() -> Fault.TOKEN_NOT_PRESENT.because("token " + token + " is gone"));
    }

    /** Like {@link #initialisation(StoreReader, UUID)}, as the newest revision of the store has it. */
    public Initialisation initialisation(UUID token) {
        Seen found = look(token);
        return found == null
                ? store.read(reader -> initialisation(reader, token))
                : found.slot.sound().initialisation();
    }

    /** The sealed book of a token's governance, not to be changed; null if the log confirms that nothing governs it. */
    public byte @Nullable [] governance(UUID token) {
        Seen found = look(token);
        return found == null ? null : found.governance;
    }

    /**
     * Refuses to go on with what was read or unlocked before the token was initialised anew.
     *
     * @throws HsmException USER_NOT_LOGGED_IN
     */
    public void requireSame(StoreReader reader, UUID token, Initialisation known) {
        if (!initialisation(reader, token).equals(known)) {
            throw Fault.USER_NOT_LOGGED_IN.because(
                    "the token has been initialised again, which ended every login to it");
        }
    }

    /** Null if the token is gone. */
    private @Nullable Seen look(UUID token) {
        long revision = store.revision();
        Seen last = seen.get(token);
        return last != null && last.revision == revision ? last : refresh(token, last, revision);
    }

    private @Nullable Seen refresh(UUID token, @Nullable Seen last, long revision) {
        Seen now = last != null && store.isKnownUnchanged(last.revision, revision, EntryKind.BOOK.entryName())
                ? new Seen(revision, last.slot, last.governance)
                : read(token, revision);
        if (now != null) {
            seen.put(token, now);
        } else {
            seen.remove(token);
            listing = null;
        }
        return now;
    }

    private @Nullable Seen read(UUID token, long revision) {
        return store.read(reader -> reader.token(token)
                        .map(row -> new Seen(
                                revision,
                                open(row),
                                EntryKind.BOOK.in(token).stored(reader).orElse(null))))
                .orElse(null);
    }

    private Listing list() {
        long revision = store.revision();
        Listing last = listing;
        if (last != null && last.revision == revision) {
            return last;
        }
        Listing now = unchecked.lookup(reader -> last != null && last.storedFree == storedFree(reader)
                ? new Listing(revision, last.readAt, last.storedFree, last.contents)
                : list(reader, revision));
        listing = now;
        return now;
    }

    private Listing list(StoreReader reader, long revision) {
        NavigableMap<Long, Optional<UUID>> contents = new TreeMap<>();

        List<TokenRow> rows = reader.tokens();
        for (TokenRow row : rows) {
            contents.put((long) row.slot(), Optional.of(row.id()));
        }
        contents.put(free(reader, rows), Optional.empty());
        return new Listing(revision, revision, storedFree(reader), Collections.unmodifiableNavigableMap(contents));
    }

    /** Opens a row, unless it is the one that was opened last time. */
    private Slot open(TokenRow row) {
        Seen last = seen.get(row.id());
        Slot known = last == null ? null : last.slot;
        if (known != null && known.isOf(row)) {
            return known;
        }
        try {
            return new Slot(row, TokenDescription.open(row, root), null);
        } catch (HsmException e) {
            return new Slot(row, null, e);
        }
    }

    private static long storedFree(StoreReader reader) {
        return FREE.get(reader)
                .filter(value -> value.length == 4)
                .map(value -> (long) ByteBuffer.wrap(value).getInt())
                .orElse(0L);
    }

    private static long free(StoreReader reader, List<TokenRow> rows) {
        long next = storedFree(reader);
        for (TokenRow row : rows) {
            next = Math.max(next, row.slot() + 1L);
        }
        return next;
    }

    /** What is in each slot: the token's id, or nothing in the free slot. */
    public NavigableMap<Long, Optional<UUID>> contents() {
        return list().contents;
    }
}
