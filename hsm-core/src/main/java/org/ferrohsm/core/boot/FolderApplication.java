// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.boot;

import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.ferrohsm.audit.failure.UnexpectedFailure;
import org.ferrohsm.core.config.DropInStore;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.session.Application;
import org.jspecify.annotations.Nullable;

/**
 * One application's view of a token folder of the drop-in for SoftHSM2 (ADR 114). It opens each token's store for itself, as a process of
 * its own would, and closes all of them when it ends. For many threads.
 */
public final class FolderApplication implements AutoCloseable {
    private static final long FIRST_HASHED_SLOT = 1 << 30;

    /** The application in one store, and a slot there. */
    public record Part(HsmRuntime runtime, Application application, long slot) {
        Part at(long other) {
            return new Part(runtime, application, other);
        }

        /** The store's slots, without its own free one. */
        public List<Long> tokenSlots() {
            return List.copyOf(runtime.slots().identities().keySet());
        }
    }

    /** A slot of the store in a subfolder. */
    private record Place(Path subfolder, long slot) {}

    private final HsmConfig config;
    private final DropInStore folder;
    private final Supplier<Part> freeSlot;
    private final Function<HsmRuntime, Application> applications;
    private final boolean isForPeople;

    private final Map<Path, Part> stores = new ConcurrentHashMap<>();
    private final Map<Long, Place> places = new ConcurrentHashMap<>();
    private final Map<Path, HsmException> problems = new ConcurrentHashMap<>();
    /** This object's lock guards the next three. */
    private long nextSlot;

    private boolean isListed;
    private boolean isClosed;
    private volatile long free = -1;

    /**
     * Opens nothing yet.
     *
     * @param freeSlot a store that never gets a token, which answers for the free slot
     * @param applications begins this application in a store
     * @param isForPeople whether slots are numbered from 0, and a token that does not open has one. Otherwise a token's slot follows from
     *     its subfolder, so that it is the same in a restarted daemon
     */
    public FolderApplication(
            HsmConfig config,
            Supplier<Part> freeSlot,
            Function<HsmRuntime, Application> applications,
            boolean isForPeople) {
        this.config = config;
        this.folder = config.values().dropIn().orElseThrow();
        this.freeSlot = freeSlot;
        this.applications = applications;
        this.isForPeople = isForPeople;
    }

    /** Reads the folder again, and returns its slots. The last is the free one, which no other application can take. */
    public synchronized List<Long> slots() {
        if (isClosed) {
            throw Fault.CRYPTOKI_NOT_INITIALIZED.because("the application has ended");
        }
        List<Path> subfolders = new ArrayList<>(oldStore().stream().toList());
        subfolders.addAll(folder.tokens());
        Set.copyOf(stores.keySet()).stream()
                .filter(subfolder -> !subfolders.contains(subfolder))
                .forEach(this::drop);
        List<Long> slots = new ArrayList<>();
        for (Path subfolder : subfolders) {
            slotsIn(subfolder).forEach(slot -> slots.add(number(new Place(subfolder, slot))));
        }
        if (!isListed) {
            isListed = true;
            free = nextSlot++;
        }
        slots.add(free);
        return slots;
    }

    /** Migrates a store of release 1.1.0, and returns its subfolder if it stays. That is tried once, because it is slow. */
    private Optional<Path> oldStore() {
        Path old = folder.tokenFolder().resolve(DropInStore.OLD_FOLDER);
        if (folder.hasOldStore() && !stores.containsKey(old) && !problems.containsKey(old)) {
            try {
                new OldTokenFolder(config, folder.tokenFolder())
                        .migrateOrCopy()
                        .ifPresent(runtime -> adopt(old, runtime));
            } catch (IOException | RuntimeException e) {
                report(old, e);
            }
        }
        // Another process may have migrated it meanwhile. Those who use a copy keep it.
        return Optional.of(old).filter(any -> folder.hasOldStore() || hasSessions(old));
    }

    private boolean hasSessions(Path subfolder) {
        Part store = stores.get(subfolder);
        return store != null && store.application().hasSessions();
    }

    private List<Long> slotsIn(Path subfolder) {
        try {
            Part store = stores.get(subfolder);
            if (store == null && subfolder.endsWith(DropInStore.OLD_FOLDER)) {
                return isForPeople ? List.of(0L) : List.of();
            }
            if (store == null) {
                store = adopt(
                        subfolder,
                        RuntimeOpener.openIfFilled(config.forDropIn(DropInStore.ofToken(subfolder)))
                                .orElseThrow(() -> Fault.DEVICE_ERROR.because(
                                        "its file is empty: repeat the restore, or remove only "
                                                + DropInStore.TOKEN_FILE)));
            }
            problems.remove(subfolder);
            return store.tokenSlots();
        } catch (RuntimeException e) {
            // Whatever another user has put into one subfolder must not hide the others.
            if (isDeleted(e) && stores.containsKey(subfolder)) {
                // A copy has taken the subfolder's name.
                drop(subfolder);
                return slotsIn(subfolder);
            }
            report(subfolder, e);
            return isForPeople ? List.of(0L) : List.of();
        }
    }

    private static boolean isDeleted(@Nullable Throwable failure) {
        return failure != null && (failure instanceof NoSuchFileException || isDeleted(failure.getCause()));
    }

