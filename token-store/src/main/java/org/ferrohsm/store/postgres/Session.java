// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.store.postgres;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLWarning;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.IntFunction;
import org.ferrohsm.store.api.StoreException;
import org.ferrohsm.store.api.StoreException.Kind;
import org.jspecify.annotations.Nullable;
import org.postgresql.util.PSQLWarning;

/** One connection. Transactions are written in SQL, so that several statements can share a round trip. */
final class Session implements AutoCloseable {
    /** Makes a value of the current row. */
    @FunctionalInterface
    interface RowMapper<T> {
        T map(ResultSet row) throws SQLException;
    }

    private final Connection connection;
    private final String host;
    private final long server;

    /** Only {@link #keepAlive} ever competes for it. */
    private final ReentrantLock inUse = new ReentrantLock();

    private volatile boolean isRollbackDue;

    private volatile boolean closed;

    Session(Connection connection, String host, long server) {
        this.connection = connection;
        this.host = host;
        this.server = server;
    }

    String host() {
        return host;
    }

    /** Identifies the server by the microsecond at which it started. No server becomes the primary twice without a restart. */
    long server() {
        return server;
    }

    /** Runs statements, and returns all their rows. */
    <T> List<T> query(Duration timeout, String sql, RowMapper<T> mapper, @Nullable Object... parameters) {
        return queryEach(timeout, sql, result -> mapper, parameters);
    }

    /** The same with a mapper for each statement that returns rows, counted from 0. */
    <T> List<T> queryEach(
            Duration timeout, String sql, IntFunction<RowMapper<T>> mappers, @Nullable Object... parameters) {
        inUse.lock();
        try (PreparedStatement statement = connection.prepareStatement(isRollbackDue ? "ROLLBACK; " + sql : sql)) {
            isRollbackDue = false;
            connection.setNetworkTimeout(Runnable::run, (int) timeout.toMillis());
            for (int i = 0; i < parameters.length; i++) {
                statement.setObject(i + 1, parameters[i]);
            }
            boolean hasRows = statement.execute();
            requireReplicated(statement.getWarnings());
            List<T> values = new ArrayList<>();
            int results = 0;
            for (; hasRows || statement.getUpdateCount() >= 0; hasRows = statement.getMoreResults()) {
                if (hasRows) {
                    ResultSet rows = statement.getResultSet();
                    RowMapper<T> mapper = mappers.apply(results++);
                    while (rows.next()) {
                        values.add(mapper.map(rows));
                    }
                }
            }
            return values;
        } catch (SQLException e) {
            if (PostgresFaults.endsSession(e)) {
                close();
            }
            throw PostgresFaults.of(host, e);
        } finally {
            inUse.unlock();
        }
    }

    /** The same where there has to be a row. */
    <T> T one(Duration timeout, String sql, RowMapper<T> mapper, @Nullable Object... parameters) {
        return first(query(timeout, sql, mapper, parameters));
    }

    /** The row that a query has to have. */
    <T> T first(List<T> rows) {
        if (rows.isEmpty()) {
            throw new StoreException(
                    Kind.DAMAGED, "Rows were deleted from the store at " + host + "; restore it from a backup", null);
        }
        return rows.get(0);
    }

    void execute(String sql, @Nullable Object... parameters) {
        query(Timeouts.STATEMENT, sql, row -> true, parameters);
    }

    /** If the wait for the standby is cancelled, PostgreSQL reports success, and only a warning tells the difference. */
    private void requireReplicated(@Nullable SQLWarning first) {
        for (SQLWarning warning = first; warning != null; warning = warning.getNextWarning()) {
            if (warning instanceof PSQLWarning notice
                    && "SyncRepWaitForLSN".equals(notice.getServerErrorMessage().getRoutine())) {
                close();
                throw PostgresFaults.refusal(host, "stopped waiting for its standby; check the replication");
            }
        }
    }

    /** Ends the transaction, if necessary by closing the connection. */
    void rollback() {
        try {
            execute("ROLLBACK");
        } catch (StoreException e) {
            close();
        }
    }

    /** Has the next statement end the transaction first. */
    void rollbackLater() {
        isRollbackDue = true;
    }

    boolean isRollbackDue() {
        return isRollbackDue;
    }

    /** Does that now, unless a statement has. */
    void rollbackIfDue() {
        if (isRollbackDue) {
            isRollbackDue = false;
            rollback();
        }
    }

    /** Shows the server that this process is alive. Any thread may call it. */
    @SuppressWarnings("EmptyCatch")
    void keepAlive() {
        if (inUse.tryLock()) {
            try {
                execute("SELECT");
            } catch (StoreException e) {
                // The owner's next statement fails too, and has a caller to tell.
            } finally {
                inUse.unlock();
            }
        }
    }

    boolean isClosed() {
        return closed;
    }

    @Override
    @SuppressWarnings("EmptyCatch")
    public void close() {
        closed = true;
        try {
            connection.close();
        } catch (SQLException e) {
            // The socket is closed either way.
        }
    }
}
