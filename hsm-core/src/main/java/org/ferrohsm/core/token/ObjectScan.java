// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.token;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Predicate;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.crypto.engine.RunningCall;
import org.ferrohsm.crypto.object.HsmObject;

/** Searches by opening all of a token's private objects in one pass. That beats an index where a large part of them match. */
public final class ObjectScan {
    private final TokenAccess access;
    private final LastRows rows;
    private final ObjectSealer sealer;

    ObjectScan(TokenAccess access, LastRows rows, ObjectSealer sealer) {
        this.access = access;
        this.rows = rows;
        this.sealer = sealer;
    }

    /**
     * The ids of those that match, hidden ones too. Each is wiped after the test, and none displaces a key in the cache.
     *
     * @return empty if anything is damaged: loading objects one by one tells whether that matters
     */
    public Optional<List<UUID>> findPrivate(Predicate<HsmObject> matches) {
        // It is never paused, since it holds one of the store's few snapshots.
        RunningCall.slow();
        TokenKeys keys = access.keys();
        List<UUID> found = new ArrayList<>();
        try {
            rows.forEach(keys.token(), row -> {
                if (row.isPrivate()) {
                    try (HsmObject object = sealer.open(row, keys)) {
                        if (matches.test(object)) {
                            found.add(row.id());
                        }
                    }
                }
            });
            return Optional.of(found);
        } catch (HsmException e) {
            if (e.fault() != Fault.DEVICE_ERROR) {
                throw e;
            }
            return Optional.empty();
        }
    }
}
