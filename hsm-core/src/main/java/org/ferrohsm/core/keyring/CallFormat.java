// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.keyring;

import java.util.function.Function;
import org.ferrohsm.audit.cbor.RecordFields;
import org.ferrohsm.audit.cbor.RowFields;
import org.ferrohsm.store.entry.EntryCodec;

/**
 * The versions of the rows of kept calls (docs/spec/service.md). A call has the lowest that can hold it, because the version is part of
 * the stored digests by which a repeated or a denied call is recognised.
 */
final class CallFormat {
    static final long FIRST = 1;
    static final long SECOND = 2;
    static final long THIRD = 3;
    static final long FOURTH = 4;
    static final long FIFTH = 5;
    static final long SIXTH = 6;

    private CallFormat() {}

    static <T> EntryCodec<T> codec(Function<T, RecordFields> encoder, Function<RecordFields, T> decoder) {
        return RowFields.codec(SIXTH, encoder, decoder);
    }
}
