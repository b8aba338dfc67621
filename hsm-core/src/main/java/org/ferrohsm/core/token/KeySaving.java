// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.token;

import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.fault.Reason;
import org.ferrohsm.crypto.engine.RunningCall;
import org.ferrohsm.crypto.object.HsmObject;
import org.ferrohsm.crypto.object.KmipKey;
import org.ferrohsm.crypto.object.VersionId;
import org.ferrohsm.store.api.StoreReader;
import org.ferrohsm.store.api.StoreWriter;

/**
 * Keeps a new key from being used until a place of {@code backup.to} has it (ADR 89). Only the methods that take a transaction may be
 * called in one: the others wait.
 */
public final class KeySaving {
    /** How long the answer to an emergency stop waits for a place that seems to work. The stop itself is in force by then. */
    private static final Duration GRACE = Duration.ofSeconds(2);

    private static final long NOTHING = -1;
    private static final int LONGEST_LABEL = 200;
    private static final int MOST_NAMED = 20;
    private static final int MOST_EXAMINED = 2000;
    private static final String ADVICE = ". Mend that and try again, or set backup.wait = 0";
    private static final String NOT_MADE = "no key was stored";

    /** Marks an opened key that needs no further check. */
    private record Usable() {}

    /** The private and secret keys that are in no backup. {@code named} are the newest of those that KMIP clients have made. */
    public record Count(long keys, Optional<Long> since, long ofClients, List<UnsavedNote> named) {}

    private final UncheckedStore store;
    private final Places places;
    private final Duration wait;
    private final Clock clock;

    /** The record that the last wait was for, if it was in vain. A place that hangs reports no failure of its own. */
    private final AtomicLong missed = new AtomicLong(NOTHING);

    /**
     * The held keys that this process has stored and has not seen in a place. The store's list is not authenticated, so without this
     * the database's administrator could end their wait.
     */
    private final Map<UUID, UnsavedNote> ownHeld = new ConcurrentHashMap<>();

    public KeySaving(UncheckedStore store, Places places, Duration wait, Clock clock) {
        this.store = store;
        this.places = places;
        this.wait = wait;
        this.clock = clock;
    }

    public Places places() {
        return places;
    }

    /** Whether new keys wait for a place. */
    public boolean waits() {
        return places.exist() && !wait.isZero();
    }

    /** Notes an object that the transaction is about to store. */
    void note(StoreWriter tx, UUID token, HsmObject object) {
        if (object.holdsSecret() || (object.isKey() && waits())) {
            note(
                    tx,
                    token,
                    object.id(),
                    object.holdsSecret(),
                    KmipKey.client(object.attributes()),
                    VersionId.family(object.attributes()));
        }
    }

    /** Like {@link #note(StoreWriter, UUID, HsmObject)}, for a private or secret key that is no object. */
    public void note(StoreWriter tx, UUID token, UUID key) {
        note(tx, token, key, true, "", "");
    }

    private void note(StoreWriter tx, UUID token, UUID key, boolean isSecret, String client, String label) {
        UnsavedNote note = new UnsavedNote(
                key,
                token,
                tx.lastAudit().orElse(NOTHING) + 1,
                clock.millis(),
                waits(),
                isSecret,
                client,
                client.isEmpty() ? "" : label.substring(0, Math.min(label.length(), LONGEST_LABEL)),
                UnsavedNote.NONE,
                UnsavedNote.NONE);
        UnsavedKeys.add(tx, note);
        if (note.isHeld()) {
            ownHeld.put(key, note);
        }
        if (isSecret) {
            SafeSeals.countKey(tx, note.time());
        }
    }

    /** Notes a backup that somebody has asked for. It may be on the store's own disk, so it frees no key that waits for a place. */
    public void backedUp(long seq) {
        store.write(tx -> {
            if (!waits() || UnsavedKeys.of(tx).held() == 0) {
                UnsavedKeys.saved(tx, seq);
            }
            return true;
        });
    }

    /** Whether new keys wait, and no place is known to work. */
    public boolean isStalled() {
        places.refresh();
        return waits() && isAway();
    }

