// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.store.sqlite;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import org.ferrohsm.store.api.StoreException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.sqlite.SQLiteErrorCode;

/** A connection that fails with one of SQLite's codes stands for the disk, since Java cannot make an fsync fail. */
class FailedCommitTest {
    @TempDir
    Path folder;

    @Test
    void an_error_of_the_disk_leaves_a_commit_in_doubt_and_a_full_disk_does_not() {
        assertEquals(StoreException.Kind.IN_DOUBT, kindOfCommit(SQLiteErrorCode.SQLITE_IOERR_FSYNC));
        assertEquals(StoreException.Kind.FULL, kindOfCommit(SQLiteErrorCode.SQLITE_FULL));
    }

    private StoreException.Kind kindOfCommit(SQLiteErrorCode code) {
        Connection failing = (Connection) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {Connection.class}, (proxy, method, arguments) -> {
                    throw new SQLException(code.message, null, code.code);
                });
        return assertThrows(StoreException.class, new Session(folder.resolve("store.db"), failing)::commit)
                .kind();
    }
}
