// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.governance.ledger;

import org.jspecify.annotations.Nullable;

/**
 * The state of a token that the audit log confirms, in one snapshot of the store.
 *
 * @param book its sealed governance book; an empty array if it has none
 * @param entries the digest of its {@link EntryTree}; null unless it has a policy
 * @param objects its state root, which is the digest of its objects
 */
record Confirmed(byte[] book, byte @Nullable [] entries, byte[] objects) {
    /** The state of a token that the current transaction has created. */
    static final Confirmed NEW = new Confirmed(new byte[0], null, new byte[0]);

    boolean isGoverned() {
        return book.length > 0;
    }

    /**
     * Whether the audit log confirms a state root for the token. It does not for a new token, or for a token without
     * governance whose records a damaged log of release 1.0.0 has lost.
     */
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
