// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.governance.ledger;

import org.jspecify.annotations.Nullable;

/**
 * The state of a token that the log confirms, in one snapshot of the store.
 *
 * @param book its sealed book; no bytes if it has none
 * @param entries the digest of its {@link EntryTree}; null unless its policy has version 2
 * @param objects its state root
 */
record Confirmed(byte[] book, byte @Nullable [] entries, byte[] objects) {
    /** A token that the transaction itself has made. */
    static final Confirmed NEW = new Confirmed(new byte[0], null, new byte[0]);

    boolean isGoverned() {
        return book.length > 0;
    }

    /** False for a new token, and for one without governance that a damaged log of release 1.0.0 has forgotten. */
    boolean knowsObjects() {
        return isGoverned() || objects.length > 0;
    }

    boolean isCovered() {
        return entries != null;
    }

    Confirmed withEntries(byte[] digest) {
        return new Confirmed(book, digest, objects);
    }

    Confirmed withObjects(byte[] state) {
        return new Confirmed(book, entries, state);
    }
}
