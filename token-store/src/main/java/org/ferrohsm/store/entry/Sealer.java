// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.store.entry;

import java.util.Optional;

/** Seals and opens entries with a key that its maker holds. */
public interface Sealer {
    /** Which entries it is for. */
    EntryKind.Sealing sealing();

    /** Returns the bytes to store, in a new array. */
    byte[] seal(StoreEntry<?> entry, byte[] plain);

    /** Returns the content. If the stored bytes are not genuine, it either throws or lets the entry count as missing. */
    Optional<byte[]> open(StoreEntry<?> entry, byte[] stored);
}
