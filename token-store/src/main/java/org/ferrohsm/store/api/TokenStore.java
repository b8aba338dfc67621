// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.store.api;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * Keeps rows that it can neither read nor forge: every value is sealed or MACed by its writer. The store promises only
 * atomicity, durability and order; it is trusted with nothing else.
 *
 * <p>Safe for use by many threads, and by many processes where the implementation is on disk.
 */
public interface TokenStore extends AutoCloseable {
    /** Not the number of any revision. */
    long NO_REVISION = -1;

    /**
     * A number that changes with every commit, by this process or any other, before the commit's writer is told of its
     * success, and that never returns to an earlier value. Ask first, then read: what was read is right for as long as the
     * answer stays the same. A commit that only changes the audit log and the entries that belong to it may leave it as it is.
     * Inside a {@link #read}, it is never the number of a commit that the snapshot lacks. A {@link #write} that sees the changes of
     * other writers of its commit gets a number of its own, which {@link #isUncommitted}.
     *
     * <p>A local store answers without a system call. A remote one needs a round trip, but see {@link #beginCall}.
     */
    long revision();

    /** Whether what was read at this {@link #revision} may never be committed. An object's version can then be used again. */
    static boolean isUncommitted(long revision) {
        return revision < NO_REVISION;
    }

    /**
     * The {@link #revision} that a remote store reported moments ago, without asking it again. It may be out of date, so it can only
     * be used to plan work. It is {@link #NO_REVISION} if there is no such answer, and always where asking costs nothing.
     */
    default long recentRevision() {
        return NO_REVISION;
    }

    /**
     * Whether the store knows, without reading, that no token's row and no entry with this name changed between two answers of
     * {@link #revision}. It saves reading them again after each of this process's own commits. False is always a valid answer.
     */
    default boolean isKnownUnchanged(long from, long to, String entry) {
        return false;
    }

    /**
     * Says that this thread starts to serve a client's call. Until {@link #endCall}, {@link #revision} may be late for commits
     * that other nodes make during the call, so a remote store only has to ask once.
     */
    default void beginCall() {}

    /** Ends what {@link #beginCall} began. */
    default void endCall() {}

    /**
     * Runs {@code work} on one consistent snapshot. Inside another transaction of the same thread it joins that one, and
     * so sees what a surrounding write has changed. The reader is good only until this method returns.
     *
     * @throws StoreException if the store cannot be read
     */
    <T> T read(Function<? super StoreReader, T> work);

    /**
     * A {@link #read} of a few rows outside the audit log, which saves a remote store round trips. The snapshot may be as old as the
     * last answer of {@link #revision}, and {@code work} may run twice.
     */
    default <T> T lookup(Function<? super StoreReader, T> work) {
        return read(work);
    }

    /**
     * Runs {@code work} alone (no other writer, in any process, runs meanwhile) and commits it durably before it returns;
     * if {@code work} throws, nothing is changed and the exception passes through. A {@link StoreException} met inside ends
     * the transaction, even where {@code work} catches it: it is thrown again instead of committing. If {@code work} changes
     * nothing, nothing is committed and the revision stays. Writers of one process may share a commit: if that fails, all of them do.
     *
     * @throws StoreException if the store cannot be written
     * @throws IllegalStateException inside another transaction of the same thread, a read included
     */
    <T> T write(Function<? super StoreWriter, T> work);

    /**
     * Memory for what may be lost but should be known to all: {@code size} bytes, zeros at first, that every process of this
     * machine shares which uses the store, and that outlives them where the store does. No transaction covers it, a backup
     * does not have it, and a power failure may take the last seconds of it.
     *
     * @param name lower-case letters and digits, with one size for life
     * @return in the machine's byte order and aligned for numbers of eight bytes
     * @throws StoreException if it cannot be made
     */
    default ByteBuffer shared(String name, int size) {
        return ByteBuffer.allocateDirect(size).order(ByteOrder.nativeOrder());
    }

    /** The file that announces this store's commits to every process (ADR 2); empty if there is none, or its name is now another's. */
    default Optional<Path> bell() {
        return Optional.empty();
    }

    /** Tries to remove overwritten rows from the store's files, without waiting long for readers. Not to be called inside a transaction. */
    default void discardOldRows() {}

    /** Why secrets that this process has erased may still be in the store's files, and what removes them; empty if they are gone. */
    default Optional<String> remnants() {
        return Optional.empty();
    }

    /** Sets some space aside on the store's volume, if it has one. From then on, every process can {@link #useReserve}. */
    default void keepReserve() {}

    /** Frees some of the reserve if the volume is full. */
    default void useReserve(ReserveUse use) {}

    /** After many rows were deleted: if the volume is nearly full, gives their space back to it. Not to be called inside a transaction. */
    default void reclaimSpace() {}

    /** Whether the store has an earlier format than this release writes. Only a SQLite store can be opened like that. */
    default boolean needsMigration() {
        return false;
    }

    /** The copy that a migration has made of the store, until somebody deletes it. */
    default Optional<Path> copyBeforeMigration() {
        return Optional.empty();
    }

    /** Whether this is a private copy of a store that cannot be written, in which only the use of keys is recorded. */
    default boolean isReadOnly() {
        return false;
    }

    /** Facts for an operator, as texts, numbers and lists of texts. */
    default Map<String, Object> status() {
        return Map.of();
    }

    /** Whether a shared store was marked as having lost commits while it had format 1. */
    default boolean isMarkedLost() {
        return false;
    }

    /** Removes that mark. Not to be called inside a transaction. */
    default void clearLostMark() {}

    /** How often this process has accepted an earlier state of the store, after which an object's version can be used again. */
    default int rewinds() {
        return 0;
    }

    /** Where the store is, for messages: {@code sqlite:/path}, {@code memory}. */
    String location();

    /**
     * Ends the use of the store; every later call but this one fails with {@link StoreException.Kind#CLOSED}.
     *
     * @throws IllegalStateException inside a transaction of the same thread
     */
    @Override
    void close();
}
