// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.backup;

import java.util.UUID;
import org.ferrohsm.store.api.ObjectRow;
import org.ferrohsm.store.api.StoreWriter;
import org.ferrohsm.store.api.TokenRow;

/** Receives the rows of a backup. Each token arrives before its entries and objects. */
public interface RowSink {
    /** Discards all rows. It serves readers that only want the audit log, which comes after the rows. */
    RowSink NONE = new RowSink() {
        @Override
        public void entry(UUID scope, String name, byte[] value) {}

        @Override
        public void token(TokenRow row) {}

        @Override
        public void object(ObjectRow row) {}
    };

    void entry(UUID scope, String name, byte[] value);

    void token(TokenRow row);

    void object(ObjectRow row);

    /** Returns a sink that writes the rows to a store. */
    static RowSink into(StoreWriter tx) {
        return new RowSink() {
            @Override
            public void entry(UUID scope, String name, byte[] value) {
                tx.putEntry(scope, name, value);
            }

            @Override
            public void token(TokenRow row) {
                tx.insertToken(row);
            }

            @Override
            public void object(ObjectRow row) {
                tx.insertObject(row);
            }
        };
    }
}