    private boolean isAway() {
        long seq = missed.get();
        if (seq != NOTHING && places.await(seq, Duration.ZERO)) {
            missed.compareAndSet(seq, NOTHING);
        }
        return missed.get() != NOTHING
                || places.states().stream().allMatch(place -> place.problem().isPresent());
    }

    /** Waits before a key is made while no place works, so that a failure spends no approval and leaves nothing to undo. */
    public void requirePlace() {
        if (isStalled() && !await(lastRecord(), wait)) {
            throw notSaved(NOT_MADE);
        }
    }

    /** Asks the places now, before an approval is spent on a key that would be withdrawn. An idle one is otherwise asked once a minute. */
    public void requireAnswer() {
        if (waits() && places.isSet()) {
            RunningCall.suspend();
            if (!places.awaitAnswer(wait)) {
                throw notSaved(NOT_MADE);
            }
        }
    }

    /** Waits until a place has all that has been committed, for a secret that is no key yet. It stays if that fails. */
    public void requireCommitsSaved() {
        if (waits() && places.hasUnsent() && !await(lastRecord(), wait)) {
            throw notSaved("the change is not saved yet");
        }
    }

    /**
     * Waits until a place has keys that have just been stored.
     *
     * @param withdrawal removes them if they are all still {@linkplain #isHeld held}, and says whether it has
     */
    public void requireSaved(Collection<UUID> keys, BooleanSupplier withdrawal) {
        if (!waits() || awaitKeys(keys, wait)) {
            return;
        }
        if (withdrawal.getAsBoolean()) {
            keys.forEach(ownHeld::remove);
            throw notSaved(NOT_MADE);
        }
        if (!awaitKeys(keys, Duration.ZERO)) {
            throw notSaved("the new key cannot be used until one has it, and stays in the store");
        }
    }

    /** Waits until a place has all held keys of a token. They stay if that fails. */
    public void requireAllSaved(UUID token) {
        if (waits()) {
            List<UUID> keys = new ArrayList<>(store.read(tx -> newestHeld(tx, token)));
            ownHeld.values().stream()
                    .filter(note -> note.token().equals(token))
                    .max(Comparator.comparingLong(UnsavedNote::seq))
                    .ifPresent(note -> keys.add(note.id()));
            requireSaved(keys, () -> false);
        }
    }

    private static List<UUID> newestHeld(StoreReader tx, UUID token) {
        UnsavedKeys list = UnsavedKeys.of(tx);
        return list.newestFirst()
                .limit(list.held() == 0 ? 0 : Long.MAX_VALUE)
                .filter(note -> note.isHeld() && note.token().equals(token))
                .limit(1)
                .map(UnsavedNote::id)
                .toList();
    }

    /** Whether nobody can have used a key yet. */
    static boolean isHeld(StoreReader tx, UUID key) {
        return UnsavedKeys.find(tx, key).filter(UnsavedNote::isHeld).isPresent();
    }

    /** Whether using a key would have to wait. */
    public boolean isWaiting(UUID key) {
        return waits() && store.read(tx -> isHeld(tx, key));
    }

    /** Waits until a stored key may be used. That is asked once for each time that it is opened. */
    public void requireUsable(UUID token, HsmObject key) {
        if (key.onToken()) {
            key.prepared(Usable.class, opened -> {
                requireUsable(key.id());
                // A key that has been withdrawn has no note either.
                if (waits()
                        && store.read(tx -> tx.objectVersion(token, key.id())).isEmpty()) {
                    throw Fault.KEY_HANDLE_INVALID.because("the key no longer exists");
                }
                return new Usable();
            });
        }
    }

    /** Like {@link #requireUsable(UUID, HsmObject)}, for a key that is no object. */
    public void requireUsable(UUID key) {
        if (!ownHeld.containsKey(key) && !store.read(tx -> isHeld(tx, key))) {
            return;
        }
        places.refresh();
        if (waits()) {
            requireSaved(List.of(key), () -> false);
            RunningCall.checkpoint();
        } else if (!wait.isZero() && !places.states().isEmpty()) {
            // The store's other processes have got the setting since this one started.
            throw Reason.NOT_SAVED.because(
                    "the key cannot be used until a place of backup.to has it: " + problems() + ADVICE);
        } else {
            // The operator has chosen not to wait. Whoever still does must not withdraw a key that is in use.
            store.write(tx -> {
                UnsavedKeys.release(tx, key);
                return true;
            });
            ownHeld.remove(key);
        }
    }

