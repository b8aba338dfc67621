// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.token;

import java.security.SecureRandom;
import java.util.Collection;
import java.util.Optional;
import java.util.function.Consumer;
import org.ferrohsm.core.attribute.SecretAttributes;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.crypto.object.HsmObject;
import org.ferrohsm.store.api.ObjectRow;
import org.ferrohsm.store.api.StoreReader;

/**
 * Answers about the rows of objects, for checks that must see every row and not only those of a session. A row that does not open
 * fails as in {@link ObjectSealer#open}.
 */
public final class ObjectRows {
    private final ObjectSealer sealer;

    public ObjectRows(SecureRandom random) {
        this.sealer = new ObjectSealer(random);
    }

    /** The object in a row, with its attributes alone. */
    public HsmObject withoutSecrets(ObjectRow row, TokenKeys keys) {
        try (HsmObject object = sealer.open(row, keys)) {
            return new HsmObject(object.id(), object.version(), object.attributes(), SecretAttributes.none());
        }
    }

    /** Whether the object in a row has the value of one of {@code others}. */
    public boolean hasValueOf(ObjectRow row, TokenKeys keys, Collection<HsmObject> others) {
        try (HsmObject object = sealer.open(row, keys)) {
            return others.stream().anyMatch(object::hasValueOf);
        }
    }

    /** Lends each object of a token that is about to be erased. Erasing is the last resort for a damaged token, so damage is skipped. */
    public void beforeErasing(StoreReader tx, TokenKeys keys, Consumer<HsmObject> action) {
        tx.forEachObject(keys.token(), row -> {
            try (HsmObject object = sealer.open(row, keys)) {
                action.accept(object);
            } catch (HsmException e) {
                if (!Transactions.isDamagedRow(e)) {
                    throw e;
                }
            }
        });
    }

    /**
     * The object in a row from a backup, for the caller to store or close. It is empty if the row is damaged or forged, or from before
     * the token was initialised again.
     */
    public Optional<HsmObject> fromBackup(ObjectRow row, TokenKeys keys) {
        try {
            return Optional.of(sealer.open(row, keys));
        } catch (HsmException e) {
            if (e.fault() != Fault.DEVICE_ERROR) {
                throw e;
            }
            return Optional.empty();
        }
    }
}
