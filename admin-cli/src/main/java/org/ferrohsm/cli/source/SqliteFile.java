// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.source;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Properties;

/** Another product's SQLite database, read in one snapshot and never written. */
public final class SqliteFile implements AutoCloseable {
    private static final int READ_ONLY = 0x01;
    private static final int URI_NAME = 0x40;

    private final Connection connection;

    public SqliteFile(Path file) throws SQLException {
        Properties options = new Properties();
        options.setProperty("open_mode", Integer.toString(READ_ONLY | URI_NAME));
        connection = DriverManager.getConnection("jdbc:sqlite:" + file.toUri(), options);
        connection.setAutoCommit(false);
    }

    /** Only a real table counts: a view could run for ever. */
    public boolean hasTable(String name) throws SQLException {
        return connection
                .createStatement()
                .executeQuery("SELECT 1 FROM sqlite_master WHERE type = 'table' AND name = '" + name + "'")
                .next();
    }

    /** All rows of a table. They are closed with the file. */
    public ResultSet rows(String table, String columns) throws SQLException {
        if (!hasTable(table)) {
            throw new SQLException("it has no table " + table);
        }
        return connection.createStatement().executeQuery("SELECT " + columns + " FROM " + table);
    }

    @Override
    public void close() throws SQLException {
        connection.close();
    }
}