    private Part adopt(Path subfolder, HsmRuntime runtime) {
        Part store = new Part(runtime, applications.apply(runtime), 0);
        stores.put(subfolder, store);
        return store;
    }

    private void report(Path subfolder, Exception cause) {
        HsmException problem = Fault.DEVICE_ERROR.because(
                "the token in " + subfolder + " does not open: " + UnexpectedFailure.describe(cause), cause);
        problems.put(subfolder, problem);
        config.failures().failed("opening a token", problem);
    }

    private long number(Place place) {
        return find(place.subfolder(), place.slot()).orElseGet(() -> {
            long hash = (place.subfolder().getFileName() + " " + place.slot()).hashCode() & (FIRST_HASHED_SLOT - 1);
            long slot = isForPeople ? nextSlot++ : FIRST_HASHED_SLOT + hash;
            while (places.putIfAbsent(slot, place) != null) {
                slot++;
            }
            return slot;
        });
    }

    private Optional<Long> find(Path subfolder, long slot) {
        return places.entrySet().stream()
                .filter(each -> each.getValue().slot() == slot
                        && each.getValue().subfolder().equals(subfolder))
                .map(Map.Entry::getKey)
                .findFirst();
    }

    /**
     * The store of a slot, and the slot's number there.
     *
     * @throws HsmException SLOT_ID_INVALID; DEVICE_ERROR if its token does not open
     */
    public Part at(long slot) {
        if (isFree(slot)) {
            return freeSlot.get();
        }
        Place place = places.get(slot);
        Part store = place == null ? null : stores.get(place.subfolder());
        if (place != null && store != null) {
            return store.at(place.slot());
        }
        HsmException problem = place == null ? null : problems.get(place.subfolder());
        throw problem == null
                ? Fault.SLOT_ID_INVALID.because("there is no slot " + slot)
                : problem.fault().because(String.valueOf(problem.getMessage()), problem);
    }

    public boolean isFree(long slot) {
        if (free < 0 || (slot != free && !places.containsKey(slot))) {
            slots();
        }
        return slot == free;
    }

    /** The folder's number for a slot of one of its stores. */
    public long slotOf(HsmRuntime runtime, long slot) {
        return stores.entrySet().stream()
                .filter(each -> each.getValue().runtime().equals(runtime))
                .flatMap(each -> find(each.getKey(), slot).stream())
                .findFirst()
                .orElseThrow(() -> Fault.SESSION_HANDLE_INVALID.because("the session's token has been deleted"));
    }

    /** The store in which the application has this session. */
    public Optional<Part> ofSession(long handle) {
        for (Part store : stores.values()) {
            if (store.application().hasSession(handle)) {
                return Optional.of(store);
            }
        }
        return Optional.empty();
    }

    /** The stores that are open. */
    public List<Part> stores() {
        return List.copyOf(new TreeMap<>(stores).values());
    }

    /** Why tokens do not open. */
    public List<HsmException> problems() {
        return List.copyOf(new TreeMap<>(problems).values());
    }

    /** The store that answers for the free slot. */
    public Part freeSlot() {
        return freeSlot.get();
    }

    /** Makes a new subfolder, whose token then has the free slot. {@code initialise} gets its empty store. */
    public synchronized void create(Consumer<Part> initialise) {
        slots();
        UUID random = UUID.randomUUID();
        // Names sort by age, as the slots of one store do.
        long first = config.surroundings().clock().millis() << Short.SIZE;
        Path subfolder = folder.tokenFolder().resolve(new UUID(first, random.getLeastSignificantBits()).toString());
        try (TokenDraft draft = TokenDraft.ofTokenFile(config)) {
            try (HsmRuntime runtime = HsmRuntime.open(draft.config())) {
                initialise.accept(new Part(runtime, applications.apply(runtime), 0));
            }
            draft.publish(subfolder, made -> {});
        } catch (IOException e) {
            throw Fault.DEVICE_ERROR.because(
                    "cannot create a token in " + folder.tokenFolder() + " (" + e
                            + "): this user needs write access to it and to a folder for temporary files",
                    e);
        }
        places.put(free, new Place(subfolder, 0));
        free = nextSlot++;
        slots();
    }

    /** Removes the subfolder of a store whose last token has just been deleted. */
    public synchronized void removeIfEmpty(Part part) {
        for (Map.Entry<Path, Part> store : Map.copyOf(stores).entrySet()) {
            if (store.getValue().runtime().equals(part.runtime())
                    && part.tokenSlots().isEmpty()) {
                drop(store.getKey());
                try {
                    TokenDraft.remove(store.getKey());
                } catch (IOException e) {
                    throw Fault.DEVICE_ERROR.because(
                            "the token is deleted, but " + store.getKey() + " stays (" + e + "): remove it", e);
                }
            }
        }
    }

    /** A store whose folder is gone cannot record its last counts, and that must not keep the others open. */
    private void drop(Path subfolder) {
        try {
            Objects.requireNonNull(stores.remove(subfolder)).runtime().close();
        } catch (HsmException e) {
            config.failures().failed("closing a token", e);
        }
    }

    public DropInStore folder() {
        return folder;
    }

    @Override
    public synchronized void close() {
        isClosed = true;
        Set.copyOf(stores.keySet()).forEach(this::drop);
    }
}
