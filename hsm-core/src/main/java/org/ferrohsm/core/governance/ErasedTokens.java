// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.governance;

import org.ferrohsm.core.governance.ledger.Book;
import org.ferrohsm.core.token.Slots;
import org.ferrohsm.core.token.StateRoot;
import org.ferrohsm.store.api.StoreReader;

/**
 * The tokens that were initialised again and have stayed empty. Their policy still governs what is done in them, but no longer the
 * store: otherwise a token whose approvers are gone would prevent every change of seals for ever.
 */
public record ErasedTokens(Slots slots, StateRoot stateRoot) {
    boolean includes(StoreReader tx, Book book) {
        long initialisation = slots.initialisation(tx, book.token()).number();
        return initialisation > 0
                && tx.countObjects(book.token()) == 0
                && new Registry.Rows(tx, book, initialisation).all("").isEmpty()
                // Fails if somebody has only hidden the objects, by deleting their rows.
                && stateRoot.verify(tx, book.token()) == 0;
    }
}
