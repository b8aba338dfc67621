// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.token;

import java.util.Arrays;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Consumer;
import org.ferrohsm.audit.log.AuditTail;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.store.api.ObjectRow;
import org.ferrohsm.store.api.StoreReader;

/**
 * Reads the rows of objects that are to be used. In a governed token it refuses a row that was put back, because an older row may
 * lack the key's tags. The audit log shows whether the store as a whole is an older one.
 */
public final class LastRows {
    private final Transactions store;
    private final Slots slots;
    private final StateRoot stateRoot;

    private final AuditTail tail;

    private record Found(Optional<ObjectRow> row, boolean isCertain) {}

    public LastRows(Transactions store, Slots slots, StateRoot stateRoot, AuditTail tail) {
        this.store = store;
        this.slots = slots;
        this.stateRoot = stateRoot;
        this.tail = tail;
    }

    /**
     * An object's row, empty if there is none.
     *
     * @throws org.ferrohsm.core.fault.HsmException DEVICE_ERROR if it is not the last one of a governed token's object
     */
    Optional<ObjectRow> get(UUID token, UUID object) {
        if (slots.governance(token) == null) {
            return store.lookup(tx -> tx.object(token, object));
        }
        while (true) {
            Found found = store.read(tx -> {
                Optional<ObjectRow> row = tx.object(token, object);
                return new Found(row, row.isEmpty() || isLast(tx, row.get()));
            });
            if (found.isCertain) {
                return found.row;
            }
            store.write(tx -> {
                stateRoot.index(tx, token);
                return true;
            });
        }
    }

    /**
     * Shows every row of a token, and checks them together, which costs a fraction of {@link #get} for each.
     *
     * @throws org.ferrohsm.core.fault.HsmException DEVICE_ERROR, after the last row, if they were not all the last ones
     */
    void forEach(UUID token, Consumer<ObjectRow> visitor) {
        boolean isGoverned = slots.governance(token) != null;
        store.read(tx -> {
            if (isGoverned) {
                requireLogged(tx, token);
            }
            return stateRoot.verify(tx, token, visitor);
        });
    }

    /** Whether a row is known as the last one of its object; false where nothing is known of single objects. */
    private boolean isLast(StoreReader tx, ObjectRow row) {
        Optional<Boolean> last = stateRoot.isLast(tx, row);
        if (last.isEmpty()) {
            return false;
        }
        UUID token = row.token();
        if (!last.get()) {
            throw Fault.DEVICE_ERROR.because("object " + row.id() + " of token " + token
                    + " has been put back: it was changed or destroyed since; restore the store from a backup");
        }
        requireLogged(tx, token);
        return true;
    }

    private void requireLogged(StoreReader tx, UUID token) {
        if (!Arrays.equals(tail.of(tx, token).stateRoot(), stateRoot.current(tx, token))) {
            throw Fault.DEVICE_ERROR.because("the objects of token " + token
                    + " do not match the audit log: an earlier state has been put back; restore the store"
                    + " from a backup");
        }
    }
}
