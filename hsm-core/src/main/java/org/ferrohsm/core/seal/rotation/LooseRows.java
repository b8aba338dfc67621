// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.seal.rotation;

import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import org.ferrohsm.core.seal.RootKeys;
import org.ferrohsm.store.api.ObjectRow;

/** Removes the outer envelopes from rows that were taken out of a store with these root keys. A damaged row gives nothing. */
public record LooseRows(RootKeys keys) {
    public Optional<ObjectRow> object(ObjectRow stored) {
        return open(layer -> layer.unwrap(stored));
    }

    public Optional<byte[]> entry(UUID token, String name, byte[] stored) {
        return open(layer -> layer.unwrap(OuterLayer.place(token, name), stored));
    }

    private <T> Optional<T> open(Function<OuterLayer, Optional<T>> unwrap) {
        return unwrap.apply(new OuterLayer(keys.current()))
                .or(() -> Optional.ofNullable(keys.previous())
                        .map(OuterLayer::new)
                        .flatMap(unwrap));
    }
}