    /** Gives a place a moment to save what has been changed, and says so if it has not. */
    public Optional<String> warning() {
        places.refresh();
        return !places.hasUnsent() || await(lastRecord(), isAway() ? Duration.ZERO : GRACE)
                ? Optional.empty()
                : Optional.of("the change is in force, but not saved yet, so a restore would undo it: " + problems());
    }

    /** Whether the store has places, and what is in the safe may not open their new chains. */
    public boolean lacksVerifiedSeal() {
        return store.read(this::removedSeals).isPresent();
    }

    private Optional<SafeSeals> removedSeals(StoreReader tx) {
        return places.exist() ? SafeSeals.ifAllRemoved(tx) : Optional.empty();
    }

    public Count count() {
        if (!store.read(UnsavedKeys::exists)) {
            begin();
        }
        return store.read(tx -> {
            UnsavedKeys list = UnsavedKeys.of(tx);
            // Both are the newest keys, so the larger number includes the other.
            Optional<SafeSeals> unopened = removedSeals(tx).filter(seals -> seals.keys() > list.keys());
            return new Count(
                    unopened.map(SafeSeals::keys).orElseGet(list::keys),
                    unopened.map(SafeSeals::millis).or(list::since),
                    list.ofClients(),
                    list.newestFirst()
                            .limit(MOST_EXAMINED)
                            .filter(UnsavedNote::isOfClient)
                            .limit(Math.max(0, Math.min(list.ofClients(), MOST_NAMED)))
                            .toList());
        });
    }

    private void begin() {
        try {
            store.write(tx -> {
                UnsavedKeys.of(tx).put(tx);
                return true;
            });
        } catch (HsmException e) {
            // On a full disk, the keys are simply counted again next time.
        }
    }

    private boolean awaitKeys(Collection<UUID> keys, Duration most) {
        long own = keys.stream()
                .map(ownHeld::get)
                .filter(Objects::nonNull)
                .mapToLong(UnsavedNote::seq)
                .max()
                .orElse(NOTHING);
        long listed = newestNote(keys);
        // A transaction that was rolled back has left a number that the log may not have reached.
        long seq = own > listed ? Math.min(own, lastRecord()) : listed;
        if (seq == NOTHING) {
            return true;
        }
        // The list has to agree, so that no key can be in use while another process withdraws it.
        return await(seq, most) && newestNote(keys) == NOTHING;
    }

    private long newestNote(Collection<UUID> keys) {
        return store.read(tx -> keys.stream()
                .flatMap(key -> UnsavedKeys.find(tx, key).stream())
                .mapToLong(UnsavedNote::seq)
                .max()
                .orElse(NOTHING));
    }

    private long lastRecord() {
        return store.read(StoreReader::lastAudit).orElse(0);
    }

    private boolean await(long seq, Duration most) {
        RunningCall.suspend();
        boolean isSaved = places.await(seq, most);
        missed.set(isSaved ? NOTHING : seq);
        if (isSaved) {
            ownHeld.values().removeIf(note -> note.seq() <= seq);
        }
        return isSaved;
    }

    private HsmException notSaved(String outcome) {
        return Reason.NOT_SAVED.because("no place of backup.to was reached within " + wait.toSeconds() + " s, so "
                + outcome + ": " + problems() + ADVICE);
    }

    private String problems() {
        return places.states().stream()
                .map(place -> place.problem().orElseGet(() -> unsent(place.name())))
                .collect(Collectors.joining("; "));
    }

    private String unsent(String place) {
        return places.isSet()
                ? "the backup to " + place + " has not finished"
                : "the store has the place " + place
                        + ", but this configuration lacks backup.to, and no other process has sent the change";
    }
}
