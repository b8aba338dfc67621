// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.crypto.object;

import java.util.Optional;
import java.util.function.LongUnaryOperator;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * What the first use has made of a key that could be for several things. Its copies in memory share this; as soon as there is a
 * stored object with the same value, the store decides, for all processes.
 */
public final class FirstUse {
    private boolean stored;
    private volatile boolean wrapped;
    private boolean decidedHere;
    private volatile @Nullable KeyPurpose decided;
    /** CKM_* that opens what is wrapped for the key pair, 0 while that is not known. */
    private volatile long opener;

    FirstUse(boolean stored) {
        this.stored = stored;
    }

    /**
     * What the key is for.
     *
     * @param wanted what it is used for now, which decides it if there was no use before
     * @param store gives what the store has for the value, after it has kept {@code wanted} where it had nothing
     */
    public KeyPurpose decide(KeyPurpose wanted, UnaryOperator<KeyPurpose> store) {
        KeyPurpose known = decided;
        return known == null ? first(wanted, store) : known;
    }

    private synchronized KeyPurpose first(KeyPurpose wanted, UnaryOperator<KeyPurpose> store) {
        KeyPurpose purpose = decided;
        if (purpose == null) {
            decidedHere = !stored;
            purpose = stored ? store.apply(wanted) : wanted;
            decided = purpose;
        }
        return purpose;
    }

    /** What the key is for, if this process has learned that. */
    public Optional<KeyPurpose> known() {
        return Optional.ofNullable(decided);
    }

    /** The mechanism that opens what is wrapped for a key pair, as {@code store} has it. */
    public long opener(long wanted, LongUnaryOperator store) {
        if (opener == 0) {
            opener = store.applyAsLong(wanted);
        }
        return opener == 0 ? wanted : opener;
    }

    /** Whether there is, or was, a stored object with the same value. */
    public synchronized boolean isStored() {
        return stored;
    }

    /** Notes that the value has been wrapped or unwrapped, so that the store may have it without this knowing. */
    public void noteWrapped() {
        wrapped = true;
    }

    /** Whether the value can have got into or out of the store without being read. */
    public boolean mayHaveStoredCopy() {
        return wrapped || isStored();
    }

    /** A copy is about to be stored. Gives what has been decided here alone; if that is null, the store decides from now on. */
    public synchronized @Nullable KeyPurpose leaveToStore() {
        stored = true;
        return decidedHere ? decided : null;
    }
}
