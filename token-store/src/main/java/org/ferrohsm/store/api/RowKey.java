// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.store.api;

import java.util.UUID;

/** Names a small value of a store, for {@link StoreReader#prefetch}. */
public record RowKey(Kind kind, UUID scope, String name) {
    public enum Kind {
        ENTRY,
        TOKEN,
        OBJECT_VERSION,
        /** The number of the newest audit record. */
        LAST_AUDIT,
        /** The newest few audit records. */
        AUDIT_TAIL
    }

    public static final RowKey LAST_AUDIT = new RowKey(Kind.LAST_AUDIT, Scopes.STORE, "");
    public static final RowKey AUDIT_TAIL = new RowKey(Kind.AUDIT_TAIL, Scopes.STORE, "");

    public static RowKey entry(UUID scope, String name) {
        return new RowKey(Kind.ENTRY, scope, name);
    }

    public static RowKey token(UUID token) {
        return new RowKey(Kind.TOKEN, token, "");
    }

    public static RowKey version(UUID token, UUID object) {
        return new RowKey(Kind.OBJECT_VERSION, token, object.toString());
    }
}
