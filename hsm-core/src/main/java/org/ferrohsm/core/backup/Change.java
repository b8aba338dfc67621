// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.backup;

import java.util.UUID;
import org.ferrohsm.store.api.ObjectRow;
import org.ferrohsm.store.api.TokenRow;

/**
 * A changed or removed row in an {@link Increment}. On a restore, a changed row replaces the row with the same name, or
 * is appended if there is none. Removing a row that does not exist does nothing.
 */
public sealed interface Change {
    record Entry(UUID scope, String name, byte[] value) implements Change {}

    record Token(TokenRow row) implements Change {}

    record StoredObject(ObjectRow row) implements Change {}

    record RemovedEntry(UUID scope, String name) implements Change {}

    record RemovedObject(UUID token, UUID id) implements Change {}
}
